"""An event stays in its queue if the call of a department's function has not done the function's work."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial, wraps
from typing import Any

import pytest

from onehall.contracts.envelope import Envelope
from onehall.departments import MemoryDedupe, Subscriber
from tests.support.messaging.department_broker import Department, Queue, event, running
from tests.support.servers.processes import SLOW, wait_until

pytestmark = pytest.mark.no_retry


async def coroutine(*_: object) -> None: ...


def generator(*_: object) -> Iterator[None]:
    yield


async def async_generator(*_: object) -> AsyncIterator[None]:
    yield


class AsyncCallable:
    async def __call__(self, *_: object) -> None: ...


def decorated(function: Callable[..., Any]) -> Callable[..., Any]:
    @wraps(function)
    def wrapper(*arguments: object) -> Any:
        return function(*arguments)

    return wrapper


def require_refusal(subscriber: Subscriber, handler: Any, named: str) -> None:
    timeout = threading.Timer(SLOW, subscriber.stop)
    timeout.start()
    try:
        with pytest.raises(TypeError, match=named):
            subscriber.run(handler)
    finally:
        timeout.cancel()


@pytest.mark.parametrize("handler", [coroutine, generator, async_generator, partial(coroutine), AsyncCallable(), None])
def test_a_handler_that_cannot_work_is_refused_before_the_queue_is_read(amqp_uri: str, handler: Any) -> None:
    require_refusal(Subscriber(amqp_uri, "dept.civil-affairs.missing"), handler, "the handler")


@pytest.mark.parametrize("method", ["contains", "add", "for_queue"])
def test_an_async_dedupe_is_refused_before_the_queue_is_read(amqp_uri: str, method: str) -> None:
    dedupe = MemoryDedupe()
    setattr(dedupe, method, coroutine)
    require_refusal(Subscriber(amqp_uri, "dept.civil-affairs.missing", dedupe), Department(), f"dedupe.{method}")


@pytest.mark.parametrize("function", [coroutine, generator, async_generator])
def test_a_decorator_that_hides_such_a_handler_loses_no_event(amqp_uri: str, queue: Queue, function: Any) -> None:
    sent = event(0)
    queue.put(sent)
    dedupe = MemoryDedupe()
    require_refusal(Subscriber(amqp_uri, queue.name, dedupe, tries=1), decorated(function), "the handler")
    assert not dedupe.contains(sent.source, sent.id)
    wait_until("the event is back", lambda: queue.count() == 1)


@pytest.mark.parametrize("method", ["contains", "add"])
def test_a_decorator_that_hides_an_async_dedupe_loses_no_event(amqp_uri: str, queue: Queue, method: str) -> None:
    queue.put(event(0))
    dedupe = MemoryDedupe()
    setattr(dedupe, method, decorated(coroutine))
    require_refusal(Subscriber(amqp_uri, queue.name, dedupe), Department(), f"dedupe.{method}")
    wait_until("the event is back", lambda: queue.count() == 1)


def test_a_decorator_that_runs_the_coroutine_is_accepted(amqp_uri: str, queue: Queue) -> None:
    queue.put(event(0))
    department = Department()

    async def handle(envelope: Envelope) -> None:
        department(envelope)

    with running(Subscriber(amqp_uri, queue.name), wraps(handle)(lambda envelope: asyncio.run(handle(envelope)))):
        wait_until("it is handled", lambda: department.handled == ["N-0"])


def test_an_event_is_retried_if_the_future_of_its_handler_fails(amqp_uri: str, queue: Queue) -> None:
    queue.put(event(0), event(1))
    department = Department()
    department.failures = {"N-0": 1}
    subscriber = Subscriber(amqp_uri, queue.name, retry_seconds=(0.01,))
    with ThreadPoolExecutor(1) as pool, running(subscriber, partial(pool.submit, department)):
        wait_until("the last one is handled", lambda: "N-1" in department.handled)
    assert department.attempts == ["N-0", "N-0", "N-1"]
