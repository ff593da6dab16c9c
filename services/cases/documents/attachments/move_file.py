"""Moves an uploaded file to another document of the same draft or case, because it was handed in for the wrong one.

The gateway first checks the file by the rules of the new document. A file that breaks these rules is not moved.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any, Final

from chassis.domain.responses.documents import AttachmentView, StoredAttachment
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted
from onehall.contracts.events import CaseDocumentMoved
from services.cases.core import locking_and_history
from services.cases.core import store as case_store
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, private_files, store
from services.cases.documents.attachments.access import UploadTarget, require, require_mine, require_target
from services.cases.documents.attachments.commands import as_checked, list_existing, require_document
from services.cases.documents.attachments.domain import Attachment, Document
from services.cases.documents.attachments.views import attachment_view, to_check_view
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

MOVE: Final = "move"


@dataclass(frozen=True, slots=True)
class _Move:
    """A file that may be moved to the document that `document_rules` describes. `case` and `role` are set if it was
    submitted: the history then says who has moved it."""

    file: Attachment
    document_rules: Document
    case: Case | None = None
    role: Actor | None = None


def get_attachment_for(tx: Transaction, attachment_id: str, document: str) -> StoredAttachment:
    """Return what the gateway needs to check a file by the rules of another `document`. Raise the errors of
    `move_attachment`."""
    move = _require_movable(tx, require(tx, attachment_id), document)
    return to_check_view(move.file, move.document_rules)


def move_attachment(tx: Transaction, attachment_id: str, document: str, outcome: dict[str, Any]) -> AttachmentView:
    """Move a file to another `document`. `outcome` is the result of its check by the rules of that document.

    Applicants may move files that they have not submitted yet. While staff wait for their answer, they may also move
    submitted files. Staff may move files of a case on which they may work. Raise `NotFound`, `NotPermitted`,
    `ActionNotAllowed` if it is too late, or `InvalidInput` if the other document has as many files as it may have.
    """
    file = require(tx, attachment_id, for_update=True)
    if file.number is not None:
        # the answer may be submitted at this moment, or the case decided
        case_store.lock_case(tx.session, file.number)
        file = require(tx, attachment_id)
    store.lock_and_get_usage(tx.session, file.applicant)
    move = _require_movable(tx, file, document)
    moved = replace(as_checked(move.file, outcome), document=document, rejected_at=None)
    if file.document == document or moved.status != domain.CLEAN:
        return attachment_view(file)
    store.move(tx.session, moved, tx.now)
    if move.case is not None and move.role is not None:
        facts = {"document": document, "former": file.document}
        locking_and_history.add_history_entry(tx, move.case, CaseDocumentMoved, move.role, **facts)
    return attachment_view(moved)


def _require_movable(tx: Transaction, file: Attachment, document: str) -> _Move:
    is_submitted = file.number is not None and file.answers is None
    case, role = _require_submitted(tx, file) if is_submitted else (None, None)
    if case is None:
        require_mine(tx, file)
        upload_target = require_target(tx, {"draft": file.draft} if file.draft else {"number": file.number})
    else:
        upload_target = UploadTarget(
            case.applicant, case.item, case.item_version, number=case.number, status=case.status
        )
    if file.status != domain.CLEAN:
        raise ActionNotAllowed(MOVE, file.status)
    document_rules = require_document(tx, upload_target, document)
    others = [each for each in list_existing(tx, upload_target) if each.id != file.id]
    domain.require_room(document_rules, others)
    if file.uploaded_by is not None:
        is_private = private_files.is_private_document(tx, upload_target, document)
        file = replace(file, is_private=is_private)
    return _Move(file, document_rules, case, role)


def _require_submitted(tx: Transaction, file: Attachment) -> tuple[Case, Actor]:
    """Return the case of a submitted file, and the actor in the role in which they may move it.

    Nobody may move a file of a joint case, because several departments use it, or a file that a department's system has
    handed in.
    """
    case = case_store.load_case(tx.session, file.number or "")
    parts = roles.roles_of(tx.actor, case) if case is not None else ()
    if case is None or not parts:
        raise NotFound("attachment", file.id)
    if states.CITIZEN in parts:
        status_allows, role = case.status in states.AWAITING, replace(tx.actor, roles=())
    else:
        if case.status in states.OPEN and not may_move(tx.actor, case):
            raise NotPermitted(MOVE)
        status_allows, role = case.status in states.OPEN, tx.actor.as_staff(parts[0])
    is_reserved = file.is_of_step or file.is_answer_photo or file.is_set_aside
    if not status_allows or file.joint is not None or file.added_by is not None or is_reserved:
        raise ActionNotAllowed(MOVE, case.status)
    return case, role


def may_move(actor: Actor, case: Case) -> bool:
    """Return whether this member of staff may move the submitted files of a case. If the case is assigned, only its
    assignee may."""
    is_free = case.status in states.OPEN and case.joint is None and case.assignee in (None, actor.assignee)
    return is_free and roles.is_staff(actor) and roles.may_work_on(actor, case)
