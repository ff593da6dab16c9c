"""A subscription of a department for tests, which remembers the events that it has received."""

from __future__ import annotations

import threading
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime

import pika
from pika.exceptions import ConnectionClosedByBroker
from sqlalchemy import text

from chassis.db.database import Database, Session
from chassis.messaging import broker_topology, outbox, replays
from onehall.contracts import topology
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseAccepted, CaseEvent, CaseSubmitted
from onehall.contracts.filters import EventFilter
from tests.support.servers.processes import wait_until

_ADD = text(
    "INSERT INTO subscriptions (owner, name, filter, patterns, delivery, start, created_at, created_by)"
    " VALUES (:owner, 'cases', '{}', :patterns, 'amqp', 'now', now(), 'test')"
)
_CHANGE = (
    text(
        "INSERT INTO former_filters (queue, patterns)"
        " SELECT :queue, patterns FROM subscriptions WHERE owner = :owner AND removed_at IS NULL"
    ),
    text("UPDATE subscriptions SET patterns = :patterns WHERE owner = :owner AND removed_at IS NULL"),
)
_END = text("UPDATE subscriptions SET ended_at = now(), end_reason = 'owner' WHERE owner = :owner")

_COUNT_NOT_REMOVED = text("SELECT count(*) FROM subscriptions WHERE owner = :owner AND removed_at IS NULL")


class Subscription:
    """A subscription to all events of one department. No other test uses this department. `received` has the events
    that have arrived."""

    def __init__(self, database: Database, amqp_uri: str) -> None:
        self.department = f"d{uuid.uuid4().hex[:12]}"
        self.queue = topology.subscription_queue(
            self.department, "cases", EventFilter(departments=(self.department,)).patterns
        )
        self.received: list[Envelope] = []
        self.headers: list[dict[str, str]] = []
        self._database = database
        self._amqp = pika.URLParameters(amqp_uri)
        self.connection = pika.BlockingConnection(self._amqp)

    def begin(self, after: int) -> None:
        with self._database.transaction() as session:
            session.execute(_ADD, {"owner": self.department, "patterns": list(self.queue.patterns)})
            replays.go_live(session, self.queue, after, "test")

    def begin_now(self) -> None:
        with self._database.transaction() as session:
            last = replays.last_position(session)
        self.begin(last)

    def go_live(self) -> None:
        """Start the subscription, so that it gets all events from now on. Wait until the relay has bound its queue. So
        a relay must be running."""
        self.begin_now()
        wait_until("it is live", self.is_live)

    def change(self, *types: str) -> None:
        """Change the filter of the subscription, so that it only gets events of these types."""
        patterns = list(EventFilter(types, departments=(self.department,)).patterns)
        with self._database.transaction() as session:
            for statement in _CHANGE:
                values = {"queue": self.queue.name, "owner": self.department, "patterns": patterns}
                session.execute(statement, {name: values[name] for name in statement.compile().params})
            replays.wake(session)

    def repeat(self, after: int, until: int) -> str:
        with self._database.transaction() as session:
            return replays.repeat(session, self.queue, after, until, "test")

    def end(self) -> None:
        with self._database.transaction() as session:
            session.execute(_END, {"owner": self.department})

    def is_removed(self) -> bool:
        """Return whether the relay has removed the subscription, so that its name can be used again."""
        with self._database.transaction() as session:
            return session.execute(_COUNT_NOT_REMOVED, {"owner": self.department}).scalar_one() == 0

    def file(self, count: int) -> list[str]:
        """Commit the first event of `count` new cases, each in a transaction of its own. Return the ids of the
        events."""
        return [event for _ in range(count) for event in self._commit([(uuid.uuid4().hex, CaseSubmitted, 1)])]

    def pass_case(self, to: Subscription) -> list[str]:
        """Commit the events of one case that this department passes to another one, and gets back. Return their ids."""
        case, passed = uuid.uuid4().hex, (False, True, True, False)
        with self._database.transaction() as session:
            for sequence, is_passed in enumerate(passed, 1):
                key = self._event(CaseAccepted, case, to.department).routing_key
                event = self._event(CaseAccepted, case, self.department)
                outbox.add(session, event, sequence=sequence, actor=SYSTEM, other_keys=[key] if is_passed else [])
            return self._ids(session, [case], len(passed))

    def file_case(self, steps: int) -> list[str]:
        """Commit `steps` events of one new case, each in a transaction of its own. Return their ids."""
        case = uuid.uuid4().hex
        return [event for step in range(1, steps + 1) for event in self._commit([(case, CaseAccepted, step)])]

    def file_both(self) -> list[str]:
        """Commit two events of a new case, each in a transaction of its own: it is submitted and then accepted. Return
        their ids."""
        case = uuid.uuid4().hex
        return [*self._commit([(case, CaseSubmitted, 1)]), *self._commit([(case, CaseAccepted, 2)])]

    def file_history(self, count: int) -> list[str]:
        """Commit `count` events of new cases in a single transaction. Return their ids."""
        return self._commit([(uuid.uuid4().hex, CaseSubmitted, 1) for _ in range(count)])

    def _commit(self, events: list[tuple[str, type[CaseSubmitted] | type[CaseAccepted], int]]) -> list[str]:
        with self._database.transaction() as session:
            for case, kind, sequence in events:
                outbox.add(session, self._event(kind, case, self.department), sequence=sequence, actor=SYSTEM)
            return self._ids(session, [case for case, _, _ in events], len(events))

    def _event(self, kind: type[CaseSubmitted] | type[CaseAccepted], case: str, department: str) -> CaseEvent:
        return kind(case, "residence-permit", department, "511602", "confirmation", "somebody")

    def _ids(self, session: Session, cases: list[str], count: int) -> list[str]:
        """Return the ids of the last `count` events of these cases, in their order."""
        last = text("SELECT event_id::text FROM outbox WHERE subject = ANY (:cases) ORDER BY id DESC LIMIT :count")
        return list(session.execute(last, {"cases": cases, "count": count}).scalars())[::-1]

    def take(self) -> list[str]:
        """Take the events that wait in the queue. Return the ids of all events received so far, in order."""
        try:
            if self.is_there():
                for properties, body in messages(self.connection, self.queue.name):
                    self.received.append(Envelope.from_json(body))
                    self.headers.append(properties.headers or {})
        except ConnectionClosedByBroker:
            # RabbitMQ closes the connection of a consumer whose queue is being recreated. Real clients reconnect, too
            self.connection = pika.BlockingConnection(self._amqp)
        return [envelope.id for envelope in self.received]

    def is_there(self) -> bool:
        return broker_topology.exists(self.connection, self.queue.name)

    def is_live(self) -> bool:
        """Return whether the queue only gets new events. Before that, the relay still sends parts of the history to
        it."""
        with self._database.transaction() as session:
            statement = text("SELECT count(*) FROM replays WHERE queue = :queue AND finished_at IS NULL")
            return session.execute(statement, {"queue": self.queue.name}).scalar_one() == 0

    def live_at(self) -> datetime:
        """Return when the queue last began to get only new events: 1970 if the relay has never sent it history."""
        with self._database.transaction() as session:
            statement = text("SELECT coalesce(max(finished_at), 'epoch') FROM replays WHERE queue = :queue")
            finished: datetime = session.execute(statement, {"queue": self.queue.name}).scalar_one()
            return finished

    def refuse(self) -> bool:
        """Reject the first message in the queue, so that it becomes a dead letter. Return whether there was one."""
        channel = self.connection.channel()
        method = next(channel.consume(self.queue.name, inactivity_timeout=1))[0]
        if method is not None:
            channel.basic_reject(method.delivery_tag, requeue=False)
        channel.close()
        return method is not None

    def positions(self) -> list[int]:
        """Return the positions in the history that the relay has given to the department's events."""
        with self._database.transaction() as session:
            statement = text(
                "SELECT position FROM outbox WHERE routing_key LIKE :key AND position IS NOT NULL ORDER BY position"
            )
            return list(session.execute(statement, {"key": f"%.{self.department}.%"}).scalars())

    def close(self) -> None:
        self.end()
        self.connection.close()


def messages(connection: pika.BlockingConnection, queue: str) -> Iterator[tuple[pika.BasicProperties, bytes]]:
    """Take the messages that are in the queue now.

    Others may publish all the time, so the broker gets no chance to send more than these: it would requeue what we do
    not take, and several messages may then be reordered.
    """
    channel = connection.channel()
    waiting = min(channel.queue_declare(queue, passive=True).method.message_count, 10_000)
    taken: list[tuple[int, pika.BasicProperties, bytes]] = []
    if waiting:
        channel.basic_qos(prefetch_count=waiting)
        for method, properties, body in channel.consume(queue, inactivity_timeout=1):
            if method is not None:
                taken.append((method.delivery_tag, properties, body))
            if method is None or len(taken) == waiting:
                break
        channel.cancel()
    if taken:
        channel.basic_ack(taken[-1][0], multiple=True)
    channel.close()
    yield from ((properties, body) for _, properties, body in taken)


class Writer:
    """Commits events of the subscription's department one after another, as fast as it can, in a thread."""

    def __init__(self, subscription: Subscription, file: Callable[[], list[str]] | None = None) -> None:
        self._file = file or (lambda: subscription.file_case(3))
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._run)
        self.filed: list[str] = []

    def _run(self) -> None:
        while not self._stopped.is_set():
            self.filed += self._file()

    @contextmanager
    def writing(self) -> Iterator[None]:
        self._thread.start()
        try:
            yield
        finally:
            self.stop()

    def stop(self) -> None:
        self._stopped.set()
        self._thread.join()
