"""Bulk assignment: assigns many cases at once, to one colleague or evenly to several."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.responses.worklist import AssignedCases
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotFound, NotPermitted
from services.cases.core import store
from services.cases.core.handling import assignable_officers, staff_notifications
from services.cases.core.signing.case_systems import can_assign_to_system
from services.cases.core.transaction import Transaction
from services.cases.lists import officers, worklist
from services.cases.rules.case_number import is_case_number
from services.cases.rules.validation import field_error
from services.cases.rules.workflow import actions, step_rules
from services.cases.rules.workflow.action_context import NO_DETAILS, Details
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions

MAX_CASES: Final = 100
"""The largest number of cases that one command may lock."""
MAX_COLLEAGUES: Final = 20


def assign_cases(
    tx: Transaction, to: object, cases: object = None, among: Mapping[str, Any] | None = None
) -> AssignedCases:
    """Assign many cases to one or several colleagues.

    Each case gets its own entry in the history, and each colleague is notified once.

    `cases` maps at most `MAX_CASES` numbers to the versions that the officer has read. Without `cases`, the cases of a
    worklist are assigned. `among` has the `shown`, `assigned` and `cursor` of this list, as in `worklist.list_work`. If
    it has more than `MAX_CASES` cases, `next` in the result is the cursor for the next request.

    `given` in the result has the number of cases for each colleague. `left` has the cases that were not assigned,
    because somebody has changed or is changing them, or because none of the colleagues may take them. A case that one
    of the colleagues had already is in neither.
    """
    worklist.require_officer(tx.actor)
    colleagues = _read_colleagues(to)
    assignable_officers.remember(tx)
    officers.require_officers(tx, colleagues)
    next_cursor = None
    if cases is None:
        numbers, next_cursor = worklist.list_numbers(tx, among or {}, MAX_CASES)
        versions: dict[str, Versions] = dict.fromkeys(numbers, ANY_VERSION)
    else:
        versions = _read_cases(cases)
    takers = assignable_officers.list_takers(tx, versions, colleagues)
    given: dict[str, list[Change]] = {each: [] for each in colleagues}
    left = []
    for number, read in versions.items():
        # do not wait for a case that somebody works on, because all other cases would stay locked in the meantime
        case = store.try_lock_case(tx.session, number)
        if case is not None and case.assignee in given:
            continue
        # take the colleague who has been given the fewest cases so far
        possible = (each for each in colleagues if _can_take(tx, each, case, takers[number]))
        taker = min(possible, key=lambda each: len(given[each]), default=None)
        is_system = takers[number].get(taker or "", False)
        change = _assign(tx, case, taker, read, is_system) if case is not None and taker is not None else None
        if taker is None or change is None:
            left.append(number)
        else:
            given[taker].append(change)
    for account, changes in given.items():
        staff_notifications.notify_bulk_assignment(tx.session, account, changes)
    return {"given": {account: len(changes) for account, changes in given.items()}, "left": left, "next": next_cursor}


def _can_take(tx: Transaction, account: str, case: Case | None, takers: Mapping[str, bool]) -> bool:
    """`takers` says of each account that is competent for the case whether it is a system."""
    if case is None or account not in takers:
        return False
    if takers[account] and not can_assign_to_system(tx, case):
        return False
    return not step_rules.is_barred(account, case, tx.item(case.item, case.item_version).procedure)


def _assign(tx: Transaction, case: Case, taker: str, read: Versions, is_system: bool) -> Change | None:
    """Assign the case to `taker`, an officer or a department's system. Return the change, or None if the case could not
    be assigned."""
    change = change_by(tx, case, "assign", Details(to=taker), read)
    if change is not None:
        change = assignable_officers.with_system(change) if is_system else change
        store.save_change(tx, change)
    return change


def change_by(
    tx: Transaction, case: Case, action: str, details: Details = NO_DETAILS, read: Versions = ANY_VERSION
) -> Change | None:
    """Return the change that an action makes on one of many cases, or None if it is not possible there. The caller
    saves it."""
    try:
        return actions.act(
            case,
            tx.actor,
            action,
            at=tx.now,
            note=None,
            details=details,
            versions=read,
            procedure=tx.item(case.item, case.item_version).procedure,
            calendar=tx.calendars.of(case.region),
            rules=tx.rules,
        )
    except ActionNotAllowed, CaseChanged, NotFound, NotPermitted:
        return None


def _read_colleagues(to: object) -> list[str]:
    if not isinstance(to, list) or not all(isinstance(each, str) and each for each in to):
        raise InvalidInput([field_error("/to", "type", "array")])
    if not to:
        raise InvalidInput([field_error("/to", "required", True)])
    if len(to) > MAX_COLLEAGUES:
        raise InvalidInput([field_error("/to", "maxItems", MAX_COLLEAGUES)])
    return list(dict.fromkeys(to))


def _read_cases(cases: object) -> dict[str, Versions]:
    if not isinstance(cases, Mapping) or not cases:
        raise InvalidInput([field_error("/cases", "required", True)])
    if len(cases) > MAX_CASES:
        raise InvalidInput([field_error("/cases", "maxItems", MAX_CASES)])
    if not all(is_case_number(number) and type(version) is int for number, version in cases.items()):
        raise InvalidInput([field_error("/cases", "format", "case-number")])
    return {number: [version] for number, version in sorted(cases.items())}
