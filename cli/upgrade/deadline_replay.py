"""Recalculates the deadlines of a case by replaying its history.

Releases up to 0.3 counted time in which the applicant was awaited, and could leave less than one whole working day. So
some open cases had a wrong last day. This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from typing import Any, Final

from chassis.domain.working_days import Calendar, day_of
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import CaseOverdue
from services.cases.rules.workflow import deadlines
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.actions import begun
from services.cases.rules.workflow.automatic_changes import deadlines_moved
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.deadlines import Rules
from services.cases.rules.workflow.effects import status_after
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.states import CORRECTION_REQUESTED, SUBMITTED, TRANSITIONS

_ACTION_OF: Final = {action.events[0].type: name for name, action in ACTIONS.items()}
_COUNTED: Final = (
    *("clock_from", "promised_left", "statutory_left"),
    *("due_on", "statutory_due_on", "is_due_tentative"),
)


def recount(
    case: Case,
    history: Iterable[tuple[str, datetime]],
    now: datetime,
    *,
    procedure: Procedure,
    calendar: Calendar,
    rules: Rules,
) -> Change:
    """Return the case with the deadlines that follow from its history: the type and the time of each entry.

    Nobody gets less time than before. What was reported too early is taken back. The applicant's last day follows a new
    calendar, because afterwards the whole case counts as counted by it.
    """
    if procedure.awaited(case.step, case.status):
        # the trigger takes every accepted case whose clock has stopped for a mistake, but this one waits rightly
        return Change(case, (), SYSTEM, before=case)
    entries = list(history)
    counted = _replayed(case, entries, procedure, calendar)
    moved = replace(case, **{name: getattr(counted, name) for name in _COUNTED})
    limits = ("promised_left", "statutory_left") if counted.clock_from is None else ("due_on", "statutory_due_on")
    if moved == case or any(_is_less(getattr(moved, name), getattr(case, name)) for name in limits):
        moved = case
    else:
        moved = replace(moved, **_reached(moved, entries, calendar, rules, now))
    answer_by = deadlines.recalculated(case, procedure, calendar, now, rules).get("answer_by", case.answer_by)
    return deadlines_moved(case, replace(moved, answer_by=answer_by), now)


def _replayed(case: Case, history: Iterable[tuple[str, datetime]], procedure: Procedure, calendar: Calendar) -> Case:
    """Return the case as it would be now if its time had always been counted by the present rules."""
    counted = begun(replace(case, status=SUBMITTED), procedure, calendar)
    for event, at in history:
        action = _ACTION_OF.get(event, "")
        if (counted.status, action) in TRANSITIONS:
            after = replace(counted, status=status_after(counted, action))
            if after.status == CORRECTION_REQUESTED != counted.status:
                after = replace(after, status_before_correction=counted.status)
            counted = replace(after, **deadlines.followed(counted, after, procedure, calendar, at))
    return counted


def _is_less(new: Any, old: Any) -> bool:
    return new is not None and old is not None and new < old


def _reached(
    case: Case, history: Iterable[tuple[str, datetime]], calendar: Calendar, rules: Rules, now: datetime
) -> dict[str, Any]:
    """Return the stage that the deadlines have really reached, but no later stage than was reported.

    A case may have been reported as overdue only while it waited for the applicant. If it is really overdue now, that
    still has to be reported.
    """
    if case.clock_from is None:
        is_late, is_beyond = ((left or 0) < 0 for left in (case.promised_left, case.statutory_left))
        stage = case.due_stage if is_late else deadlines.DUE_SOON
    else:
        unreported = replace(case, due_stage=0, is_beyond_statute=False)
        stage = deadlines.stage_reached(unreported, calendar, rules, now)
        is_reported = any(event == CaseOverdue.type and day_of(at) >= case.clock_from for event, at in history)
        if case.due_on is not None and case.due_on >= case.clock_from and not is_reported:
            stage = min(stage, deadlines.DUE_SOON)
        is_beyond = deadlines.is_beyond_statute(unreported, now)
    return {"due_stage": min(case.due_stage, stage), "is_beyond_statute": case.is_beyond_statute and is_beyond}
