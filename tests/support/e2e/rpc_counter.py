"""A page client that counts the RPC calls of each page."""

from __future__ import annotations

from typing import Any

import httpx2

from cli.demo.stories import PASSWORD

ONCE_IN_A_WHILE = (
    "identity.get_web_session",
    "identity.get_visit",
    "identity.answer_protocol jwks",
    "identity.list_access_changes",
)
"""Calls that are not counted, because the gateway makes them only now and then. They say who the visitor is, get the
keys that prove it, or poll for access that has ended."""


class Visitor:
    """A browser of one person. Its requests go to a gateway that runs in the process of the tests."""

    def __init__(self, app: Any, base: str) -> None:
        transport = httpx2.ASGITransport(app=app)
        self.client = httpx2.AsyncClient(transport=transport, base_url=base, headers={"Accept": "text/html"})

    async def follow(self, method: str, url: str, **form: str) -> httpx2.Response:
        response = await self.client.request(method, url, data=form or None)
        while response.is_redirect:
            response = await self.client.get(response.headers["location"])
        return response

    async def sign_in(self, start: str, username: str) -> None:
        login = await self.follow("GET", start)
        there = await self.follow("POST", str(login.url), username=username, password=PASSWORD)
        assert there.status_code == httpx2.codes.OK, there.url
