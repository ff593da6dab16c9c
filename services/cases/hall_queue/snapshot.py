"""Loads a hall's queue as it is now, with its forecast, in two statements."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.places import Hall
from chassis.domain.working_days import day_of
from services.cases.core.transaction import Transaction
from services.cases.hall_queue.forecast import Forecast, Simulation
from services.cases.hall_queue.store import Day, HallCounter, Ticket

RETURN_WITHIN: Final = timedelta(minutes=30)
"""How long a missed ticket can return, and is on the board."""

_CACHED_FOR: Final = timedelta(seconds=20)
# Every change locks the day's row, and so gives it a new `xmin`. Unlike `version`, this never repeats.
_DAY: Final = text(
    """
    SELECT CAST(xmin AS text) AS stamp, version, numbers, calls, closed, visits,
           (SELECT json_agg(json_build_array(number, lines, ticket, state, active_at) ORDER BY number)
            FROM counters WHERE hall = :hall AND day = :day) AS counters
    FROM hall_days WHERE hall = :hall AND day = :day
    """
)
_TICKETS: Final = text(
    """
    SELECT CAST(id AS text), line, state, number, priority, counter, counter_label, calls,
           starts_at, arrived_at, called_at, recalled_at, serving_at, ended_at
    FROM tickets WHERE hall = :hall AND day = :day AND state IN ('booked', 'waiting', 'called', 'serving', 'missed')
    AND (state <> 'missed' OR ended_at >= :missed_since)
    """
)


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The tickets have nothing about their holders."""

    hall: Hall
    taken_at: datetime
    is_closed: bool
    counters: list[HallCounter]
    calls: dict[str, int]
    tickets: list[Ticket]
    forecast: Forecast


_cache: dict[str, tuple[str, Snapshot]] = {}


def load(tx: Transaction, hall: Hall) -> Snapshot:
    return _complete(tx, hall, _read_day(tx, hall))


def load_cached(tx: Transaction, hall: Hall) -> Snapshot:
    """Share one forecast among the phones and boards that poll. Only for transactions that have changed nothing."""
    row = _read_day(tx, hall)
    if row is None:
        return _complete(tx, hall, None)
    if hall.code in _cache:
        stamp, cached = _cache[hall.code]
        if stamp == row.stamp and cached.hall == hall and abs(tx.now - cached.taken_at) < _CACHED_FOR:
            return cached
    snapshot = _complete(tx, hall, row)
    _cache[hall.code] = (row.stamp, snapshot)
    return snapshot


def _read_day(tx: Transaction, hall: Hall) -> Row[Any] | None:
    return tx.session.execute(_DAY, {"hall": hall.code, "day": day_of(tx.now)}).first()


def _complete(tx: Transaction, hall: Hall, row: Row[Any] | None) -> Snapshot:
    today = day_of(tx.now)
    day = Day(hall.code, today, 0, {}, {}, closed=False)
    counters = []
    if row:
        day = Day(hall.code, today, row.version, row.numbers, row.calls, row.closed, row.visits)
        for number, lines, ticket, state, active_at in row.counters or ():
            counters.append(HallCounter(number, lines, ticket, state, datetime.fromisoformat(active_at)))
    rows = tx.session.execute(_TICKETS, {"hall": hall.code, "day": today, "missed_since": tx.now - RETURN_WITHIN})
    names = tuple(rows.keys())
    tickets = [Ticket(hall=hall.code, day=today, **dict(zip(names, values, strict=True))) for values in rows]
    forecast = Simulation(hall, tx.calendars.of(hall.region), day, tickets, tx.now).run(counters)
    return Snapshot(hall, tx.now, day.closed or hall.is_closed_on(today), counters, day.calls, tickets, forecast)
