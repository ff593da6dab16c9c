"""The tracing spans of published events. Each lasts until the broker confirms its event."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.observability import tracing
from chassis.relay.outbox_model import Row


class PublishSpans:
    def __init__(self) -> None:
        self._open: dict[int, tracing.Span] = {}

    def start(self, rows: Sequence[Row]) -> None:
        if tracing.is_enabled():
            for row in rows:
                self._open[row.id] = tracing.start_event_span("publish", "CLIENT", row.body)

    def end(self, rows: Sequence[Row]) -> None:
        if self._open:
            for row in rows:
                self._open.pop(row.id).end()

    def abandon(self, error: BaseException) -> None:
        for span in self._open.values():
            span.end(error)
