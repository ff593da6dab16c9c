"""Makes, reschedules and cancels the appointment for which a case is suspended.

The clock continues when an officer resumes the case, whether the appointment has taken place or not. Each change is an
entry `case.suspended` in the history, because departments' clients know this event.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from chassis.domain.confirmed_warnings import require_confirmed
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from onehall.contracts.events import CaseSuspended
from services.cases.casework import appointment_warnings
from services.cases.casework.case_actions import act_on_case
from services.cases.casework.reminders import commands as reminders
from services.cases.core import locking_and_history, store
from services.cases.core.handling.staff_version_conflicts import reporting_changes, versions_read
from services.cases.core.transaction import Transaction
from services.cases.rules import validation
from services.cases.rules.workflow import action_details, actions, roles, states
from services.cases.rules.workflow.action_context import NO_DETAILS, Appointment, Details
from services.cases.rules.workflow.action_rules.decision import appointment_errors
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.event_details import facts_in, iso
from services.cases.rules.workflow.permissions import Versions

ARRANGE: Final = "arrange_appointment"
CALL_OFF: Final = "call_off_appointment"


def arrange(
    tx: Transaction,
    number: str,
    reason: object,
    appointment: object,
    note: object = None,
    versions: Versions = None,
    confirmed: object = None,
) -> None:
    """Make an appointment with the applicant, or change the one that there is. A case that is not suspended yet is
    suspended for it.

    `reason` is one of `states.APPOINTMENTS`, and `appointment` is as in `action_details`. Without a `note`, that of the
    present appointment stays; an empty one removes it. The same appointment with the same note changes nothing. The
    errors are those of `act_on_case`.
    """
    case = _lock(tx, number, ARRANGE)
    raw_details = {"reason": reason, "appointment": appointment, "confirmed": confirmed}
    details = action_details.read(raw_details)
    if details.appointment is None:
        raise InvalidInput([validation.field_error("/appointment", "required", True)])
    last, last_note = _current_suspension(tx, case)
    text = last_note if note is None else validation.require_text(note, "/note", validation.MAX_NOTE)
    if (last.get("reason"), last.get("appointment"), last_note) == (
        details.reason,
        details.appointment.to_dict(),
        text,
    ):
        return
    _require_possible(tx, case, versions, details)
    errors = appointment_errors(details, tx.now)
    if errors:
        raise InvalidInput(errors)
    if case.status == states.SUSPENDED:
        warnings = appointment_warnings.find(tx, case, details.appointment, last.get("appointment") or {})
        require_confirmed(warnings, details.confirmed)
        _add_history_entry(tx, case, str(details.reason), details.appointment, text)
    else:
        act_on_case(tx, number, "suspend", note=text, details=raw_details, versions=versions)


def call_off(tx: Transaction, number: str, note: object = None, versions: Versions = None) -> None:
    """Cancel the appointment. The case stays suspended until an officer resumes it or makes another appointment.
    Cancelling twice changes nothing."""
    case = _lock(tx, number, CALL_OFF)
    text = validation.require_text(note, "/note", validation.MAX_NOTE)
    last, last_note = _current_suspension(tx, case)
    if case.appointment_on is None:
        if "called_off" in last:
            return
        raise ActionNotAllowed(CALL_OFF, case.status)
    _require_possible(tx, case, versions)
    # the form begins with the note of the appointment, and what to bring is no reason to cancel it
    _add_history_entry(tx, case, str(last.get("reason")), None, None if text == last_note else text)


def _lock(tx: Transaction, number: str, action: str) -> Case:
    """Lock the case. Raise `NotPermitted` for everybody but its officers."""
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), str(number)[:64])
    roles.require_visible(tx.actor, case)
    if states.OFFICER not in roles.roles_of(tx.actor, case):
        raise NotPermitted(action)
    return case


def _current_suspension(tx: Transaction, case: Case) -> tuple[dict[str, Any], str | None]:
    """Return what the history says about the present suspension, and the note of its appointment if it has one."""
    history = store.load_history(tx, case.number) if case.status == states.SUSPENDED else []
    entry = next((each for each in reversed(history) if each.event == CaseSuspended.type), None)
    if entry is None:
        return {}, None
    return entry.details or {}, entry.note if case.appointment_on else None


def _require_possible(tx: Transaction, case: Case, versions: Versions, details: Details = NO_DETAILS) -> None:
    """Raise the error that the actor would get if they suspended the case, or resumed it. Only those who may resume a
    case may change its appointment."""
    procedure = tx.item(case.item, case.item_version).procedure
    action = "resume" if case.status == states.SUSPENDED else "suspend"
    with reporting_changes(tx, versions):
        read = versions_read(tx, case, versions)
        actions.act(case, tx.actor, action, at=tx.now, note=None, details=details, versions=read, procedure=procedure)


def _add_history_entry(
    tx: Transaction, case: Case, reason: str, appointment: Appointment | None, note: str | None
) -> None:
    on = appointment.on if appointment else None
    days = {"appointment": iso(on) or "-", "called_off": iso(case.appointment_on) or "-"}
    event = case.event(CaseSuspended, reason=reason, **days)
    details = facts_in(event) | ({"appointment": appointment.to_dict()} if appointment else {})
    after = replace(case, sequence=case.sequence + 1, updated_at=tx.now, appointment_on=on)
    store.save_change(tx, Change(after, (event,), tx.actor.as_staff(states.OFFICER), details, case), note)
    reminders.plan(tx, after, tx.item(case.item, case.item_version))
