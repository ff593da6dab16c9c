"""Stands in for the programs of the demo's departments, which read the events of their cases.

Nothing else reads the demo's subscriptions. After a quarter of an hour, `onehall doctor` and the alerts would rightly
report the events that the stories have left there. No process reads them all the time, because it would take the events
away from a developer's own subscriber.
"""

from __future__ import annotations

import os
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from urllib.parse import urlsplit

from onehall.contracts.topology import subscription_queue
from onehall.departments.credentials import ClientCredentials
from onehall.departments.feed import Feed
from services.identity.demo import DEPARTMENTS

_IDLE_SECONDS = 2.0
"""How long a queue must stay empty, because the last story's events may still be in the outbox."""
_PREFETCH = 50


def read_waiting_events(base: str, secret: str) -> dict[str, int]:
    """Read the subscription of each department until it is empty. Return how many events each has received."""
    with ThreadPoolExecutor(len(DEPARTMENTS)) as pool:
        readers = {department: pool.submit(_read, base, department, secret) for department in DEPARTMENTS}
        return {department: reader.result() for department, reader in readers.items()}


def _read(base: str, department: str, secret: str) -> int:
    uri = os.environ["ONEHALL_SUBSCRIBER_AMQP_URI"]
    # a developer's own broker may have one account for all clients, and may not accept tokens
    credentials = None if urlsplit(uri).username else ClientCredentials(base, f"dept-{department}", secret)
    feed = Feed(uri, subscription_queue(department, "cases").name, _PREFETCH, credentials)
    feed.open()
    received = 0
    with closing(feed):
        while True:
            idle = threading.Timer(_IDLE_SECONDS, feed.wake)
            idle.start()
            delivery = feed.get()
            idle.cancel()
            if delivery is None:
                return received
            feed.acknowledge(delivery)
            received += 1


def print_story(received: dict[str, int]) -> None:
    print("\nFurther events that the departments' programs received\n")
    for department, count in received.items():
        print(f"  {department:<20}{count}")
