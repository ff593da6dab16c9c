"""The tables of the queue. Whoever changes a ticket or a counter first locks the hall's day (`lock_day`)."""

from __future__ import annotations

import uuid
from dataclasses import asdict, dataclass, field, replace
from datetime import date, datetime, timedelta
from typing import Any, Final

from sqlalchemy import (
    Boolean,
    Column,
    ColumnElement,
    Date,
    DateTime,
    Integer,
    LargeBinary,
    MetaData,
    Table,
    Text,
    Uuid,
    bindparam,
    select,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.pipelining import with_next
from chassis.domain.working_days import start_of
from services.cases.rules.series_floor import ticket_floor_name

DAY_END: Final = "hall-day-end"

_metadata = MetaData()
hall_days = Table(
    "hall_days",
    _metadata,
    Column("hall", Text, primary_key=True),
    Column("day", Date, primary_key=True),
    Column("version", Integer),
    Column("numbers", JSONB),
    Column("calls", JSONB),
    Column("closed", Boolean),
    Column("visits", JSONB),
)
tickets = Table(
    "tickets",
    _metadata,
    Column("id", Uuid(as_uuid=False), primary_key=True),
    Column("agent", Text),
    Column("caller", LargeBinary),
    Column("conflict", Text),
    Column("needs_call", Boolean),
    Column("moves", Integer),
    Column("day", Date),
    *(Column(name, Text) for name in ("hall", "line", "state", "number", "code", "machine_key", "counter_label")),
    *(Column(name, Text) for name in ("account", "item", "draft", "case_number")),
    *(Column(name, Boolean) for name in ("priority", "has_returned")),
    *(Column(name, Integer) for name in ("counter", "calls", "revision")),
    *(
        Column(f"{name}_at", DateTime(timezone=True))
        for name in ("starts", "booked", "arrived", "called", "recalled", "serving", "ended")
    ),
)
counters = Table(
    "counters",
    _metadata,
    Column("hall", Text, primary_key=True),
    Column("day", Date, primary_key=True),
    Column("number", Integer, primary_key=True),
    Column("clerk", Text),
    Column("lines", ARRAY(Text)),
    Column("ticket", Uuid(as_uuid=False)),
    Column("state", Text),
    Column("active_at", DateTime(timezone=True)),
)


@dataclass(frozen=True, slots=True)
class Day:
    """`numbers` and `calls` count, by line, the tickets that were issued and called. `visits` has the number and
    the total minutes of the measured visits."""

    hall: str
    day: date
    version: int
    numbers: dict[str, int]
    calls: dict[str, int]
    closed: bool
    visits: dict[str, list[float]] = field(default_factory=dict)
    floor: int = 0
    """What is added to the tickets' numbers on the day of a restore. Only `lock_day` reads it."""


@dataclass(frozen=True, slots=True)
class HallCounter:
    number: int
    lines: list[str]
    ticket: str | None
    state: str
    active_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Ticket:
    """A booking, which has `starts_at`, or a walk-in. Both get their `number` on arrival.

    `state` is booked, waiting, called, serving, served, missed, cancelled or lapsed.
    """

    id: str = field(default_factory=lambda: str(uuid.uuid4()))
    hall: str
    line: str
    day: date
    state: str
    number: str | None = None
    starts_at: datetime | None = None
    code: str | None = None
    account: str | None = None
    agent: str | None = None
    """The relative or the company's member who has booked for `account`."""
    caller: bytes | None = None
    """The encrypted name and phone number of somebody without an account."""
    conflict: str | None = None
    """Why the hall has cancelled the booking."""
    needs_call: bool = False
    moves: int = 0
    item: str | None = None
    draft: str | None = None
    case_number: str | None = None
    priority: bool = False
    counter: int | None = None
    counter_label: str | None = None
    calls: int = 0
    has_returned: bool = False
    booked_at: datetime | None = None
    arrived_at: datetime | None = None
    called_at: datetime | None = None
    recalled_at: datetime | None = None
    serving_at: datetime | None = None
    ended_at: datetime | None = None
    machine_key: str | None = None
    revision: int = 0

    @property
    def was_called_early(self) -> bool:
        """Whether the last call came before the booked time. Its holder need not be there for such a call."""
        return self.called_at is not None and self.starts_at is not None and self.called_at < self.starts_at

    def is_deferred(self, now: datetime) -> bool:
        """Whether its holder has missed an early call, and so is not called again before the booked time."""
        return self.state == "waiting" and self.was_called_early and now < (self.starts_at or now)


# "Next" and every phone's poll run these. Building a statement takes longer than running it, so they are built once.
_OF_DAY: Final = "hall = :hall AND day = :day"
_WAITING: Final = f"FROM tickets WHERE {_OF_DAY} AND state = 'waiting'"
_MAY_OVERTAKE: Final = "priority OR starts_at IS NOT NULL"
_LOCK = text(
    "INSERT INTO hall_days (hall, day) VALUES (:hall, :day)"
    " ON CONFLICT (hall, day) DO UPDATE SET version = hall_days.version + 1"
    " RETURNING hall, day, version, numbers, calls, closed, visits,"
    " coalesce((SELECT last FROM result_numbers WHERE series = :floor), 0) AS floor"
)
_CALLS = select(hall_days.c.calls).where(text(_OF_DAY))
_GET = select(tickets).where(tickets.c.id == bindparam("ticket"))
_CHANGE = tickets.update().where(tickets.c.id == bindparam("ticket"))
_FRONT = select(tickets).where(
    text(
        "id = ANY(ARRAY(SELECT id FROM ("  # noqa: S608 (made of constants)
        f"SELECT id, {_MAY_OVERTAKE}"
        " OR rank() OVER (PARTITION BY line, starts_at IS NULL ORDER BY arrived_at, number) <= :calls"
        f" AS is_near {_WAITING}) AS waiting WHERE is_near))"
    )
)
_USE_KIOSK = text(
    "INSERT INTO kiosks (hall, device, first_used_at, last_used_at) VALUES (:hall, :device, :now, :now)"
    " ON CONFLICT (hall, device) DO UPDATE SET last_used_at = :now RETURNING revoked_at IS NULL"
)
_COUNT = text(f"SELECT line, count(*) {_WAITING} GROUP BY line")


def lock_day(session: Session, hall: str, day: date) -> Day:
    """Lock a hall's day and increment its version. The first lock schedules the day's end."""
    values = {"hall": hall, "day": day, "floor": ticket_floor_name(day)}
    locked = Day(**session.execute(_LOCK, values).mappings().one())
    if locked.version == 1:
        data = {"hall": hall, "day": day.isoformat()}
        job_scheduler.at(session, start_of(day + timedelta(days=1)), DAY_END, f"{hall} {day}", data)
    return locked


def save_counts(session: Session, day: Day) -> None:
    this_day = hall_days.update().filter_by(hall=day.hall, day=day.day)
    session.execute(with_next(this_day.values(numbers=day.numbers, calls=day.calls, visits=day.visits)))


def calls_of(session: Session, hall: str, day: date) -> dict[str, int]:
    return session.execute(_CALLS, {"hall": hall, "day": day}).scalar() or {}


def add(session: Session, ticket: Ticket) -> Ticket:
    session.execute(tickets.insert(), asdict(ticket))
    return ticket


def change(session: Session, ticket: Ticket, **values: Any) -> Ticket:
    session.execute(_CHANGE, {"ticket": ticket.id, **values})
    return replace(ticket, **values)


def find(session: Session, *where: ColumnElement[bool]) -> list[Ticket]:
    return [Ticket(**row) for row in session.execute(select(tickets).where(*where)).mappings()]


def get(session: Session, ticket: str) -> Ticket | None:
    try:
        key = str(uuid.UUID(ticket))
    except ValueError:
        return None
    row = session.execute(_GET, {"ticket": key}).first()
    return Ticket(**row._asdict()) if row else None


def of_day(session: Session, hall: str, day: date, *states: str) -> list[Ticket]:
    in_states = [tickets.c.state.in_(states)] if states else []
    return find(session, tickets.c.hall == hall, tickets.c.day == day, *in_states)


def front_of_lines(session: Session, hall: str, day: date, calls: int) -> list[Ticket]:
    """Return all whom the next `calls` can reach: the first walk-ins of each line, and whoever may overtake them."""
    return [Ticket(**row._asdict()) for row in session.execute(_FRONT, {"hall": hall, "day": day, "calls": calls})]


def count_waiting(session: Session, hall: str, day: date) -> dict[str, int]:
    return {row[0]: row[1] for row in session.execute(_COUNT, {"hall": hall, "day": day})}


def use_kiosk(session: Session, hall: str, device: str, now: datetime) -> bool:
    """Record that a kiosk is in use. Return whether it is still paired."""
    return bool(session.execute(_USE_KIOSK, {"hall": hall, "device": device, "now": now}).scalar())
