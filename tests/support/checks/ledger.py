"""Checks the promise of the bus: everything that was committed has reached every subscriber, once and in order."""

from __future__ import annotations

import json
import uuid
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

import httpx2
import pika
import psycopg2
from pika.exceptions import ChannelClosedByBroker

from cli.local.platform import Platform
from onehall.contracts import filters, topology
from services.notify.handlers.applicants import JOINT_FILINGS
from tests.support.servers.processes import wait_until

SETTLE_SECONDS = 180
NOTIFIED_EVENTS = {
    "case.submitted",
    "case.accepted",
    "case.correction-requested",
    "case.corrected",
    # an upgrade recomputes the deadlines of open cases if the previous release got them wrong
    "case.limit-moved",
    "case.approved",
    "case.refused",
    "case.withdrawn",
    "case.evidence-answered",
    "case.evidence-overdue",
}
"""The types of events about which citizens get a message. The closing of a case is not one of them, because the message
about the decision mentions it."""


class Ledger:
    """Compares what was committed with what has arrived, in the databases and queues of a platform.

    `heard` has a function for each subscriber outside the platform, by the name of its queue. The function returns the
    events that the subscriber has received so far, in order.
    """

    def __init__(self, platform: Platform, heard: Mapping[str, Callable[[], list[dict[str, Any]]]]) -> None:
        self._environment = platform.environment
        self._heard = heard

    def require_one_effect_each(self, cases: Collection[str]) -> None:
        """Wait until nothing is being sent or handled, and then check all subscribers. None may have lost an event,
        handled one twice, got one that was never committed, or got the events of a case in the wrong order."""
        assert cases, "no case was filed"
        wait_until("outboxes, parking and queues are empty", self.is_quiet, SETTLE_SECONDS)
        self._require_ratings_heard(cases)
        committed = self.committed(cases)
        assert set(committed) == set(cases), "every case whose filing was confirmed is in the database"
        self._require_rising(committed)
        self._require_history(committed)
        for service in ("notify", "rating"):
            self._require_cursor(service, "cases", committed)
        self._require_messages(committed)
        self._require_invitations(committed)
        self._require_heard(cases)
        self._require_no_ghosts()
        assert self.dead_letters() == 0

    def require_nothing_in_hand(self) -> None:
        """Check that no consumer has taken messages from the platform's queues without acknowledging them. Wait a while
        for this."""
        wait_until("everything is acknowledged", lambda: self.unacknowledged() == 0)

    def unacknowledged(self) -> int:
        """Return how many messages in all queues are not acknowledged. The number is from the last time that the broker
        counted them."""
        url = f"{self._environment['ONEHALL_BROKER_MANAGEMENT_URL']}/api/queues"
        queues = httpx2.get(url, params={"columns": "name,messages_unacknowledged"}).raise_for_status().json()
        return sum(queue.get("messages_unacknowledged", 0) for queue in queues)

    def lost(self, service: str, cases: Collection[str]) -> set[str]:
        """Return those of the cases of which `service` has not handled every event. Call this only when nothing is
        being sent any more."""
        handled = self._cursors(service, cases)
        return {case for case, events in self.committed(cases).items() if handled.get(case) != len(events)}

    def committed(self, cases: Collection[str]) -> dict[str, list[dict[str, Any]]]:
        """Return the committed events of each of these cases, in the order of their outbox ids."""
        rows = self.query("cases", "SELECT body FROM outbox WHERE subject = ANY(%s) ORDER BY id", list(cases))
        events = defaultdict(list)
        for (body,) in rows:
            event = json.loads(body)
            events[event["subject"]].append(event)
        return events

    def is_quiet(self) -> bool:
        """Return whether nothing is left to do: no event is unpublished, parked, or waiting in a queue, and no queue is
        missing."""
        unsent = sum(map(self.unsent, topology.publishers()))
        parked = sum(
            self.query(service, "SELECT count(*) FROM inbox_parked")[0][0] for service in topology.SUBSCRIPTIONS
        )
        try:
            return unsent + parked + self.waiting_in_queues() == 0
        except ChannelClosedByBroker:
            # a relay is replacing a lost queue
            return False

    def unsent(self, source: str) -> int:
        """Return how many committed events the relay has not published yet."""
        return int(self.query(source, "SELECT count(*) FROM outbox WHERE position IS NULL")[0][0])

    def dead_letters(self) -> int:
        with self._channel() as channel:
            return sum(_depth(channel, queue.dead) for queue in self.queues())

    def depth(self, queue: str) -> int:
        """Return how many messages wait in the queue."""
        with self._channel() as channel:
            return _depth(channel, queue)

    def execute(self, service: str, statement: str, *parameters: Any) -> None:
        connection = psycopg2.connect(self._environment[f"ONEHALL_{service.upper()}_DATABASE_URL"])
        try:
            with connection, connection.cursor() as cursor:
                cursor.execute(statement, parameters)
        finally:
            connection.close()

    def query(self, service: str, statement: str, *parameters: Any) -> list[tuple[Any, ...]]:
        connection = psycopg2.connect(self._environment[f"ONEHALL_{service.upper()}_DATABASE_URL"])
        try:
            with connection, connection.cursor() as cursor:
                cursor.execute(statement, parameters or None)
                return cursor.fetchall()
        finally:
            connection.close()

    def waiting_in_queues(self) -> int:
        """Return how many messages wait in all queues. Messages that a consumer has taken are not counted, although
        their effects may still be missing. Raise `ChannelClosedByBroker` if a queue does not exist."""
        with self._channel() as channel:
            return sum(
                _depth(channel, name)
                for queue in self.queues()
                for name in (queue.name, *map(queue.retry, queue.retry_delays))
            )

    def queues(self) -> list[topology.Queue]:
        """Return the queues with events. These are the queues of services, and of those subscriptions that a test
        reads."""
        services = [queue for source in topology.sources() for queue in topology.service_queues(source)]
        return [*services, *self._subscriptions()]

    def _subscriptions(self) -> list[topology.Queue]:
        """Return the queues of those subscriptions that a test reads."""
        rows = self.query("cases", "SELECT owner, name, patterns FROM subscriptions WHERE removed_at IS NULL")
        return [queue for queue in (topology.subscription_queue(*row) for row in rows) if queue.name in self._heard]

    @contextmanager
    def _channel(self) -> Iterator[Any]:
        connection = pika.BlockingConnection(pika.URLParameters(self._environment["AMQP_URI"]))
        try:
            yield connection.channel()
        finally:
            connection.close()

    def _require_rising(self, committed: dict[str, list[dict[str, Any]]]) -> None:
        for case, events in committed.items():
            assert [event["sequence"] for event in events] == list(range(1, len(events) + 1)), case

    def _require_history(self, committed: dict[str, list[dict[str, Any]]]) -> None:
        rows = self.query(
            "cases",
            "SELECT number, sequence, event FROM case_history WHERE number = ANY(%s) ORDER BY sequence",
            list(committed),
        )
        history = defaultdict(list)
        for number, _, event in rows:
            history[number].append(event)
        assert history == {case: [event["type"] for event in events] for case, events in committed.items()}

    def _require_cursor(self, service: str, source: str, cases: Collection[str]) -> None:
        """Wait until `service` has handled every event of the service `source` about these cases. New events may be
        added in the meantime."""
        wait_until(
            f"{service} has handled everything of {source}",
            lambda: self._cursors(service, cases, source) == self._sequences(source, cases),
            SETTLE_SECONDS,
        )

    def _cursors(self, service: str, cases: Collection[str], source: str = "cases") -> dict[str, int]:
        statement = "SELECT subject, sequence FROM inbox_cursor WHERE source = %s AND subject = ANY(%s)"
        return dict(self.query(service, statement, source, list(cases)))

    def _sequences(self, source: str, cases: Collection[str]) -> dict[str, int]:
        statement = "SELECT subject, max(sequence) FROM outbox WHERE subject = ANY(%s) GROUP BY subject"
        return dict(self.query(source, statement, list(cases)))

    def _require_messages(self, committed: dict[str, list[dict[str, Any]]]) -> None:
        """Check the messages to citizens. Each event for them must have one message in the inbox and at most one mail,
        and no other event may have any. Only somebody with the applicant's mandate may get a copy of both."""
        expected = {
            _message_of(event) for events in committed.values() for event in events if event["type"] in NOTIFIED_EVENTS
        }
        # the receipt of a joint case has the joint case's number
        query = (
            "SELECT event_id::text, on_behalf_of, recipient FROM messages"
            " WHERE number = ANY(%s) OR event_id = ANY(%s::uuid[])"
        )
        notified = self._count_without_copies(self.query("notify", query, list(committed), list(expected)), expected)
        invited = self._ids_of_ratings(committed)
        types = {event["id"]: event["type"] for events in committed.values() for event in events}
        # a release's stored cases become overdue as the calendar moves on, and that message is for supervisors
        escalated = {key for key, name in types.items() if name == "case.escalated"}
        wrong = [
            (types.get(key), notified[key])
            for key in expected | notified.keys() - invited - escalated
            if notified[key] != (key in expected)
        ]
        assert not wrong, f"these events have another number of messages than they should: {wrong[:9]}"
        # in addition, there may be a delivery to browsers
        query = (
            "SELECT event_id::text, on_behalf_of, recipient FROM deliveries WHERE number = ANY(%s) AND channel = 'mail'"
        )
        mailed = self._count_without_copies(self.query("notify", query, list(committed)), expected)
        assert all(count == 1 for count in mailed.values()), "no event has two mails"
        assert set(mailed) <= set(notified), "each mail belongs to a message in the inbox"

    def _count_without_copies(self, rows: Iterable[tuple[Any, ...]], expected: Collection[str]) -> Counter[str]:
        """Count messages or mails by event. An agent's copy of an expected one is left out, and must be single."""
        mandates = set(self.query("identity", "SELECT principal, agent FROM mandates WHERE accepted_at IS NOT NULL"))
        counts: Counter[str] = Counter()
        for (event_id, principal, recipient), count in Counter(rows).items():
            if event_id in expected and (principal, recipient) in mandates:
                assert count == 1, "no agent gets two copies"
            else:
                counts[event_id] += count
        return counts

    def _ids_of_ratings(self, cases: Collection[str]) -> set[str]:
        rows = self.query("rating", "SELECT event_id::text FROM outbox WHERE subject = ANY(%s)", list(cases))
        return {event_id for (event_id,) in rows}

    def _require_ratings_heard(self, cases: Collection[str]) -> None:
        # until then, `rating` adds invitations, and no queue shows the events that it is handling
        self._require_cursor("rating", "cases", cases)
        for service in ("cases", "notify"):
            self._require_cursor(service, "rating", cases)

    def _require_invitations(self, committed: dict[str, list[dict[str, Any]]]) -> None:
        """Check that `rating` has sent one invitation for each closed case, and none for any other case."""
        closed = {case for case, events in committed.items() if events_of("case.closed", events)}
        statement = "SELECT subject FROM outbox WHERE subject = ANY(%s) AND sequence = 1"
        invited = [case for (case,) in self.query("rating", statement, list(committed))]
        assert sorted(invited) == sorted(closed)

    def _require_heard(self, cases: Collection[str]) -> None:
        """Check the subscribers outside the platform. Each must have received all events that its subscription covers,
        once, and in the order of each case."""
        for queue in self._subscriptions():
            expected = self._covered(queue, cases)
            wait_until(
                f"whoever hears {queue.name} has heard each case, once and in order",
                lambda queue=queue, expected=expected: self._heard_ids(queue.name, cases) == expected,
                SETTLE_SECONDS,
            )

    def _covered(self, queue: topology.Queue, cases: Collection[str]) -> dict[str, list[str]]:
        statement = "SELECT subject, event_id::text, routing_key FROM outbox WHERE subject = ANY(%s) ORDER BY id"
        covered = defaultdict(list)
        for subject, event_id, routing_key in self.query(queue.source, statement, list(cases)):
            if filters.matches(queue.patterns, routing_key):
                covered[subject].append(event_id)
        return covered

    def _heard_ids(self, queue: str, cases: Collection[str]) -> dict[str, list[str]]:
        heard = defaultdict(list)
        for event in self._heard[queue]():
            if event["subject"] in cases:
                heard[event["subject"]].append(event["id"])
        return heard

    def _require_no_ghosts(self) -> None:
        """Check that nobody has received an event that was never committed."""
        # read before the outboxes, because other tests' cases and daily work may add events in the meantime
        notified = dict(self.query("notify", "SELECT event_id::text, event FROM messages"))
        heard = {event["id"]: event["type"] for events in self._heard.values() for event in events()}
        committed = {
            event_id
            for source in topology.publishers()
            for (event_id,) in self.query(source, "SELECT event_id::text FROM outbox")
        }
        joint = self.query("cases", "SELECT DISTINCT joint FROM cases WHERE joint IS NOT NULL")
        committed |= {_message_of_joint_filing(number) for (number,) in joint}
        ghosts = [type_ for event_id, type_ in (notified | heard).items() if event_id not in committed]
        assert not ghosts, f"these types of events were never committed: {ghosts[:9]}"


def events_of(type_: str, events: Iterable[dict[str, Any]]) -> list[dict[str, Any]]:
    return [event for event in events if event["type"] == type_]


def _message_of(event: Mapping[str, Any]) -> str:
    """Return the id under which citizens are notified of an event."""
    if event["data"].get("joint_item", "-") == "-":
        return str(event["id"])
    return _message_of_joint_filing(event["data"]["joint"])


def _message_of_joint_filing(number: str) -> str:
    """Return the id of the one message about all parts of a joint case that were filed at once. No event has it."""
    return str(uuid.uuid5(JOINT_FILINGS, number))


def _depth(channel: Any, queue: str) -> int:
    return int(channel.queue_declare(queue, passive=True).method.message_count)
