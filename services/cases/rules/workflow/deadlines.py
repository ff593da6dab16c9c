"""The deadlines of a case, in whole days as the law counts them.

`chassis.domain.working_days` says how a period is counted. A case stores how many days are left. While it waits for the
applicant or is suspended, no days are counted. So the remaining working days stay the same, however long the case waits
and whatever is changed in the meantime.

Whenever the clock starts, whoever works on the case has at least one whole working day before anything is overdue or
escalated. For example, an applicant may answer a minute before midnight.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from typing import Any, Final

from chassis.domain.working_days import (
    ACCEPTANCE_DAYS,
    WORKING,
    Calendar,
    add_days,
    count_days,
    day_of,
    end_of,
    start_of,
)
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure, Step
from services.cases.rules.workflow.states import (
    ACCEPTED,
    AWAITING,
    CORRECTION_REQUESTED,
    NOT_ACCEPTED,
    OFFICER,
    PROVISIONALLY_ACCEPTED,
    RUNNING,
    SUBMITTED,
    SUSPENDED,
)

DUE_SOON, OVERDUE = 1, 2
"""The first values of `due_stage`, which says how far the deadline of a case has come.

Each level of escalation after `OVERDUE` adds one.
"""


@dataclass(frozen=True, slots=True)
class Escalation:
    """One level of escalation: who is notified (`role`), and how many working days after the promised deadline
    (`days`)."""

    days: int
    role: str


@dataclass(frozen=True, slots=True)
class Rules:
    """The configured rules: when a case is due soon, who is notified later, and the default time for an applicant's
    answer."""

    due_soon_days: int = 2
    escalations: Sequence[Escalation] = field(default=(Escalation(1, "supervisor"), Escalation(3, "operator")))
    answer_days: int = 10


RULES: Final = Rules()


def stage_of(role: str, rules: Rules) -> int:
    """Return the `due_stage` at which a case is escalated to this role.

    If that never happens, return a stage that no case reaches.
    """
    return _first_stage([each.role == role for each in rules.escalations])


def stage_beyond_officers(rules: Rules) -> int:
    """Return the `due_stage` at which a case is first escalated to others than officers, or a stage that no case
    reaches."""
    return _first_stage([each.role != OFFICER for each in rules.escalations])


def _first_stage(matches: Sequence[bool]) -> int:
    return OVERDUE + (matches.index(True) if True in matches else len(matches)) + 1


def started(case: Case, step: Step, procedure: Procedure, calendar: Calendar, at: datetime) -> dict[str, Any]:
    """Return the clock fields for a case that was just filed, accepted or reopened."""
    if case.status in (SUBMITTED, NOT_ACCEPTED):
        promised: int | None = min(ACCEPTANCE_DAYS if step.days is None else step.days, ACCEPTANCE_DAYS)
        statutory: int | None = ACCEPTANCE_DAYS
    else:
        promised, statutory = _days_to_decide(case, procedure)
    fresh = {"promised_left": promised, "statutory_left": statutory, "due_stage": 0, "is_beyond_statute": False}
    return fresh | _dated(day_of(at), promised, statutory, _unit(case.status, procedure), calendar)


def _days_to_decide(case: Case, procedure: Procedure) -> tuple[int | None, int | None]:
    """Return the whole promised and the whole statutory limit."""
    promised, statutory = procedure.promised_days, procedure.statutory_days
    if promised is not None:
        promised += case.promised_extension
    if statutory is not None:
        statutory += case.statutory_extension
    return promised, statutory


def is_in_time(case: Case, at: datetime) -> bool:
    """Return whether the statutory limit has not passed, or the promised one if the item has no other."""
    last = case.statutory_due_on or case.due_on
    return last is not None and day_of(at) <= last


def extended(case: Case, days: int, procedure: Procedure, calendar: Calendar, at: datetime) -> dict[str, Any]:
    """Return the clock fields of a running case that gets these working days. A limit that has passed does not move.

    The days are added to those that are left, from which pauses, transfers and new calendars count.
    """
    start, today, unit = case.clock_from, day_of(at), procedure.unit
    assert start is not None  # noqa: S101
    fields: dict[str, Any] = {}
    is_tentative = case.is_due_tentative
    limits = (("promised", "due_on", case.due_on), ("statutory", "statutory_due_on", case.statutory_due_on))
    for limit, field_name, last in limits:
        if last is None or last < today:
            continue
        later = add_days(calendar, last, days)
        fields[field_name] = later
        fields[f"{limit}_left"] = count_days(calendar, start, later, unit)
        fields[f"{limit}_extension"] = count_days(calendar, last, later, unit)
        is_tentative = is_tentative or (unit == WORKING and not calendar.knows(later.year))
    if "due_on" in fields and case.due_stage == DUE_SOON:
        # it will be reported again before its new last day
        fields["due_stage"] = 0
    return fields | {"is_due_tentative": is_tentative}


def stopped(case: Case, procedure: Procedure, calendar: Calendar, at: datetime) -> dict[str, Any]:
    """Stop the clock and return the days that are left.

    A late case stays late. If the clock stops on the last day, this day was not whole, so one day is left.
    """
    if case.clock_from is None:
        return {}
    today, unit = day_of(at), _unit(case.status, procedure)
    limits = ((case.due_on, case.promised_left), (case.statutory_due_on, case.statutory_left))
    left = (_left(calendar, today, last, unit, max_days) for last, max_days in limits)
    return dict(zip(("promised_left", "statutory_left"), left, strict=True)) | {"clock_from": None}


def resumed(case: Case, procedure: Procedure, calendar: Calendar, at: datetime) -> dict[str, Any]:
    """Resume the clock today with the days that are left."""
    if case.promised_left is None and case.statutory_left is None:
        return {}
    unit = _unit(case.status, procedure)
    return _dated(day_of(at), case.promised_left, case.statutory_left, unit, calendar)


def recalculated(
    case: Case, procedure: Procedure, calendar: Calendar, at: datetime, rules: Rules = RULES
) -> dict[str, Any]:
    """Recalculate the deadlines because the calendar has changed. The numbers of days and their start stay the same.

    A deadline that has passed does not move. A deadline that becomes earlier leaves at least one whole working day, so
    that no case becomes late through a calendar. The applicant's last day never moves earlier, because they may have
    been notified of it.
    """
    today = day_of(at)
    fields: dict[str, Any] = {}
    if case.clock_from is not None:
        unit = _unit(case.status, procedure)
        fields = _dated(case.clock_from, case.promised_left, case.statutory_left, unit, calendar)
        earliest, whole = add_days(calendar, today, 0, unit), add_days(calendar, today, 1)
        for name, before in (("due_on", case.due_on), ("statutory_due_on", case.statutory_due_on)):
            if before is not None:
                fields[name] = before if before < today else max(fields[name], min(before, whole), earliest)
        has_moved = case.due_on is not None and fields["due_on"] > case.due_on
        early = _stage_at(replace(case, **fields), DUE_SOON, calendar, rules)
        if case.due_stage == DUE_SOON and has_moved and early is not None and early > at:
            # the case is no longer due soon, so it will be reported again when it is
            fields["due_stage"] = 0
    if case.answer_by is not None and case.answer_by >= today:
        fields["answer_by"] = max(case.answer_by, _answer_by(case, case.answer_by, calendar))
    return fields


def _answer_by(case: Case, announced: date, calendar: Calendar) -> date:
    """Return the applicant's last day by this calendar.

    A day that staff have set stays, unless it is now a day off. Then the next working day counts.
    """
    if case.answer_from is None or case.answer_days is None:
        return add_days(calendar, announced, 0)
    return add_days(calendar, case.answer_from, case.answer_days)


def followed(
    before: Case, after: Case, procedure: Procedure, calendar: Calendar, at: datetime, deemed_on: date | None = None
) -> dict[str, Any]:
    """Return the clock fields that change because the case has another status, or has entered or left a step of the
    applicant. Other changes do not affect the clock.

    Nothing can be approved before a provisional acceptance is complete, so the clock for the decision starts only then.
    """
    runs = after.status in RUNNING and procedure.awaited(after.step, after.status) is None
    is_taken_up = before.status == SUBMITTED and after.status in (ACCEPTED, PROVISIONALLY_ACCEPTED)
    is_restarted = after.status in RUNNING and before.status not in (*RUNNING, CORRECTION_REQUESTED, SUSPENDED)
    if is_taken_up or is_restarted:
        fields = started(after, procedure.acceptance, procedure, calendar, at)
        if deemed_on is not None:
            fields |= count_from(after, deemed_on, day_of(at), procedure, calendar)
        return fields if runs else fields | {"clock_from": None}
    if before.clock_from is not None and not runs:
        return stopped(before, procedure, calendar, at)
    if runs and (before.status not in RUNNING or before.clock_from is None):
        return resumed(after, procedure, calendar, at)
    return {}


def count_from(case: Case, start: date, today: date, procedure: Procedure, calendar: Calendar) -> dict[str, Any]:
    """Return the clock fields of a case whose time to decide has run since `start`. The statutory limit may be over
    already. The promised one keeps a day, because escalations follow it."""
    unit = procedure.unit
    used = count_days(calendar, start, today, unit)
    promised_days, statutory_days = _days_to_decide(case, procedure)
    promised = None
    if promised_days is not None:
        promised = max(promised_days - used, 1)
    statutory = None
    if statutory_days is not None:
        statutory = statutory_days - used
    fields = _dated(today, promised, statutory, unit, calendar)
    # counted from today, a limit that is used up would gain a working day
    last_day = _end(start, statutory_days, unit, calendar)
    fields["statutory_due_on"] = last_day
    # the missed acceptance was reported as the breach, and no timer may be due in the past
    fields["is_beyond_statute"] = last_day is not None and last_day < today
    return fields | {"promised_left": promised, "statutory_left": statutory}


def next_moment(case: Case, calendar: Calendar, rules: Rules = RULES) -> datetime | None:
    """Return the next time when something is due for the case, if nobody acts before."""
    moments = [at for at in (lapses_at(case), _staged_at(case, calendar, rules), _beyond_at(case)) if at]
    return min(moments, default=None)


def answer_day(case: Case, calendar: Calendar, now: datetime) -> date | None:
    """Return the day by which people can expect an answer: the last working day within the promised limit, because
    nobody answers on a day off. If this day is over, it is the last day of the limit, which stays as it is.

    Return None while the clock does not run.
    """
    if case.clock_from is None or case.due_on is None:
        return None
    day = case.due_on
    while day > case.clock_from and not calendar.is_working(day):
        day -= timedelta(days=1)
    return case.due_on if day <= case.clock_from or day < day_of(now) <= case.due_on else day


def lapses_at(case: Case) -> datetime | None:
    return end_of(case.answer_by) if case.answer_by and case.status in AWAITING else None


def last_day_begins(case: Case, calendar: Calendar, rules: Rules) -> datetime | None:
    """Return the start of the last working day on which officers can keep the case from being escalated to others,
    or None."""
    level = stage_beyond_officers(rules) - OVERDUE
    if not case.due_stage - OVERDUE < level <= len(rules.escalations):
        return None
    last = _last_before(case, level, calendar, rules)
    return None if last is None else start_of(last)


def stage_reached(case: Case, calendar: Calendar, rules: Rules, now: datetime) -> int:
    """Return the stage that the promised deadline has reached by `now`."""
    stage = case.due_stage
    while (at := _stage_at(case, stage + 1, calendar, rules)) and at <= now:
        stage += 1
    return stage


def is_beyond_statute(case: Case, now: datetime) -> bool:
    at = _beyond_at(case)
    return at is not None and at <= now


def due_state(case: Case) -> str:
    """Return the state of the case's deadline for lists: `none`, `stopped`, `running`, `due_soon`, `overdue` or
    `escalated`."""
    if case.due_on is None:
        return "none"
    if case.due_stage > OVERDUE:
        return "escalated"
    if case.due_stage == OVERDUE:
        return "overdue"
    if case.clock_from is None:
        return "stopped"
    return "due_soon" if case.due_stage == DUE_SOON else "running"


def _staged_at(case: Case, calendar: Calendar, rules: Rules) -> datetime | None:
    return _stage_at(case, case.due_stage + 1, calendar, rules)


def _stage_at(case: Case, stage: int, calendar: Calendar, rules: Rules) -> datetime | None:
    if not _runs(case) or case.due_on is None:
        return None
    if stage == DUE_SOON:
        # a limit of one day is due soon on that day, not before it begins
        early = min(rules.due_soon_days, max((case.promised_left or 0) - 1, 0))
        return start_of(add_days(calendar, case.due_on, -early) if early else case.due_on)
    if stage == OVERDUE:
        return end_of(case.due_on)
    last = _last_before(case, stage - OVERDUE, calendar, rules)
    return None if last is None else end_of(last)


def _last_before(case: Case, level: int, calendar: Calendar, rules: Rules) -> date | None:
    """Return the last day on which a running case can be kept from this level of escalation, if there is one."""
    if not _runs(case) or case.clock_from is None or case.due_on is None or level > len(rules.escalations):
        return None
    # a late case may have waited for its applicant since
    whole = add_days(calendar, case.clock_from, 1)
    return max(add_days(calendar, case.due_on, rules.escalations[level - 1].days), whole)


def _runs(case: Case) -> bool:
    """Return whether the clock runs.

    `clock_from` alone does not say so, because a stored case may have it in a status that stops the clock.
    """
    return case.clock_from is not None and case.status in RUNNING


def _beyond_at(case: Case) -> datetime | None:
    if case.is_beyond_statute or not _runs(case) or case.statutory_due_on is None:
        return None
    return end_of(case.statutory_due_on)


def _unit(status: str, procedure: Procedure) -> str:
    # the limit for the acceptance is always in working days
    return WORKING if status in (SUBMITTED, NOT_ACCEPTED) else procedure.unit


def _left(calendar: Calendar, today: date, last: date | None, unit: str, max_days: int | None) -> int | None:
    if last is None:
        return None
    left = count_days(calendar, today, last, unit)
    left = left if max_days is None else min(left, max_days)
    return max(left, 1) if today <= last else min(left, -1)


def _dated(start: date, promised: int | None, statutory: int | None, unit: str, calendar: Calendar) -> dict[str, Any]:
    due, beyond = (_end(start, days, unit, calendar) for days in (promised, statutory))
    years = {day.year for day in (due, beyond) if day is not None}
    return {
        "clock_from": start if years else None,
        "due_on": due,
        "statutory_due_on": beyond,
        "is_due_tentative": unit == WORKING and not all(calendar.knows(year) for year in years),
    }


def _end(start: date, days: int | None, unit: str, calendar: Calendar) -> date | None:
    """Return the last day of a limit that begins on `start`. A late case has a negative number of days."""
    if days is None:
        return None
    end = add_days(calendar, start, days, unit)
    return end if days < 0 else max(end, add_days(calendar, start, 1))
