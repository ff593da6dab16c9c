"""State transitions: computes the result of a permitted action: the new case, its events, and the role in which the
actor acted."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, Final

from chassis.domain.working_days import add_days, day_of
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.collection import READY
from onehall.contracts.events import CaseEvent, StepChanged
from services.cases.rules.workflow import (
    call_tasks,
    deadlines,
    states,
    step_conditions,
    step_returns,
    step_rules,
    undelivered_request_hold,
)
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.event_details import details_of, facts_of
from services.cases.rules.workflow.permissions import roles_for
from services.cases.rules.workflow.procedure import Step
from services.cases.rules.workflow.states import BEFORE_CORRECTION, CITIZEN, SAME, TRANSITIONS


def change_of(context: ActionContext) -> Change:
    """Return the change that an action makes. The action must be permitted and its input valid."""
    case, action = context.case, context.action
    moved = replace(
        case,
        status=status_after(case, context.name),
        decision=_decision_after(case, context),
        sequence=case.sequence + len(action.events),
        updated_at=context.at,
    )
    effect = _EFFECTS.get(context.name)
    moved = replace(moved, **(effect(context, moved) if effect else {}))
    if moved.status != states.CORRECTION_REQUESTED:
        moved = replace(moved, status_before_correction=None)
    if moved.status not in states.AWAITING:
        moved = replace(moved, answer_by=None, answer_from=None, answer_days=None, reach=None)
    if moved.status != states.SUSPENDED:
        moved = replace(moved, appointment_on=None)
    if moved.status in states.ENDED:
        # nobody needs an opinion any more, so who was asked no longer sees the case
        moved = replace(moved, advisers=None, question=None)
    if moved.question == states.ANSWERED and action.of_step and context.actor.subject != case.applicant:
        moved = replace(moved, question=None)
    if call_tasks.find_topic(moved) != call_tasks.find_topic(case):
        moved = replace(moved, call_task=None)
    moved = replace(moved, **deadlines.followed(case, moved, context.procedure, context.calendar, context.at))
    # the event of a transfer names the new department, because the old one has made the transfer and knows about it
    source_case = moved if context.name == "transfer" else case
    handover = step_returns.list_handover_events(case, moved) if context.name == states.RETURN else ()
    moved = replace(moved, sequence=moved.sequence + len(handover))
    event_types = (*action.events, *handover)
    events = tuple(source_case.event(event, **facts_of(event, context, moved)) for event in event_types)
    return Change(moved, events, _in_role(context), details_of(events[0], context) | _skips(context, moved), case)


def move_to_step(context: ActionContext, step: Step) -> Change:
    """Return the change by which corrected answers take a case to another step."""
    case = context.case
    fields = _entered(context, step.code)
    if context.procedure.has_step_rules and (step.another_officer or context.procedure.waits(step)):
        fields["barred_officer"] = step_returns.find_previous_officer(context, step)
    moved = replace(case, updated_at=context.at, **fields)
    event_types: tuple[type[CaseEvent], ...] = (StepChanged, *step_returns.list_handover_events(case, moved))
    clock = deadlines.followed(case, moved, context.procedure, context.calendar, context.at)
    moved = replace(moved, sequence=case.sequence + len(event_types), **clock)
    events = tuple(case.event(event, **facts_of(event, context, moved)) for event in event_types)
    return Change(moved, events, context.actor, facts_of(StepChanged, context, moved) | _skips(context, moved), case)


def _skips(context: ActionContext, moved: Case) -> dict[str, Any]:
    """Return the details for the history if the case has left out steps."""
    procedure = context.procedure
    if not procedure.skipped:
        return {}
    skipped = step_conditions.list_skipped(procedure, context.step, procedure.step(moved.step, moved.status))
    return {step_conditions.SKIPPED: skipped, "next_step": moved.step} if skipped else {}


def status_after(case: Case, name: str) -> str:
    """Return the status of the case after an action that its present status allows."""
    after = TRANSITIONS[case.status, name]
    if after == BEFORE_CORRECTION:
        return case.status_before_correction or states.SUBMITTED
    return case.status if after == SAME else after


def _decision_after(case: Case, context: ActionContext) -> str | None:
    if context.action.decision:
        return context.action.decision
    return None if context.name == "reopen" else case.decision


def _accepted(context: ActionContext, moved: Case) -> dict[str, Any]:
    return _entered(context, context.procedure.after_acceptance.code)


def _provisionally_accepted(context: ActionContext, moved: Case) -> dict[str, Any]:
    days = context.procedure.provisional_days or 1
    # whoever has shown their documents at the counter hears there what is to follow
    is_present = context.actor.channel == states.COUNTER and bool(context.details.seen)
    return (
        _accepted(context, moved)
        | _last_day(context, days)
        | {"reach": undelivered_request_hold.INFORMED if is_present else None}
    )


def _correction_requested(context: ActionContext, moved: Case) -> dict[str, Any]:
    before = context.case.status
    return {
        "status_before_correction": before,
        "asked_at": context.at,
    } | _last_day(context, context.rules.answer_days)


def _replied(context: ActionContext, moved: Case) -> dict[str, Any]:
    """Staff must notice a written reply as they notice an answer. It does not close a question that is open."""
    return {"question": moved.question or states.ANSWERED} if context.note else {}


def _suspended(context: ActionContext, moved: Case) -> dict[str, Any]:
    appointment = context.details.appointment
    return {"appointment_on": appointment.on if appointment else None}


def _finished(context: ActionContext, moved: Case) -> dict[str, Any]:
    return _entered(context, step_returns.list_next(context)[-1].code)


def _returned(context: ActionContext, moved: Case) -> dict[str, Any]:
    step = context.procedure.steps[str(context.details.to)]
    barred = step_returns.find_previous_officer(context, step) if step.another_officer else None
    return _entered(context, step.code) | {"barred_officer": barred}


def _claimed(context: ActionContext, moved: Case) -> dict[str, Any]:
    return {"assignee": context.actor.hand}


def _assigned(context: ActionContext, moved: Case) -> dict[str, Any]:
    return _taken_from_system(context.case) | {"assignee": context.details.to}


def _released(context: ActionContext, moved: Case) -> dict[str, Any]:
    return _taken_from_system(context.case) | {"assignee": None}


def _taken_from_system(case: Case) -> dict[str, Any]:
    """Return the fields of a case that somebody takes from a department's system, if it has the case now."""
    return {"system": None} if case.is_with_system else {}


def _delegated(context: ActionContext, moved: Case) -> dict[str, Any]:
    return handled_by(context.case, handler_of(moved, str(context.details.to)))


def _handed_back(context: ActionContext, moved: Case) -> dict[str, Any]:
    return handled_by(context.case, handler_of(moved, _own_department(context)))


def _taken_back(context: ActionContext, moved: Case) -> dict[str, Any]:
    """The step stays, with its record and its least duration. The competent department now does it itself."""
    return handled_by(context.case, None)


def _transferred(context: ActionContext, moved: Case) -> dict[str, Any]:
    """Return the fields of a case that is transferred to another office.

    Its deadline does not change, because a wrong filing is not only the applicant's mistake.
    """
    details = context.details
    region = details.region or context.case.region
    return {"department": details.to, "region": region, "handler": None, "assignee": None, "system": None}


def _passed_on(context: ActionContext, moved: Case) -> dict[str, Any]:
    return {"papers": states.RESULT_UNDER_WAY if moved.status == states.CLOSED else states.UNDER_WAY}


def _papers_received(context: ActionContext, moved: Case) -> dict[str, Any]:
    is_result = context.case.papers == states.RESULT_UNDER_WAY
    return {"papers": states.RESULT_AT_HALL if is_result else states.RECEIVED}


def _papers_returned(context: ActionContext, moved: Case) -> dict[str, Any]:
    return {"papers": states.RETURNED}


def _announced(context: ActionContext, moved: Case) -> dict[str, Any]:
    # whoever had to be phoned about the decision will not get this message either
    return {"collection": READY, "call_task": call_tasks.OPEN if moved.call_task else None}


def _delivered(context: ActionContext, moved: Case) -> dict[str, Any]:
    return {"delivered_by": context.details.way}


def _reopened(context: ActionContext, moved: Case) -> dict[str, Any]:
    procedure = context.procedure
    step = procedure.step(moved.step, moved.status)
    if moved.status == states.SUBMITTED and not procedure.precedes_acceptance(step):
        step = procedure.acceptance
    again: dict[str, Any] = {"delivered_by": None, "collection": None, "reopened_at": context.at}
    if context.case.decision == "approved":
        # a new round of correction begins: the review may have found something that nobody had asked for
        again["asked_at"] = None
    if context.case.papers in (states.RESULT_UNDER_WAY, states.RESULT_AT_HALL):
        # the hall has the old result, so the department has to send it the next one, too
        again["papers"] = states.RECEIVED
    if context.actor.assignee != context.case.system:
        # an officer has seen what is wrong, and the system may no longer exist
        again |= {"assignee": None, "system": None}
    return _entered(context, step.code) | again


_EFFECTS: Final[Mapping[str, Callable[[ActionContext, Case], dict[str, Any]]]] = {
    "accept": _accepted,
    "accept_provisionally": _provisionally_accepted,
    "request_correction": _correction_requested,
    "correct": _replied,
    "supply": _replied,
    "suspend": _suspended,
    "finish_step": _finished,
    states.RETURN: _returned,
    "claim": _claimed,
    "assign": _assigned,
    "release": _released,
    "delegate": _delegated,
    "hand_back": _handed_back,
    states.TAKE_BACK: _taken_back,
    states.ANNOUNCE: _announced,
    "deliver": _delivered,
    "transfer": _transferred,
    "pass_on": _passed_on,
    "receive_papers": _papers_received,
    "return_papers": _papers_returned,
    "reopen": _reopened,
}


def _entered(context: ActionContext, code: str) -> dict[str, Any]:
    """Return the fields of a case that enters this step.

    An officer and a delegation belonged to the previous step, so both end.
    """
    step = context.procedure.steps[code]
    handler = handler_of(context.case, context.procedure.department_of(step))
    return {"step": code} | handled_by(context.case, handler) | step_rules.on_entering(context, step)


def handled_by(case: Case, handler: str | None) -> dict[str, Any]:
    """Return the fields of a case that this department handles from now on (`Case.handler`).

    A department's system keeps a case through all steps of its department. The system of the competent department gets
    it back from other departments, too, unless an officer has taken it back.
    """
    fields: dict[str, Any] = {"handler": handler, "assignee": None}
    if case.is_with_system and case.handler is not None and handler != case.handler:
        return fields | {"system": None}
    stays = case.is_with_system if handler == case.handler else handler is None
    return fields | ({"assignee": case.system} if stays else {})


def handler_of(case: Case, department: str) -> str | None:
    """Return what `Case.handler` has to be if this department handles the case: None for the competent department."""
    return None if department == case.department else department


def _own_department(context: ActionContext) -> str:
    return context.procedure.department_of(context.step)


def _last_day(context: ActionContext, days: int) -> dict[str, Any]:
    """Return the fields of a case that say by when the applicant has to answer.

    This is the day that staff have given, or the last of this number of working days. If that day is a holiday, the
    next working day counts (Civil Code, article 203).
    """
    today, given = day_of(context.at), context.details.until
    # whether an earlier request has reached the applicant says nothing about this one
    fields: dict[str, Any] = {"answer_from": None, "answer_days": None, "reach": None}
    if given is not None:
        return fields | {"answer_by": add_days(context.calendar, given, 0)}
    return fields | {"answer_by": add_days(context.calendar, today, days), "answer_from": today, "answer_days": days}


def _in_role(context: ActionContext) -> Actor:
    actor, case = context.actor, context.case
    if actor == SYSTEM:
        return actor
    actor_roles = roles_for(actor, case, context.action)
    role = next(part for part in actor_roles if _fits(context, part))
    return replace(actor, roles=()) if role == CITIZEN else actor.as_staff(role)


def _fits(context: ActionContext, role: str) -> bool:
    allows, status = context.procedure.allows, context.case.status
    return not context.action.of_step or allows(context.step, status, context.name, role)
