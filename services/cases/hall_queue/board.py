"""What everybody may see of a hall's queue: numbers, counters and waits."""

from __future__ import annotations

import math
from typing import Final

from sqlalchemy import text

from chassis.domain.places import Hall
from chassis.domain.working_days import day_of
from onehall.contracts.errors import NotFound
from onehall.contracts.responses.hall_board import Board, BoardCall, LineWait
from onehall.contracts.responses.queue_tickets import TicketView
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import line_schedule, store, tickets

_WAITING: Final = text(
    """
    SELECT line, count(*) AS people,
           (SELECT count(*) FROM counters WHERE hall = :hall AND day = :day AND line = ANY(lines)) AS staffed
    FROM tickets WHERE hall = :hall AND day = :day AND state = 'waiting' GROUP BY line
    """
)
_CALLS: Final = text(
    """
    SELECT number, counter, calls FROM tickets WHERE hall = :hall AND day = :day AND state IN ('called', 'serving')
    ORDER BY state = 'serving', called_at DESC, id LIMIT 999
    """
)


def get_board(tx: Transaction, hall: str) -> Board:
    known = line_schedule.require_hall(tx, hall)
    rows = tx.session.execute(_CALLS, {"hall": hall, "day": day_of(tx.now)})
    calls = [BoardCall(number=row.number, counter=row.counter, calls=row.calls) for row in rows]
    return Board(calls=calls, lines=line_waits(tx, known))


def line_waits(tx: Transaction, hall: Hall) -> list[LineWait]:
    rows = tx.session.execute(_WAITING, {"hall": hall.code, "day": day_of(tx.now)})
    counts = {row.line: (row.people, row.staffed) for row in rows}
    waits = []
    for letter, line in hall.lines.items():
        people, staffed = counts.get(letter, (0, 0))
        minutes = math.ceil(people * line["minutes"] / line_schedule.counters_of(hall, line, staffed))
        waits.append(LineWait(letter=letter, name=dict(line["name"]), waiting=people, minutes=minutes))
    return waits


def get_ticket_status(tx: Transaction, ticket: str) -> TicketView:
    """Whoever knows a ticket's random id may follow it."""
    found = store.get(tx.session, ticket)
    if found is None or found.number is None:
        raise NotFound("ticket", "")
    return tickets.view(tx, found)
