"""Waiting and serving times. None of them is by clerk or by counter."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Final

from sqlalchemy import text

from chassis.domain.responses.hall_board import (
    CounterView,
    HallFigures,
    HallWaits,
    LongWaits,
    TicketFigures,
    UsualWait,
)
from chassis.domain.working_days import day_of
from chassis.messaging.event_history import after
from onehall.contracts.city import serves
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from onehall.contracts.regions import significant
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import board, line_schedule, snapshot

MAX_DAYS: Final = 92
LONG_WAIT_MINUTES: Final = 30
_USUAL_DAYS: Final = 28

# somebody who comes early for a booking waits only from its time
_TIMED: Final = """
    WITH timed AS (
        SELECT hall, line, day, state, number,
               extract(hour FROM coalesce(arrived_at, starts_at, called_at, serving_at, ended_at)
                       AT TIME ZONE 'Asia/Shanghai')::int AS hour,
               date_part('epoch', called_at - least(called_at, greatest(arrived_at, starts_at))) / 60 AS wait,
               date_part('epoch', ended_at - called_at) / 60 AS service, arrived_at IS NOT NULL AS has_arrival
        FROM tickets WHERE hall = ANY(:halls) AND day >= :first AND day < :end
        AND (number IS NOT NULL OR state NOT IN ('booked', 'cancelled'))
    )
"""
_FIGURES: Final = """
    SELECT line, hour, count(number) AS tickets, count(*) FILTER (WHERE state = 'served') AS served,
           count(*) FILTER (WHERE state = 'missed') AS missed, count(*) FILTER (WHERE number IS NULL) AS no_shows,
           (percentile_cont(0.5) WITHIN GROUP (ORDER BY wait) FILTER (WHERE has_arrival))::int AS wait,
           (percentile_cont(0.5) WITHIN GROUP (ORDER BY service) FILTER (WHERE state = 'served'))::int AS service
    FROM timed GROUP BY GROUPING SETS (line, hour)
"""
_USUAL: Final = """
    SELECT extract(isodow FROM day)::int - 1, hour, (percentile_cont(0.5) WITHIN GROUP (ORDER BY wait))::int
    FROM timed WHERE has_arrival GROUP BY 1, 2 HAVING count(wait) >= 5
"""
_CLOSED: Final = text("SELECT day FROM hall_days WHERE hall = :hall AND day >= :today AND closed ORDER BY day")
_LONG: Final = "SELECT hall, line, count(*) FROM timed WHERE wait > :minutes GROUP BY hall, line"


def get_hall_waits(tx: Transaction, hall: str) -> HallWaits:
    known, today = line_schedule.require_hall(tx, hall), day_of(tx.now)
    span = {"halls": [hall], "first": today - timedelta(days=_USUAL_DAYS), "end": today}
    rows = tx.session.execute(text(_TIMED + _USUAL), span)
    usual = [UsualWait(weekday=weekday, hour=hour, minutes=minutes) for weekday, hour, minutes in rows]
    closed = [day.isoformat() for day in tx.session.scalars(_CLOSED, {"hall": hall, "today": today})]
    return HallWaits(lines=board.line_waits(tx, snapshot.load_cached(tx, known)), usual=usual, closed_days=closed)


def get_hall_figures(tx: Transaction, hall: str, days: int) -> HallFigures:
    """Return the figures of the last `days`, for the hall's own staff and for operators."""
    actor = tx.actor
    if actor.is_for_another or not (actor.has_role("operator") or (actor.works_on_cases and actor.hall == hall)):
        raise NotPermitted("get_hall_figures")
    if not 1 <= days <= MAX_DAYS:
        rule, limit = ("minimum", 1) if days < 1 else ("maximum", MAX_DAYS)
        raise InvalidInput([Fault(pointer="/days", rule=rule, value=limit)])
    queue = snapshot.load_cached(tx, line_schedule.require_hall(tx, hall))
    counters = [
        CounterView(number=counter.number, lines=counter.lines, state=counter.state) for counter in queue.counters
    ]
    figures = HallFigures(lines=board.line_waits(tx, queue), counters=counters, by_line=[], by_hour=[])
    end = day_of(tx.now) + timedelta(days=1)
    rows = tx.session.execute(
        text(_TIMED + _FIGURES), {"halls": [hall], "first": end - timedelta(days=days), "end": end}
    )
    for row in sorted(rows, key=lambda row: (row.line or "", row.hour or 0)):
        (figures["by_line"] if row.line else figures["by_hour"]).append(
            TicketFigures(
                key=row.line or f"{row.hour}:00",
                tickets=row.tickets,
                served=row.served,
                missed=row.missed,
                no_shows=row.no_shows,
                wait=row.wait,
                service=row.service,
            )
        )
    return figures


def long_waits(tx: Transaction, department: str | None, region: str | None, month: date) -> list[LongWaits]:
    """Count who waited long in a month, in each line that serves the department."""
    items = [item.code for item in tx.catalogue.all() if item.department == department]
    concerned = {
        (hall.code, letter): line
        for hall in tx.places.halls.values()
        if region is None or hall.region.startswith(significant(region))
        for letter, line in hall.lines.items()
        if department is None or any(serves(line, item, department) for item in items)
    }
    if not concerned:
        return []
    span = {"halls": [hall for hall, _ in concerned], "first": month, "end": after(month, 1)}
    return [
        LongWaits(hall=hall, line_name=dict(concerned[hall, letter]["name"]), minutes=LONG_WAIT_MINUTES, count=count)
        for hall, letter, count in sorted(
            tx.session.execute(text(_TIMED + _LONG), span | {"minutes": LONG_WAIT_MINUTES})
        )
        if (hall, letter) in concerned
    ]
