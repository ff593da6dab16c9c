"""Finds the actions that lead from the present state of a case to its approval or refusal in one step.

These are at most the acceptance and the decision, so no step is recorded as done that nobody has confirmed. Each action
must be allowed as if it were done alone.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from onehall.contracts.actors import Actor
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.effects import handled_by, handler_of
from services.cases.rules.workflow.permissions import is_allowed
from services.cases.rules.workflow.procedure import Procedure

DECISIONS: Final[Mapping[str, str]] = {"accept_and_approve": "approve", "accept_and_refuse": "refuse"}
"""Maps each one-step decision to the action that it ends with."""


def actions_to(name: str, actor: Actor, case: Case, procedure: Procedure) -> list[str]:
    """Return the actions that lead to the decision `name`, in the order in which they have to be done.

    The list is empty if the actor may not do one of them, for example because other steps come before the decision.
    """
    procedure, steps = procedure.at(case.department), list[str]()
    if is_allowed(actor, case, "accept", procedure, ()):
        step = procedure.after_acceptance
        needs_work = step.min_days or step.form or step.needs_files
        if step.another_officer or (needs_work and DECISIONS[name] == "approve"):
            return []
        steps.append("accept")
        case = _accepted(case, procedure)
    return [*steps, DECISIONS[name]] if is_allowed(actor, case, DECISIONS[name], procedure, ()) else []


def _accepted(case: Case, procedure: Procedure) -> Case:
    """Return the case after its acceptance. Only the fields that decide which actions are allowed are changed."""
    step = procedure.after_acceptance
    handled = handled_by(case, handler_of(case, procedure.department_of(step)))
    return replace(case, status=states.ACCEPTED, step=step.code, **handled)
