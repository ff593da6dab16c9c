"""Finds out whether a provider may have sent a message although its request has failed."""

from __future__ import annotations

from typing import Final

import httpx2

from services.notify.channels.base import NotSent, Unanswered, Unavailable

NOT_SENT: Final = (httpx2.ConnectError, httpx2.ConnectTimeout, httpx2.PoolTimeout, httpx2.ProxyError)
"""Errors that mean that the provider has received nothing, because there was no connection."""


def is_turned_away(status: int) -> bool:
    """Return whether this status shows that a request had no effect. Other server errors may come after the work was
    done: a proxy responds with 502 or 504 when the provider is too slow for it."""
    return 300 <= status < 500 or status == httpx2.codes.SERVICE_UNAVAILABLE


def classify_status(status: int) -> NotSent:
    """Return the error for a response without a readable result."""
    if is_turned_away(status):
        return Unavailable(f"HTTP {status}")
    return Unanswered(f"HTTP {status}")


def classify_http_error(error: httpx2.HTTPError) -> NotSent:
    """Return `Unanswered` if the provider may have sent the message, and `Unavailable` if it has certainly not."""
    if isinstance(error, httpx2.HTTPStatusError):
        return classify_status(error.response.status_code)
    if isinstance(error, NOT_SENT):
        return Unavailable(type(error).__name__)
    return Unanswered(type(error).__name__)
