"""Adds a file of the legacy system to a case. It is saved as received, so the gateway checks and scans it like an
upload before anybody can read it."""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.cooldown_keys import key_of
from onehall.contracts.errors import ActionNotAllowed
from services.cases.core import locking_and_history
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, store
from services.cases.documents.attachments.domain import Attachment, Document
from services.cases.rules.workflow import states

ERASED: Final = "erased"
"""The status of an imported file that staff have erased since. It is not imported again."""

_IMPORTED: Final = text(
    "SELECT CAST(id AS text) AS id, status, fault FROM attachments WHERE sent_with = :key AND status <> 'abandoned'"
    " UNION ALL SELECT target, status, NULL FROM erasures"
    " WHERE number = :number AND status = 'erased' AND sent_with = :key"
)


class NewFile(NamedTuple):
    document: Document
    name: str
    length: int
    sha256: str


class Imported(NamedTuple):
    """A file that an earlier run has begun to import. `fault` is the error for which the gateway has refused it."""

    id: str
    status: str
    fault: str | None


def find_imported(tx: Transaction, number: str, file: NewFile) -> Imported | None:
    row = tx.session.execute(_IMPORTED, {"number": number, "key": _key(number, file)}).first()
    return Imported(*row) if row else None


def begin(tx: Transaction, number: str, file: NewFile) -> Attachment | None:
    """Save the row of a file, before its bytes are stored. Return None if the case has this file already.

    Raise `ActionNotAllowed` if the case has ended, and `InvalidInput` if it has no room for the file.
    """
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), number)
    if imported := find_imported(tx, number, file):
        if imported.status != domain.UPLOADING:
            return None
        store.abandon(tx.session, imported.id)
    if case.status not in states.OPEN:
        raise ActionNotAllowed("attach", case.status)
    domain.require_quota(file.document, store.list_of_case(tx.session, tx.ciphers.files, number), file.length)
    attachment = Attachment(
        id=str(uuid.uuid4()),
        applicant=case.applicant,
        draft=None,
        number=number,
        document=file.document.code,
        name=file.name,
        length=file.length,
        received=0,
        parts=(),
        status=domain.UPLOADING,
        fault=None,
        media_type=None,
        sha256=None,
        channel=case.channel,
        created_at=tx.now,
        expires_at=tx.now + domain.RESUMABLE_FOR,
        is_imported=True,
    )
    store.insert(tx.session, tx.ciphers.files, attachment, sent_with=_key(number, file))
    return attachment


def finish(tx: Transaction, attachment: Attachment, part: str) -> None:
    """Record that all bytes are in the object `part`, unless another run has taken the file over since."""
    if store.load(tx.session, tx.ciphers.files, attachment.id, for_update=True):
        parts = ((part, attachment.length),)
        received = replace(attachment, received=attachment.length, parts=parts, status=domain.RECEIVED)
        store.save_received(tx.session, received, None)


def _key(number: str, file: NewFile) -> str:
    return key_of("taken over", number, file.document.code, file.sha256).hex()
