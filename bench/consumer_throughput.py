"""Benchmarks a consumer's throughput: how many events a service handles in a second, including deduplication by its
inbox.

The service is compared with a simple consumer that commits one row for each event. Both use the same queue and the same
events.
"""

from __future__ import annotations

import statistics
import uuid
from collections.abc import Callable, Iterator
from contextlib import closing
from datetime import UTC, datetime
from typing import Any

import pika
import psycopg2

from bench.relay_throughput import is_live
from bench.support.subprocesses import logged
from cli.local.platform import Platform
from onehall.contracts import topology
from onehall.contracts.envelope import CONTENT_TYPE, Envelope
from onehall.contracts.events import CaseAccepted, CaseEvent, CaseSubmitted
from tests.support.servers.processes import SLOW, wait_until

CASES, STEPS = 1_500, 2
EVENTS = CASES * STEPS
ROUNDS = 3
PREFETCH = 10
"""How many unacknowledged events the simple consumer may have. This is also the number of workers of a service."""

ROUND_TIMEOUT = 300
"""The timeout for one round, in seconds."""

INACTIVITY_TIMEOUT = 30
"""After this many seconds without an event, the simple consumer stops, because the other events are lost."""

QUEUE = topology.service_queue("rating", "cases")


class EventsLost(Exception):
    """The simple consumer has not received all events. The argument is a text with the number of events that
    arrived."""


def measure(platform: Platform) -> tuple[float, float]:
    """Return how many events the service and the simple consumer handle in a second.

    Both values are medians of several rounds, which alternate between the two.
    """
    url = platform.environment["ONEHALL_RATING_DATABASE_URL"]
    handled, bare = [], []
    with (
        closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection,
        logged(platform, ["chassis.relay", "cases"]),
        closing(psycopg2.connect(url)) as database,
    ):
        database.autocommit = True
        cursor = database.cursor()
        cursor.execute("CREATE TABLE bench_effects (event_id uuid, at timestamptz DEFAULT clock_timestamp())")
        # if a queue exists but is not bound yet, the events that are published are lost
        cases = platform.environment["ONEHALL_CASES_DATABASE_URL"]
        wait_until("the queue is live", lambda: is_live(cases, QUEUE), SLOW)
        for _ in range(ROUNDS):
            bare.append(_rate(connection, cursor, lambda: _consume(connection, url)))
            with logged(platform, ["bench.processes.run_consumer"]):
                handled.append(_rate(connection, cursor, lambda: None))
        cursor.execute("DROP TABLE bench_effects")
    return statistics.median(handled), statistics.median(bare)


def _rate(connection: Any, cursor: Any, consume: Callable[[], None]) -> float:
    """Publish the events, and return how many of them are handled in a second.

    The time runs from the first written row to the last, by the database's clock.
    """
    _publish(connection)
    consume()
    wait_until("every event has had its effect", lambda: _count(cursor) == EVENTS, ROUND_TIMEOUT)
    cursor.execute("SELECT extract(epoch FROM max(at) - min(at)) FROM bench_effects")
    (seconds,) = cursor.fetchone()
    cursor.execute("TRUNCATE bench_effects")
    return EVENTS / float(seconds)


def _publish(connection: Any) -> None:
    with closing(connection.channel()) as channel:
        for envelope in _events():
            properties = pika.BasicProperties(content_type=CONTENT_TYPE, delivery_mode=2, message_id=envelope.id)
            channel.basic_publish(QUEUE.back, QUEUE.name, envelope.to_json().encode(), properties)


def _events() -> Iterator[Envelope]:
    """Yield the first event of every case, and then the second event of every case, as a busy platform would mix
    them."""
    cases = [uuid.uuid4().hex for _ in range(CASES)]
    kinds: tuple[type[CaseEvent], ...] = (CaseSubmitted, CaseAccepted)
    for sequence, kind in enumerate(kinds, 1):
        for case in cases:
            event = kind(case, "residence-permit", "civil-affairs", "511602", "confirmation", "somebody")
            yield Envelope(str(uuid.uuid4()), sequence, datetime.now(UTC), "web", "citizen", event)


def _consume(connection: Any, url: str) -> None:
    """Handle the events in the simplest way: write a row, commit, and acknowledge the event."""
    with closing(psycopg2.connect(url)) as database, closing(connection.channel()) as channel:
        cursor = database.cursor()
        channel.basic_qos(prefetch_count=PREFETCH)
        arriving = channel.consume(QUEUE.name, inactivity_timeout=INACTIVITY_TIMEOUT)
        for number, (method, _, body) in enumerate(arriving, 1):
            if method is None:
                raise EventsLost(f"{number - 1} of {EVENTS} came")
            cursor.execute("INSERT INTO bench_effects (event_id) VALUES (%s)", (Envelope.from_json(body).id,))
            database.commit()
            channel.basic_ack(method.delivery_tag)
            if number == EVENTS:
                break
        channel.cancel()


def _count(cursor: Any) -> int:
    cursor.execute("SELECT count(*) FROM bench_effects")
    return int(cursor.fetchone()[0])
