"""External subscribers: departments' own clients, and a webhook endpoint."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pika
import trustme

from chassis.messaging import broker_topology
from cli.demo.stories import SECRET
from cli.local.platform import Platform
from onehall.contracts import topology
from services.identity.demo import DEPARTMENTS
from tests.support.factories.demo_users import department as client_of
from tests.support.fakes.webhook_endpoint import Endpoint
from tests.support.fakes.webhook_endpoint import listening as endpoint_of
from tests.support.servers.processes import running, wait_until

WEBHOOK = ("civil-affairs", "chaos")

ReceivedEvents = Callable[[], list[dict[str, Any]]]
"""Returns the events that a subscriber has received so far, in order. A webhook's are deduplicated by id."""


@contextmanager
def all_listening(platform: Platform, webhook_ca: trustme.CA, folder: Path) -> Iterator[dict[str, ReceivedEvents]]:
    """Yield the events that each department's client and one webhook receive, by queue."""
    with ExitStack() as stack:
        heard = {
            topology.subscription_queue(department, "cases").name: stack.enter_context(
                listening(platform, department, folder)
            )
            for department in DEPARTMENTS
        }
        endpoint = stack.enter_context(endpoint_of(webhook_ca))
        hook = stack.enter_context(webhook_subscribed(platform, *WEBHOOK, endpoint))
        yield heard | {topology.subscription_queue(*WEBHOOK).name: hook}


@contextmanager
def listening(
    platform: Platform, department: str, folder: Path, subscription: str = "cases"
) -> Iterator[ReceivedEvents]:
    """The department's own client, signed in with the platform's tokens, reads a subscription.

    It prints each event once, across restarts: a second one would be a duplicate.
    """
    queue = topology.subscription_queue(department, subscription).name
    output = folder / queue
    broker = platform.environment["AMQP_URI"].rpartition("@")[2]
    command = ["onehall.departments", "--department", department, "--subscription", subscription]
    command += ["--amqp-uri", f"amqp://{broker}"]
    command += ["--issuer", platform.environment["ONEHALL_BASE_URL"], "--client-id", f"dept-{department}"]
    command += ["--dedupe", f"{output}.sqlite"]
    with output.open("ab") as lines, running(command, {"ONEHALL_CLIENT_SECRET": SECRET}, lines):
        wait_until(f"a program reads {queue}", lambda: consumer_count(platform, queue) == 1)
        yield lambda: _printed(output)


def _printed(output: Path) -> list[dict[str, Any]]:
    # the last line may be half written, and end within a character
    return [json.loads(line) for line in output.read_bytes().splitlines(keepends=True) if line.endswith(b"\n")]


def consumer_count(platform: Platform, queue: str) -> int:
    """The number of consumers of the queue: 0 if the relay has not declared it yet."""
    connection = pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))
    try:
        if not broker_topology.exists(connection, queue):
            return 0
        return int(connection.channel().queue_declare(queue, passive=True).method.consumer_count)
    finally:
        connection.close()


@contextmanager
def webhook_subscribed(platform: Platform, department: str, name: str, endpoint: Endpoint) -> Iterator[ReceivedEvents]:
    """The department's webhook `name`, which exists as long as the block."""
    with client_of(platform, department) as client:
        payload = {"name": name, "delivery": "webhook", "url": endpoint.url}
        client.post("/api/v1/subscriptions", json=payload).raise_for_status()
        path = f"/api/v1/subscriptions/{name}"
        wait_until(f"{name} is active", lambda: client.get(path).raise_for_status().json()["status"] == "active")
    yield lambda: _posted(endpoint)
    with client_of(platform, department) as client:
        client.delete(path).raise_for_status()


def _posted(endpoint: Endpoint) -> list[dict[str, Any]]:
    """A webhook may be delivered again, with the same id, by which the receiver deduplicates it."""
    first: dict[str, bytes] = {}
    # more may arrive concurrently
    for received in list(endpoint.received):
        first.setdefault(received.id, received.body)
    return list(map(json.loads, first.values()))
