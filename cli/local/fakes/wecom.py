"""A fake of 企业微信 (WeCom) on a local platform. The requests come from
`services.identity.authentication.upstreams.providers.wecom`.

The page `/contacts` lists who works at the office, and lets them leave.
"""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Final
from urllib.parse import urlencode

from cli.local.fakes.external_logins import Request, Response, page, redirect
from services.identity.demo import ACCOUNTS
from services.identity.demo_external_logins import AGENT_ID, CONTACTS_SECRET, CORP_ID, HALL, SECRET, department_numbers

_LOGIN, _IN_APP, _CONTACTS = "/wwlogin/sso/login", "/connect/oauth2/authorize", "/contacts"
_TOKEN_SECONDS = 7200
_CODE_SECONDS = 300
_SLOW_SECONDS = 20
_MAX_PAGE_SIZE = 10_000
GUEST: Final = "guest"

_ERRORS: Final = {"40029": "授权码已失效", "-1": "系统繁忙", "60020": "本机地址不在白名单", "slow": "很久没有响应"}
"""What the sign-in page offers besides people: each makes a code with which the next request fails in this way."""


@dataclass(frozen=True, slots=True)
class Colleague:
    """A member of the office's staff, with the ids of their departments in WeCom. The office may have disabled their
    account."""

    name: str
    departments: tuple[int, ...]
    is_disabled: bool = False


def demo_people() -> dict[str, Colleague]:
    """Return the demo's staff by their id at the office, and a new colleague who has no account here yet."""
    numbers = department_numbers()
    known = {
        account.username: Colleague(account.name, (numbers.get(account.department or "", HALL),))
        for account in ACCOUNTS
        if account.hall or account.department
    }
    return known | {"qian.wei": Colleague("钱伟", (numbers["civil-affairs"],))}


@dataclass
class Wecom:
    """The messenger of an office. The clock `now` counts seconds. `parents` has the parent of each
    sub-department, and `unseen` the members outside the visible range of the application."""

    people: dict[str, Colleague] = field(default_factory=demo_people)
    now: Callable[[], float] = time.monotonic
    paths: tuple[str, ...] = ("/wwlogin/", "/connect/", "/cgi-bin/", _CONTACTS)
    parents: dict[int, int] = field(default_factory=dict)
    unseen: set[str] = field(default_factory=set)

    def __post_init__(self) -> None:
        self._tokens: dict[str, tuple[str, float]] = {}
        self._codes: dict[str, tuple[str, float]] = {}

    def answer(self, request: Request) -> Response:
        if request.path in (_LOGIN, _IN_APP):
            return self._sign_in(request.query)
        if request.path == _CONTACTS:
            return self._change_contacts(request.query)
        payload = self._call(request)
        return Response(200, {"errcode": 0, "errmsg": "ok"} | payload)

    def _change_contacts(self, query: Mapping[str, str]) -> Response:
        self.people.pop(query.get("leaves", ""), None)
        if (changed := self.people.get(query.get("disables", ""))) is not None:
            self.people[query["disables"]] = replace(changed, is_disabled=not changed.is_disabled)
        choices = [(f"{each.name}：离职", f"{_CONTACTS}?leaves={id_}") for id_, each in self.people.items()]
        choices += [
            (f"{each.name}：{'启用' if each.is_disabled else '禁用'}", f"{_CONTACTS}?disables={id_}")
            for id_, each in self.people.items()
        ]
        return page("企业微信通讯录（本机演示）", "谁离职了？", choices)

    def _sign_in(self, query: Mapping[str, str]) -> Response:
        if query.get("appid") != CORP_ID or query.get("agentid") != AGENT_ID or "redirect_uri" not in query:
            return page("企业微信", "参数错误。", ())
        state = {"state": query.get("state", "")}
        if "as" not in query:
            here = f"{_LOGIN}?{urlencode(query)}&as="
            choices = [(each.name, here + id_) for id_, each in self.people.items()]
            choices += [("外单位人员", here + GUEST), ("取消", here)]
            choices += [(f"故障：{name}", here + error) for error, name in _ERRORS.items()]
            return page("企业微信（本机演示）", "您是哪一位？", choices)
        code = secrets.token_urlsafe(16)
        self._codes[code] = query["as"], self.now() + _CODE_SECONDS
        return redirect(query["redirect_uri"], ({"code": code} if query["as"] else {}) | state)

    def _call(self, request: Request) -> dict[str, Any]:
        path, query = request.path.removeprefix("/cgi-bin/"), request.query
        if path == "gettoken":
            return self._issue(query)
        secret, until = self._tokens.get(query.get("access_token", ""), ("", 0.0))
        if not secret:
            return _refused(40014, "invalid access_token")
        if until < self.now():
            return _refused(42001, "access_token expired")
        if path == "user/list_id":
            return self._list(request.json()) if secret == CONTACTS_SECRET else _refused(48002, "api forbidden")
        if path == "department/simplelist":
            known = {each for who in self.people.values() for each in who.departments}.union(*self.parents.items())
            return {"department_id": [{"id": each, "parentid": self.parents.get(each, 0)} for each in sorted(known)]}
        if secret != SECRET:
            return _refused(48002, "api forbidden")
        if path == "user/list":
            department = query.get("department_id", "")
            found = [id_ for id_, who in self.people.items() if department in map(str, who.departments)]
            return {"userlist": [self._get({"userid": id_}) for id_ in found if id_ not in self.unseen]}
        return self._identify(query.get("code", "")) if path == "auth/getuserinfo" else self._get(query)

    def _issue(self, query: Mapping[str, str]) -> dict[str, Any]:
        if query.get("corpid") != CORP_ID:
            return _refused(40013, "invalid corpid")
        if query.get("corpsecret") not in (SECRET, CONTACTS_SECRET):
            return _refused(40001, "invalid credential")
        token = secrets.token_urlsafe(24)
        self._tokens[token] = query["corpsecret"], self.now() + _TOKEN_SECONDS
        return {"access_token": token, "expires_in": _TOKEN_SECONDS}

    def _identify(self, code: str) -> dict[str, Any]:
        chosen, until = self._codes.pop(code, ("40029", 0.0))
        if chosen == "slow":
            time.sleep(_SLOW_SECONDS)
        if chosen in _ERRORS or until < self.now():
            return _refused(int(chosen) if chosen.lstrip("-").isdecimal() else 40029, "refused")
        return {"openid": "o-guest"} if chosen == GUEST else {"userid": chosen, "user_ticket": "t"}

    def _get(self, query: Mapping[str, str]) -> dict[str, Any]:
        person = self.people.get(query.get("userid", ""))
        if person is None:
            return _refused(60111, "userid not found")
        if query["userid"] in self.unseen:
            return _refused(60011, "no privilege to access/modify contact/party/agent")
        status = 2 if person.is_disabled else 1
        return {
            "userid": query["userid"],
            "name": person.name,
            "department": list(person.departments),
            "status": status,
        }

    def _list(self, body: dict[str, Any]) -> dict[str, Any]:
        pairs = [{"userid": id_, "department": each} for id_, who in self.people.items() for each in who.departments]
        start, limit = int(body.get("cursor") or 0), min(int(body.get("limit", _MAX_PAGE_SIZE)), _MAX_PAGE_SIZE)
        end = start + limit
        return {"dept_user": pairs[start:end], "next_cursor": str(end) if end < len(pairs) else ""}


def _refused(code: int, message: str) -> dict[str, Any]:
    return {"errcode": code, "errmsg": message}
