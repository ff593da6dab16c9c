"""Access control for the files and the record of a step, such as an inspection's photos or the receipt of a fee.

The files are attachments under a reserved document code, so no list of documents shows them. The code has the case's
`step_sequence`, so they become immutable when the case moves on, and a repeated step begins without any.
"""

from __future__ import annotations

from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    ANOTHER_OFFICER,
    ASSIGNMENT,
    ActionNotAllowed,
    NotFound,
    NotPermitted,
    ServiceError,
)
from services.cases.core import store as case_store
from services.cases.core.handling import notes
from services.cases.core.locking_and_history import require_case
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.domain import STEP_PREFIX, Attachment
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import permissions, roles, states, step_rules
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure, Step

RECORD: Final = "record_step"

Key = tuple[int, str]
"""Identifies one pass through a step: `Case.step_sequence`, and the step's code."""


def key_for(case: Case, step: str) -> Key:
    return case.step_sequence or 0, step


def document_for(case: Case, step: str) -> str:
    return "{}{}.{}".format(STEP_PREFIX, *key_for(case, step))


def key_of(file: Attachment) -> Key:
    sequence, _, step = file.document.removeprefix(STEP_PREFIX).partition(".")
    return int(sequence), step


def may_read(actor: Actor, case: Case, step: Step) -> bool:
    """Return whether a reader of the case also sees what belongs to this step. What staff record is internal."""
    return not step.is_staffs or notes.may_read(actor, case)


def error_of_change(actor: Actor, case: Case, procedure: Procedure, code: str) -> ServiceError | None:
    """Return why the actor may not change the step's record and files now, or None."""
    actor_roles = ACTIONS["finish_step"].roles_for(actor, case)
    is_applicant, step = roles.is_applicants(actor_roles), procedure.steps.get(code)
    if not (is_applicant or actor.is_case_system or (actor_roles and roles.may_work_on(actor, case))):
        return NotPermitted(RECORD)
    if step is None or not step.has_record or case.status not in states.OPEN:
        return ActionNotAllowed(RECORD, case.status)
    # staff may find a receipt unreadable only in the next step, and ask for a better one
    is_correcting = is_applicant and case.status == states.CORRECTION_REQUESTED
    if step is not procedure.step(case.step, case.status) and not is_correcting:
        return ActionNotAllowed(RECORD, case.status)
    if is_applicant:
        return NotPermitted(RECORD) if step.is_staffs else None
    return _error_for_staff(actor, actor_roles, case, procedure, step)


def _error_for_staff(
    actor: Actor, actor_roles: list[str], case: Case, procedure: Procedure, step: Step
) -> NotPermitted | None:
    if actor.is_case_system:
        return None if case.assignee == actor.assignee else NotPermitted(RECORD, ASSIGNMENT)
    if step_rules.is_barred(actor.hand, case, procedure):
        return NotPermitted(RECORD, ANOTHER_OFFICER)
    has_role = step.role != states.OFFICER or states.OFFICER in actor_roles
    return None if has_role and permissions.is_free_for(actor, case, actor_roles) else NotPermitted(RECORD)


def lock_to_change(tx: Transaction, number: str, step: str) -> tuple[Case, Step]:
    """Lock the case. Raise `NotFound`, `NotPermitted` or `ActionNotAllowed` unless the actor may change the step."""
    case = require_case(case_store.lock_case(tx.session, number) if is_case_number(number) else None, number[:64])
    if not roles.has_filed(tx.actor, case):
        roles.require_visible(tx.actor, case)
    procedure = tx.item(case.item, case.item_version).procedure
    if error := error_of_change(tx.actor, case, procedure, step):
        raise error
    return case, procedure.steps[step]


def require_changeable(tx: Transaction, file: Attachment) -> None:
    """Lock the file's case, and check that the actor may still add or remove this file."""
    try:
        case, step = lock_to_change(tx, file.number or "", key_of(file)[1])
    except NotFound:
        raise NotFound("attachment", file.id) from None
    if file.document != document_for(case, step.code):
        raise ActionNotAllowed(RECORD, case.status)
    if not may_remove(tx.actor, step, file):
        raise NotPermitted(RECORD)


def may_remove(actor: Actor, step: Step, file: Attachment) -> bool:
    """Colleagues share the files of their step. In a step of the applicant, everybody removes only their own."""
    return step.is_staffs or file.applicant == actor.subject
