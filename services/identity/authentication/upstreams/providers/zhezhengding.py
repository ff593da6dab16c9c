"""Signs staff in with 浙政钉, the messenger of Zhejiang's offices, and lists who works there. Other offices with a
专有钉钉 of their own have the same interface.

It can only be reached from the government's network.
"""

from __future__ import annotations

import base64
import hmac
import secrets
from collections.abc import AsyncIterator, Callable, Collection, Mapping
from datetime import datetime
from typing import Any, Final
from urllib.parse import urlencode

import httpx2
from pydantic import Field, SecretStr

from services.identity.authentication.upstreams.base import (
    CodeRefused,
    Kind,
    Member,
    NotAMember,
    NotSignedIn,
    Options,
    Person,
    RefusesUs,
    SignIn,
    Unavailable,
    Unreadable,
)
from services.identity.authentication.upstreams.http_client import code_of, fetch_json, message_of
from services.identity.authentication.upstreams.token_cache import CachedToken
from services.identity.authentication.upstreams.url_validation import HttpsUrl

_PAGE_SIZE = 100
"""The maximum number of people on a page of the list."""

_CODE_REFUSED, _OLD_TOKEN = "240111", "240133"
_WRONG_SIGNATURE: Final = "OPF-B001-05-16-0009"


class ZhezhengdingOptions(Options):
    client_id: str = Field(description="the name of our application for signing in (应用标识)")
    app_key: str = Field(description="its AppKey")
    app_secret: SecretStr = Field(description="its AppSecret")
    tenant_id: str = Field(description="the id of the tenant (租户 ID)")
    organizations: str = Field(
        description="the codes of the organisations whose people may sign in, separated by spaces (GO_…)"
    )
    portal: HttpsUrl = Field(default="https://login-pro.ding.zj.gov.cn", description="the address where people sign in")
    api: HttpsUrl = Field(default="https://openplatform-pro.ding.zj.gov.cn", description="the address that we ask")

    @property
    def source(self) -> str:
        return f"{self.api} {self.tenant_id}"


class Zhezhengding:
    def __init__(self, options: ZhezhengdingOptions, http: httpx2.AsyncClient, now: Callable[[], datetime]) -> None:
        self._options = options
        self._http = http
        self._now = now
        self._token = CachedToken(self._new_token, now)

    async def login_url(self, sign_in: SignIn) -> str:
        query = {
            "response_type": "code",
            "client_id": self._options.client_id,
            "redirect_uri": sign_in.callback,
            "scope": "get_user_info",
            "authType": "QRCODE",
            "state": sign_in.state,
        }
        return f"{self._options.portal}/oauth2/auth.htm?{urlencode(query)}"

    async def person_of(self, sign_in: SignIn, params: Mapping[str, str]) -> Person:
        if not params.get("code"):
            raise CodeRefused("missing")
        sent = {"access_token": await self._token.get(), "code": params["code"]}
        content = (await self._request("POST", "/rpc/oauth2/getuserinfo_bycode.json", sent)).get("data")
        if not isinstance(content, dict):
            raise Unreadable("data")
        subject, name = content.get("employeeCode"), content.get("lastName")
        if not isinstance(subject, str) or not subject:
            # the administrator of a tenant has none, and belongs to no organisation
            raise NotAMember("no-employee-code")
        # everybody of the tenant can sign in there, and the tenant may be a whole province
        groups = tuple(code for code in await self._groups_of(subject) if code in self._options.organizations.split())
        if not groups:
            raise NotAMember("other-organization")
        return Person(subject, name if isinstance(name, str) else "", groups=groups)

    async def health_check(self) -> None:
        self._token.invalidate()
        await self._token.get()

    async def list_staff(self, known: Collection[str] = ()) -> AsyncIterator[Member]:
        # the list has no disabled people, so `known` is not needed
        groups: dict[str, list[str]] = {}
        for organization in self._options.organizations.split():
            async for subject in self._list_people(organization):
                groups.setdefault(subject, []).append(organization)
        for subject, organizations in groups.items():
            yield Member(subject, tuple(organizations))

    async def _list_people(self, organization: str) -> AsyncIterator[str]:
        count, number, expected = 0, 1, None
        while True:
            content = await self._request(
                "POST",
                "/mozi/organization/pageOrganizationEmployeePositions",
                {
                    "employeeStatus": "A",
                    "organizationCode": organization,
                    "pageNo": str(number),
                    "pageSize": str(_PAGE_SIZE),
                    "returnTotalSize": "true",
                    "tenantId": self._options.tenant_id,
                },
            )
            people, total = content.get("data") or [], content.get("totalSize")
            if not isinstance(people, list) or not isinstance(total, int):
                raise Unreadable("totalSize")
            if expected not in (None, total):
                # if somebody leaves between two pages, all others move up, and one of them is on no page
                raise Unavailable("changes-now")
            for person in people:
                if not isinstance(person, dict) or not isinstance(person.get("employeeCode"), str):
                    raise Unreadable("employeeCode")
                yield person["employeeCode"]
            count, number, expected = count + len(people), number + 1, total
            if count >= total:
                return
            if not people:
                # the list ends before all are there
                raise Unreadable("incomplete")

    async def _groups_of(self, employee: str) -> tuple[str, ...]:
        sent = {"employeeCode": employee, "employeePositionStatus": "A", "tenantId": self._options.tenant_id}
        positions = (await self._request("POST", "/mozi/employee/listEmployeePositionsByEmployeeCode", sent)).get(
            "data"
        )
        found = [each.get("organizationCode") for each in positions or [] if isinstance(each, dict)]
        return tuple(dict.fromkeys(code for code in found if isinstance(code, str)))

    async def _request(self, method: str, path: str, sent: dict[str, str]) -> dict[str, Any]:
        """Send a signed request. Return the `content` of the response."""
        # the signature covers the parameters in the order of their names
        query = urlencode(sorted(sent.items()))
        url, headers = f"{self._options.api}{path}", self._signed(method, path, query)
        if method == "GET":
            response = await fetch_json(self._http, method, f"{url}?{query}", headers=headers)
        else:
            headers["Content-Type"] = "application/x-www-form-urlencoded"
            response = await fetch_json(self._http, method, url, content=query.encode(), headers=headers)
        content = response.content.get("content")
        if response.content.get("success") is True and isinstance(content, dict) and content.get("success") is True:
            return content
        contents = (content if isinstance(content, dict) else {}, response.content)
        code = _code_among(*contents)
        if code == _OLD_TOKEN:
            self._token.invalidate()
        raise _refusal_of(code, response.status, message_of(*contents))

    def _signed(self, method: str, path: str, query: str) -> dict[str, str]:
        now = self._now().astimezone()
        time = now.isoformat(timespec="milliseconds")
        nonce = f"{int(now.timestamp() * 1000)}{secrets.randbelow(10_000):04}"
        text = f"{method}\n{time}\n{nonce}\n{path}\n{query}"
        signature = hmac.digest(self._options.app_secret.get_secret_value().encode(), text.encode(), "sha256")
        return {
            "apiKey": self._options.app_key,
            "X-Hmac-Auth-Timestamp": time,
            "X-Hmac-Auth-Version": "1.0",
            "X-Hmac-Auth-Nonce": nonce,
            "X-Hmac-Auth-Signature": base64.b64encode(signature).decode(),
            # both must be there, and are not compared with anything
            "X-Hmac-Auth-IP": "127.0.0.1",
            "X-Hmac-Auth-MAC": "00:00:00:00:00:00",
        }

    async def _new_token(self) -> tuple[Any, Any]:
        secret = self._options.app_secret.get_secret_value()
        content = await self._request("GET", "/gettoken.json", {"appkey": self._options.app_key, "appsecret": secret})
        data = content.get("data")
        return (data.get("accessToken"), data.get("expiresIn")) if isinstance(data, dict) else (None, None)


def _code_among(*contents: dict[str, Any]) -> str:
    """Return the error code of a refusal. The gateway and the services behind it write it in different places."""
    names = ("responseCode", "bizErrorCode", "errorCode", "Code")
    return next((code_of(content[name]) for content in contents for name in names if content.get(name)), "unknown")


def _refusal_of(code: str, status: int, message: str) -> NotSignedIn:
    if code in (_CODE_REFUSED, _OLD_TOKEN):
        return CodeRefused(code, message)
    if code == _WRONG_SIGNATURE:
        return RefusesUs("secret", message)
    return RefusesUs(code if status == httpx2.codes.OK else f"{status}-{code}", message)


KIND = Kind("zhezhengding", ZhezhengdingOptions, Zhezhengding)
