"""The base class of every service, and the dependencies that it injects into their methods: the database, the actor
(the caller), the settings, metrics and the ids of the request."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Sequence
from typing import Any, ClassVar
from weakref import WeakKeyDictionary

from nameko.extensions import DependencyProvider

from chassis.config.settings import RpcSettings, Settings
from chassis.db.database import Database
from chassis.messaging import inbox, outbox
from chassis.observability import metrics, tracing
from chassis.runtime import event_handlers, run
from chassis.runtime.consumer import EventConsumer
from chassis.runtime.event_handlers import EventConsumerProvider, on_event, on_event_batch
from chassis.runtime.extensions import ServiceDatabase, check_writable
from chassis.runtime.rpc import Rpc
from chassis.runtime.rpc_spans import start_server_span
from chassis.runtime.timer import timer
from chassis.util import request_context
from chassis.util.poll_intervals import scaled
from onehall.contracts import topology
from onehall.contracts.actors import Actor
from onehall.contracts.calls import is_read
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import ServiceError, ServiceUnavailable

log = logging.getLogger(__name__)

ANONYMOUS = Actor(subject="", client="")
"""The actor of a call that came without an access token. It may read only what is public."""

_PARKED_BATCH = 100
_FAILED = "failed"


class DatabaseProvider(DependencyProvider):
    shared = ServiceDatabase()

    def get_dependency(self, worker_ctx: Any) -> Database:
        return self.shared.database


class ActorProvider(DependencyProvider):
    """Gives a method the actor, which is the person or API client that makes the call. The gateway has put it into the
    call. Without it, the actor is `ANONYMOUS`."""

    def get_dependency(self, worker_ctx: Any) -> Actor:
        fields = worker_ctx.data.get("actor")
        try:
            return Actor.from_dict(fields) if fields else ANONYMOUS
        except KeyError, TypeError, AttributeError:
            # an exception here would end the process (Nameko). An anonymous caller may do only what everybody may
            log.warning("a call does not say in a readable way who makes it; it is handled as an anonymous call")
            return ANONYMOUS


class SettingsProvider(DependencyProvider):
    def get_dependency(self, worker_ctx: Any) -> Settings:
        settings: Settings = worker_ctx.config["settings"]
        return settings


class CallRecorder(DependencyProvider):
    """Takes over the ids of the caller's request for each RPC, and records the call in the metrics and the trace."""

    def setup(self) -> None:
        self._started: WeakKeyDictionary[Any, tuple[float, tracing.Span]] = WeakKeyDictionary()
        for entrypoint in self.container.entrypoints:
            metrics.entrypoints.labels(self.container.service_name, entrypoint.method_name, _FAILED)

    def worker_setup(self, worker_ctx: Any) -> None:
        data = worker_ctx.data
        request_context.enter(*(data.get(name) for name in ("correlation_id", "traceparent", "address", "browser")))
        span = tracing.NO_SPAN
        if isinstance(worker_ctx.entrypoint, Rpc):
            method = worker_ctx.entrypoint.method_name
            span = start_server_span(worker_ctx.service_name, method, data.get("traceparent"))
            span.activate()
        self._started[worker_ctx] = time.perf_counter(), span

    def worker_result(self, worker_ctx: Any, result: Any = None, exc_info: Any = None) -> None:
        labels = (worker_ctx.service_name, worker_ctx.entrypoint.method_name)
        began, span = self._started.pop(worker_ctx)
        seconds = time.perf_counter() - began
        metrics.entrypoints.labels(*labels, _outcome(exc_info)).inc()
        metrics.entrypoint_seconds.labels(*labels).observe(seconds)
        # other processes ask for work, and claim their key, all the time
        is_idle = (labels[1].startswith("take_") and result == []) or (labels[1] == "claim_files_key" and not exc_info)
        if isinstance(worker_ctx.entrypoint, Rpc) and not is_idle:
            _log_call(labels[1], worker_ctx.args, seconds, exc_info and exc_info[1])
        span.end(exc_info and exc_info[1])


def _outcome(exc_info: Any) -> str:
    if exc_info is None:
        return "ok"
    is_refused = isinstance(exc_info[1], ServiceError) and not isinstance(exc_info[1], ServiceUnavailable)
    return "refused" if is_refused else _FAILED


def _log_call(method: str, arguments: Sequence[object], seconds: float, error: BaseException | None) -> None:
    """Log how an RPC ended, so that a request can be followed by its id. The line contains no arguments.

    There is no line for a call that only reads, because the gateway has one. An error that is no `ServiceError` is
    logged with its stack trace elsewhere.
    """
    if isinstance(error, ServiceUnavailable):
        cause = getattr(error.__cause__, "orig", None) or error.__cause__ or error
        log.error("%s failed, because the %s is not available: %s", method, error.args[0], type(cause).__name__)
    elif isinstance(error, ServiceError):
        log.info("%s is refused: %s", method, type(error).__name__)
    elif error is None and not is_read(method, arguments):
        log.info("%s is done after %.0f ms", method, 1000 * seconds)


class Service:
    """The base class of a Nameko service. A subclass sets `name`, such as `cases`, and `settings_class`, and adds
    entrypoints."""

    name: ClassVar[str]
    settings_class: ClassVar[type[Settings]] = RpcSettings

    database: Database = DatabaseProvider()
    actor: Actor = ActorProvider()
    settings: Settings = SettingsProvider()
    calls = CallRecorder()
    events: EventConsumer = EventConsumerProvider()

    @staticmethod
    def offload(function: Callable[..., Any], *arguments: Any) -> Any:
        """Run a function that needs much processor time in a real thread (`chassis.runtime.run.offload`)."""
        return run.offload(function, *arguments)

    @on_event("*")
    def on_any_other_event(self, session: Any, envelope: Envelope) -> None:
        """Do nothing for events that no other method handles, so that they count as handled. Otherwise the next events
        about the same subject would wait for them."""

    @on_event_batch
    def handle_together(self, events: Sequence[tuple[str, Envelope]]) -> list[inbox.Receipt]:
        return event_handlers.handle_batch(self, events)

    @timer(interval=15)
    def look_at_database(self) -> None:
        """Health check: record whether the database accepts writes. The health probes do not show this, because reading
        works even if writing does not."""
        check_writable(self.name, self.database)

    @timer(interval=scaled(15))
    def look_what_waits(self) -> None:
        """Update the backlog metrics."""
        with self.database.transaction() as session:
            self.measure_waiting(session)

    def measure_waiting(self, session: Any) -> None:
        """Set the metrics of work in this service's database that waits for another process, such as events that are
        not published. That process sets them, too, but not while it is down."""
        if self.name in topology.publishers():
            metrics.outbox_oldest_seconds.labels(self.name).set(outbox.oldest_seconds(session))

    @timer(interval=15)
    def send_back_parked_events(self) -> None:
        """Put parked events that need not wait any more back into their queue. Normally this happens as soon as the
        event before them was handled, but the process may have died in between."""
        if not self.events.queues:
            return
        with self.database.transaction() as session:
            metrics.inbox_parked.labels(self.name).set(inbox.count_parked(session))
            ready = inbox.ready(session, _PARKED_BATCH)
        for envelope in ready:
            self.events.send_back(envelope)
