"""An in-process HTTP transport to the fake external logins of a local platform."""

from __future__ import annotations

import json
from collections.abc import Callable

import httpx2

from cli.local.fakes.external_logins import Request, Response


def transport_of(answer: Callable[[Request], Response]) -> httpx2.MockTransport:
    def handle(request: httpx2.Request) -> httpx2.Response:
        query, headers = dict(request.url.params), dict(request.headers)
        response = answer(Request(request.method, request.url.path, query, headers, request.content))
        content = response.content if isinstance(response.content, str) else json.dumps(response.content)
        return httpx2.Response(response.status, headers=dict(response.headers), text=content)

    return httpx2.MockTransport(handle)
