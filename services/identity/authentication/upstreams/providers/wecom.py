"""Signs staff in with 企业微信 (WeCom), the messenger of their office, and lists who works there."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Collection, Iterable, Mapping
from datetime import datetime
from typing import Any, Final
from urllib.parse import urlencode

import httpx2
from pydantic import Field, SecretStr

from services.identity.authentication.upstreams.base import (
    CodeRefused,
    Declined,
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

_OWN_APP = "wxwork"
_OLD_TOKEN: Final = (40014, 41001, 42001)
_PAGE_SIZE = 10_000
"""The maximum number of entries on a page of the list. Each entry is a person and one of their departments."""

_MAX_CONCURRENCY = 20
"""How many departments or people are asked for at the same time."""

_DISABLED_STATES = (2, 5)
"""The states of somebody who is disabled, or has left the messenger. The list has them, too."""

_UNSEEN = ("60003", "60011", "60111", "60123")
"""The error codes for somebody or a department that our application may not see, or that is gone since."""

_ERRORS: Final[Mapping[int, tuple[type[NotSignedIn], str]]] = {
    -1: (Unavailable, "busy"),
    45009: (Unavailable, "too-often"),
    45033: (Unavailable, "too-often"),
    40029: (CodeRefused, "40029"),
    40001: (RefusesUs, "secret"),
    40013: (RefusesUs, "secret"),
    40091: (RefusesUs, "secret"),
    60020: (RefusesUs, "address"),
    60111: (NotAMember, "60111"),
}
"""The exception and the reason for each error code. All other codes mean that our application at WeCom is set up
wrongly."""


class WecomOptions(Options):
    corp_id: str = Field(description="the id of the office there (企业 ID)")
    agent_id: str = Field(description="the id of our application there (AgentId)")
    secret: SecretStr = Field(description="the application's secret")
    contacts_secret: SecretStr = Field(
        description="the secret of the contacts synchronisation (通讯录同步); only with it we learn who has left"
    )
    portal: HttpsUrl = Field(default="https://login.work.weixin.qq.com", description="the address where people sign in")
    app_portal: HttpsUrl = Field(default="https://open.weixin.qq.com", description="the same for people in its own app")
    api: HttpsUrl = Field(default="https://qyapi.weixin.qq.com", description="the address that we ask")

    @property
    def source(self) -> str:
        return f"{self.api} {self.corp_id}"


class Wecom:
    def __init__(self, options: WecomOptions, http: httpx2.AsyncClient, now: Callable[[], datetime]) -> None:
        self._options = options
        self._http = http
        self._application = CachedToken(lambda: self._new_token(options.secret), now)
        self._contacts = CachedToken(lambda: self._new_token(options.contacts_secret), now)

    async def login_url(self, sign_in: SignIn) -> str:
        if _OWN_APP in sign_in.agent:
            # inside its own app, people are signed in without a QR code
            inside = {"appid": self._options.corp_id, "redirect_uri": sign_in.callback, "response_type": "code"}
            inside |= {"scope": "snsapi_base", "state": sign_in.state, "agentid": self._options.agent_id}
            return f"{self._options.app_portal}/connect/oauth2/authorize?{urlencode(inside)}#wechat_redirect"
        query = {
            "login_type": "CorpApp",
            "appid": self._options.corp_id,
            "agentid": self._options.agent_id,
            "redirect_uri": sign_in.callback,
            "state": sign_in.state,
            "lang": "en" if sign_in.locale == "en" else "zh",
        }
        return f"{self._options.portal}/wwlogin/sso/login?{urlencode(query)}"

    async def person_of(self, sign_in: SignIn, params: Mapping[str, str]) -> Person:
        code = params.get("code")
        if not code:
            # who declines comes back with the state alone
            raise Declined("no-code") if sign_in.state else CodeRefused("missing")
        content = await self._request(self._application, "GET", "auth/getuserinfo", {"code": code})
        subject = content.get("userid")
        # people of other offices have a number instead, or an id with a slash. They are not in this office's list
        if not isinstance(subject, str) or not subject or "/" in subject:
            raise NotAMember("not-of-this-office")
        try:
            about = await self._get(subject)
        except RefusesUs as error:
            if error.reason not in _UNSEEN:
                raise
            # WeCom also identifies members outside the visible range of our application
            raise NotAMember(error.reason, error.detail) from None
        if about.get("status") in _DISABLED_STATES:
            raise NotAMember("disabled")
        name, departments = about.get("name"), about.get("department")
        return Person(
            subject=subject,
            name=name if isinstance(name, str) else "",
            groups=tuple(map(str, departments)) if isinstance(departments, list) else (),
        )

    async def health_check(self) -> None:
        """Find out whether both secrets are right, and whether the list may be read."""
        self._application.invalidate()
        await self._application.get()
        await self._page(None, 1)

    async def list_staff(self, known: Collection[str] = ()) -> AsyncIterator[Member]:
        groups: dict[str, list[str]] = {}
        cursor, seen = None, set[str]()
        while True:
            content = await self._page(cursor, _PAGE_SIZE)
            for entry in content["dept_user"]:
                if not isinstance(entry, dict) or not isinstance(entry.get("userid"), str):
                    raise Unreadable("dept_user")
                groups.setdefault(entry["userid"], []).append(str(entry.get("department")))
            # the last page has an empty cursor or none
            cursor = content.get("next_cursor")
            if not cursor:
                break
            if not isinstance(cursor, str) or cursor in seen:
                raise Unreadable("next_cursor")
            seen.add(cursor)
        off = await self._find_disabled({subject: groups[subject] for subject in known if subject in groups})
        for subject, departments in groups.items():
            yield Member(subject, () if subject in off else tuple(departments))

    async def list_parents(self) -> dict[str, str]:
        # our application may see only a part of the tree, but the contacts synchronisation sees all of it
        found = (await self._request(self._contacts, "GET", "department/simplelist", {})).get("department_id")
        if not found or not isinstance(found, list) or not all(isinstance(each, dict) for each in found):
            raise Unreadable("department_id")
        return {str(each.get("id")): str(each.get("parentid")) for each in found}

    async def _find_disabled(self, people: Mapping[str, list[str]]) -> set[str]:
        """Return which of these people are disabled. `people` has the departments of each. WeCom is asked once for each
        department, which needs fewer requests than once for each person."""
        of_department = defaultdict[str, list[str]](list)
        for subject, departments in people.items():
            of_department[min(departments)].append(subject)
        semaphore = asyncio.Semaphore(_MAX_CONCURRENCY)

        async def ask_about(department: str, subjects: list[str]) -> list[Any]:
            async with semaphore:
                return await self._list_details(department, subjects)

        lists = await asyncio.gather(*(ask_about(*each) for each in of_department.items()))
        return {each.get("userid") for content in lists for each in content if each.get("status") in _DISABLED_STATES}

    async def _list_details(self, department: str, subjects: Iterable[str]) -> list[dict[str, Any]]:
        """Return what is known of the people in a department, or at least of `subjects`."""
        try:
            content = await self._request(self._application, "GET", "user/list", {"department_id": department})
        except RefusesUs as error:
            if error.reason not in _UNSEEN:
                raise
            return [await self._get_if_seen(subject) for subject in subjects]
        found = content.get("userlist")
        if not isinstance(found, list) or not all(isinstance(each, dict) for each in found):
            raise Unreadable("userlist")
        return found

    async def _get_if_seen(self, subject: str) -> dict[str, Any]:
        try:
            return await self._get(subject)
        except (NotAMember, RefusesUs) as error:
            if error.reason not in _UNSEEN:
                raise
            # only the list says who has left
            return {}

    async def _get(self, subject: str) -> dict[str, Any]:
        return await self._request(self._application, "GET", "user/get", {"userid": subject})

    async def _page(self, cursor: str | None, limit: int) -> dict[str, Any]:
        body = {"limit": limit} | ({"cursor": cursor} if cursor else {})
        content = await self._request(self._contacts, "POST", "user/list_id", {}, json=body)
        if not isinstance(content.get("dept_user"), list):
            raise Unreadable("dept_user")
        return content

    async def _request(
        self, token: CachedToken, method: str, path: str, query: dict[str, str], **request: Any
    ) -> dict[str, Any]:
        """Send a request with an access token. WeCom may revoke a token before it expires. The next request then gets a
        new one."""
        params = {"access_token": await token.get()} | query
        response = await fetch_json(self._http, method, f"{self._options.api}/cgi-bin/{path}", params=params, **request)
        if response.content.get("errcode") in _OLD_TOKEN:
            token.invalidate()
            # a code is never sent twice, so the person begins again
            raise CodeRefused("our-token") if "code" in query else Unavailable("our-token")
        return _content_of(response.status, response.content)

    async def _new_token(self, secret: SecretStr) -> tuple[Any, Any]:
        params = {"corpid": self._options.corp_id, "corpsecret": secret.get_secret_value()}
        response = await fetch_json(self._http, "GET", f"{self._options.api}/cgi-bin/gettoken", params=params)
        content = _content_of(response.status, response.content)
        return content.get("access_token"), content.get("expires_in")


def _content_of(status: int, content: dict[str, Any]) -> dict[str, Any]:
    if status != httpx2.codes.OK:
        raise RefusesUs(str(status), message_of(content))
    code = content.get("errcode", 0)
    if code == 0:
        return content
    error, reason = _ERRORS.get(code, (RefusesUs, code_of(code))) if isinstance(code, int) else (Unreadable, "errcode")
    raise error(reason, message_of(content))


KIND = Kind("wecom", WecomOptions, Wecom)
