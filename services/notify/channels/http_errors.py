"""Finds out whether a provider may have received a request to which it did not respond."""

from __future__ import annotations

from typing import Final

import httpx2

from services.notify.channels.base import NotSent, Unanswered, Unavailable

NOT_SENT: Final = (httpx2.ConnectError, httpx2.ConnectTimeout, httpx2.PoolTimeout)
"""Errors that mean that the provider has received nothing, because there was no connection."""


def classify_http_error(error: httpx2.HTTPError) -> NotSent:
    """Return the error for a message whose request has failed: `Unanswered` if the provider may have sent the message,
    and `Unavailable` if it has certainly not. A provider that responds with a server error has not sent it."""
    is_known = isinstance(error, (*NOT_SENT, httpx2.HTTPStatusError))
    return (Unavailable if is_known else Unanswered)(type(error).__name__)
