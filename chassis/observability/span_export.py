"""Records spans with the OpenTelemetry SDK, and sends them to the collector in the background, by OTLP over HTTP.

Only a process that exports spans imports this module. The provider is not made the global one, because libraries would
then add spans of their own, with URLs that contain codes.
"""

from __future__ import annotations

import logging
import secrets
from typing import Any

import requests
from opentelemetry import trace
from opentelemetry.context import Context
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor
from opentelemetry.sdk.trace.id_generator import IdGenerator
from opentelemetry.sdk.trace.sampling import ALWAYS_ON
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator
from requests.adapters import HTTPAdapter

from chassis.observability.tracing_settings import TracingSettings
from chassis.util.background_thread import BackgroundThread
from onehall.contracts.certificates import add_own_authorities, client_context
from onehall.contracts.release import VERSION

log = logging.getLogger(__name__)

STOP_SECONDS = 2.0
"""How long a process that stops waits for the collector to take its last spans."""

_PROPAGATOR = TraceContextTextMapPropagator()


class _SecureIds(IdGenerator):
    """The SDK's own ids come from the module `random`. Enough of them would reveal its state, and with it the order
    into which `rating` shuffles anonymous ratings."""

    def generate_span_id(self) -> int:
        return secrets.randbits(64) or 1

    def generate_trace_id(self) -> int:
        return secrets.randbits(128) or 1


class _TlsAdapter(HTTPAdapter):
    def init_poolmanager(self, *arguments: Any, **options: Any) -> None:
        # the library adds the public CAs, or those of `OTEL_EXPORTER_OTLP_CERTIFICATE`
        super().init_poolmanager(*arguments, ssl_context=add_own_authorities(client_context()), **options)


class SpanExport:
    def __init__(self, process: str, settings: TracingSettings) -> None:
        self.sampling_ratio = settings.sampling_ratio
        name = settings.otel_service_name or process
        self._provider = TracerProvider(
            # `tracing` has sampled already
            sampler=ALWAYS_ON,
            resource=Resource.create({"service.name": name, "service.version": VERSION}),
            id_generator=_SecureIds(),
            shutdown_on_exit=False,
        )
        session = requests.Session()
        # the collector is in our own network, so the proxy for the internet must not be used
        session.trust_env = False
        session.mount("https://", _TlsAdapter())
        self._provider.add_span_processor(BatchSpanProcessor(OTLPSpanExporter(session=session)))
        self._tracer = self._provider.get_tracer("onehall", VERSION)
        log.info("%g %% of traces are exported", 100 * self.sampling_ratio)

    def start(self, name: str, kind: str, parent: str | None) -> tuple[str, trace.Span]:
        """Start a span, and return it after its `traceparent`."""
        context = _PROPAGATOR.extract({"traceparent": parent}) if parent else Context()
        span = self._tracer.start_span(name, context, trace.SpanKind[kind])
        ids = span.get_span_context()
        return f"00-{ids.trace_id:032x}-{ids.span_id:016x}-01", span

    def stop(self) -> None:
        # the SDK would wait half a minute for a collector that hangs
        stopping = BackgroundThread("last-spans", self._provider.shutdown)
        stopping.start()
        if not stopping.wait(STOP_SECONDS):
            log.warning("the collector has not taken the last spans within %g s, so they are dropped", STOP_SECONDS)
