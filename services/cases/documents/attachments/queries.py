"""Queries about attachments, with the check of who may read them."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.domain.responses.documents import StoredAttachment
from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts import access as access_terms
from onehall.contracts.errors import ActionNotAllowed, NotFound
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core import access_log
from services.cases.core import store as case_store
from services.cases.core.joint_parts import store as joint_store
from services.cases.core.joint_parts.domain import Part
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import access, domain, joint_documents, result_file, step_files, store
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.attachments.views import to_check_view
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import documents_demanded

_TRANSFERRED: Final = text(
    """
    SELECT r.item, r.item_version FROM results r JOIN cases c USING (number)
    WHERE r.holder = :holder AND c.applicant <> :holder AND (c.number = :number OR c.joint = :joint)
    """
)


def get_upload(tx: Transaction, attachment_id: str, *, with_metadata: bool = False) -> StoredAttachment:
    """Return the status of an upload of the actor's own, and how many bytes have been received."""
    upload = to_check_view(access.require_mine(tx, access.require(tx, attachment_id)), None)
    if with_metadata:
        upload["metadata"] = store.metadata_of(tx.session, tx.ciphers.files, attachment_id)
    return upload


def get_attachment(tx: Transaction, attachment_id: str, purpose: str | None = None) -> StoredAttachment:
    """Return what the gateway needs to serve a file. The access is logged if the reader is not the applicant.

    Raise `ActionNotAllowed` if the file is unchecked or refused: nobody may read it then.
    """
    attachment = access.require(tx, attachment_id)
    try:
        _require_reader(tx, attachment, purpose)
    except NotFound:
        if not _is_photo_of_transferred(tx, attachment):
            raise
    if tx.actor.is_silent and not _is_printed_photo(tx, attachment):
        # nobody knows what a scan shows: an ID card has an address, and a bank card an account
        require_usual_sign_in(tx.actor)
    if attachment.status != domain.CLEAN:
        raise ActionNotAllowed("read", attachment.status)
    return to_check_view(attachment, None)


def _is_printed_photo(tx: Transaction, attachment: Attachment) -> bool:
    case = case_store.load_case(tx.session, attachment.number) if attachment.number else None
    if case is None:
        return False
    return attachment.document == domain.printed_in(tx.item(case.item, case.item_version).description)


def _is_photo_of_transferred(tx: Transaction, attachment: Attachment) -> bool:
    """Somebody who has got a certificate without its case sees the photo on it, and no other file."""
    if tx.actor.mandate is not None or not access.is_visible(tx, attachment):
        return False
    values = {"holder": tx.actor.subject, "number": attachment.number, "joint": attachment.joint}
    for item, version in tx.session.execute(_TRANSFERRED, values):
        if attachment.document == domain.printed_in(tx.item(item, version).description):
            return True
    return False


def _require_reader(tx: Transaction, attachment: Attachment, purpose: str | None) -> None:
    if not access.is_visible(tx, attachment):
        raise NotFound("attachment", attachment.id)
    joint = attachment.joint
    if joint and not (attachment.applicant == tx.actor.subject and access.acts_for_whole(tx.session, tx.actor, joint)):
        access_log.log_access(tx, _part_for(tx, attachment), access_terms.DOCUMENT, purpose)
        return
    if attachment.number is None or joint is not None:
        access.require_mine(tx, attachment)
        access_log.log_personal_data_access(tx, attachment.applicant, access_terms.DOCUMENT)
        return
    case = case_store.load_case(tx.session, attachment.number)
    if case is None or not roles.roles_of(tx.actor, case):
        raise NotFound("attachment", attachment.id)
    if attachment.is_result and not result_file.may_read(tx.actor, case):
        raise NotFound("attachment", attachment.id)
    if attachment.is_of_step:
        step = tx.item(case.item, case.item_version).procedure.steps[step_files.key_of(attachment)[1]]
        if not step_files.may_read(tx.actor, case, step):
            raise NotFound("attachment", attachment.id)
    access_log.log_access(tx, case, access_terms.DOCUMENT, purpose)


def _part_for(tx: Transaction, attachment: Attachment) -> Case:
    """Return a part of the joint case that asks for the document and that the actor may see.

    An actor who may see such a part may also read the file. Raise `NotFound` if there is none.
    """
    for part in joint_store.load_parts(tx.session, attachment.joint or ""):
        if part.case and roles.roles_of(tx.actor, part.case) and _is_needed(tx, attachment, part, part.case.number):
            return part.case
    raise NotFound("attachment", attachment.id)


def _is_needed(tx: Transaction, attachment: Attachment, part: Part, number: str) -> bool:
    if attachment.document not in joint_documents.uploadable(tx, [part], attachment.document):
        return False
    item = tx.item(part.item, part.item_version).description
    # only its uploader sees an unsent file, and the answers that call for it are not saved yet
    if attachment.is_unsent or not conditional_documents.has_conditions(item):
        return True
    requested = documents_demanded(case_store.load_history(tx, number))
    needed = joint_documents.list_needed(item, case_store.load_form(tx, number), requested)
    return attachment.document in {joint_code(part.documents, code) for code in needed}
