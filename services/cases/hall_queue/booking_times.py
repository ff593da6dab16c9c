"""Finds the halls and the times that can be booked for a service."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from itertools import islice
from typing import Final

from sqlalchemy import select

from chassis.domain.places import Hall
from chassis.domain.responses.bookings import DAYS_AHEAD, BookableItem, FreeTimes
from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts.city import Line
from onehall.contracts.region_code import RegionCode
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.city.booking_conflicts import count_overlapping, list_serving_lines
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import line_schedule, store
from services.cases.hall_queue.store import hall_days, tickets

MAX_ITEMS: Final = 20


def get_bookable_items(tx: Transaction, hall: str, q: str = "") -> list[BookableItem]:
    """Return the first services that can be booked in a hall, or the best matches of a search."""
    known = line_schedule.require_hall(tx, hall)
    items = tx.catalogue.search(q or None).items
    regions = {region for region in {item.region for item in items} if known in tx.places.halls_for(region)}
    bookable = (
        BookableItem(code=item.code, name=item.name, region=item.region)
        for item in items
        if item.region in regions and any(line["bookable"] for line in list_serving_lines(tx.places, known, item))
    )
    return list(islice(bookable, MAX_ITEMS))


def get_free_times(tx: Transaction, item: str, hall: str = "", day: str = "", district: str = "") -> FreeTimes:
    """Return the free times of a day, or of the next one that has any. Without `hall`, the nearest one is chosen."""
    found = tx.catalogue.get(item)
    offered = lines_for(tx, found, district)
    chosen = hall if hall in offered else next(iter(offered), None)
    free = free_times(tx, tx.places.halls[chosen], offered[chosen], bookable_days(tx)) if chosen else []
    return describe_offer(tx, found, list(offered), chosen, free, day)


def describe_offer(
    tx: Transaction, found: ServiceItem, halls: list[str], chosen: str | None, free: list[datetime], day: str
) -> FreeTimes:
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
        "halls": halls,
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
        if serving := [line for line in list_serving_lines(tx.places, hall, item) if line["bookable"]]:
            found[hall.code] = min(
                serving, key=lambda line: (item.code not in line.get("items", ()), not line.get("departments"))
            )
    return found


def find_line_to_move(tx: Transaction, ticket: store.Ticket) -> Line | None:
    """Return the line whose times a booking can move to: the best for its item, unless the account has booked that."""
    item = tx.catalogue.get(ticket.item)
    best = lines_for(tx, item).get(ticket.hall)
    if best is None or best["letter"] == ticket.line or ticket.account is None:
        return best
    held = store.find(tx.session, tickets.c.account == ticket.account, tickets.c.state == "booked")
    if all((other.hall, other.line) != (ticket.hall, best["letter"]) for other in held):
        return best
    serving = list_serving_lines(tx.places, tx.places.halls[ticket.hall], item)
    return next((line for line in serving if line["letter"] == ticket.line), None)


def bookable_days(tx: Transaction) -> list[date]:
    return [day_of(tx.now) + timedelta(days=ahead) for ahead in range(DAYS_AHEAD + 1)]


def free_times(
    tx: Transaction, hall: Hall, line: Line, days: Sequence[date], moving: str | None = None
) -> list[datetime]:
    """Return the future slots with a free place. They stay free only while their day is locked. The booking
    that is `moving` takes no place."""
    length = timedelta(minutes=line["minutes"])
    of_days = select(hall_days.c.day).where(hall_days.c.hall == hall.code, hall_days.c.day.in_(days))
    closed = set(tx.session.execute(of_days.where(hall_days.c.closed)).scalars())
    booked = select(tickets.c.starts_at).where(
        tickets.c.hall == hall.code,
        tickets.c.day.in_(days),
        tickets.c.line == line["letter"],
        tickets.c.starts_at > tx.now - length,
        tickets.c.id.is_distinct_from(moving),
        tickets.c.state != "cancelled",
    )
    taken = sorted(tx.session.execute(booked).scalars())
    calendar = tx.calendars.of(hall.region)
    # a single place cannot be shared with walk-ins, so they get every second slot
    step = 2 if line["places"] == 1 else 1
    return [
        slot
        for day in days
        if day not in closed
        for slot in line_schedule.slots(line, day, calendar)[::step]
        if slot > tx.now and count_overlapping(taken, slot, length) < line["bookable"]
    ]
