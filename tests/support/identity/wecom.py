"""A fake of WeCom's sign-in API."""

from __future__ import annotations

import asyncio
from collections import Counter
from datetime import UTC, datetime
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import httpx2
from pydantic import SecretStr

from cli.local.fakes import wecom
from cli.local.fakes.external_logins import Request, Response
from cli.local.fakes.wecom import Colleague
from services.identity import demo_external_logins as demo
from services.identity.authentication.upstreams.base import SignIn
from services.identity.authentication.upstreams.providers.wecom import Wecom, WecomOptions
from tests.support.fakes.external_login_transport import transport_of

NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
SIGN_IN = SignIn("5" * 64, "https://hall.example/login/from/wecom", "a" * 64, "b" * 64)


class Office:
    """企业微信 with a few people, and this platform as its application. `answers` overrides responses by path."""

    def __init__(self, people: dict[str, Colleague] | None = None, **options: Any) -> None:
        known = {"wang": Colleague("王芳", (1, 3)), "li": Colleague("李建国", (2,))} if people is None else people
        self.clock = NOW
        self.server = wecom.Wecom(known, lambda: self.clock.timestamp())
        self.asked: Counter[str] = Counter()
        self.answers: dict[str, dict[str, Any]] = {}
        given = {
            "corp_id": demo.CORP_ID,
            "agent_id": demo.AGENT_ID,
            "secret": SecretStr(demo.SECRET),
            "contacts_secret": SecretStr(demo.CONTACTS_SECRET),
        }
        self.http = httpx2.AsyncClient(transport=transport_of(self.answer))
        self.upstream = Wecom(WecomOptions(**given | options), self.http, lambda: self.clock)

    def answer(self, asked: Request) -> Response:
        path = asked.path.removeprefix("/cgi-bin/")
        self.asked[path] += 1
        return Response(200, self.answers[path]) if path in self.answers else self.server.answer(asked)

    def come_back(self, chosen: str) -> dict[str, str]:
        """Choose somebody on the sign-in page, and return the query parameters of the redirect to the callback."""
        url = urlsplit(asyncio.run(self.upstream.login_url(SIGN_IN)))
        query = dict(parse_qsl(url.query)) | {"as": chosen}
        redirect = urlsplit(self.server.answer(Request("GET", url.path, query, {})).headers["Location"])
        assert f"{redirect.scheme}://{redirect.netloc}{redirect.path}" == SIGN_IN.callback
        return dict(parse_qsl(redirect.query))

    def person(self, chosen: str = "wang") -> Any:
        return asyncio.run(self.upstream.person_of(SIGN_IN, self.come_back(chosen)))

    def staff(self, *known: str) -> dict[str, tuple[str, ...]]:
        async def read() -> dict[str, tuple[str, ...]]:
            return {member.subject: member.groups async for member in self.upstream.list_staff(known)}

        return asyncio.run(read())
