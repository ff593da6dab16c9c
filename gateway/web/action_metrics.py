"""Prometheus metrics for user actions (sign in, file, read, rate), so that alerts and the dashboard can watch each
action by itself. Filings are one request in a hundred: if all of them fail, the overall error rate hardly changes.

An action has failed if the response is 5xx. A refusal is no failure, and neither is a page that says what is missing. A
response that takes longer than `SLOW_SECONDS` counts as slow: people then try again, or give up.
"""

from __future__ import annotations

import re
from functools import cache

from contracts.actors import CHANNELS, Actor
from gateway import metrics
from gateway.auth.channels import place_of

SIGN_IN, FILE, READ, RATE, NEWS, OTHER = ACTS = ("sign-in", "file", "read", "rate", "news", "other")
"""The actions that are counted separately. `NEWS` means that somebody reads their inbox; emails and text messages have
alerts of their own. `OTHER` is every change that is none of the other actions, mostly by staff."""

PROGRAM = "program"
"""The channel label for clients that call the API in their own name. They may belong to a department or to the
platform. Their requests come through none of the channels for people, such as `web` or `kiosk`, but their failures
count, too."""

SLOW_SECONDS = 8.0
"""The time after which a request counts as slow. Some pages wait on purpose until a register has sent a document, but
never for this long."""

DONE, SLOW, FAILED = OUTCOMES = ("done", "slow", "failed")

_SAFE = ("GET", "HEAD", "OPTIONS")
_PLACES = re.compile(r"/(app|kiosk|hall/visit|hall|api/v1)(?=/)")
_AT_ANY_TIME = (
    (SIGN_IN, re.compile(r"/(login|callback|register|recover|device|sign-in|start)\b")),
    (SIGN_IN, re.compile(r"/oauth/(authorize|token|par|device)")),
    (NEWS, re.compile(r"/inbox\b")),
)
_WHEN_CHANGING = (
    (RATE, re.compile(r"/rate\b|.*/rating$")),
    (FILE, re.compile(r"/(apply|drafts|uploads|joint-cases|cases)$|/(apply|drafts|uploads)/")),
    (FILE, re.compile(r".*/(apply|confirmation|correct|documents)\b")),
)


@cache
def act_of(method: str, route: str) -> str:
    """Return which of the `ACTS` a request to this route belongs to."""
    path = _PLACES.sub("", route, count=1)
    patterns = _AT_ANY_TIME if method in _SAFE else (*_AT_ANY_TIME, *_WHEN_CHANGING)
    found = next((act for act, pattern in patterns if pattern.match(path)), None)
    return found or (READ if method in _SAFE else OTHER)


def channel_of(path: str) -> str:
    """Return the channel of the page at this path, such as `web`, `app` or `kiosk`."""
    return place_of(path).client.removesuffix("-pages")


def channel_of_caller(actor: Actor) -> str:
    """Return the channel of a caller of the API. It is `API_CLIENT` for a client that calls in its own name, because
    the subject of its token is the client itself."""
    return PROGRAM if actor.subject == actor.client else actor.channel


def begin() -> None:
    """Create a Prometheus counter with the value 0 for each action, channel and outcome. Otherwise a counter would only
    appear with the first failure, and Prometheus would miss that failure."""
    for act in ACTS:
        for channel in (*CHANNELS, PROGRAM):
            for outcome in OUTCOMES:
                metrics.acts.labels(act, channel, outcome)


def count(method: str, route: str, channel: str, status: int, seconds: float) -> None:
    act = act_of(method, route)
    outcome = FAILED if status >= 500 else SLOW if seconds > SLOW_SECONDS else DONE
    metrics.acts.labels(act, channel, outcome).inc()
    metrics.act_seconds.labels(act, channel).observe(seconds)
