"""The use cases of resumable uploads that have begun: receiving parts, saving check results, attaching to a case,
cleanup. Each function does its work in one transaction."""

from __future__ import annotations

import uuid
from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Any

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.domain.responses.documents import AttachmentView, StoredAttachment
from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    ActionNotAllowed,
    InvalidInput,
    NotPermitted,
    UploadMoved,
)
from onehall.contracts.files import FAULTS, MAX_BYTES, MEDIA_TYPES, UNCHECKED_AT_ONCE, most_sent
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core import store as case_store
from services.cases.core.joint_parts import store as joint_store
from services.cases.core.joint_parts.domain import progress
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import (
    blank_form_store,
    domain,
    joint_documents,
    result_file,
    step_files,
    store,
)
from services.cases.documents.attachments.access import (
    UploadTarget,
    require,
    require_mine,
    require_resumable,
    require_target,
)
from services.cases.documents.attachments.domain import Attachment, Document
from services.cases.documents.attachments.views import attachment_view, to_check_view
from services.cases.documents.page_jobs import store as job_store
from services.cases.rules import validation

CHECK_LEASE = timedelta(minutes=3)
"""The lease for a check: how long the process that receives a file has to check it. After that, another process may
check it."""

CLEANUP_BATCH_SIZE = 20


def receive_part(
    tx: Transaction,
    attachment_id: str,
    offset: int,
    part: str,
    length: int,
    is_last: bool = False,
    outcome: dict[str, Any] | None = None,
) -> StoredAttachment:
    """Record that the bytes from `offset` on are stored in the object `part`.

    Raise `UploadMoved` if the bytes before `offset` are not all that has been received, for example because another
    request has continued the upload. `is_last` says that the upload is complete, for clients that did not know its
    length before. `outcome` is the result of the check, if the file was checked already.
    """
    require_resumable(tx)
    return save_part(tx, attachment_id, offset, part, length, is_last=is_last, outcome=outcome)


def save_part(
    tx: Transaction,
    attachment_id: str,
    offset: int,
    part: str,
    length: int,
    *,
    is_last: bool,
    outcome: dict[str, Any] | None,
) -> StoredAttachment:
    """Do what `receive_part` does, also for a department's own system. The caller checks its official and case."""
    attachment = require_mine(tx, require(tx, attachment_id, for_update=True))
    if attachment.status != domain.UPLOADING or attachment.received != offset:
        raise UploadMoved(attachment.received)
    received = offset + length
    document = _documents(tx, [attachment]).get(attachment.id)
    max_size = most_sent(document.types, attachment.extension, document.max_bytes) if document else MAX_BYTES
    if length < 0 or received > attachment.length:
        raise InvalidInput([validation.field_error("/file", "file", "too-large")])
    if received > max_size:
        raise InvalidInput([validation.field_error("/file", "file.size", max_size // 2**20)])
    if len(attachment.parts) >= domain.MAX_PARTS:
        raise InvalidInput([validation.field_error("/file", "file.parts", domain.MAX_PARTS)])
    is_complete = is_last or received == attachment.length
    if is_complete:
        _admit(tx, attachment)
    parts = (*attachment.parts, (domain.require_part(part), length)) if length else attachment.parts
    attachment = replace(
        attachment,
        received=received,
        length=received if is_last else attachment.length,
        parts=parts,
        status=domain.RECEIVED if is_complete else domain.UPLOADING,
        expires_at=tx.now + domain.RESUMABLE_FOR,
    )
    store.save_received(tx.session, attachment, tx.now + CHECK_LEASE if is_complete else None)
    if is_complete and attachment.answers is not None:
        job_scheduler.at(tx.session, tx.now + domain.REMIND_UNSENT_AFTER, domain.UNSENT, attachment.number or "", {})
    if outcome is not None and is_complete:
        attachment = _check(tx, attachment, outcome)
    return to_check_view(attachment, document)


def _admit(tx: Transaction, attachment: Attachment) -> None:
    """Refuse a file of a result or a step if the case has moved on during the upload. A result file replaces the one
    before it."""
    if attachment.is_result:
        result_file.remove_pending(tx, attachment.number or "")
    elif attachment.is_of_step:
        step_files.require_changeable(tx, attachment)
    elif attachment.is_answer_photo:
        require_target(tx, {"answer": attachment.number})


def save_checked(tx: Transaction, attachment_id: str, outcome: dict[str, Any]) -> AttachmentView:
    """Save what the check of a complete file found. Only the platform itself may call this.

    The photo of a certificate may turn out to be damaged only when it is printed. It is refused then, and counts as
    missing until the applicant has handed in another one.
    """
    _require_platform(tx.actor)
    attachment = require(tx, attachment_id, for_update=True)
    if attachment.status == domain.RECEIVED:
        attachment = _check(tx, attachment, outcome)
    elif attachment.status == domain.CLEAN and outcome.get("fault") == domain.BROKEN:
        document = _documents(tx, [attachment]).get(attachment.id)
        if document is not None and document.is_printed:
            store.refuse_later(tx.session, attachment.id, domain.BROKEN)
            attachment = replace(attachment, status=domain.REFUSED, fault=domain.BROKEN)
    return attachment_view(attachment)


def delete_attachment(tx: Transaction, attachment_id: str) -> None:
    """Delete an attachment. A file that was submitted with a case can be deleted only if it is incomplete or was
    refused. A file of a step can be deleted until the step ends."""
    attachment = require(tx, attachment_id, for_update=True)
    if attachment.is_of_step and attachment.status != domain.UPLOADING:
        step_files.require_changeable(tx, attachment)
        store.abandon(tx.session, attachment.id)
        return
    require_mine(tx, attachment)
    if attachment.answers is not None and attachment.number is not None:
        # the answer may be submitted at this moment: after it, the file is no longer the applicant's own
        case_store.lock_case(tx.session, attachment.number)
        attachment = require(tx, attachment_id)
    if attachment.number is not None and not attachment.is_unsent and attachment.status in domain.HANDED_IN:
        raise ActionNotAllowed("remove", attachment.status)
    store.abandon(tx.session, attachment.id)


def attach_to_case(
    session: Session, filing: Filing, item: dict[str, Any], draft: str | None, *, number: str, joint: str | None = None
) -> None:
    """Attach files to a case that was just filed: those of its draft, and the uploads that the application names.

    `item` describes the documents. With `joint`, `number` is one part of that joint case, and the files serve every
    part that asks for them.
    """
    if draft is not None and joint is not None:
        documents = list(domain.documents_of(item))
        store.bind_joint(
            session, draft, filing.applicant, documents, number=number, joint=joint, member=filing.by.member
        )
    elif draft is not None:
        applicable = (
            list(domain.documents_of(item)) if conditional_documents.has_conditions(filing.item.description) else None
        )
        store.bind(session, draft, filing.applicant, number, applicable, filing.by.member)
    if filing.documents:
        _attach_named(session, filing, item, filing.documents, number=number, joint=joint)


def _attach_named(
    session: Session, filing: Filing, item: dict[str, Any], ids: Sequence[str], *, number: str, joint: str | None
) -> None:
    """Attach the named uploads to the case. They come from the drafts of whoever files it, for the same item."""
    taken = require_named(session, filing, item, ids, number=number, joint=joint)
    store.bind_named(session, [each.id for each in taken], filing.applicant, number=number, joint=joint)


def require_named(
    session: Session, filing: Filing, item: dict[str, Any], ids: Sequence[str], *, number: str, joint: str | None
) -> list[Any]:
    """Lock and return those of the named uploads that the case does not have yet.

    Raise `InvalidInput` with an error for each upload that cannot be used. The list may also name uploads of the draft
    that became this case: those are attached already.
    """
    named = store.lock_named(
        session, filing.uploader, item["code"], ids, number=number, joint=joint, member=filing.by.member
    )
    documents = domain.documents_of(item)
    found = [(each.document, each.status, each.fault) if (each := named.get(id_)) else (None, "", None) for id_ in ids]
    errors = [
        domain.named_upload_error(n, document if document in documents else None, status, error)
        for n, (document, status, error) in enumerate(found)
    ]
    if any(errors):
        raise InvalidInput([each for each in errors if each])
    taken = [each for each in named.values() if each.number is None]
    existing = store.list_counted(session, number=number, joint=joint)
    counted = existing + [(each.document, int(each.length)) for each in taken]
    if limit_errors := domain.quota_errors(counted, documents):
        raise InvalidInput(limit_errors)
    return taken


def take_unchecked(tx: Transaction) -> list[StoredAttachment]:
    """Lease files whose check was interrupted or must be repeated, and return them. Nobody else gets them until the
    lease ends."""
    _require_platform(tx.actor)
    taken = store.take_unchecked(tx.session, tx.ciphers.files, tx.now, CHECK_LEASE, UNCHECKED_AT_ONCE)
    documents = _documents(tx, taken)
    return [to_check_view(each, documents.get(each.id)) for each in taken]


def take_unwanted(tx: Transaction) -> list[str]:
    """Return ids of attachments whose bytes must be removed: abandoned, expired, refused, or of a deleted draft.
    Discarded blanks and samples, and the outcomes of page jobs, are among them."""
    _require_platform(tx.actor)
    blanks = blank_form_store.list_discarded(tx.session, tx.now, CLEANUP_BATCH_SIZE)
    jobs = job_store.list_discarded(tx.session, tx.now, CLEANUP_BATCH_SIZE)
    return blanks + jobs + [row.id for row in store.take_unwanted(tx.session, tx.now, CHECK_LEASE, CLEANUP_BATCH_SIZE)]


def forget_attachments(tx: Transaction, ids: list[str]) -> None:
    _require_platform(tx.actor)
    known = [str(uuid.UUID(each)) for each in ids]
    store.forget(tx.session, known)
    blank_form_store.forget(tx.session, known)
    job_store.forget(tx.session, known)


def _check(tx: Transaction, attachment: Attachment, outcome: dict[str, Any]) -> Attachment:
    checked = as_checked(attachment, outcome)
    if checked.parts != attachment.parts:
        store.save_received(tx.session, replace(checked, status=domain.RECEIVED), None)
    store.save_checked(tx.session, attachment.id, outcome, tx.now)
    return checked


def as_checked(attachment: Attachment, outcome: dict[str, Any]) -> Attachment:
    """Return the attachment with the `outcome` of its check. Raise `InvalidInput` if that is malformed."""
    error = outcome.get("fault")
    if error is not None and error not in FAULTS:
        raise InvalidInput([validation.field_error("/outcome/fault", "enum", list(FAULTS))])
    if error is None and outcome.get("media_type") not in MEDIA_TYPES.values():
        raise InvalidInput([validation.field_error("/outcome/media_type", "enum", list(MEDIA_TYPES.values()))])
    if "part" in outcome:
        # the gateway has replaced a picture by a converted or smaller one
        length = int(outcome["length"])
        parts = ((domain.require_part(outcome["part"]), length),)
        attachment = replace(attachment, parts=parts, length=length, received=length)
    return replace(
        attachment,
        status=domain.REFUSED if error else domain.CLEAN,
        fault=error,
        media_type=outcome.get("media_type"),
        sha256=outcome.get("sha256"),
    )


def list_existing(tx: Transaction, upload_target: UploadTarget) -> list[Attachment]:
    if upload_target.draft is not None:
        return store.list_of_draft(tx.session, tx.ciphers.files, upload_target.draft, tx.actor.member)
    if upload_target.joint is not None:
        return store.list_of_joint(tx.session, tx.ciphers.files, upload_target.joint)
    return store.list_of_case(tx.session, tx.ciphers.files, upload_target.number or "")


def require_document(tx: Transaction, upload_target: UploadTarget, code: object) -> Document:
    if upload_target.is_result:
        return domain.RESULT_RULES
    if upload_target.is_answer_photo:
        return domain.ANSWER_RULES
    if upload_target.step_document:
        return domain.rules_of_step(upload_target.step_document)
    item = tx.item(upload_target.item, upload_target.item_version)
    description = joint_documents.described(tx.catalogue, item)
    if upload_target.number is not None and upload_target.answers is None and not item.is_joint:
        # no correction is awaited, so the case has all its rows
        resolved = case_store.load_resolved(tx, upload_target.number, description)
        description = description | {"documents": conditional_documents.all_documents(resolved)}
    documents = domain.uploadable(description, code)
    if upload_target.joint is not None:
        documents = _shared(tx, upload_target.joint, upload_target, documents, code)
    if upload_target.system is not None:
        documents = {each: document for each, document in documents.items() if document.source == domain.DEPARTMENT}
    if not isinstance(code, str) or code not in documents:
        raise InvalidInput([validation.field_error("/document", "enum", list(documents))])
    return documents[code]


def _shared(
    tx: Transaction, joint: str, target: UploadTarget, own: Collection[str], code: object
) -> dict[str, Document]:
    """Return the rules that suit all open parts, by the target's codes. `Document.code` is that of the joint case."""
    parts = [each.part for each in progress(joint_store.load_parts(tx.session, joint)) if each.is_open]
    if target.is_whole:
        return domain.documents_of({"documents": joint_documents.merged_of(tx, joint, parts, [str(code)])})
    codes = next((part.documents for part in parts if part.item == target.item), {})
    shared = joint_documents.uploadable(tx, parts, joint_code(codes, str(code)))
    return {each: shared[joint_code(codes, each)] for each in own if joint_code(codes, each) in shared}


def _documents(tx: Transaction, attachments: Sequence[Attachment]) -> dict[str, Document]:
    """Map each attachment's id to the rules of the document for which it was uploaded.

    An attachment is left out if it has no draft or case, or if the item's newer version no longer has the document.
    """
    found = {}
    items = store.items_of(tx.session, [each.id for each in attachments])
    for each in attachments:
        if each.id in items:
            found[each.id] = _documents_of(tx, each, items[each.id]).get(each.document)
    return {key: document for key, document in found.items() if document is not None}


def _documents_of(tx: Transaction, attachment: Attachment, item: tuple[str, int]) -> dict[str, Document]:
    if attachment.is_result:
        return {attachment.document: domain.RESULT_RULES}
    if attachment.is_answer_photo:
        return {attachment.document: domain.ANSWER_RULES}
    if attachment.is_of_step:
        return {attachment.document: domain.rules_of_step(attachment.document)}
    if attachment.joint is not None:
        parts = joint_store.load_parts(tx.session, attachment.joint)
        return joint_documents.uploadable(tx, parts, attachment.document)
    return domain.uploadable(joint_documents.described(tx.catalogue, tx.item(*item)), attachment.document)


def _require_platform(actor: Actor) -> None:
    if actor.role != "system":
        raise NotPermitted("check_attachments")
