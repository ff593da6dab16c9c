"""Returning a case to an earlier step: where it can go, and what must not happen twice on its second way."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any, Final

from onehall.contracts.events import (
    CaseAccepted,
    CaseDelegated,
    CaseEvent,
    CaseHandedBack,
    CaseProvisionallyAccepted,
    CaseStepFinished,
    StepChanged,
    StepReturned,
)
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.event_details import handover_fields, step_fields
from services.cases.rules.workflow.procedure import Procedure, Step
from services.cases.rules.workflow.roles import post_of

PASSED_OVER: Final = "passed_over"
"""The detail that names the steps of the applicant which were not repeated."""


def list_earlier(procedure: Procedure, current: Step) -> list[Step]:
    """Return the steps of staff between the acceptance and this step. A branch that the case has not taken counts,
    because a changed answer may call for it. A later step that only loops back does not."""
    earlier = []
    for *before, step in _list_paths(procedure, procedure.after_acceptance, avoided=[current]):
        if step.is_staffs and any(path[-1] == current for path in _list_paths(procedure, step, avoided=before)):
            earlier.append(step)
    return earlier


def _list_paths(procedure: Procedure, start: Step, avoided: Collection[Step]) -> list[list[Step]]:
    """Return a shortest path to each step that can be reached from the start."""
    if start in avoided:
        return []
    paths = [[start]]
    seen = {start, *avoided}
    for path in paths:
        following = [step for step in procedure.onward(path[-1]) if step not in seen]
        seen.update(following)
        paths += [[*path, step] for step in following]
    return paths


def find_previous_officer(context: ActionContext, target: Step) -> str | None:
    """Return who has last ended a step of staff before the one to which the case returns. If that needs another
    officer, it is still their work that is checked, whoever returns the case."""
    whole = replace(context.procedure, skipped=frozenset())
    earlier = {step.code for step in list_earlier(whole, target)}
    for entry in reversed(context.history):
        is_acceptance = entry.event in (CaseAccepted.type, CaseProvisionallyAccepted.type)
        is_finished = entry.event == CaseStepFinished.type
        if is_acceptance or (is_finished and entry.details.get("step") in earlier):
            return post_of(entry.actor_subject)
    return None


def list_next(context: ActionContext) -> list[Step]:
    """Return the steps that `finish_step` passes over, and at the end the one that it enters.

    A return is the office's matter, so the applicant does not pay or sit an examination again, unless staff choose that
    step among several.
    """
    procedure = context.procedure
    chosen = context.details.to
    if chosen and len(procedure.onward(context.step)) > 1:
        return [procedure.steps[chosen]]
    done = _list_done_before_return(context.history)
    path = [procedure.usual_after(context.step) or context.step]
    while procedure.waits(path[-1]) and path[-1].code in done:
        done.remove(path[-1].code)
        path.append(procedure.usual_after(path[-1]) or path[-1])
    return path


def _list_done_before_return(history: Sequence[Any]) -> set[str]:
    """Return the steps that were finished before the last return. Each counts only until the case comes to it again, so
    that a loop of the procedure still repeats it."""
    finished: set[str] = set()
    done: set[str] = set()
    for entry in history:
        if entry.event in (StepReturned.type, StepChanged.type):
            done = set(finished)
        elif entry.event == CaseStepFinished.type and "step" in entry.details:
            finished.add(entry.details["step"])
            done -= {entry.details["step"], *entry.details.get(PASSED_OVER, ())}
    return done


def build_events(event: type[CaseEvent], context: ActionContext, moved: Case) -> tuple[CaseEvent, ...]:
    """Return the event of a move to another step, and a second one if that is a step of another department.
    Subscribers that do not name `step.returned` must still learn that their department has got or lost the case."""
    case = context.case
    step_event = case.event(event, **step_fields(context, moved))
    if moved.handled_by == case.handled_by:
        return (step_event,)
    handover = CaseHandedBack if moved.handled_by == moved.department else CaseDelegated
    return step_event, case.event(handover, **handover_fields(context, moved))
