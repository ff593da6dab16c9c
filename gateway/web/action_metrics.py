"""Prometheus metrics for user actions (sign in, file, read, rate), so that alerts and the dashboard can watch each
action by itself. Filings are one request in a hundred: if all of them fail, the overall error rate hardly changes.

An action has failed if the response is 5xx. A refusal is no failure, and neither is a page that says what is missing. A
response that takes longer than `SLOW_SECONDS` counts as slow: people then try again, or give up.
"""

from __future__ import annotations

import re
from functools import cache

from chassis.observability import counters
from gateway import metrics
from gateway.auth.channels import channel_for_path
from onehall.contracts.actors import CHANNELS, Actor

SIGN_IN, FILE, READ, RATE, INBOX, OTHER = ACTIONS = ("sign-in", "file", "read", "rate", "news", "other")
"""The actions that are counted separately. `INBOX` means that somebody reads their inbox; emails and text messages have
alerts of their own. `OTHER` is every change that is none of the other actions, mostly by staff."""

API_CLIENT = "program"
"""The channel label for clients that call the API in their own name. They may belong to a department or to the
platform. Their requests come through none of the channels for people, such as `web` or `kiosk`, but their failures
count, too."""

SLOW_SECONDS = 8.0
"""The time after which a request counts as slow. Some pages wait on purpose until a register has sent a document, but
never for this long."""

DONE, SLOW, FAILED = OUTCOMES = ("done", "slow", "failed")

_API_PREFIXES = ("/api/", "/oauth/", "/.well-known/", "/callbacks/")
_PLATFORM_PAGES = "/operator/platform/"
_SAFE_METHODS = ("GET", "HEAD", "OPTIONS")
_CHANNEL_PREFIX = re.compile(r"/(app|kiosk|hall/visit|hall|api/v1)(?=/)")
_FOR_ANY_METHOD = (
    (SIGN_IN, re.compile(r"/(login|callback|register|recover|device|sign-in|start)\b")),
    (SIGN_IN, re.compile(r"/oauth/(authorize|token|par|device)")),
    (INBOX, re.compile(r"/inbox\b")),
)
_FOR_UNSAFE_METHODS = (
    (RATE, re.compile(r"/rate\b|.*/rating$")),
    (FILE, re.compile(r"/(apply|drafts|uploads|joint-cases|cases)$|/(apply|drafts|uploads)/")),
    (FILE, re.compile(r".*/(apply|confirmation|correct|documents)\b")),
)


@cache
def action_of(method: str, route: str) -> str:
    """Return which of the `ACTIONS` a request to this route belongs to."""
    path = _CHANNEL_PREFIX.sub("", route, count=1)
    patterns = _FOR_ANY_METHOD if method in _SAFE_METHODS else (*_FOR_ANY_METHOD, *_FOR_UNSAFE_METHODS)
    found = next((action for action, pattern in patterns if pattern.match(path)), None)
    return found or (READ if method in _SAFE_METHODS else OTHER)


def channel_of_page(path: str) -> str:
    """Return the channel of the page at this path, such as `web`, `app` or `kiosk`."""
    return channel_for_path(path).client.removesuffix("-pages")


def channel_of_caller(actor: Actor) -> str:
    """Return the channel of a caller of the API. It is `API_CLIENT` for a client that calls in its own name, because
    the subject of its token is the client itself."""
    return API_CLIENT if actor.subject == actor.client else actor.channel


def init_counters() -> None:
    """Create a Prometheus counter with the value 0 for each action, channel and outcome. Otherwise a counter would only
    appear with the first failure, and Prometheus would miss that failure."""
    for action in ACTIONS:
        for channel in (*CHANNELS, API_CLIENT):
            for outcome in OUTCOMES:
                metrics.acts.labels(action, channel, outcome)


def count(method: str, route: str, channel: str, status: int, seconds: float) -> None:
    action = action_of(method, route)
    outcome = FAILED if status >= 500 else SLOW if seconds > SLOW_SECONDS else DONE
    metrics.acts.labels(action, channel, outcome).inc()
    metrics.act_seconds.labels(action, channel).observe(seconds)


def _choose_request_key(labels: counters.Labels) -> str | None:
    path = labels["route"] + "/"
    # the Platform page must not show its own requests as traffic
    if labels["route"] == metrics.NO_ROUTE or path.startswith(_PLATFORM_PAGES):
        return None
    return "requests.api" if path.startswith(_API_PREFIXES) else f"requests.{channel_of_page(path)}"


counters.show(metrics.requests, _choose_request_key)
