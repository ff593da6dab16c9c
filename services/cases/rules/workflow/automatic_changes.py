"""Automatic changes, which happen without an action: a case lapses, its deadlines pass or move, or its assignee leaves.

This module uses no clock and no database.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from chassis.domain.working_days import WEEKDAYS, Calendar, day_of
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import CaseDueSoon, CaseEscalated, CaseEvent, CaseLimitMoved, CaseOverdue
from services.cases.rules.workflow import deadlines, undelivered_request_hold
from services.cases.rules.workflow.action_context import NO_DETAILS, ActionContext
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.deadlines import RULES, Rules
from services.cases.rules.workflow.effects import change_of
from services.cases.rules.workflow.event_details import facts_in, iso
from services.cases.rules.workflow.procedure import Procedure, standard


def pass_time(
    case: Case,
    now: datetime,
    *,
    procedure: Procedure | None = None,
    calendar: Calendar = WEEKDAYS,
    rules: Rules = RULES,
) -> Change | None:
    """Return the next change that is due by `now`, or None. Call it again for further changes."""
    lapses = deadlines.lapses_at(case)
    if lapses is not None and lapses <= now:
        held = (
            replace(case, reach=undelivered_request_hold.UNREACHED)
            if case.reach == undelivered_request_hold.PENDING
            else case
        )
        if undelivered_request_hold.is_held(held) or _has_guardianship_rested(case, now):
            return deadlines_moved(
                case, replace(held, **undelivered_request_hold.restarted(case, calendar, rules, now)), now
            )
        procedure = (procedure or standard(case.department)).at(case.department)
        return change_of(
            ACTIONS["lapse"], ActionContext(case, SYSTEM, now, None, NO_DETAILS, procedure, calendar, rules)
        )
    stage = deadlines.stage_reached(case, calendar, rules, now)
    if stage > case.due_stage:
        return _next_stage(case, stage, rules, now)
    if deadlines.is_beyond_statute(case, now):
        event = case.event(CaseOverdue, due_on=iso(case.statutory_due_on), limit="statutory")
        return _by_time(replace(case, is_beyond_statute=True), event, now)
    return None


def follow_calendar(
    case: Case, now: datetime, *, procedure: Procedure, calendar: Calendar, rules: Rules = RULES
) -> Change:
    """Return the case with its deadlines calculated by another calendar."""
    return deadlines_moved(case, replace(case, **deadlines.recalculated(case, procedure, calendar, now, rules)), now)


def follow_region(case: Case, now: datetime, *, procedure: Procedure, previous: Calendar, calendar: Calendar) -> Change:
    """Return a transferred case with its deadlines calculated by the calendar of its new region, which has other days
    off than the `previous` one.

    The days that are left stay the same, and a deadline that has passed does not move.
    """
    if case.clock_from is None:
        return Change(case, (), SYSTEM, before=case)
    stopped = replace(case, **deadlines.stopped(case, procedure, previous, now))
    counted = deadlines.resumed(stopped, procedure, calendar, now)
    for name, before in (("due_on", case.due_on), ("statutory_due_on", case.statutory_due_on)):
        if before is not None and before < day_of(now):
            counted[name] = before
    return deadlines_moved(case, replace(stopped, **counted), now)


def deadlines_moved(case: Case, moved: Case, now: datetime) -> Change:
    """Return the change of a case whose deadlines were recalculated.

    If the promised last day or the applicant's last day changes, an event reports it. A promised day in the past is not
    reported.
    """
    is_ahead = moved.clock_from is not None and moved.due_on is not None and moved.due_on >= day_of(now)
    due_on = iso(moved.due_on) if is_ahead and moved.due_on != case.due_on else None
    until = iso(moved.answer_by) if moved.answer_by != case.answer_by else None
    if due_on is None and until is None:
        return Change(moved, (), SYSTEM, before=case)
    return _by_time(moved, case.event(CaseLimitMoved, due_on=due_on or "-", until=until or "-"), now)


def release(case: Case, now: datetime, procedure: Procedure) -> Change:
    """Return the change that releases a case whose assignee can no longer work on it."""
    procedure = procedure.at(case.department)
    return change_of(ACTIONS["release"], ActionContext(case, SYSTEM, now, None, NO_DETAILS, procedure, WEEKDAYS, RULES))


def _has_guardianship_rested(case: Case, now: datetime) -> bool:
    """Return whether the applicant's guardian could not act during a part of the time for the answer."""
    began = case.answer_from or day_of(case.asked_at or now)
    return case.held_until is not None and began <= case.held_until


def _next_stage(case: Case, reached: int, rules: Rules, now: datetime) -> Change:
    # an overdue case is no longer reported as due soon, but each level of escalation is reported
    stage = deadlines.OVERDUE if case.due_stage < deadlines.OVERDUE <= reached else case.due_stage + 1
    moved = replace(case, due_stage=stage)
    due_on = iso(case.due_on)
    if stage == deadlines.DUE_SOON:
        return _by_time(moved, case.event(CaseDueSoon, due_on=due_on), now)
    if stage == deadlines.OVERDUE:
        return _by_time(moved, case.event(CaseOverdue, due_on=due_on, limit="promised"), now)
    level = stage - deadlines.OVERDUE
    role = rules.escalations[level - 1].role
    event = case.event(CaseEscalated, due_on=due_on, level=level, role=role, handler=case.handled_by)
    return _by_time(moved, event, now)


def _by_time(case: Case, event: CaseEvent, now: datetime) -> Change:
    after = replace(case, sequence=case.sequence + 1, updated_at=now)
    return Change(after, (event,), SYSTEM, facts_in(event))
