"""The least duration of a step, and its demand for another officer (separation of duties).

What they need is written to the case when it enters the step, so checking them takes no statement.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime, timedelta
from typing import Any

from chassis.domain.working_days import Calendar, add_days, day_of
from services.cases.rules.workflow.action_context import ActionContext
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure, Step
from services.cases.rules.workflow.roles import post_of
from services.cases.rules.workflow.states import OPEN


def on_entering(context: ActionContext, step: Step) -> dict[str, Any]:
    """Return the fields of a case that enters this step, or is reopened in it."""
    case, procedure = context.case, context.procedure
    if not procedure.has_step_rules:
        return {}
    # who reopens a case, or confirms a step for the applicant, has done no step of staff
    has_worked = case.status in OPEN and context.step.is_staffs
    previous = post_of(context.actor.hand) if has_worked else case.barred_officer
    has_elapsed = case.decision == "approved"
    return {
        "step_sequence": case.sequence + 1,
        "step_ends_from": None if has_elapsed else earliest_end(step, procedure, context.calendar, context.at),
        "barred_officer": previous if step.another_officer or procedure.waits(step) else None,
    }


def earliest_end(step: Step, procedure: Procedure, calendar: Calendar, since: datetime) -> date | None:
    """The first day does not count, and the last one lasts until midnight (Civil Code, articles 201 and 203)."""
    if not step.min_days:
        return None
    return add_days(calendar, day_of(since), step.min_days, procedure.unit) + timedelta(days=1)


def is_too_early(case: Case, now: datetime) -> bool:
    return case.step_ends_from is not None and day_of(now) < case.step_ends_from


def is_barred(subject: str, case: Case, procedure: Procedure) -> bool:
    """Return whether the current step needs somebody else than this account or official."""
    return case.barred_officer == post_of(subject) and procedure.step(case.step, case.status).another_officer


def has_passed(step: Step, record: Mapping[str, Any] | None) -> bool | None:
    """Return None if the step is no test, or if its record is not written or cannot be read."""
    if step.not_passed_if is None or record is None:
        return None
    return not step.not_passed_if.is_met(record)
