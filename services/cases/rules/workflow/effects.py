"""State transitions: computes the result of a permitted action: the new case, its events, and the role in which the
actor acted."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.events import StepChanged
from services.cases.rules.workflow import (
    call_tasks,
    deadlines,
    states,
    step_conditions,
    step_returns,
    step_rules,
)
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.base_action import Action
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.event_details import details_of, step_fields
from services.cases.rules.workflow.procedure import Procedure, Step
from services.cases.rules.workflow.states import BEFORE_CORRECTION, CITIZEN, SAME, TRANSITIONS


def change_of(action: Action, context: ActionContext) -> Change:
    """Return the change that an action makes. The action must be permitted and its input valid."""
    case = context.case
    status = status_after(case, action.name)
    moved = replace(case, status=status, decision=action.decision or case.decision, updated_at=context.at)
    moved = replace(moved, **action.effect(context, moved))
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
    clock = deadlines.followed(case, moved, context.procedure, context.calendar, context.at, context.deemed_on)
    moved = call_tasks.drop_outdated(case, replace(moved, **clock))
    events = action.build_events(context, moved)
    details = details_of(action, events[0], context, moved) | _skips(context, moved)
    return Change(
        replace(moved, sequence=case.sequence + len(events)), events, _in_role(action, context), details, case
    )


def move_to_step(context: ActionContext, step: Step) -> Change:
    """Return the change by which corrected answers take a case to another step."""
    case = context.case
    fields = enter_step(context, step.code)
    if context.procedure.has_step_rules and (step.another_officer or context.procedure.waits(step)):
        fields["barred_officer"] = step_returns.find_previous_officer(context, step)
    moved = replace(case, updated_at=context.at, **fields)
    events = step_returns.build_events(StepChanged, context, moved)
    clock = deadlines.followed(case, moved, context.procedure, context.calendar, context.at)
    moved = replace(moved, sequence=case.sequence + len(events), **clock)
    moved = call_tasks.drop_outdated(case, moved)
    return Change(moved, events, context.actor, step_fields(context, moved) | _skips(context, moved), case)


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


def enter_step(context: ActionContext, code: str) -> dict[str, Any]:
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


def is_delegated(case: Case, procedure: Procedure) -> bool:
    """Return whether another department handles the case than the one to which its step belongs."""
    return case.handled_by != procedure.department_of(procedure.step(case.step, case.status))


def _in_role(action: Action, context: ActionContext) -> Actor:
    actor, case = context.actor, context.case
    if actor == SYSTEM:
        return actor
    role = next(
        role
        for role in action.roles_for(actor, case)
        if not action.of_step or action.is_allowed_in(context.step, context.procedure, case.status, role)
    )
    return replace(actor, roles=()) if role == CITIZEN else actor.as_staff(role)
