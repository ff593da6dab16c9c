"""Stands in for the programs of the demo's departments, which read the events of their cases.

Each department has the subscription `cases` for developers to try. Nothing reads it all the time, because that would
take the events away from a developer's own subscriber. Only the events of the invented year are removed from it.
"""

from __future__ import annotations

import os
import secrets
import threading
from collections.abc import Callable, Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from urllib.parse import urlsplit

from chassis.config import demo_mode
from onehall.contracts.envelope import Envelope
from onehall.contracts.topology import subscription_queue
from onehall.departments.api import Api
from onehall.departments.credentials import ClientCredentials
from onehall.departments.errors import BusError, QueueNotFound
from onehall.departments.feed import Delivery, Feed
from onehall.departments.subscriber import Subscriber
from services.identity.demo import DEPARTMENTS

BROKER_VARIABLE = "ONEHALL_SUBSCRIBER_AMQP_URI"

_IDLE_SECONDS = 2.0
"""How long a queue must stay empty, because the last story's events may still be in the outbox."""
_PREFETCH = 50


@dataclass(frozen=True, slots=True)
class Program:
    """The client of one department."""

    department: str
    base: str
    amqp_uri: str
    secret: str

    def subscribe(self, name: str) -> Subscriber:
        """Create a subscription to the department's events, unless it exists, and return a subscriber for it."""
        Api(self._credentials).create_subscription({"name": name})
        queue = subscription_queue(self.department, name).name
        return Subscriber(self.amqp_uri, queue, credentials=self._broker_credentials)

    @contextmanager
    def subscribe_temporarily(self) -> Iterator[str]:
        """Create a subscription to the department's events, yield its name, and end it afterwards."""
        # the name of an ended subscription is not free again at once
        name = f"story-{secrets.token_hex(4)}"
        api = Api(self._credentials)
        api.create_subscription({"name": name})
        try:
            yield name
        except BaseException:
            # if the platform is down, this fails too, and must not hide the first error
            with suppress(BusError):
                api.end_subscription(name)
            raise
        api.end_subscription(name)

    def receive_event(self, subscription: str, number: str, timeout: float) -> Envelope | None:
        """Return the next event about a case, or None after the timeout. Events about other cases are discarded."""
        queue = subscription_queue(self.department, subscription).name
        feed = Feed(self.amqp_uri, queue, 1, self._broker_credentials)
        feed.open()
        timer = threading.Timer(timeout, feed.wake)
        timer.start()
        try:
            while delivery := feed.get():
                feed.acknowledge(delivery)
                event = Envelope.from_json(delivery.body)
                if event.subject == number:
                    return event
            return None
        finally:
            timer.cancel()
            feed.close()

    def read_events(self, is_wanted: Callable[[Delivery], bool]) -> int:
        """Read the wanted events of the subscription `cases`, and return how many. The others return to the queue.

        The broker gives us no more once we hold `_PREFETCH` others, and none while a developer's subscriber is
        connected.
        """
        queue = subscription_queue(self.department, demo_mode.SUBSCRIPTION).name
        feed = Feed(self.amqp_uri, queue, _PREFETCH, self._broker_credentials)
        try:
            feed.open()
        except QueueNotFound:
            # a developer has ended the subscription
            return 0
        received = 0
        with closing(feed):
            while True:
                idle = threading.Timer(_IDLE_SECONDS, feed.wake)
                idle.start()
                delivery = feed.get()
                idle.cancel()
                if delivery is None:
                    return received
                if is_wanted(delivery):
                    feed.acknowledge(delivery)
                    received += 1

    @property
    def _credentials(self) -> ClientCredentials:
        return ClientCredentials(self.base, f"dept-{self.department}", self.secret)

    @property
    def _broker_credentials(self) -> ClientCredentials | None:
        # a developer's own broker may have one account for all clients, and may not accept tokens
        return None if urlsplit(self.amqp_uri).username else self._credentials


def read_events_about(base: str, secret: str, applicants: Collection[str]) -> None:
    """Read the events of these people's cases, so that a developer's subscriber does not begin with a thousand."""

    def is_theirs(delivery: Delivery) -> bool:
        return getattr(Envelope.from_json(delivery.body).data, "applicant", None) in applicants

    # only a platform on this machine has the variable
    if BROKER_VARIABLE not in os.environ:
        return
    programs = [Program(department, base, os.environ[BROKER_VARIABLE], secret) for department in DEPARTMENTS]
    with ThreadPoolExecutor(len(programs)) as pool:
        readers = [pool.submit(program.read_events, is_theirs) for program in programs]
        for reader in readers:
            reader.result()
