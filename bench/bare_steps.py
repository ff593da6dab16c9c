"""The yardsticks of filings, events and emails: the steps that these cannot do without, done with plain libraries on
the platform's own servers.

An empty call is no yardstick for them, because it waits for no disk and talks to no mail server.
"""

from __future__ import annotations

import smtplib
import statistics
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache

import pika
import psycopg2

from cli.local.platform import Platform
from services.notify.channels.base import Message
from services.notify.channels.mail_mime import compose
from services.notify.rendering import Text

REPEATS = 100
IDLE_SECONDS = 0.05
"""The pause before a single step. A process that has slept is slower than a busy one, and single events meet such."""

_BODY = "x" * 700
_QUEUE = "bench.bare-steps"
_PERSISTENT = pika.BasicProperties(delivery_mode=pika.DeliveryMode.Persistent)
_TEXT = Text("Your draft has been deleted: -", "Hello,\n\n" + "It was never filed, so it has been deleted.\n" * 6)


@dataclass(frozen=True, slots=True)
class Steps:
    """The median milliseconds of each step."""

    commit: float
    """One row is inserted, and is on the disk."""
    event: float
    """A row is committed, read, published to a quorum queue with a confirmation, and received."""
    mail: float
    """An email is composed, and the mail server accepts it."""

    def event_to_mail(self, lookup: float) -> float:
        """The event is saved as a delivery, which is claimed. Its address and its case are looked up, and it is
        sent."""
        return self.event + 2 * self.commit + 2 * lookup + self.mail

    def filing(self, call: float) -> float:
        """`identity` and `cases` are called, the email is sent and marked, and `rating` saves the event."""
        return 2 * call + self.event_to_mail(call) + 2 * self.commit


@cache
def measure(platform: Platform, pause: float) -> Steps:
    """Do each step after `pause` seconds: `IDLE_SECONDS` for a latency, and 0 for a throughput."""
    with table(platform), _queue(platform) as channel, closing(BareClient(platform)) as client:
        deliveries = channel.consume(_QUEUE)

        def pass_event() -> None:
            channel.basic_publish("", _QUEUE, client.read(client.commit()), _PERSISTENT)
            next(deliveries)
            # the tag 0 stands for all deliveries
            channel.basic_ack(0, multiple=True)

        return Steps(
            commit=_time(client.commit, pause), event=_time(pass_event, pause), mail=_time(client.send_mail, pause)
        )


class BareClient:
    """One connection to the database and one to the mail server. It needs `table`."""

    def __init__(self, platform: Platform) -> None:
        with ExitStack() as stack:
            self._cursor = stack.enter_context(closing(_connect(platform))).cursor()
            self._smtp = stack.enter_context(smtplib.SMTP("127.0.0.1", platform.ports["smtp"]))
            self._connections = stack.pop_all()

    def commit(self) -> int:
        self._cursor.execute("INSERT INTO bench_steps (body) VALUES (%s) RETURNING id", (_BODY,))
        return int(self._cursor.fetchone()[0])

    def read(self, row_id: int) -> str:
        self._cursor.execute("SELECT body FROM bench_steps WHERE id = %s", (row_id,))
        return str(self._cursor.fetchone()[0])

    def send_mail(self) -> None:
        message = Message(str(uuid.uuid4()), "b@example.org", "en", _TEXT, datetime.now(UTC), "draft.expired")
        self._smtp.sendmail("a@example.org", message.address, compose("OneHall <a@example.org>", message))

    def close(self) -> None:
        self._connections.close()


@contextmanager
def table(platform: Platform) -> Iterator[None]:
    with closing(_connect(platform)) as connection:
        connection.cursor().execute("CREATE TABLE bench_steps (id bigserial PRIMARY KEY, body text)")
        try:
            yield
        finally:
            connection.cursor().execute("DROP TABLE bench_steps")


@contextmanager
def _queue(platform: Platform) -> Iterator[pika.adapters.blocking_connection.BlockingChannel]:
    with closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        channel.queue_declare(_QUEUE, durable=True, arguments={"x-queue-type": "quorum"})
        try:
            yield channel
        finally:
            channel.cancel()
            channel.queue_delete(_QUEUE)


def _connect(platform: Platform) -> psycopg2.extensions.connection:
    connection = psycopg2.connect(platform.environment["ONEHALL_NOTIFY_DATABASE_URL"])
    connection.autocommit = True
    return connection


def _time(step: Callable[[], object], pause: float) -> float:
    milliseconds = []
    for _ in range(REPEATS):
        time.sleep(pause)
        began = time.perf_counter()
        step()
        milliseconds.append(1000 * (time.perf_counter() - began))
    return statistics.median(milliseconds)
