"""Event handlers for Nameko services: `on_event` marks the method for an event type. Handling is idempotent (each event
has one effect), and events about the same case are handled in order."""

from __future__ import annotations

import functools
import logging
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import copy_context
from typing import Any

from greenlet import GreenletExit
from nameko.extensions import DependencyProvider, Entrypoint

from chassis.db.database import Session
from chassis.messaging import inbox
from chassis.observability import logs, tracing
from chassis.runtime.consumer import EventConsumer
from chassis.util import request_context
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)

CATCH_ALL_HANDLER = "on_any_other_event"
"""The name of the method of each service that does nothing with an event."""


class HandlerInterrupted(Exception):
    """Raised when the handler of an event was interrupted by something that is not an `Exception`, such as a time-out
    of eventlet."""


class OnEvent(Entrypoint):
    """The Nameko entrypoint for a method that handles events. `types` are the event types, and `*` means every type
    that no other method handles.

    Events that arrive together usually share a transaction. With `at_once`, an event is handled alone. Use it if
    somebody waits for the event, or if the method locks rows of other cases: the shared transaction could then
    deadlock.
    """

    consumer = EventConsumer()

    def __init__(self, *types: str, at_once: bool = False) -> None:
        super().__init__(expected_exceptions=ServiceUnavailable)
        self.types = types
        self.at_once = at_once

    def setup(self) -> None:
        self.consumer.register(self, self.types, at_once=self.at_once)

    def stop(self) -> None:
        self.consumer.stop_consuming()


class OnEventBatch(Entrypoint):
    """The Nameko entrypoint for the method that handles a batch of events in one transaction."""

    consumer = EventConsumer()

    def __init__(self) -> None:
        super().__init__(expected_exceptions=ServiceUnavailable)

    def setup(self) -> None:
        self.consumer.register_batch_handler(self)


on_event_batch = OnEventBatch.decorator


class EventConsumerProvider(DependencyProvider):
    """Gives a service its event consumer. The service uses it to put parked events, which had to wait for an earlier
    one, back into their queue."""

    consumer = EventConsumer()

    def get_dependency(self, worker_ctx: Any) -> EventConsumer:
        return self.consumer


def on_event(*types: str, at_once: bool = False) -> Callable[[Callable[..., None]], Callable[..., inbox.Receipt]]:
    """Decorate a method `method(self, session, envelope)`, so that it handles events of these types. It runs in a
    transaction that also saves that the event was handled."""

    def decorate(method: Callable[..., None]) -> Callable[..., inbox.Receipt]:
        @functools.wraps(method)
        def handle(self: Any, envelope: Envelope) -> inbox.Receipt:
            with _start_span(method.__name__, envelope) as span:
                with _in_one_transaction(self) as session:
                    receipt = inbox.receive(session, envelope, functools.partial(method, self))
                span.set_attributes({"onehall.outcome": receipt.outcome.value})
                _log_handled(method.__name__, envelope, receipt)
            return receipt

        entrypoint: Callable[..., inbox.Receipt] = OnEvent.decorator(*types, at_once=at_once)(handle)
        return entrypoint

    return decorate


def handle_batch(service: Any, events: Sequence[tuple[str, Envelope]]) -> list[inbox.Receipt]:
    """Handle a batch of events in one transaction. Each of the `events` has the name of the method that handles it."""
    receipts, contexts = [], []
    with _in_one_transaction(service) as session:
        firsts = inbox.begin_subjects(session, [envelope for _, envelope in events])
        for name, envelope in events:
            request_context.enter(envelope.correlationid, envelope.traceparent)
            # `functools.wraps` keeps the method as it was written
            method = getattr(type(service), name).__wrapped__
            with _start_span(name, envelope) as span:
                contexts.append(copy_context())
                receipt = inbox.receive(session, envelope, functools.partial(method, service), firsts)
                span.set_attributes({"onehall.outcome": receipt.outcome.value})
            receipts.append(receipt)
    with logs.buffered():
        for (name, envelope), receipt, ids in zip(events, receipts, contexts, strict=True):
            ids.run(_log_handled, name, envelope, receipt)
    return receipts


def _start_span(method: str, envelope: Envelope) -> tracing.Span:
    if method == CATCH_ALL_HANDLER or not tracing.is_enabled():
        return tracing.NO_SPAN
    parent = envelope.traceparent
    if envelope.source not in topology.publishers():
        parent = tracing.resample(parent)
    return tracing.start_span(f"handle {envelope.type}", "CONSUMER", parent, {"code.function.name": method})


def _log_handled(method: str, envelope: Envelope, receipt: inbox.Receipt) -> None:
    """Log that an event has had its effect, so that a request can be followed by its id into every service."""
    if method != CATCH_ALL_HANDLER and receipt.outcome is inbox.Outcome.DONE:
        log.info("%s is handled", envelope.type)


@contextmanager
def _in_one_transaction(service: Any) -> Iterator[Session]:
    try:
        with service.database.transaction() as session:
            yield session
    except Exception, GreenletExit:
        raise
    except BaseException as error:
        # Nameko would forget the message: it would never be acknowledged, and would occupy a slot for ever
        raise HandlerInterrupted(type(error).__name__) from error
