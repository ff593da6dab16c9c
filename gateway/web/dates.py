"""Helpers for dates in the responses of services."""

from __future__ import annotations

import re
from datetime import date, datetime
from zoneinfo import ZoneInfo

from chassis.domain.responses.cases import CaseView, DueView
from chassis.domain.responses.progress import ProgressView
from chassis.domain.working_days import WORKING, day_of
from chassis.util import clock
from gateway.i18n import Catalogue


def last_day(until: str, zone: ZoneInfo) -> str:
    """Return the last day of a period that ends at midnight. This is the day before that midnight."""
    last = datetime.fromisoformat(until).astimezone(zone) - datetime.resolution
    return last.date().isoformat()


def expected_on(due: DueView) -> str | None:
    """Return the day by which an applicant can expect an answer. `due` is the time limit of their case. The last day of
    the limit may be a day off, on which nobody answers."""
    # only the views for applicants have `answer_on`
    return due.get("answer_on") or due["on"]


def find_extended_day(due: DueView) -> str | None:
    """Return the day that staff now work towards, if an extension came after the promised day. Once this has passed
    too, the case is simply overdue."""
    day = due.get("extended_to")
    return day if day and day >= day_of(clock.now()).isoformat() else None


def days_in_words(days: int, unit: str, translate: Catalogue) -> str:
    return translate(f"days.{unit}-one") if days == 1 else translate(f"days.{unit}", days=days)


def days_left_in_words(case: CaseView | ProgressView, day_unit: str | None, translate: Catalogue) -> str:
    """Return what is left of a paused time limit. `day_unit` is that of the case's item, if it states one."""
    # the limit for the acceptance is always in working days
    unit = WORKING if case["status"] == "submitted" else day_unit
    return days_in_words(case["due"]["days_left"] or 0, unit or WORKING, translate)


def is_day(text: str) -> bool:
    """Return whether the text is an existing date in the format `2026-10-20`."""
    if not re.fullmatch("[0-9]{4}-[0-9]{2}-[0-9]{2}", text):
        return False
    try:
        date.fromisoformat(text)
    except ValueError:
        return False
    return True
