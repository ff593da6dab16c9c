"""The context of the current request: its correlation id, its W3C trace context, the IP address of the client, and the
id of a browser that asks for one-time codes.

These are context variables, so each asyncio task and each greenlet has its own.
"""

from __future__ import annotations

import re
import secrets
from contextvars import ContextVar

correlation_id: ContextVar[str | None] = ContextVar("correlation_id", default=None)
traceparent: ContextVar[str | None] = ContextVar("traceparent", default=None)
client_ip: ContextVar[str | None] = ContextVar("address", default=None)
"""The IP address of the client that called the gateway. It is used for rate limits against guessing, and is not
logged. It is stored only with staff's sign-ins, in the audit log."""

browser: ContextVar[str | None] = ContextVar("browser", default=None)
"""A random id of the browser in which somebody asks for a one-time code before they are signed in. Other calls have
none. It is neither logged nor stored."""

# W3C Trace Context, section 3.2: version 00, no all-zero ids
_TRACEPARENT = re.compile(r"00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}")


def enter(correlation: object, trace: object, ip: object = None, browser_id: object = None) -> None:
    """Take over the request ids that came with an RPC or an event. An id that is missing or malformed is replaced by a
    new one. The span id is a random one, until a real span begins (`chassis.observability.tracing`)."""
    client_ip.set(ip if isinstance(ip, str) and ip else None)
    browser.set(browser_id if isinstance(browser_id, str) and browser_id else None)
    correlation_id.set(correlation if isinstance(correlation, str) and correlation else secrets.token_hex(16))
    traceparent.set(next_traceparent(trace))


def is_traceparent(header: object) -> bool:
    return isinstance(header, str) and _TRACEPARENT.fullmatch(header) is not None


def next_traceparent(parent: object) -> str:
    """Return the header `traceparent` for the next request: a new span in the trace of `parent`, or the first one of a
    new trace if `parent` is no valid header."""
    if isinstance(parent, str) and is_traceparent(parent):
        version, trace_id, _, flags = parent.split("-")
    else:
        version, trace_id, flags = "00", secrets.token_hex(16), "01"
    return f"{version}-{trace_id}-{secrets.token_hex(8)}-{flags}"
