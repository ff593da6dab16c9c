"""The spans of an RPC, one at each end. A call outside of any trace gets none: such calls are the processes' polls."""

from __future__ import annotations

from chassis.observability import tracing


def start_client_span(service: str, method: str, transport: str) -> tracing.Span:
    parent = tracing.current()
    if parent is None:
        return tracing.NO_SPAN
    return tracing.start_span(f"call {service}.{method}", "CLIENT", parent, {"onehall.transport": transport})


def start_server_span(service: str, method: str, parent: str | None) -> tracing.Span:
    if parent is None:
        return tracing.NO_SPAN
    return tracing.start_span(f"{service}.{method}", "SERVER", parent)
