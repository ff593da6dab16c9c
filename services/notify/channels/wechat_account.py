"""A client for the API of a WeChat official account. Everything that uses the account shares one object, and with it
the access token."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Mapping
from typing import Any

import httpx2
from pydantic import Field, SecretStr

from chassis.config.settings import BaseUrl, ProcessSettings
from services.notify.channels.base import Unanswered, Unavailable
from services.notify.channels.http_errors import classify_http_error

_OLD_TOKEN = (40001, 40014, 42001)

OF_THE_ACCOUNT = (*_OLD_TOKEN, 40013, 40125, 40164, 41001, 48001, 48004, 48006, 50002)
"""Error codes about the secret, the list of servers, or the rights of our WeChat account. With them, every other
request would be refused, too."""

_EARLY_SECONDS = 300
"""How many seconds before its end an access token is renewed. The old token stays valid for five minutes after that."""


class NoAnswer(Unavailable):
    """Raised when WeChat does not respond to a request. It may still have done what the request asked for."""


class WechatAccountSettings(ProcessSettings):
    wechat_url: BaseUrl = Field(
        default="https://api.weixin.qq.com",
        description="the URL of WeChat's API, without a path; it may be a proxy of your own",
    )
    wechat_app_id: str = Field(
        default="", description="the app id of the official account that notifies its followers about their cases"
    )
    wechat_app_secret: SecretStr = Field(default=SecretStr(""), description="the secret of `ONEHALL_WECHAT_APP_ID`")


class WechatAccount:
    def __init__(self, settings: WechatAccountSettings, http: httpx2.AsyncClient) -> None:
        self._settings = settings
        self._http = http
        self._token = ""
        self._token_until = 0.0
        self._renewing = asyncio.Lock()

    async def post(self, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
        """Send a request to WeChat and return the response. In the response, `errcode` may say that WeChat refuses.
        Raise `Unavailable` if WeChat cannot be used now."""
        # WeChat keeps escaped characters as they are written, so they are sent as they are
        content = json.dumps(body, ensure_ascii=False).encode()
        return await self._request(path, content=content, headers={"Content-Type": "application/json"})

    async def upload(self, path: str, name: str, content: bytes, **query: str) -> dict[str, Any]:
        """Send a picture to WeChat, and return WeChat's response."""
        return await self._request(path, query, files={"media": (name, content, "image/jpeg")})

    async def close(self) -> None:
        await self._http.aclose()

    async def _request(self, path: str, query: Mapping[str, str] | None = None, **sent: Any) -> dict[str, Any]:
        response = await self._call(path, await self._current_token(), query, **sent)
        if response.get("errcode") in _OLD_TOKEN:
            response = await self._call(path, await self._current_token(is_refused=True), query, **sent)
        return response

    async def _current_token(self, is_refused: bool = False) -> str:
        """Return an access token for the WeChat account. WeChat gives the same one to all replicas as long as it is
        valid."""
        async with self._renewing:
            if is_refused or time.monotonic() > self._token_until:
                settings = self._settings
                account = {"appid": settings.wechat_app_id, "secret": settings.wechat_app_secret.get_secret_value()}
                body = {"grant_type": "client_credential"} | account
                try:
                    response = await self._call("/cgi-bin/stable_token", json=body)
                except NoAnswer as error:
                    # the request that needs the token was not made
                    raise Unavailable(error.reason) from error
                token, seconds = response.get("access_token"), response.get("expires_in", 0)
                if not isinstance(token, str) or type(seconds) is not int:
                    raise Unavailable(str(response.get("errcode", "token")))
                self._token = token
                self._token_until = time.monotonic() + seconds - _EARLY_SECONDS
            return self._token

    async def _call(
        self, path: str, token: str = "", query: Mapping[str, str] | None = None, **sent: Any
    ) -> dict[str, Any]:
        params = {**({"access_token": token} if token else {}), **(query or {})}
        try:
            response = await self._http.post(f"{self._settings.wechat_url}{path}", params=params, **sent)
            content = response.raise_for_status().json()
        except httpx2.HTTPError as error:
            failure = classify_http_error(error)
            if isinstance(failure, Unanswered):
                raise NoAnswer(failure.reason) from error
            raise failure from error
        except ValueError as error:
            raise NoAnswer(type(error).__name__) from error
        if not isinstance(content, dict):
            raise NoAnswer("nonsense")
        return content
