"""Distributed tracing: opens spans, which `span_export` sends to an OpenTelemetry collector if one is configured.

A span's parent is always named by a W3C `traceparent`, because that is what calls, events and rows carry. Whether a
trace is recorded is decided once, where it begins or enters the platform, and all its spans follow that flag.

Names and attributes must be words of our own code, such as route templates and event types. Never pass a value from a
request, a case number, an address or the text of an error.

A handler's span is a child of the span that created the event. It cannot be a child of the relay's span, because the
relay sends the stored event unchanged.

A scheduled event begins a new trace while traces are on. Otherwise a filing's trace would last for weeks, and its first
second would be too small to see. The correlation id connects the two traces.

An asyncio task inherits the current span. If a task outlives its request, start it with an empty `contextvars.Context`.
Its calls would otherwise be added to that request's trace for ever.

Spans are opened explicitly. Auto-instrumentation would record paths, queries, SQL and the texts of errors, which can
contain access codes. For the same reason the SDK's provider is never the global one, and FastAPI's telemetry is off.
"""

from __future__ import annotations

import json
import secrets
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar, Token
from typing import TYPE_CHECKING, Literal

from chassis.util import request_context
from onehall.contracts.errors import ServiceError, ServiceUnavailable

if TYPE_CHECKING:
    from opentelemetry import trace

    from chassis.observability.span_export import SpanExport

Kind = Literal["SERVER", "CLIENT", "PRODUCER", "CONSUMER", "INTERNAL"]
Attributes = Mapping[str, str | int | None]

_export: SpanExport | None = None
_current: ContextVar[str | None] = ContextVar("span", default=None)
_random = secrets.SystemRandom()


class Span:
    """One step of a trace. Within `with`, it is the current span, which log lines, calls and events name. Where a step
    is no block of code, call `end` instead.

    A span of a trace that is not recorded only passes on its `traceparent`. `NO_SPAN` does nothing at all.
    """

    def __init__(self, traceparent: str | None = None, recorded: trace.Span | None = None) -> None:
        self._traceparent = traceparent
        self._recorded = recorded
        self._tokens: list[Token[str | None]] = []

    def __enter__(self) -> Span:
        self.activate()
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        self.end(error)

    def activate(self) -> None:
        """Make this the current span until it ends."""
        if self._traceparent is not None:
            self._tokens = [_current.set(self._traceparent), request_context.traceparent.set(self._traceparent)]

    def rename(self, name: str) -> None:
        if self._recorded is not None:
            self._recorded.update_name(name)

    def set_attributes(self, attributes: Attributes) -> None:
        """Add those of the attributes that have a value."""
        if self._recorded is not None:
            self._recorded.set_attributes({name: value for name, value in attributes.items() if value is not None})

    def fail(self, error_code: str) -> None:
        if self._recorded is not None:
            from opentelemetry.trace import StatusCode

            self._recorded.set_attribute("error.type", error_code)
            self._recorded.set_status(StatusCode.ERROR)

    def end(self, error: BaseException | None = None) -> None:
        """End the span. Of an error only the class is recorded, because its text may contain personal data."""
        while self._tokens:
            token = self._tokens.pop()
            token.var.reset(token)
        if self._recorded is None:
            return
        if isinstance(error, ServiceError) and not isinstance(error, ServiceUnavailable):
            self.set_attributes({"onehall.refusal": type(error).__name__})
        elif isinstance(error, Exception):
            self.fail(type(error).__name__)
        self._recorded.end()


NO_SPAN = Span()


def start_span(name: str, kind: Kind, parent: str | None, attributes: Attributes | None = None) -> Span:
    """Start a span below the one that the `traceparent` `parent` names. Without a valid one, it begins a trace."""
    if _export is None:
        return NO_SPAN
    if not request_context.is_traceparent(parent):
        parent = None
    is_recorded = _is_sampled(parent) if parent else _sample()
    if not is_recorded:
        return unrecorded_span(parent)
    traceparent, recorded = _export.start(name, kind, parent)
    span = Span(traceparent, recorded)
    span.set_attributes(attributes or {})
    return span


def start_event_span(action: str, kind: Kind, body: str) -> Span:
    """Start a span in the trace of an event that is at hand only as JSON. Its name is `action` and the event's type."""
    if _export is None:
        return NO_SPAN
    envelope = json.loads(body)
    return start_span(f"{action} {envelope['type']}", kind, envelope.get("traceparent"))


def unrecorded_span(parent: str | None) -> Span:
    """Return a span that is not recorded, and below which no process records any."""
    return Span(_with_flag(request_context.next_traceparent(parent), is_sampled=False))


def current() -> str | None:
    """Return the `traceparent` of the current span, or None outside of any."""
    return _current.get()


def resample(traceparent: str | None) -> str | None:
    """Return a `traceparent` from outside the platform with our own sampling decision. Neither the sender's flag nor
    the trace id has a part in it, so nobody can force a trace or avoid one."""
    if _export is None or traceparent is None or not request_context.is_traceparent(traceparent):
        return None
    return _with_flag(traceparent, is_sampled=_sample())


def is_enabled() -> bool:
    return _export is not None


@contextmanager
def exporting(process: str) -> Iterator[None]:
    """Export the spans of this `with` block, if the settings ask for it. End the process if they are wrong."""
    global _export
    from chassis.config.settings import load
    from chassis.observability.tracing_settings import TracingSettings

    settings = load(TracingSettings)
    if settings.is_enabled:
        from chassis.observability.span_export import SpanExport

        _export = SpanExport(process, settings)
    try:
        yield
    finally:
        stop()


def stop() -> None:
    """Send the spans that have ended, and record no more."""
    global _export
    export, _export = _export, None
    if export is not None:
        export.stop()


def _sample() -> bool:
    return _export is not None and _random.random() < _export.sampling_ratio


def _is_sampled(traceparent: str) -> bool:
    return bool(int(traceparent[-2:], 16) & 1)


def _with_flag(traceparent: str, *, is_sampled: bool) -> str:
    return f"{traceparent[:-2]}{is_sampled:02x}"
