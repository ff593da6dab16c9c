"""Holds the applicant's deadline while a request has not reached them, and starts it when it has
(`undelivered_request_hold`). Opens and ends the `call_tasks` for questions, steps and decisions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from onehall.contracts.events import CorrectionRequested
from services.cases.casework.applicant_contact.queries import require_sender
from services.cases.casework.reminders import commands as reminders
from services.cases.core import store
from services.cases.core.handling import assignable_officers, deadline_timers, notes, staff_notifications
from services.cases.core.partners import store as partners
from services.cases.core.transaction import Transaction
from services.cases.documents.notices.issuance import issue_notice
from services.cases.rules import validation
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import (
    automatic_changes,
    call_tasks,
    correction_history,
    deadlines,
    roles,
    states,
    undelivered_request_hold,
)
from services.cases.rules.workflow.action_details import MAX_MISSING, MAX_TEXT
from services.cases.rules.workflow.case import Case, Change

RECORD_CALL: Final = "record_call"
NAME_MISSING: Final = "name_missing"
_MAX_HEADING: Final = 200
_CHANGED_BY: Final[Mapping[bool | None, tuple[str | None, ...]]] = {
    True: (undelivered_request_hold.PENDING, undelivered_request_hold.UNREACHED),
    False: (None, undelivered_request_hold.PENDING),
    None: (None,),
}
"""For each report of `notify`, the values of `Case.reach` that it changes."""


def list_affected(tx: Transaction, reached: Mapping[str, bool | None]) -> list[str]:
    """Return the cases that a report of `notify` may change. For most cases it only confirms what was assumed, so they
    are not locked. Raise `NotPermitted` for everybody but the process that sends messages."""
    require_sender(tx.actor, reached)
    cases = store.load_cases(tx.session, [number for number in reached if is_case_number(number)])
    return sorted(number for number, case in cases.items() if _is_affected(case, is_reached=reached[number]))


def _is_affected(case: Case, *, is_reached: bool | None) -> bool:
    return deadlines.lapses_at(case) is not None and case.reach in _CHANGED_BY[is_reached]


def record_delivery(tx: Transaction, number: str, *, is_reached: bool | None) -> None:
    """Save whether a message with the latest request has reached the applicant. None says that one still waits. What
    staff have recorded stays."""
    case, _ = deadline_timers.lock_to_act(tx, number, None)
    if not _is_affected(case, is_reached=is_reached) or (not is_reached and _has_partner(tx, case)):
        return
    if is_reached and case.reach == undelivered_request_hold.UNREACHED:
        _restart_deadline(tx, case, None)
        return
    after = replace(
        case,
        reach={True: None, False: undelivered_request_hold.UNREACHED, None: undelivered_request_hold.PENDING}[
            is_reached
        ],
    )
    store.save_change(tx, Change(after, (), tx.actor, before=case))
    if undelivered_request_hold.is_held(after):
        staff_notifications.ask_to_call(tx, after)


def list_reported(tx: Transaction, reached: Mapping[str, bool | None]) -> list[str]:
    """Return the cases of a report that exist. Raise `NotPermitted` as `list_affected` does."""
    require_sender(tx.actor, reached)
    return sorted(store.load_cases(tx.session, [number for number in reached if is_case_number(number)]))


def update_call_task(tx: Transaction, number: str, about: str, *, is_needed: bool) -> None:
    """Ask staff to phone about the question, step or decision, or take that back. A recorded call is not repeated."""
    case, _ = deadline_timers.lock_to_act(tx, number, None)
    task = call_tasks.OPEN if is_needed else None
    if call_tasks.find_topic(case) != about or case.call_task in (task, call_tasks.DONE):
        return
    # a partner passes a decision on, but gets neither the text of a question nor the notice of a step
    if is_needed and about == call_tasks.DECISION and _has_partner(tx, case):
        return
    store.save_change(tx, Change(replace(case, call_task=task), (), tx.actor, before=case))
    if is_needed:
        staff_notifications.ask_to_call(tx, case)


def _has_partner(tx: Transaction, case: Case) -> bool:
    """Return whether a partner gets the request and can answer it for the applicant."""
    return case.partner is not None and partners.find_name(tx.session, case.partner, case.item, tx.now) is not None


def follow_clock(tx: Transaction, case: Case) -> None:
    """Ask for the call again, and plan the next reminder, if the last day of a held case has just been moved."""
    if undelivered_request_hold.is_held(case) and case.updated_at == tx.now:
        staff_notifications.ask_to_call(tx, case)
        reminders.plan(tx, case, tx.item(case.item, case.item_version))


def record_call(
    tx: Transaction, number: str, outcome: str, heading: str, note: str | None = None, about: str | None = None
) -> None:
    """Record that staff have informed the applicant (`informed`), or have tried in vain (`attempted`). The applicant's
    whole time for a request runs from today. `about` is given if the call was about a topic of `call_tasks` instead.

    `heading` is the outcome in the officer's language. It is saved as an internal note, together with `note`, which
    must describe failed attempts. Raise `NotFound`, `NotPermitted`, `InvalidInput`, or `ActionNotAllowed` if no call is
    needed.
    """
    case, _ = _lock(tx, number, RECORD_CALL)
    if outcome not in undelivered_request_hold.RECORDED:
        raise InvalidInput([validation.field_error("/outcome", "enum", list(undelivered_request_hold.RECORDED))])
    title = validation.require_text(heading, "/heading", _MAX_HEADING)
    text = validation.require_text(note, "/note", validation.MAX_NOTE - _MAX_HEADING - 1)
    if about is None:
        is_repeated = case.reach == outcome
        is_needed = undelivered_request_hold.is_held(case) and case.reach != undelivered_request_hold.UNNAMED
    else:
        is_repeated = case.call_task == call_tasks.DONE
        is_needed = call_tasks.find_open(case) == about
    if is_repeated:
        # the button was pressed twice
        return
    if not is_needed:
        raise ActionNotAllowed(RECORD_CALL, case.status)
    if outcome == undelivered_request_hold.ATTEMPTED and text is None:
        raise InvalidInput([validation.field_error("/note", "required", True)])
    notes.save_note(tx, number, "\n".join(filter(None, (title, text))))
    if about is None:
        _restart_deadline(tx, case, outcome)
    else:
        store.save_change(tx, Change(replace(case, call_task=call_tasks.DONE), (), tx.actor, before=case))


def name_missing(tx: Transaction, number: str, missing: str) -> None:
    """Complete the request of a case that was imported with what is missing, one thing in each line. The applicant gets
    it as a message. Raise the same errors as `record_call`."""
    case, actor = _lock(tx, number, NAME_MISSING)
    if not undelivered_request_hold.is_held(case) or case.reach != undelivered_request_hold.UNNAMED:
        raise ActionNotAllowed(NAME_MISSING, case.status)
    _complete_request(tx, case, _things_in(missing), actor)


def name_missing_from_list(tx: Transaction, missing: Mapping[str, str]) -> None:
    """Complete requests as `name_missing` does, with the texts of a corrected list, by case number. Requests that say
    what is missing stay as they are."""
    listed = store.load_cases(tx.session, missing)
    for number in sorted(number for number, case in listed.items() if case.reach == undelivered_request_hold.UNNAMED):
        case, _ = deadline_timers.lock_to_act(tx, number, None)
        if undelivered_request_hold.is_held(case) and case.reach == undelivered_request_hold.UNNAMED:
            _complete_request(tx, case, [missing[number][:MAX_TEXT]], tx.actor)


def _complete_request(tx: Transaction, case: Case, things: Sequence[str], actor: Actor) -> None:
    # the answers that the certificate needs were named when the case was imported
    named = correction_history.requestable_again(store.load_history(tx, case.number))
    listed = [*({"text": thing} for thing in things), *(each.to_dict() for each in named if each.field)]
    days = undelivered_request_hold.restarted(case, tx.calendars.of(case.region), tx.rules, tx.now)
    after = replace(
        case,
        **days,
        reach=undelivered_request_hold.UNREACHED,
        asked_at=tx.now,
        updated_at=tx.now,
        sequence=case.sequence + 1,
    )
    until = str(after.answer_by)
    details = {"until": until, "missing": listed, correction_history.COMPLETES: True}
    _save(tx, Change(after, (case.event(CorrectionRequested, until=until),), actor, details, case))


def _things_in(missing: object) -> list[str]:
    lines = (validation.require_text(missing, "/missing", validation.MAX_NOTE) or "").splitlines()
    things = list(dict.fromkeys(filter(None, (validation.require_text(line, "/missing", MAX_TEXT) for line in lines))))
    if not things:
        raise InvalidInput([validation.field_error("/missing", "required", True)])
    if len(things) > MAX_MISSING:
        raise InvalidInput([validation.field_error("/missing", "maxItems", MAX_MISSING)])
    return things


def _lock(tx: Transaction, number: str, action: str) -> tuple[Case, Actor]:
    """Lock a case for its staff, and return it with the actor in their role. They need not be its assignee: a
    department's system makes no phone calls."""
    case, _ = deadline_timers.lock_to_act(tx, number, None)
    roles.require_visible(tx.actor, case)
    if not roles.may_work_on(tx.actor, case):
        raise NotPermitted(action)
    assignable_officers.remember(tx)
    return case, tx.actor.as_staff(next(part for part in roles.roles_of(tx.actor, case) if part in states.STAFF))


def _restart_deadline(tx: Transaction, case: Case, outcome: str | None) -> None:
    days = undelivered_request_hold.restarted(case, tx.calendars.of(case.region), tx.rules, tx.now)
    _save(tx, automatic_changes.deadlines_moved(case, replace(case, **days, reach=outcome), tx.now))


def _save(tx: Transaction, change: Change) -> None:
    case = change.case
    store.save_change(tx, change)
    issue_notice(tx, change)
    reminders.plan(tx, case, tx.item(case.item, case.item_version))
    deadline_timers.schedule_next(tx, case)
