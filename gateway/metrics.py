"""The gateway's Prometheus metrics: incoming HTTP requests, user actions (`acts`), and the RPCs that it makes for
them."""

from __future__ import annotations

from prometheus_client import Counter, Histogram

from chassis.observability import counters

NO_ROUTE = "-"
"""The route of a request for a static file, or for a path that does not exist."""

_SECONDS = (0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10)

requests = Counter("onehall_http_requests", "HTTP requests to the gateway", ["method", "route", "status"])
request_seconds = Histogram(
    "onehall_http_request_seconds", "Duration of an HTTP request to the gateway", ["route"], buckets=_SECONDS
)

acts = Counter(
    "onehall_acts",
    "What people did, such as signing in or filing an application, by outcome (failed: status 5xx, slow: over 8 s)",
    ["act", "channel", "outcome"],
)
act_seconds = Histogram(
    "onehall_act_seconds",
    "Time from somebody's complete request until the answer begins, by what the person does",
    ["act", "channel"],
    buckets=_SECONDS,
)

rpc_calls = Counter(
    "onehall_rpc_calls",
    "Calls from the gateway to a service, by outcome",
    ["service", "method", "transport", "outcome"],
)
rpc_seconds = Histogram(
    "onehall_rpc_seconds",
    "Duration of a call from the gateway to a service",
    ["service", "method", "transport"],
    buckets=_SECONDS,
)
files_checked = Counter("onehall_files_checked", "Checks of uploaded files, by outcome", ["outcome"])


def _choose_rpc_key(labels: counters.Labels) -> str:
    prefix = "rpc_http" if labels["transport"] == "http" else "rpc"
    return f"{prefix}.{labels['service']}"


counters.show(rpc_calls, _choose_rpc_key)
