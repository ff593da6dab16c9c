"""Signs citizens in inside WeChat, through the web authorization (网页授权) of the city's service account.

WeChat asks the person nothing, and returns only their OpenID. That shows which phone it is, but not who holds it, so
the session is a silent one (`chassis.domain.silent_sign_in`).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime
from typing import Any, Final
from urllib.parse import urlencode

import httpx2
from pydantic import Field, SecretStr

from services.identity.authentication.upstreams.base import (
    CodeRefused,
    Declined,
    Kind,
    NotSignedIn,
    Options,
    Person,
    RefusesUs,
    SignIn,
    Unavailable,
    Unreadable,
)
from services.identity.authentication.upstreams.domain import WECHAT, wechat_source
from services.identity.authentication.upstreams.http_client import code_of, fetch_json, message_of
from services.identity.authentication.upstreams.url_validation import HttpsUrl

_ERRORS: Final[Mapping[str, tuple[type[NotSignedIn], str]]] = {
    "-1": (Unavailable, "busy"),
    "45009": (Unavailable, "too-often"),
    "45011": (Unavailable, "too-often"),
    "40029": (CodeRefused, "invalid"),
    "40163": (CodeRefused, "used"),
    "41008": (CodeRefused, "missing"),
    "42003": (CodeRefused, "expired"),
    "40001": (RefusesUs, "secret"),
    "40013": (RefusesUs, "secret"),
    "40125": (RefusesUs, "secret"),
    "40164": (RefusesUs, "address"),
}
"""The exception and the reason for each error code. All other codes mean that the account is set up wrongly."""


class WechatOptions(Options):
    app_id: str = Field(min_length=1, description="the AppID of the city's verified service account (服务号)")
    secret: SecretStr = Field(description="its AppSecret")
    portal: HttpsUrl = Field(default="https://open.weixin.qq.com", description="the URL to which the browser goes")
    api: HttpsUrl = Field(default="https://api.weixin.qq.com", description="the URL of WeChat's API, or of your proxy")

    @property
    def source(self) -> str:
        return wechat_source(self.app_id)


class Wechat:
    def __init__(self, options: WechatOptions, http: httpx2.AsyncClient, _now: Callable[[], datetime]) -> None:
        self._options = options
        self._http = http

    async def login_url(self, sign_in: SignIn) -> str:
        # WeChat matches the URL against a pattern, so the order of the parameters and the fragment are required.
        # The other scope, `snsapi_userinfo`, can open the page in snapshot mode
        query = {
            "appid": self._options.app_id,
            "redirect_uri": sign_in.callback,
            "response_type": "code",
            "scope": "snsapi_base",
            "state": sign_in.state,
        }
        return f"{self._options.portal}/connect/oauth2/authorize?{urlencode(query)}#wechat_redirect"

    async def person_of(self, sign_in: SignIn, params: Mapping[str, str]) -> Person:
        if not sign_in.state:
            # with a link that contains their own code, a stranger could get their WeChat connected to the account
            raise CodeRefused("no-state")
        code = params.get("code")
        if not code:
            raise Declined("no-code")
        content = await self._redeem(code)
        if content.get("is_snapshotuser"):
            # in snapshot mode, the OpenID is a placeholder and identifies nobody
            raise CodeRefused("snapshot")
        openid = content.get("openid")
        if not isinstance(openid, str) or not openid:
            raise Unreadable("openid")
        return Person(subject=openid)

    async def _redeem(self, code: str) -> dict[str, Any]:
        query = {
            "appid": self._options.app_id,
            "secret": self._options.secret.get_secret_value(),
            "code": code,
            "grant_type": "authorization_code",
        }
        response = await fetch_json(self._http, "GET", f"{self._options.api}/sns/oauth2/access_token", params=query)
        if response.content.get("errcode"):
            error_code = code_of(response.content["errcode"])
            error, reason = _ERRORS.get(error_code, (RefusesUs, error_code))
            raise error(reason, message_of(response.content))
        return response.content


KIND = Kind(WECHAT, WechatOptions, Wechat)
