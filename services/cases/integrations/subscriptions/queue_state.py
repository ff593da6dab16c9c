"""The state of subscription queues, as the relay records it.

These are replays of the history, the numbers of waiting events, and requests about dead letters.
"""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import datetime

from sqlalchemy import (
    ARRAY,
    BigInteger,
    Boolean,
    Column,
    DateTime,
    MetaData,
    Table,
    Text,
    Uuid,
    exists,
    func,
    select,
)

from chassis.db.database import Session
from chassis.messaging.queue_repair_requests import SEND
from onehall.contracts.dead_letters import DROP, RETRY
from services.cases.integrations.subscriptions.domain import Subscription

metadata = MetaData()

replays = Table(
    "replays",
    metadata,
    Column("id", Uuid(as_uuid=False), primary_key=True),
    Column("queue", Text, nullable=False),
    Column("position", BigInteger, nullable=False),
    Column("until", BigInteger),
    Column("is_repeat", Boolean, nullable=False),
    Column("requested_at", DateTime(timezone=True), nullable=False),
    Column("finished_at", DateTime(timezone=True)),
)
queue_positions = Table(
    "queue_positions",
    metadata,
    Column("queue", Text, primary_key=True),
    Column("waiting", BigInteger, nullable=False),
)
queue_requests = Table(
    "queue_requests",
    metadata,
    Column("id", Uuid(as_uuid=False), primary_key=True),
    Column("queue", Text, nullable=False),
    Column("action", Text, nullable=False),
    Column("events", ARRAY(Text)),
    Column("requested_at", DateTime(timezone=True), nullable=False),
    Column("finished_at", DateTime(timezone=True)),
    Column("done", BigInteger, nullable=False),
)


@dataclass(frozen=True, slots=True)
class Replay:
    """A replay: a range of the history that the relay sends to a queue, in addition to new events.

    `position` is the last position sent. The replay ends at `until`, or when it reaches new events.
    """

    id: str
    queue: str
    position: int
    until: int | None
    is_repeat: bool
    requested_at: datetime
    finished_at: datetime | None


@dataclass(frozen=True, slots=True)
class DeadLetterRequest:
    """A request to requeue dead letters or to delete them.

    `events` has their ids; None means all. `done` is how many were requeued or deleted.
    """

    id: str
    action: str
    events: list[str] | None
    requested_at: datetime
    finished_at: datetime | None
    done: int


_DEAD_LETTER_REQUEST = tuple(queue_requests.c[field.name] for field in fields(DeadLetterRequest))
_REPLAY = tuple(replays.c[field.name] for field in fields(Replay))


def open_replays(session: Session, queues: list[str]) -> list[Replay]:
    statement = select(*_REPLAY).where(replays.c.queue.in_(queues), replays.c.finished_at.is_(None))
    return [Replay(*row) for row in session.execute(statement)]


def load_last_repeat(session: Session, queue: str) -> datetime | None:
    """Return when the owner last requested a range of the history, or None if they never have."""
    of_queue = select(func.max(replays.c.requested_at)).where(replays.c.queue == queue, replays.c.is_repeat)
    last: datetime | None = session.execute(of_queue).scalar_one()
    return last


def load_replay(session: Session, replay: str) -> Replay:
    return Replay(*session.execute(select(*_REPLAY).where(replays.c.id == replay)).one())


def list_replays(session: Session, subscription: Subscription, before: datetime | None, limit: int) -> list[Replay]:
    """List replays, the newest first. Those of an earlier subscription with the same name and queue are left out."""
    statement = select(*_REPLAY).where(
        replays.c.queue == subscription.queue.name, replays.c.requested_at >= subscription.created_at
    )
    if before is not None:
        statement = statement.where(replays.c.requested_at < before)
    rows = session.execute(statement.order_by(replays.c.requested_at.desc(), replays.c.id).limit(limit))
    return [Replay(*row) for row in rows]


def count_waiting(session: Session, queues: list[str]) -> dict[str, int]:
    """Map each queue to its number of messages, as the relay last counted them."""
    statement = select(queue_positions.c.queue, queue_positions.c.waiting).where(queue_positions.c.queue.in_(queues))
    return {row.queue: row.waiting for row in session.execute(statement)}


def has_open_dead_letter_request(session: Session, queue: str) -> bool:
    """Return whether dead letters of the queue are being requeued or deleted."""
    of_queue = exists().where(
        queue_requests.c.queue == queue,
        queue_requests.c.action.in_((RETRY, DROP)),
        queue_requests.c.finished_at.is_(None),
    )
    return bool(session.execute(select(of_queue)).scalar_one())


def is_sending(session: Session, queue: str) -> bool:
    """Return whether an event that was made for this queue alone has not reached it yet."""
    of_queue = exists().where(
        queue_requests.c.queue == queue, queue_requests.c.action == SEND, queue_requests.c.finished_at.is_(None)
    )
    return bool(session.execute(select(of_queue)).scalar_one())


def load_dead_letter_request(session: Session, queue: str, request: str) -> DeadLetterRequest | None:
    of_queue = select(*_DEAD_LETTER_REQUEST).where(queue_requests.c.id == request, queue_requests.c.queue == queue)
    row = session.execute(of_queue).one_or_none()
    return None if row is None else DeadLetterRequest(*row)
