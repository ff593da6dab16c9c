"""Warnings for an appointment that is probably a mistake: on a day off, or clashing with another one. The officer may
make it all the same."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import time
from typing import Final

from sqlalchemy import text

from onehall.contracts.action_warnings import DAY_OFF, SAME_DAY, SAME_TIME
from services.cases.casework.progress.store import list_appointments
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.action_context import Appointment
from services.cases.rules.workflow.case import Case

_MINUTES_APART: Final = 120
"""Appointments have no end. This is the time allowed for one of them and travel to the next."""

_ON_THE_DAY: Final = text(
    "SELECT number FROM cases WHERE applicant = :applicant AND appointment_on = :day AND number <> :number"
)


def find(tx: Transaction, case: Case, appointment: Appointment, previous: Mapping[str, str]) -> list[str]:
    """Return the warnings. There are none about a day and a time that the `previous` appointment had already.

    They say nothing about the other case, because it may belong to another department.
    """
    is_same_day = previous.get("on") == appointment.on.isoformat()
    if is_same_day and previous.get("time") == appointment.time:
        return []
    found = [] if is_same_day or tx.calendars.of(case.region).is_working(appointment.on) else [DAY_OFF]
    values = {"applicant": case.applicant, "day": appointment.on, "number": case.number}
    others = list_appointments(tx, tx.session.execute(_ON_THE_DAY, values).scalars().all())
    times = {each.get("time") for each in others.values()}
    if appointment.time and any(each and _overlap(each, appointment.time) for each in times):
        found.append(SAME_TIME)
    elif times and (appointment.time is None or None in times):
        found.append(SAME_DAY)
    return found


def _overlap(one: str, other: str) -> bool:
    first, second = (time.fromisoformat(each) for each in (one, other))
    return abs((first.hour - second.hour) * 60 + first.minute - second.minute) < _MINUTES_APART
