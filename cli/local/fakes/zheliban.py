"""A fake of 浙里办 on a local platform. The requests come from
`services.identity.authentication.upstreams.providers.zheliban`."""

from __future__ import annotations

import base64
import hmac
import json
import secrets
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from email.utils import parsedate_to_datetime
from typing import Any, Final
from urllib.parse import urlencode

from cli.local.fakes.external_logins import Request, Response, page, redirect
from onehall.contracts.id_numbers import with_check_digit
from services.identity.demo import ACCOUNTS, PARTICULARS
from services.identity.demo_external_logins import ACCESS_KEY, APP_ID, SECRET_KEY

_LOGIN, _LOGOUT, _BRIDGE = "/uc/sso/login", "/uc/unifiedLogout", "/uc/bridge.js"
_GATEWAY = "/restapi/prod"
_ACCESS_TOKEN = f"{_GATEWAY}/IC33000020220329000007/uc/sso/access_token"
_USER_INFO = f"{_GATEWAY}/IC33000020220329000008/uc/sso/getUserInfo"
_SCRIPT = {"Content-Type": "text/javascript"}
_MAX_SKEW_SECONDS = 90
_TICKET_SECONDS = 300
_SLOW_SECONDS = 20

_ERRORS: Final = {"expired": "票据已失效", "busy": "系统繁忙（503）", "page": "返回网页", "slow": "很久没有响应"}
"""What the sign-in page offers besides people: each makes a ticket with which the next request fails in this way."""


def demo_people() -> dict[str, dict[str, Any]]:
    """Return the people who can sign in, by their permanent id: the demo's citizens, and two whom this platform does
    not know yet."""
    known = {
        f"zj-{account.username}": _person(account.name, str(PARTICULARS[account.username].id_number))
        for account in ACCOUNTS
        if not account.roles
    }
    new = {f"zj-new-{serial}": name for serial, name in enumerate(("王小明", "周思远"), 1)}
    return known | {
        subject: _person(name, with_check_digit(f"33010618920{serial}01002"), f"1390000100{serial}")
        for serial, (subject, name) in enumerate(new.items(), 1)
    }


def _person(name: str, number: str, phone: str = "") -> dict[str, Any]:
    return {"userName": name, "idType": "ID_CARD", "idNo": number, "phone": phone}


@dataclass
class Zheliban:
    """Simulates the province's login. `callback` is the URL to which its sign-in page returns; at the real login, this
    URL has to be registered. The clock `now` counts seconds since 1970."""

    callback: str
    people: dict[str, dict[str, Any]] = field(default_factory=demo_people)
    now: Callable[[], float] = time.time
    paths: tuple[str, ...] = ("/uc/", f"{_GATEWAY}/")

    def __post_init__(self) -> None:
        self._tickets: dict[str, tuple[str, float]] = {}
        self._tokens: dict[str, str] = {}

    def answer(self, request: Request) -> Response:
        if request.path == _LOGIN:
            return self._sign_in(request.query)
        if request.path == _LOGOUT:
            return page("浙里办", "您已退出登录。", ())
        if request.path == _BRIDGE:
            # in the app, the first of these people is signed in
            payload = json.dumps({"result": True, "ticketId": self.ticket(next(iter(self.people)))})
            return Response(200, f"window.ZWJSBridge={{ssoTicket:async()=>({payload})}}", _SCRIPT)
        if refusal := self._refusal(request):
            return Response(401, {"message": refusal})
        if request.path == _ACCESS_TOKEN:
            return self._exchange(request.json())
        return self._user_info(str(request.json().get("token")))

    def ticket(self, subject: str) -> str:
        """Return a ticket with which this person signs in. In real use, the 浙里办 app gives it to a page's script."""
        ticket = secrets.token_hex(16)
        self._tickets[ticket] = subject, self.now() + _TICKET_SECONDS
        return ticket

    def _sign_in(self, query: Mapping[str, str]) -> Response:
        if query.get("appId") != APP_ID:
            return page("浙里办", "应用不存在。", ())
        if chosen := query.get("as"):
            sp = query.get("sp", "")
            return redirect(self.callback, {"ticketId": self.ticket(chosen), "redirectUrl": sp, "sp": sp})
        here = f"{_LOGIN}?{urlencode(query)}&as="
        choices = [(about["userName"], here + subject) for subject, about in self.people.items()]
        choices += [(f"故障：{name}", here + error) for error, name in _ERRORS.items()]
        return page("浙里办（本机演示）", "您是哪一位？", choices)

    def _refusal(self, request: Request) -> str | None:
        """Return why the province's gateway refuses a request, or None."""
        headers = {name.upper(): value for name, value in request.headers.items()}
        key, date = headers.get("X-BG-HMAC-ACCESS-KEY", ""), headers.get("X-BG-DATE-TIME", "")
        if key != ACCESS_KEY:
            return "Invalid access key"
        try:
            skew = abs(parsedate_to_datetime(date).timestamp() - self.now())
        except ValueError:
            return "Invalid GMT format time"
        if skew > _MAX_SKEW_SECONDS:
            return "Clock skew exceeded"
        query = "&".join(sorted(f"{name}={value}" for name, value in request.query.items()))
        text = f"{request.method}\n{request.path}\n{query}\n{key}\n{date}\n"
        right = base64.b64encode(hmac.digest(SECRET_KEY.encode(), text.encode(), "sha256")).decode()
        if not secrets.compare_digest(headers.get("X-BG-HMAC-SIGNATURE", "").encode(), right.encode()):
            return "Invalid signature"
        return None if request.path in (_ACCESS_TOKEN, _USER_INFO) else "The route_id is forbidden."

    def _exchange(self, body: dict[str, Any]) -> Response:
        subject, until = self._tickets.pop(str(body.get("ticketId")), ("expired", 0.0))
        if subject == "busy":
            return Response(503, "busy")
        if subject == "page":
            return page("浙里办", "系统升级中", ())
        if subject == "slow":
            time.sleep(_SLOW_SECONDS)
        if subject not in self.people or until < self.now() or body.get("appId") != APP_ID:
            return _refused("C-USER-SSO-TICKET-INVALID")
        token = secrets.token_hex(16)
        self._tokens[token] = subject
        return _granted({"accessToken": token})

    def _user_info(self, token: str) -> Response:
        subject = self._tokens.pop(token, None)
        if subject is None:
            return _refused("C-USER-SSO-TOKEN-INVALID")
        return _granted({"userType": "PERSON", "personInfo": {"userId": subject} | self.people[subject]})


def _granted(data: dict[str, Any]) -> Response:
    return Response(200, {"success": True, "data": data, "errorCode": None, "errorMsg": None})


def _refused(code: str) -> Response:
    return Response(200, {"success": False, "data": None, "errorCode": code, "errorMsg": "refused"})
