"""The HTTP client for upstreams: sends a request, and parses the response as JSON. Every failure becomes an exception
of `base`."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import httpx2

from chassis.net.ca_bundle import authorities
from chassis.net.proxy_transport import AsyncProxied
from services.identity.authentication.upstreams.base import Slow, Unavailable, Unreadable

TIMEOUT_SECONDS = 7.0
"""How long an upstream may take for one operation, with all its requests. After eight seconds a sign-in counts as slow,
and then the error would be ours."""

MAX_RESPONSE_BYTES = 5_000_000
"""The maximum size of one response, in bytes. A list of 10,000 people is shorter."""

_CODE = re.compile(r"[\w.-]{1,60}", re.ASCII)


@dataclass(frozen=True, slots=True)
class JsonResponse:
    """An upstream's response. `content` is a JSON object."""

    status: int
    content: dict[str, Any]


_MESSAGES = (
    *("error", "error_description", "errcode", "errmsg", "errorCode", "errorMsg", "result"),
    *("responseCode", "responseMessage", "Code", "Message", "message", "msg"),
)
"""The fields in which upstreams say what is wrong."""


def open_client() -> httpx2.AsyncClient:
    """Return a client that uses the proxy of the environment, trusts the usual certificate authorities, and follows no
    redirects."""
    trusted = authorities()
    transport = AsyncProxied(lambda proxy: httpx2.AsyncHTTPTransport(proxy=proxy, verify=trusted))
    return httpx2.AsyncClient(transport=transport, timeout=TIMEOUT_SECONDS, follow_redirects=False)


async def fetch_json(http: httpx2.AsyncClient, method: str, url: str, **request: Any) -> JsonResponse:
    """Send one request, and return the response. The caller decides what its status and its error codes mean.

    Raise `Unavailable` if there is no response, or one with status 5xx. Raise `Slow` if it takes too long, and
    `Unreadable` if it is no JSON object.
    """
    return as_json(*await fetch(http, method, url, **request))


async def fetch(http: httpx2.AsyncClient, method: str, url: str, **request: Any) -> tuple[int, bytes]:
    """Send one request, and return the status and the body of the response. Raise `Unavailable` and `Slow` like
    `fetch_json`."""
    try:
        async with http.stream(method, url, **request) as response:
            content = await _read(response)
    except httpx2.TimeoutException as error:
        raise Slow(type(error).__name__) from None
    except (httpx2.HTTPError, httpx2.InvalidURL) as error:
        # the text of the error may contain a ticket
        raise Unavailable(type(error).__name__) from None
    if response.status_code >= httpx2.codes.INTERNAL_SERVER_ERROR:
        raise Unavailable(str(response.status_code))
    return response.status_code, content


def as_json(status: int, content: bytes) -> JsonResponse:
    try:
        found = json.loads(content)
    except ValueError, RecursionError:
        raise Unreadable(f"no-json-{status}") from None
    if not isinstance(found, dict):
        raise Unreadable(f"no-object-{status}")
    return JsonResponse(status, found)


async def _read(response: httpx2.Response) -> bytes:
    content = bytearray()
    async for part in response.aiter_bytes():
        content += part
        if len(content) > MAX_RESPONSE_BYTES:
            raise Unreadable("too-long")
    return bytes(content)


def message_of(*contents: Mapping[str, Any]) -> str:
    """Return what an upstream says about an error, as one printable line (`NotSignedIn.detail`)."""
    parts = [content.get(name) for content in contents for name in _MESSAGES]
    line = ": ".join(dict.fromkeys(str(part) for part in parts if part and isinstance(part, str | int)))
    return printable(line)


def printable(text: str) -> str:
    return "".join(each if each.isprintable() else " " for each in text)


def code_of(error: Any) -> str:
    """Return an error code of an upstream for the log. Anything that is no code could contain personal data."""
    text = str(error) if isinstance(error, str | int) else ""
    return text if _CODE.fullmatch(text) else "unknown"
