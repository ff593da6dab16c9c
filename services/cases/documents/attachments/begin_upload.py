"""Begins the upload of a file: checks the document and the quota, and recognises a repeated upload by its idempotency
key.

The database row of a file is written before its bytes are stored, and the name of every stored object starts with the
id of that row. So a crash never leaves stored bytes that belong to no row.
"""

from __future__ import annotations

import uuid
from dataclasses import replace

from chassis.db.cooldown_keys import key_of
from chassis.domain.responses.documents import StoredAttachment
from onehall.contracts.errors import (
    ActionNotAllowed,
    IdempotencyKeyReused,
    InvalidInput,
    NotFound,
    TooManyUploads,
)
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core import draft_access
from services.cases.core.joint_parts.store import load_parts
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, private_files, store
from services.cases.documents.attachments.access import (
    UploadTarget,
    for_answer,
    require_resumable,
    require_target,
)
from services.cases.documents.attachments.commands import list_existing, require_document
from services.cases.documents.attachments.domain import Attachment, Document
from services.cases.documents.attachments.views import to_check_view
from services.cases.rules import validation
from services.cases.rules.workflow import states


def begin_attachment(
    tx: Transaction,
    target: object,
    document: object,
    name: object,
    length: object,
    metadata: str | None = None,
    idempotency_key: str | None = None,
    is_reused: bool = False,
) -> StoredAttachment:
    """Reserve room for a file of at most `length` bytes, for a document of a draft or of an open case.

    `metadata` is what the client says about the upload. `get_upload` returns it unchanged. If the same file is sent
    again with the same key, return what is known of it, and `is_there` if it has arrived. `is_reused` marks the copy of
    a file from an earlier case.
    """
    named = domain.require_name(name)
    if metadata is not None:
        require_resumable(tx)
    if idempotency_key is not None and (existing := _sent_by_system(tx, target, document, named, idempotency_key)):
        return to_check_view(existing, None) | {"is_there": True}
    upload_target = require_target(tx, target)
    uploading, unfiled = store.lock_and_get_usage(tx.session, upload_target.applicant)
    key_hash = None
    if idempotency_key is not None:
        # check the key before the status: the case may have been decided since the first request
        key_hash = _hash_of(tx, idempotency_key)
        sent = _sent_before(
            tx,
            key_hash,
            (
                upload_target.draft,
                upload_target.joint or upload_target.number,
                _stored_code(tx, upload_target, document),
                named,
            ),
            idempotency_key,
        )
        if sent is not None:
            return to_check_view(sent, None) | {"is_there": True}
    if upload_target.status is not None and upload_target.status not in states.OPEN:
        raise ActionNotAllowed("attach", upload_target.status)
    document_rules = require_document(tx, upload_target, document)
    upload_target = for_answer(tx, upload_target, document_rules.code)
    size = _require_length(length)
    _require_quota(tx, upload_target, document_rules, size, uploading=uploading, unfiled=unfiled)
    attachment = replace(_new_attachment(tx, upload_target, document_rules.code, named, size), is_reused=is_reused)
    if member := tx.actor.member:
        is_private = private_files.is_private_document(tx, upload_target, document)
        attachment = replace(attachment, uploaded_by=member, is_private=is_private)
    store.insert(tx.session, tx.ciphers.files, attachment, metadata, key_hash)
    return to_check_view(attachment, document_rules)


def _stored_code(tx: Transaction, target: UploadTarget, document: object) -> object:
    parts = load_parts(tx.session, target.joint) if target.joint and not target.is_whole else ()
    return next((joint_code(part.documents, str(document)) for part in parts if part.item == target.item), document)


def _require_length(length: object) -> int:
    if not isinstance(length, int) or isinstance(length, bool):
        raise InvalidInput([validation.field_error("/length", "type", "integer")])
    return length


def _require_quota(
    tx: Transaction, upload_target: UploadTarget, document_rules: Document, size: int, *, uploading: int, unfiled: int
) -> None:
    """Check that the document and the applicant have quota left for one more file. The applicant is `uploading` so many
    files already, and has `unfiled` bytes in drafts."""
    if upload_target.draft and not store.hold_draft(tx.session, upload_target.draft):
        raise NotFound("draft", upload_target.draft)
    is_correction = upload_target.answers is not None
    domain.require_quota(document_rules, list_existing(tx, upload_target), size, is_correction=is_correction)
    quota_factor = draft_access.quota_factor_of(upload_target.applicant)
    if uploading >= domain.MAX_CONCURRENT_UPLOADS * quota_factor:
        raise TooManyUploads(domain.MAX_CONCURRENT_UPLOADS * quota_factor)
    # a picture may be larger than its limit during the upload, because the gateway shrinks it afterwards
    stored_size = min(size, document_rules.max_bytes)
    if upload_target.draft and unfiled + stored_size > domain.MAX_UNFILED_BYTES * quota_factor:
        raise InvalidInput(
            [validation.field_error("/file", "file.total", domain.MAX_UNFILED_BYTES * quota_factor // 2**20)]
        )


def _new_attachment(tx: Transaction, upload_target: UploadTarget, document: str, name: str, length: int) -> Attachment:
    """Return a new attachment of which no byte has arrived."""
    return Attachment(
        id=str(uuid.uuid4()),
        applicant=upload_target.applicant,
        draft=upload_target.draft,
        number=upload_target.number,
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
        joint=upload_target.joint,
        answers=upload_target.answers,
        added_by=tx.actor.subject if upload_target.is_by_office else upload_target.system,
    )


def _hash_of(tx: Transaction, key: str) -> str:
    return key_of("file", tx.actor.client, tx.actor.hand, key).hex()


def _sent_by_system(tx: Transaction, target: object, document: object, name: str, key: str) -> Attachment | None:
    """Return the file if a department's own system has sent it before with this key, and it has arrived. This also
    works if the case is no longer assigned to the system."""
    sent = store.load_sent_with(tx.session, tx.ciphers.files, _hash_of(tx, key)) if tx.actor.is_case_system else None
    if sent is None or sent.status not in domain.HANDED_IN:
        return None
    if ({"number": sent.number}, sent.document, sent.name) != (target, document, name):
        raise IdempotencyKeyReused(key)
    # the lock makes this commit wait until the standby has the file (`services.cases.filing.idempotency`). Taken
    # earlier, it could precede the applicant's lock and deadlock
    return store.load_sent_with(tx.session, tx.ciphers.files, _hash_of(tx, key), for_update=True)


def _sent_before(tx: Transaction, key_hash: str, file: tuple[object, ...], key: str) -> Attachment | None:
    """Return the file if it was sent before with this key, and has arrived. If its upload was interrupted, it starts
    again. Raise `IdempotencyKeyReused` if the key belongs to another file."""
    # the first request may be saving the file at this moment. Wait for it, or a file that has arrived is abandoned
    sent = store.load_sent_with(tx.session, tx.ciphers.files, key_hash, for_update=True)
    if sent is None:
        return None
    if (sent.draft, sent.joint or sent.number, sent.document, sent.name) != file:
        raise IdempotencyKeyReused(key)
    if sent.status in domain.HANDED_IN:
        return sent
    store.abandon(tx.session, sent.id)
    return None
