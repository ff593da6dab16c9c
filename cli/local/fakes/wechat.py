"""A fake of WeChat's web authorization on a local platform. The requests come from
`services.identity.authentication.upstreams.providers.wechat`.

The real one asks nothing, because the app knows its user. The fake asks once whose phone it is, and keeps the answer in
a cookie.
"""

from __future__ import annotations

import secrets
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from http.cookies import SimpleCookie
from typing import Any, Final
from urllib.parse import urlencode

from cli.local.fakes.external_logins import Request, Response, page, redirect
from services.identity.demo_external_logins import WECHAT_APP_ID, WECHAT_PATH, WECHAT_SECRET

SNAPSHOT: Final = "oSnapshot0000000000000000000"
PHONES: Final = {"oDemoPhone000000000000000001": "第一部手机", "oDemoPhone000000000000000002": "第二部手机"}
"""The names of the phones, by OpenID."""

_AUTHORIZE: Final = f"{WECHAT_PATH}/connect/oauth2/authorize"
_TOKEN: Final = f"{WECHAT_PATH}/sns/oauth2/access_token"
_ORDER: Final = ["appid", "redirect_uri", "response_type", "scope", "state"]
_COOKIE: Final = "fake_wechat"
_CODE_SECONDS: Final = 300


@dataclass(slots=True)
class _Code:
    openid: str
    expires_at: float
    is_used: bool = False


class Wechat:
    """The city's service account. The clock `now` counts seconds."""

    paths: tuple[str, ...] = (_AUTHORIZE, _TOKEN)

    def __init__(self, now: Callable[[], float] = time.monotonic) -> None:
        self._now = now
        self._codes: dict[str, _Code] = {}

    def answer(self, request: Request) -> Response:
        if request.path == _TOKEN:
            return Response(200, self._redeem(request.query))
        return self._authorize(request)

    def _authorize(self, request: Request) -> Response:
        query = dict(request.query)
        openid = query.pop("as", "") or find_phone(request)
        if list(query) != _ORDER or query["appid"] != WECHAT_APP_ID or query["scope"] != "snsapi_base":
            return page("微信", "该链接无法访问。", ())
        if not openid:
            here = f"{_AUTHORIZE}?{urlencode(query)}&as="
            choices = [(name, here + phone) for phone, name in PHONES.items()]
            choices.append(("故障：快照页的虚拟账号", here + SNAPSHOT))
            return page("微信（本机演示）", "这是哪部手机？真正的微信不会询问。", choices)
        code = secrets.token_urlsafe(16)
        self._codes[code] = _Code(openid, self._now() + _CODE_SECONDS)
        response = redirect(query["redirect_uri"], {"code": code, "state": query["state"]})
        if openid not in PHONES:
            return response
        return replace(response, headers={**response.headers, "Set-Cookie": f"{_COOKIE}={openid}; Path={WECHAT_PATH}"})

    def _redeem(self, query: Mapping[str, str]) -> dict[str, Any]:
        if query.get("appid") != WECHAT_APP_ID:
            return {"errcode": 40013, "errmsg": "invalid appid"}
        if query.get("secret") != WECHAT_SECRET:
            return {"errcode": 40125, "errmsg": "invalid appsecret"}
        if query.get("grant_type") != "authorization_code":
            return {"errcode": 40002, "errmsg": "invalid grant_type"}
        code = self._codes.get(query.get("code", ""))
        if code is None or code.expires_at < self._now():
            return {"errcode": 40029, "errmsg": "invalid code"}
        if code.is_used:
            return {"errcode": 40163, "errmsg": "code been used"}
        code.is_used = True
        content = {"access_token": secrets.token_urlsafe(24), "expires_in": 7200, "openid": code.openid}
        if code.openid == SNAPSHOT:
            content["is_snapshotuser"] = 1
        return content


def find_phone(request: Request) -> str:
    """Return the OpenID that this browser has chosen before, or an empty text."""
    cookie = SimpleCookie(request.headers.get("Cookie", "")).get(_COOKIE)
    return cookie.value if cookie else ""
