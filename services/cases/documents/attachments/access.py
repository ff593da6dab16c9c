"""Access control for attachments: to which drafts and cases an actor may attach files, and whose attachments they may
read."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.actors import Actor
from onehall.contracts.authorization import is_applicant, is_in_scope, may_file
from onehall.contracts.errors import ASSIGNMENT, ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.catalogue.joint_parts import joint_code
from services.cases.core import draft_access
from services.cases.core import store as case_store
from services.cases.core.joint_parts import domain as joint_rules
from services.cases.core.joint_parts import store as joint_store
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import result_file, step_files, store
from services.cases.documents.attachments.domain import Attachment
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import requests_in

_DRAFT = text("SELECT applicant, item, item_version FROM drafts WHERE id = CAST(:id AS uuid)")


@dataclass(frozen=True, slots=True)
class UploadTarget:
    """The draft, case or joint case to which a file is attached.

    `status` is the status of the case. For a joint case, `joint` is its number and `number` is one of its parts. The
    file then serves every part that asks for the document. `is_whole` says that the file was handed in for the joint
    case, not for that part. `answers` is the sequence of a case whose applicant has to answer a request of staff.
    `system` is the department's own system that hands in the file. `is_result` says that it is a result file.
    """

    applicant: str
    item: str
    item_version: int
    draft: str | None = None
    number: str | None = None
    status: str | None = None
    joint: str | None = None
    is_whole: bool = False
    answers: int | None = None
    system: str | None = None
    is_result: bool = False
    step_document: str | None = None
    is_by_office: bool = False
    is_answer_photo: bool = False


def require_target(tx: Transaction, target: object) -> UploadTarget:
    """Return the draft, case or joint case that `target` names.

    `target` is `{"draft": id}`, `{"number": number}` or `{"joint": number}`. Raise `NotFound` unless the draft or case
    belongs to the actor or to the person for whom they act. `{"result": number}` is the result file of a case, to
    which a page adds `shown` (`result_file.differs_from_shown`).
    `{"number": number, "step": code}` is a step of a case, and `{"answer": number}` the answer to its open question.
    """
    match target:
        case {"draft": draft, **others} if not others:
            return _draft(tx, draft)
        case {"number": number, **others} if not others:
            return _case(tx, number)
        case {"joint": number, **others} if not others:
            return _joint(tx, number)
        case {"answer": str(number), **others} if not others:
            return _answer(tx, number)
        case {"result": number, **others} if not others:
            return _result(tx, number)
        case {"result": number, "shown": str(shown), **others} if not others:
            return _result(tx, number, shown)
        case {"number": str(number), "step": str(step), **others} if not others:
            return _step(tx, number, step)
    raise InvalidInput([{"pointer": "/target", "rule": "type", "value": "object"}])


def _result(tx: Transaction, number: str, shown: str | None = None) -> UploadTarget:
    case = result_file.lock_to_change(tx, number)
    if shown is not None and result_file.differs_from_shown(tx, number, shown):
        raise ActionNotAllowed("attach", case.status)
    return UploadTarget(
        tx.actor.subject, case.item, case.item_version, number=case.number, is_result=True, is_by_office=True
    )


def _step(tx: Transaction, number: str, code: str) -> UploadTarget:
    case, step = step_files.lock_to_change(tx, number, code)
    if not step.takes_files:
        raise ActionNotAllowed("attach", case.status)
    is_applicants = tx.actor.subject == case.applicant or roles.has_filed(tx.actor, case)
    upload_target = UploadTarget(tx.actor.subject, case.item, case.item_version, number=number)
    return replace(upload_target, step_document=step_files.document_for(case, code), is_by_office=not is_applicants)


def _answer(tx: Transaction, number: str) -> UploadTarget:
    case = case_store.load_case(tx.session, number) if is_case_number(number) else None
    if case is None or states.CITIZEN not in roles.roles_of(tx.actor, case):
        raise NotFound("case", number[:64])
    if case.question != states.ASKED:
        raise ActionNotAllowed("attach", case.status)
    return UploadTarget(case.applicant, case.item, case.item_version, number=number, is_answer_photo=True)


def _draft(tx: Transaction, draft: object) -> UploadTarget:
    subject = roles.applicant_of(tx.actor).subject
    known = draft_access.require_id(draft)
    row = tx.session.execute(_DRAFT, {"id": known}).one_or_none()
    if row is None or row.applicant != subject or not may_file(tx.actor, row.item):
        raise NotFound("draft", known)
    return UploadTarget(subject, row.item, row.item_version, draft=known)


def _case(tx: Transaction, number: object) -> UploadTarget:
    case = case_store.load_case(tx.session, number) if isinstance(number, str) and is_case_number(number) else None
    if case is not None and tx.actor.is_case_system:
        return _of_system(tx, case)
    is_own = case is not None and states.CITIZEN in roles.roles_of(tx.actor, case)
    if case is None or not (is_own or roles.has_filed(tx.actor, case)):
        raise NotFound("case", str(number)[:64])
    return UploadTarget(
        # a partner and the applicant do not see each other's files until they are submitted
        case.applicant if is_own else tx.actor.subject,
        case.item,
        case.item_version,
        number=case.number,
        status=case.status,
        joint=case.joint,
        answers=case.sequence if case.status in states.AWAITING else None,
    )


def _of_system(tx: Transaction, case: Case) -> UploadTarget:
    """Return the case for which a department's own system hands in a file. Raise `NotPermitted` if it does not have the
    case."""
    roles.require_visible(tx.actor, case)
    if case.assignee != tx.actor.assignee:
        raise NotPermitted("attach", ASSIGNMENT)
    upload_target = UploadTarget(case.applicant, case.item, case.item_version, number=case.number, status=case.status)
    return replace(upload_target, system=tx.actor.client)


def require_resumable(tx: Transaction) -> None:
    """Refuse a resumable upload to a department's own system. It would name no official, so the applicant's access log
    could not say who has handed in the file."""
    if tx.actor.is_case_system:
        raise InvalidInput([{"pointer": "/official", "rule": "withFile", "value": True}])


def for_answer(tx: Transaction, upload_target: UploadTarget, document: str) -> UploadTarget:
    """Return the upload target of a file for the whole joint case. If staff have asked for this document in one of its
    parts, the file belongs to the answer for this part."""
    if upload_target.joint is None or not upload_target.is_whole:
        return upload_target
    for part in joint_store.load_parts(tx.session, upload_target.joint):
        if part.case is None or part.case.status not in states.AWAITING:
            continue
        correction_requests = requests_in(case_store.load_history(tx, part.case.number))
        requested = correction_requests[-1].documents if correction_requests else ()
        if document in (joint_code(part.documents, each) for each in requested):
            return replace(upload_target, number=part.case.number, answers=part.case.sequence)
    return upload_target


def _joint(tx: Transaction, number: object) -> UploadTarget:
    found = joint_store.load(tx.session, number) if isinstance(number, str) and is_case_number(number) else None
    parts = joint_store.load_parts(tx.session, found.number) if found else []
    if found is None or states.CITIZEN not in joint_rules.roles_of(tx.actor, found, parts):
        raise NotFound("joint case", str(number)[:64])
    is_open = any(each.is_open for each in joint_rules.progress(parts))
    status = states.SUBMITTED if is_open else states.CLOSED
    first = next(part.case for part in parts if part.case)
    return UploadTarget(
        found.applicant,
        found.item,
        found.item_version,
        number=first.number,
        status=status,
        joint=found.number,
        is_whole=True,
    )


def require(tx: Transaction, attachment_id: object, *, for_update: bool = False) -> Attachment:
    """Return the attachment. Raise `NotFound` if it does not exist, was abandoned, is a colleague's private file, or
    if the id is malformed."""
    known = draft_access.parse_id(attachment_id)
    found = store.load(tx.session, tx.ciphers.files, known, for_update=for_update) if known else None
    if found is None or found.is_withheld_from(tx.actor.member):
        raise NotFound("attachment", str(attachment_id)[:64])
    return found


def require_mine(tx: Transaction, attachment: Attachment) -> Attachment:
    """Return the attachment if it belongs to the actor or to the person for whom they act, otherwise raise `NotFound`.

    If the actor acts with a mandate, the mandate must cover the draft or case of the attachment. A file that a
    department has handed in belongs to its system.
    """
    if attachment.added_by is not None:
        system = roles.system_of(attachment.added_by) or attachment.added_by
        is_reserved = attachment.is_result or attachment.is_of_step
        is_uploader = is_reserved and roles.is_staff(tx.actor) and tx.actor.subject == attachment.added_by
        if is_uploader or (tx.actor.is_case_system and tx.actor.client == system):
            return attachment
        raise NotFound("attachment", attachment.id)
    is_own = attachment.applicant == tx.actor.subject and not roles.is_api_client(tx.actor)
    if not is_own or not _is_covered(tx, attachment):
        raise NotFound("attachment", attachment.id)
    return attachment


def is_visible(tx: Transaction, attachment: Attachment) -> bool:
    """Return whether a reader who may see the case also sees this file. Until the applicant has submitted an answer,
    nobody else sees its files."""
    if attachment.is_set_aside:
        return False
    return not attachment.is_unsent or attachment.applicant == tx.actor.subject


def _is_covered(tx: Transaction, attachment: Attachment) -> bool:
    if tx.actor.mandate is None:
        return True
    if attachment.joint is not None:
        return _covers_joint(tx.session, tx.actor, attachment.joint)
    if attachment.number is not None:
        case = case_store.load_case(tx.session, attachment.number)
        return case is not None and is_applicant(tx.actor, case.target)
    row: Any = tx.session.execute(_DRAFT, {"id": attachment.draft}).one_or_none() if attachment.draft else None
    return row is not None and may_file(tx.actor, row.item)


def acts_for_whole(session: Session, actor: Actor, number: str) -> bool:
    """Return whether the actor may act for the whole joint case. A mandate may cover only some of its parts."""
    found = joint_store.load(session, number)
    return found is not None and is_in_scope(actor.mandate, found.target)


def _covers_joint(session: Session, actor: Actor, number: str) -> bool:
    """Return whether the mandate covers the whole joint case or at least one of its parts."""
    if acts_for_whole(session, actor, number):
        return True
    cases = [part.case for part in joint_store.load_parts(session, number) if part.case]
    return any(is_applicant(actor, case.target) for case in cases)
