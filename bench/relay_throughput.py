"""Benchmarks the outbox relay's throughput: how many events it publishes in a second.

It is compared with a simple publisher: pika's SelectConnection with 500 unconfirmed events at a time, the same quorum
queue and the same body. The relay is also measured with a history of a million published events, and compared with an
empty history.
"""

from __future__ import annotations

import statistics
import time
import uuid
from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime
from typing import Any

import pika
import psycopg2
from pika.connection import Connection
from psycopg2.extras import execute_values

from bench.support.subprocesses import logged
from chassis.messaging import event_history
from chassis.relay.event_loop import connection_parameters
from cli.local import database
from cli.local.platform import Platform
from onehall.contracts import topology
from onehall.contracts.envelope import CONTENT_TYPE, Envelope
from onehall.contracts.events import SignedIn
from tests.support.servers.processes import SLOW, wait_until

EVENTS = 20_000
ROUNDS = 3
IN_FLIGHT = 500
HISTORY = 1_000_000
MONTHS = 12
SOURCE = "identity"
"""The service whose relay is measured.

Its sign-in events go only to the service `notify`, which does not run here. So every event goes to one quorum queue and
stays there.
"""

QUEUE = topology.service_queue("notify", SOURCE)


def measure(platform: Platform) -> tuple[float, float, float]:
    """Return how many events are published in a second: by the simple publisher, by the relay, and by the relay with a
    long history.

    Each value is the median of several rounds.
    """
    uri = platform.environment["AMQP_URI"]
    url = platform.environment["ONEHALL_IDENTITY_DATABASE_URL"]
    body = _body()
    raw, relayed = [], []
    with closing(pika.BlockingConnection(pika.URLParameters(uri))) as connection:
        with logged(platform, ["chassis.relay", SOURCE]):
            wait_until("the queue is live", lambda: is_live(url, QUEUE), SLOW)
            for _ in range(ROUNDS):
                raw.append(_rate(connection, RawPublisher(uri, body.encode()).run))
                relayed.append(_rate(connection, lambda: _relay(url, body)))
        _make_history(url)
        _checkpoint(platform)
        with logged(platform, ["chassis.relay", SOURCE]):
            with_history = [_rate(connection, lambda: _relay(url, body)) for _ in range(ROUNDS)]
        _purge(connection)
    return statistics.median(raw), statistics.median(relayed), statistics.median(with_history)


def _body() -> str:
    """Return the body of an event, with a length of 1 KB."""
    event = SignedIn("bench")
    return Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "citizen", event, correlationid="x" * 720).to_json()


def _rate(connection: Any, publish: Callable[[], float]) -> float:
    """Empty the queue, publish all events into it, and return how many of them are published in a second."""
    _purge(connection)
    return EVENTS / publish()


def _purge(connection: Any) -> None:
    channel = connection.channel()
    channel.queue_purge(QUEUE.name)
    channel.close()


def is_live(url: str, queue: topology.Queue) -> bool:
    """Return whether the relay has created the queue and everything that belongs to it.

    `url` is the database of the service whose events the relay publishes.
    """
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        cursor.execute("SELECT count(*) FROM replays WHERE queue = %s AND finished_at IS NOT NULL", (queue.name,))
        return bool(cursor.fetchone()[0])


def _relay(url: str, body: str) -> float:
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        rows = [(str(uuid.uuid4()), uuid.uuid4().hex, 1, _ROUTING_KEY, body) for _ in range(EVENTS)]
        execute_values(
            cursor,
            "INSERT INTO outbox (event_id, subject, sequence, routing_key, body) VALUES %s",
            rows,
            page_size=1000,
        )
        connection.commit()
        started = time.perf_counter()
        connection.autocommit = True
        wait_until("all is relayed", lambda: not _unsent(cursor), 120)
        return time.perf_counter() - started


def _unsent(cursor: Any) -> bool:
    cursor.execute("SELECT EXISTS (SELECT FROM outbox WHERE position IS NULL)")
    return bool(cursor.fetchone()[0])


def _make_history(url: str) -> None:
    """Add published events of the last months to the history.

    Vacuum and analyse the table afterwards, so that the server does not do this during the measurement.
    """
    this_month = datetime.now(UTC).date().replace(day=1)
    first = event_history.after(this_month, -MONTHS)
    with closing(psycopg2.connect(url)) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        for month in event_history.months(first, event_history.after(this_month, -1)):
            for statement in event_history.make_partition(month):
                cursor.execute(statement)
        cursor.execute(event_history.LAST_POSITION)
        (last,) = cursor.fetchone()
        begin, end = f"{first} 00:00+00", f"{this_month} 00:00+00"
        cursor.execute(_HISTORY, (_ROUTING_KEY, begin, end, begin, HISTORY + 1, last, HISTORY))
        cursor.execute("VACUUM ANALYZE outbox")


def _checkpoint(platform: Platform) -> None:
    """Make the database server write the new rows to disk now.

    Otherwise it would do so during the next minutes. In real life, a million rows arrive more slowly.
    """
    with closing(database.connect(platform.ports["database"], platform.secret["database"])) as connection:
        connection.autocommit = True
        connection.cursor().execute("CHECKPOINT")


_HISTORY = """
INSERT INTO outbox (event_id, subject, sequence, routing_key, body, created_at, position)
SELECT gen_random_uuid(), 'history-' || number, 1, %s, '{}',
    %s::timestamptz + number * (%s::timestamptz - %s::timestamptz) / %s, %s + number
FROM generate_series(1, %s) AS number
"""


class RawPublisher:
    """The simple publisher. It publishes as fast as pika can: without a database, and always with the same body."""

    def __init__(self, uri: str, body: bytes) -> None:
        self._body = body
        self._sent = self._confirmed = 0
        self._connection = pika.SelectConnection(
            connection_parameters(uri),
            on_open_callback=self._connected,
        )

    def _connected(self, connection: Connection) -> None:
        connection.channel(on_open_callback=self._open)

    def run(self) -> float:
        """Publish all events. Return how many seconds pass from the first event until the broker has confirmed the last
        one."""
        self._connection.ioloop.start()
        return self._seconds

    def _open(self, channel: Any) -> None:
        self._channel = channel
        channel.confirm_delivery(self._on_confirm, callback=lambda _: self._begin())

    def _begin(self) -> None:
        self._started = time.perf_counter()
        self._fill()

    def _fill(self) -> None:
        while self._sent - self._confirmed < IN_FLIGHT and self._sent < EVENTS:
            self._channel.basic_publish(
                topology.exchange(SOURCE),
                _ROUTING_KEY,
                self._body,
                pika.BasicProperties(content_type=CONTENT_TYPE, delivery_mode=2),
                mandatory=True,
            )
            self._sent += 1

    def _on_confirm(self, frame: Any) -> None:
        tag = frame.method.delivery_tag
        # single confirms may arrive in any order, but here it is enough to count them
        self._confirmed = max(self._confirmed, tag) if frame.method.multiple else self._confirmed + 1
        if self._confirmed >= EVENTS:
            self._seconds = time.perf_counter() - self._started
            self._connection.close()
            self._connection.ioloop.stop()
        self._fill()


_ROUTING_KEY = SignedIn("bench").routing_key
