"""Finds the halls and the times that can be booked for a service."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from datetime import date, datetime, timedelta

from sqlalchemy import select

from chassis.domain.places import Hall
from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts.city import Line, serves
from onehall.contracts.region_code import RegionCode
from onehall.contracts.responses.bookings import DAYS_AHEAD, FreeTimes
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import line_schedule
from services.cases.hall_queue.store import hall_days, tickets


def get_free_times(tx: Transaction, item: str, hall: str = "", day: str = "", district: str = "") -> FreeTimes:
    """Return the free times of a day, or of the next one that has any. Without `hall`, the nearest one is chosen."""
    found = tx.catalogue.get(item)
    offered = lines_for(tx, found, district)
    chosen = hall if hall in offered else next(iter(offered), None)
    free = free_times(tx, tx.places.halls[chosen], offered[chosen], bookable_days(tx)) if chosen else []
    times = [each.astimezone(LOCAL).isoformat() for each in free]
    days = sorted({each[:10] for each in times})
    shown = next((each for each in days if each >= day), days[0] if days else None)
    is_collected = found.description.get("result", {}).get("delivery") == ["counter"]
    # any step of the applicant besides filing and correcting may be one in person
    later = found.description.get("steps", [])[1:]
    has_steps = any(each["role"] == "applicant" and each["code"] != "correct" for each in later)
    # an imported guide has the usual steps, whatever the office really does
    is_unknown = found.is_generated and found.handling is None
    return {
        "item": found.code,
        "item_name": tx.catalogue.name_of(found.code),
        "is_online": found.is_remote,
        "needs_no_visit": found.is_remote and not (is_collected or has_steps or is_unknown),
        "halls": list(offered),
        "hall": chosen,
        "days": days,
        "day": shown,
        "times": [each for each in times if each[:10] == shown],
    }


def lines_for(tx: Transaction, item: ServiceItem, district: str = "") -> dict[str, Line]:
    """Return the most specific bookable line for an item in each hall, by the hall's code, the nearest first."""
    found = {}
    near = RegionCode(district).short
    for hall in sorted(tx.places.halls_for(item.region), key=lambda hall: (hall.township or hall.region) != near):
        serving = [
            line for line in hall.lines.values() if line["bookable"] and serves(line, item.code, item.department)
        ]
        if serving and hall.hosts(item.department):
            found[hall.code] = min(
                serving, key=lambda line: (item.code not in line.get("items", ()), not line.get("departments"))
            )
    return found


def bookable_days(tx: Transaction) -> list[date]:
    return [day_of(tx.now) + timedelta(days=ahead) for ahead in range(DAYS_AHEAD + 1)]


def free_times(tx: Transaction, hall: Hall, line: Line, days: Sequence[date]) -> list[datetime]:
    """Return the future slots with a free place. They stay free only while their day is locked."""
    of_days = select(hall_days.c.day).where(hall_days.c.hall == hall.code, hall_days.c.day.in_(days))
    closed = set(tx.session.execute(of_days.where(hall_days.c.closed)).scalars())
    booked = select(tickets.c.starts_at).where(
        tickets.c.hall == hall.code,
        tickets.c.day.in_(days),
        tickets.c.line == line["letter"],
        tickets.c.starts_at > tx.now,
        tickets.c.state != "cancelled",
    )
    taken = sorted(tx.session.execute(booked).scalars())
    calendar, length = tx.calendars.of(hall.region), timedelta(minutes=line["minutes"])
    # a single place cannot be shared with walk-ins, so they get every second slot
    step = 2 if line["places"] == 1 else 1
    # a booking from before a change of hours counts for the slot in which it begins
    return [
        slot
        for day in days
        if day not in closed
        for slot in line_schedule.slots(line, day, calendar)[::step]
        if slot > tx.now and bisect_left(taken, slot + length) - bisect_left(taken, slot) < line["bookable"]
    ]
