"""Begins the upload of a file: checks the document and the quota, and recognises a repeated upload by its idempotency
key.

The database row of a file is written before its bytes are stored, and the name of every stored object starts with the
id of that row. So a crash never leaves stored bytes that belong to no row.
"""

from __future__ import annotations

import uuid
from typing import Any

from chassis.db.deduplication import key_of
from contracts.errors import (
    ActionNotAllowed,
    IdempotencyKeyReused,
    InvalidInput,
    NotFound,
    TooManyUploads,
)
from services.cases import draft_access, validation
from services.cases.attachments import domain, store
from services.cases.attachments.access import (
    Place,
    for_answer,
    require_place,
    require_resumable,
)
from services.cases.attachments.commands import list_there, require_wanted
from services.cases.attachments.domain import Attachment, Document
from services.cases.attachments.views import to_check_view
from services.cases.transaction import Transaction
from services.cases.workflow import states


def begin_attachment(
    tx: Transaction,
    target: object,
    document: object,
    name: object,
    length: object,
    metadata: str | None = None,
    idempotency_key: str | None = None,
) -> dict[str, Any]:
    """Reserve room for a file of at most `length` bytes, for a document of a draft or of an open case.

    `metadata` is what the client says about the upload. `get_upload` returns it unchanged. If the same file is sent
    again with the same key, return what is known of it, and `is_there` if it has arrived.
    """
    named = domain.require_name(name)
    if metadata is not None:
        require_resumable(tx)
    if idempotency_key is not None and (there := _sent_by_system(tx, target, document, named, idempotency_key)):
        return to_check_view(there, None) | {"is_there": True}
    place = require_place(tx, target)
    uploading, unfiled = store.begin_one(tx.session, place.applicant)
    sent_with = None
    if idempotency_key is not None:
        # check the key before the status: the case may have been decided since the first request
        sent_with = _hash_of(tx, idempotency_key)
        sent = _sent_before(tx, sent_with, (place.draft, place.joint or place.number, document, named), idempotency_key)
        if sent is not None:
            return to_check_view(sent, None) | {"is_there": True}
    if place.status is not None and place.status not in states.OPEN:
        raise ActionNotAllowed("attach", place.status)
    wanted = require_wanted(tx, place, document)
    place = for_answer(tx, place, wanted.code)
    size = _require_length(length)
    _require_room(tx, place, wanted, size, uploading=uploading, unfiled=unfiled)
    attachment = _begun(tx, place, wanted.code, named, size)
    store.insert(tx.session, tx.seals.files, attachment, metadata, sent_with)
    return to_check_view(attachment, wanted)


def _require_length(length: object) -> int:
    if not isinstance(length, int) or isinstance(length, bool):
        raise InvalidInput([validation.fault("/length", "type", "integer")])
    return length


def _require_room(tx: Transaction, place: Place, wanted: Document, size: int, *, uploading: int, unfiled: int) -> None:
    """Check that the document and the applicant have quota left for one more file. The applicant is `uploading` so many
    files already, and has `unfiled` bytes in drafts."""
    if place.draft and not store.hold_draft(tx.session, place.draft):
        raise NotFound("draft", place.draft)
    domain.require_room(wanted, list_there(tx, place), size)
    share = draft_access.share_of(place.applicant)
    if uploading >= domain.MOST_UPLOADING * share:
        raise TooManyUploads(domain.MOST_UPLOADING * share)
    # a picture may be larger than its limit during the upload, because the gateway shrinks it afterwards
    kept = min(size, wanted.most_bytes)
    if place.draft and unfiled + kept > domain.MOST_UNFILED_BYTES * share:
        raise InvalidInput([validation.fault("/file", "file.total", domain.MOST_UNFILED_BYTES * share // 2**20)])


def _begun(tx: Transaction, place: Place, document: str, name: str, length: int) -> Attachment:
    """Return a new attachment of which no byte has arrived."""
    return Attachment(
        id=str(uuid.uuid4()),
        applicant=place.applicant,
        draft=place.draft,
        number=place.number,
        document=document,
        name=name,
        length=length,
        received=0,
        parts=(),
        status=domain.UPLOADING,
        fault=None,
        media_type=None,
        sha256=None,
        channel=tx.actor.channel,
        created_at=tx.now,
        expires_at=tx.now + domain.RESUMABLE_FOR,
        joint=place.joint,
        answers=place.answers,
        added_by=place.system,
    )


def _hash_of(tx: Transaction, key: str) -> str:
    return key_of("file", tx.actor.client, tx.actor.hand, key).hex()


def _sent_by_system(tx: Transaction, target: object, document: object, name: str, key: str) -> Attachment | None:
    """Return the file if a department's own system has sent it before with this key, and it has arrived. This also
    works if the case is no longer assigned to the system."""
    sent = store.load_sent_with(tx.session, tx.seals.files, _hash_of(tx, key)) if tx.actor.is_case_system else None
    if sent is None or sent.status not in domain.HANDED_IN:
        return None
    if ({"number": sent.number}, sent.document, sent.name) != (target, document, name):
        raise IdempotencyKeyReused(key)
    return sent


def _sent_before(tx: Transaction, sent_with: str, file: tuple[object, ...], key: str) -> Attachment | None:
    """Return the file if it was sent before with this key, and has arrived. If its upload was interrupted, it starts
    again. Raise `IdempotencyKeyReused` if the key belongs to another file."""
    # the first request may be saving the file at this moment. Wait for it, or a file that has arrived is abandoned
    sent = store.load_sent_with(tx.session, tx.seals.files, sent_with, for_update=True)
    if sent is None:
        return None
    if (sent.draft, sent.joint or sent.number, sent.document, sent.name) != file:
        raise IdempotencyKeyReused(key)
    if sent.status in domain.HANDED_IN:
        return sent
    store.abandon(tx.session, sent.id)
    return None
