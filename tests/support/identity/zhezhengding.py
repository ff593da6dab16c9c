"""A fake of Zhezhengding's sign-in API."""

from __future__ import annotations

import asyncio
import base64
import hmac
from collections import Counter
from datetime import UTC, datetime
from typing import Any
from urllib.parse import parse_qsl

import httpx2
from pydantic import SecretStr

from services.identity.authentication.upstreams.base import SignIn
from services.identity.authentication.upstreams.providers.zhezhengding import Zhezhengding, ZhezhengdingOptions

NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
SIGN_IN = SignIn("5" * 64, "https://hall.example/login/from/ding", "a" * 64, "b" * 64)
SECRET = "s3cret"
WANG = {"employeeCode": "GE_1", "lastName": "王芳", "tenantUserId": "7$1"}


class Platform:
    """浙政钉 with people in organisations. It checks every signature. `answers` replaces the `content` of a response by
    the last segment of the path."""

    def __init__(self, secret: str = SECRET) -> None:
        self.organizations: dict[str, list[str]] = {"GO_1": ["GE_1", "GE_2"], "GO_2": ["GE_1"], "GO_3": ["GE_9"]}
        self.asked: Counter[str] = Counter()
        self.answers: dict[str, Any] = {}
        options = ZhezhengdingOptions(
            client_id="hall",
            app_key="hall-key",
            app_secret=SecretStr(secret),
            tenant_id="7",
            organizations="GO_1 GO_2",
        )
        http = httpx2.AsyncClient(transport=httpx2.MockTransport(self.answer))
        self.upstream = Zhezhengding(options, http, lambda: NOW)

    def answer(self, request: httpx2.Request) -> httpx2.Response:
        name = request.url.path.rpartition("/")[2]
        self.asked[name] += 1
        sent = request.url.query.decode() if request.method == "GET" else request.content.decode()
        time, nonce = (request.headers[f"X-Hmac-Auth-{part}"] for part in ("Timestamp", "Nonce"))
        assert datetime.fromisoformat(time) == NOW
        text = f"{request.method}\n{time}\n{nonce}\n{request.url.path}\n{sent}"
        right = base64.b64encode(hmac.digest(SECRET.encode(), text.encode(), "sha256")).decode()
        if request.headers["X-Hmac-Auth-Signature"] != right:
            return httpx2.Response(403, json={"Code": "OPF-B001-05-16-0009", "Message": "SignatureDoesNotMatch"})
        if name in self.answers:
            found = self.answers[name]
            if isinstance(found, httpx2.Response):
                return found
            return httpx2.Response(200, json={"success": True, "content": found})
        content = {"success": True, "responseCode": "0"} | self._content_for(name, dict(parse_qsl(sent)))
        return httpx2.Response(200, json={"success": True, "content": content})

    def _content_for(self, name: str, sent: dict[str, str]) -> dict[str, Any]:
        if name == "gettoken.json":
            return {"data": {"accessToken": "t", "expiresIn": "7200"}}
        if name == "getuserinfo_bycode.json":
            return {"data": WANG if sent["access_token"] == "t" else None}
        if name == "listEmployeePositionsByEmployeeCode":
            code = sent["employeeCode"]
            return {"data": [{"organizationCode": one} for one, people in self.organizations.items() if code in people]}
        people = self.organizations[sent["organizationCode"]]
        end = int(sent["pageNo"]) * int(sent["pageSize"])
        page = people[end - int(sent["pageSize"]) : end]
        return {"data": [{"employeeCode": code} for code in page], "totalSize": len(people)}

    def person(self) -> Any:
        return asyncio.run(self.upstream.person_of(SIGN_IN, {"code": "c", "state": SIGN_IN.state}))

    def staff(self) -> dict[str, tuple[str, ...]]:
        async def read() -> dict[str, tuple[str, ...]]:
            return {member.subject: member.groups async for member in self.upstream.list_staff()}

        return asyncio.run(read())
