"""Verifies declarations after the decision, by a deadline. A false declaration revokes the result."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.deadline_recalculation import deadline_data, last_day, recalculated_data
from chassis.domain.working_days import add_days, day_of, end_of
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import CaseDeclarationChecked, CaseDeclarationOverdue
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.locking_and_history import add_history_entry, lock_or_reschedule
from services.cases.core.second_officer.domain import UNTRUE
from services.cases.core.second_officer.requirement import end_request, require_second_officer
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.declarations import domain, store
from services.cases.documents.results import commands as results
from services.cases.documents.results import domain as result_rules
from services.cases.documents.results.access import require_result
from services.cases.rules import validation
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

DEADLINE_EVENT: Final = "declaration-check"
CHECK: Final = "check_declarations"


def begin_check(tx: Transaction, item: ServiceItem, case: Case) -> None:
    """Begin a check if the approved case rests on declarations. The case must be locked."""
    if _rests_on_declarations(tx.session, case):
        today, days = day_of(tx.now), domain.check_days(item.description)
        last = add_days(tx.calendars.of(case.region), today, days)
        store.begin_check(tx.session, case, last)
        job_scheduler.at(
            tx.session, end_of(last), DEADLINE_EVENT, case.number, deadline_data(tx.calendars, today, days)
        )


def cancel_check(tx: Transaction, case: Case) -> None:
    store.drop_check(tx.session, case.number)
    job_scheduler.cancel(tx.session, DEADLINE_EVENT, case.number)


def recalculate_deadline(tx: Transaction, due: Due) -> None:
    """Recalculate the deadline of a check, because the calendar has changed.

    If another transaction has locked the case, the deadline stays as it is.
    """
    case = cases.try_lock_case(tx.session, due.key)
    check = store.load_check(tx.session, due.key)
    if case is not None and check is not None and not check.outcome:
        calendar, today = tx.calendars.of(case.region), day_of(tx.now)
        last = last_day(calendar, due.data, check.due_on, today, may_move_back=True)
        store.move_check(tx.session, case.number, last)
        data = recalculated_data(tx.calendars, calendar, due.data, last, today)
        job_scheduler.at(tx.session, end_of(last), DEADLINE_EVENT, case.number, data)


def _rests_on_declarations(session: Session, case: Case) -> bool:
    active = domain.active_documents(store.list_of_case(session, case.number))
    return bool(active and active - attachments.list_checked(session, case.number))


def record(tx: Transaction, number: str, outcome: object, note: object) -> None:
    """Record the result of a check by an officer of the deciding department. `outcome` is `confirmed` or `untrue`.

    `untrue` needs a reason and a second officer (`second_officer`), and revokes the result. Raise `NotFound`,
    `NotPermitted`, `ActionNotAllowed` if there is nothing left to check, or `InvalidInput`.
    """
    case, reason = require_to_check(tx, number, outcome, note)
    if outcome == domain.UNTRUE:
        require_second_officer(tx, case, UNTRUE)
    end_request(tx, case, (UNTRUE,))
    store.save_check(tx.session, number, str(outcome), tx.actor.hand, tx.now)
    job_scheduler.cancel(tx.session, DEADLINE_EVENT, number)
    _, result, _ = require_result(tx, number)
    revokes = outcome == domain.UNTRUE and result.is_revocable
    role = replace(tx.actor, roles=(states.OFFICER,))
    # if the result is revoked, the reason is entered only once, with the revocation
    add_history_entry(tx, case, CaseDeclarationChecked, role, None if revokes else reason, outcome=outcome)
    if revokes:
        results.revoke_result(tx, number, result_rules.FALSE_STATEMENT, reason)


def require_to_check(tx: Transaction, number: str, outcome: object, note: object) -> tuple[Case, str | None]:
    """Lock the case, and check everything that the result of a check needs besides a second officer. Return the case
    and the explanation."""
    case = cases.lock_case(tx.session, number) if is_case_number(number) else None
    if case is None or not roles.roles_of(tx.actor, case):
        raise NotFound("case", str(number)[:64])
    if not roles.is_competent(tx.actor, case):
        raise NotPermitted(CHECK)
    check = store.load_check(tx.session, number)
    if check is None or check.outcome:
        raise ActionNotAllowed(CHECK, (check and check.outcome) or case.status)
    return case, _require_outcome_and_note(outcome, note)


def _require_outcome_and_note(outcome: object, note: object) -> str | None:
    if outcome not in domain.OUTCOMES:
        raise InvalidInput([Fault(pointer="/outcome", rule="enum", value=list(domain.OUTCOMES))])
    reason = validation.require_text(note, "/note", validation.MAX_NOTE)
    if outcome == domain.UNTRUE and not reason:
        raise InvalidInput([Fault(pointer="/note", rule="required", value=True)])
    return reason


def mark_overdue(tx: Transaction, due: Due) -> None:
    """Enter into the history that nobody checked the declarations in time."""
    case = lock_or_reschedule(tx, due.key, DEADLINE_EVENT, due)
    check = store.load_check(tx.session, due.key)
    # a new calendar may have moved the deadline to a later day, but a deadline that has passed is never moved
    if case is not None and check is not None and not check.outcome and end_of(check.due_on) <= tx.now:
        add_history_entry(tx, case, CaseDeclarationOverdue, SYSTEM, due_on=check.due_on.isoformat())
