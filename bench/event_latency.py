"""Benchmarks event latency: how long events take from their commit to the subscribers of a department, while cases are
filed at an even rate."""

from __future__ import annotations

import asyncio
import statistics
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx2
import pika

from bench.capacity import Load
from bench.processes.subscriber import DEPARTMENT
from bench.support.filings import filing, prepare
from bench.support.http_load import send_at
from cli.local.platform import Platform
from onehall.contracts.topology import subscription_queue
from tests.support.factories.demo_users import department
from tests.support.servers.processes import SLOW, running, wait_until

SUBSCRIPTIONS = "/api/v1/subscriptions"


def measure(platform: Platform, load: Load, subscribers: int = 1) -> tuple[float, float]:
    """Return the median and the 99th percentile of the time that events take, in milliseconds.

    It is measured from the `time` in the event until a subscriber's handler has it, for all subscribers together.
    """
    token, form = prepare(platform)
    gateway, count = int(platform.environment["ONEHALL_PORT"]), load.count * subscribers
    with _subscribed(platform, subscribers) as queues, _reading(platform, queues) as delays_since:
        wait_until("what was there before is read", lambda: all(_is_caught_up(platform, name) for name in queues), SLOW)
        started = time.time()
        asyncio.run(send_at(gateway, lambda _: filing(token, form), rate=load.rate, count=load.count, expect=201))
        wait_until("every event has arrived", lambda: len(delays_since(started)) >= count, 120)
        milliseconds = delays_since(started)
    return statistics.median(milliseconds), statistics.quantiles(milliseconds, n=100)[98]


@contextmanager
def _subscribed(platform: Platform, count: int) -> Iterator[list[str]]:
    """Yield the names of `count` queues with events for one department.

    One belongs to a subscription that exists already. The others are made for this measurement and removed afterwards.
    """
    names = [f"bench-{uuid.uuid4().hex[:12]}" for _ in range(count - 1)]
    with department(platform, DEPARTMENT) as client:
        for name in names:
            client.post(SUBSCRIPTIONS, json={"name": name, "start": "now"}).raise_for_status()
        for name in names:
            wait_until("it hears what is new", lambda path=f"{SUBSCRIPTIONS}/{name}": _is_active(client, path))
        try:
            yield [subscription_queue(DEPARTMENT, name).name for name in ("cases", *names)]
        finally:
            for name in names:
                client.delete(f"{SUBSCRIPTIONS}/{name}").raise_for_status()


def _is_active(client: httpx2.Client, path: str) -> bool:
    return bool(client.get(path).raise_for_status().json()["status"] == "active")


@contextmanager
def _reading(platform: Platform, queues: list[str]) -> Iterator[Callable[[float], list[float]]]:
    """Run one subscriber of the department for each queue, and yield a function that returns the delays of all events
    since a time.

    Each subscriber is a process of its own, as in real life. Within one process they would wait for each other, because
    of Python's global interpreter lock.
    """
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory()))
        for name in queues:
            output = stack.enter_context((folder / name).open("wb"))
            stack.enter_context(running(["bench.processes.subscriber", name], platform.environment, output=output))

        def delays_since(started: float) -> list[float]:
            lines = [line.split() for name in queues for line in _whole_lines(folder / name)]
            return [float(delay) for at, delay in lines if float(at) > started]

        yield delays_since


def _whole_lines(path: Path) -> list[str]:
    """Return the lines of the file, without the last one if it is still being written."""
    return path.read_text().rpartition("\n")[0].splitlines()


def _is_caught_up(platform: Platform, name: str) -> bool:
    with closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection:
        queue = connection.channel().queue_declare(name, passive=True).method
        return bool(queue.consumer_count == 1 and queue.message_count == 0)
