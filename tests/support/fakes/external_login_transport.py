"""An in-process HTTP transport to the fake external logins of a local platform."""

from __future__ import annotations

import json
from collections.abc import Callable

import httpx2

from onehall.local.fakes.external_logins import Answered, Asked


def transport_of(answer: Callable[[Asked], Answered]) -> httpx2.MockTransport:
    def handle(request: httpx2.Request) -> httpx2.Response:
        query, headers = dict(request.url.params), dict(request.headers)
        answered = answer(Asked(request.method, request.url.path, query, headers, request.content))
        content = answered.content if isinstance(answered.content, str) else json.dumps(answered.content)
        return httpx2.Response(answered.status, headers=dict(answered.headers), text=content)

    return httpx2.MockTransport(handle)
