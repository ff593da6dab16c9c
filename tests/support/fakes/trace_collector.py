"""An OpenTelemetry collector for tests: it takes OTLP over HTTP, and decodes the spans."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import pytest
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest
from opentelemetry.proto.trace.v1.trace_pb2 import Status

from chassis.observability import tracing
from tests.support.fakes.webhook_endpoint import Endpoint, StubResponse, listening


@dataclass(frozen=True, slots=True)
class ExportedSpan:
    process: str
    name: str
    trace: str
    id: str
    parent: str
    attributes: dict[str, object]
    has_failed: bool


class Collector:
    def __init__(self, endpoint: Endpoint) -> None:
        self.endpoint = endpoint
        self.url = f"http://127.0.0.1:{endpoint.port}"

    @property
    def payload(self) -> bytes:
        """Everything that was sent. Protobuf keeps texts as they are, so a test can search it."""
        return b"".join(request.body for request in list(self.endpoint.received))

    @property
    def spans(self) -> list[ExportedSpan]:
        # messages that follow each other are read as one, with all their repeated fields
        request = ExportTraceServiceRequest.FromString(self.payload)
        return [
            ExportedSpan(
                str(_decode(resource.resource.attributes)["service.name"]),
                span.name,
                span.trace_id.hex(),
                span.span_id.hex(),
                span.parent_span_id.hex(),
                _decode(span.attributes),
                span.status.code == Status.STATUS_CODE_ERROR,
            )
            for resource in request.resource_spans
            for scope in resource.scope_spans
            for span in scope.spans
        ]

    @contextmanager
    def hanging(self) -> Iterator[threading.Event]:
        """Respond to no request during the block. Yield an event that is set once a request waits."""
        is_waiting, is_released = threading.Event(), threading.Event()

        def respond(_: object) -> StubResponse:
            is_waiting.set()
            is_released.wait()
            return StubResponse()

        self.endpoint.answer = respond
        try:
            yield is_waiting
        finally:
            is_released.set()

    @contextmanager
    def exporting(self, **settings: str) -> Iterator[None]:
        """Let this process export to the collector. After the block, all its spans have arrived."""
        with pytest.MonkeyPatch.context() as environment:
            for name, value in {"OTEL_EXPORTER_OTLP_ENDPOINT": self.url, **settings}.items():
                environment.setenv(name, value)
            with tracing.exporting("test"):
                yield


@contextmanager
def collecting() -> Iterator[Collector]:
    with listening(None) as endpoint:
        yield Collector(endpoint)


def _decode(attributes) -> dict[str, object]:
    return {pair.key: getattr(pair.value, pair.value.WhichOneof("value")) for pair in attributes}
