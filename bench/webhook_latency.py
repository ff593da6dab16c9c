"""Benchmarks webhook latency: how long an event takes from its commit until a webhook has received it.

This is measured while nearly nothing else happens, and with ten endpoints of which one stops responding.
"""

from __future__ import annotations

import asyncio
import json
import statistics
import threading
import uuid
from collections.abc import Callable
from contextlib import ExitStack
from datetime import UTC, datetime

import httpx2
import trustme

from bench.capacity import Load
from bench.support.filings import filing, prepare
from bench.support.http_load import send_at
from cli.local.platform import Platform
from tests.support.factories.demo_users import department
from tests.support.fakes.webhook_endpoint import Endpoint, Received, StubResponse, listening
from tests.support.servers.processes import wait_until

ENDPOINTS = 10
SUBSCRIPTIONS = "/api/v1/subscriptions"


def measure(platform: Platform, ca: trustme.CA, rare: Load, steady: Load) -> tuple[float, float]:
    """Return two values: the median delay on an idle platform, in milliseconds, and how much a dead endpoint slows the
    others.

    "Idle" means that cases are filed as `rare` says. The second value is a ratio of 95th percentiles: how many times as
    long nine endpoints wait while a tenth one is dead as while it responds. The dead endpoint accepts requests and
    never responds, which costs more than an endpoint that refuses them.
    """
    gateway = int(platform.environment["ONEHALL_PORT"])

    def file(load: Load) -> None:
        token, form = prepare(platform)
        asyncio.run(send_at(gateway, lambda _: filing(token, form), rate=load.rate, count=load.count, expect=201))

    with ExitStack() as stack:
        client = stack.enter_context(department(platform, "civil-affairs"))
        first, *more, last = [Receiver(stack.enter_context(listening(ca))) for _ in range(ENDPOINTS)]
        first.subscribe(client)
        idle = statistics.median(during([first], lambda: file(rare), rare.count))
        for receiver in (*more, last):
            receiver.subscribe(client)
        alive = percentile_95(during([first, *more], lambda: file(steady), steady.count))
        last.hang()
        stack.callback(last.released.set)
        with_a_dead_one = percentile_95(during([first, *more], lambda: file(steady), steady.count))
    return idle, with_a_dead_one / alive


def during(receivers: list[Receiver], load: Callable[[], None], count: int) -> list[float]:
    """Create the load, and return the delays of all events that it causes, at every receiver.

    `count` is the number of events that each receiver gets.
    """
    for receiver in receivers:
        receiver.milliseconds.clear()
    load()
    for receiver in receivers:
        wait_until("every event has arrived", lambda each=receiver: len(each.milliseconds) >= count, 120)
    return [delay for receiver in receivers for delay in receiver.milliseconds]


def percentile_95(delays: list[float]) -> float:
    return statistics.quantiles(delays, n=20)[18]


class Receiver:
    """An endpoint for webhooks that records for each event how many milliseconds after its `time` it has arrived."""

    def __init__(self, endpoint: Endpoint) -> None:
        self.milliseconds: list[float] = []
        self.released = threading.Event()
        self._endpoint = endpoint
        endpoint.answer = self._record

    def subscribe(self, client: httpx2.Client) -> None:
        name = f"bench-{uuid.uuid4().hex[:12]}"
        filed = {"types": ["case.submitted"]}
        payload = {"name": name, "filter": filed, "delivery": "webhook", "url": self._endpoint.url}
        client.post(SUBSCRIPTIONS, json=payload).raise_for_status()
        wait_until("it is active", lambda: client.get(f"{SUBSCRIPTIONS}/{name}").json()["status"] == "active")

    def hang(self) -> None:
        def wait(_: Received) -> StubResponse:
            self.released.wait()
            return StubResponse()

        self._endpoint.answer = wait

    def _record(self, received: Received) -> StubResponse:
        age = datetime.now(UTC) - datetime.fromisoformat(json.loads(received.body)["time"])
        self.milliseconds.append(age.total_seconds() * 1000)
        return StubResponse()
