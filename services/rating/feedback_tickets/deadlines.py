"""Calculates the deadlines of tickets (messages and rectifications), in working days. Like those of cases, they are due
soon, then overdue, and then escalated."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from chassis.domain.working_days import Calendar, add_days, end_of, start_of
from services.rating.feedback_tickets.domain import DUE_SOON, OVERDUE


def moment_of(
    stage: int, due_on: date, calendar: Calendar, due_soon_days: int, escalations: Sequence[int]
) -> datetime | None:
    """Return the time when a deadline reaches a stage, such as `OVERDUE`. Return None if there is no such stage.

    `escalations` has the number of working days after the deadline for each level of escalation.
    """
    if stage == DUE_SOON:
        return start_of(add_days(calendar, due_on, -due_soon_days) if due_soon_days else due_on)
    if stage == OVERDUE:
        return end_of(due_on)
    level = stage - OVERDUE
    return end_of(add_days(calendar, due_on, escalations[level - 1])) if level <= len(escalations) else None
