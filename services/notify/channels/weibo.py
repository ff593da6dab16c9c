"""Posts bulletins on Weibo, as a short text with a link.

Weibo lets API clients share links, but not change, delete or find them. So a post that may have arrived is not tried
again.
"""

from __future__ import annotations

from typing import Any, Final

import httpx2
from pydantic import Field, SecretStr

from chassis.config.settings import BaseUrl, ProcessSettings
from services.notify.channels.base import Deferred, Interrupted, Message, NotSent, Refused, Unavailable
from services.notify.channels.http_errors import NOT_SENT
from services.notify.channels.response_values import read_integer, read_text

MAX_TITLE: Final = 110
"""How many characters of a bulletin's title are posted at most. A post has 140 characters, and the link takes some of
them."""

_ALREADY_THERE = 20019
_THERE_SOON = 20032
_BUSY = (10001, 10002, 10003, 10009)
_RATE_LIMITED = (10022, 10023, 10024, 20016)
_RATE_LIMITED_SECONDS = 3600
_OF_THE_ACCOUNT = (10004, 10005, 10006, 10013, 10014, 21301, 21314, 21315, 21316, 21317, 21319, 21327, 21332)
"""Error codes that concern our Weibo account: the token has ended, or the app has no such right. With them, every other
post would be refused, too."""


class WeiboSettings(ProcessSettings):
    weibo_url: BaseUrl = Field(
        default="https://api.weibo.com",
        description="the URL of Weibo's API, without a path; it may be a proxy of your own",
    )
    weibo_token: SecretStr = Field(
        default=SecretStr(""),
        description=(
            "the access token (OAuth 2) of the account that posts bulletins. The app must name the host of "
            "`ONEHALL_BASE_URL` as its safe domain"
        ),
    )


class Weibo:
    name = "weibo"
    max_concurrent = 1
    sends_notifications = False

    def __init__(self, settings: WeiboSettings, http: httpx2.AsyncClient) -> None:
        self.per_minute: int | None = None
        self._settings = settings
        self._http = http

    async def send(self, message: Message) -> str:
        """Post the title of a bulletin with its link. Return the id and the URL of the post."""
        if message.article is None:
            raise Refused("NoArticle")
        if message.article.is_unclear:
            raise Refused("unclear")
        # words between two of these signs would be a topic, which Weibo refuses
        title = message.text.subject.replace("#", "＃")
        title = title if len(title) <= MAX_TITLE else f"{title[: MAX_TITLE - 1]}…"
        response = await self._share(f"{title} {message.article.link}")
        code = read_integer(response, "error_code", 0)
        if code in (_ALREADY_THERE, _THERE_SOON):
            return "-"
        if code:
            raise _failure(code)
        post_id = read_text(response, "idstr")
        return f"{post_id} https://m.weibo.cn/status/{post_id}"

    async def close(self) -> None:
        await self._http.aclose()

    async def _share(self, status: str) -> dict[str, Any]:
        """Send a post to Weibo and return the response. If Weibo refuses it, the response has an error code in its
        body, whatever the HTTP status is."""
        fields = {"access_token": self._settings.weibo_token.get_secret_value(), "status": status}
        try:
            response = await self._http.post(f"{self._settings.weibo_url}/2/statuses/share.json", data=fields)
            content = response.json()
        except NOT_SENT as error:
            raise Unavailable(type(error).__name__) from error
        except (httpx2.HTTPError, ValueError) as error:
            raise Interrupted(type(error).__name__) from error
        if not isinstance(content, dict) or not content.keys() & {"idstr", "error_code"}:
            raise Interrupted(str(response.status_code))
        return content


def _failure(code: int) -> NotSent:
    if code in _OF_THE_ACCOUNT:
        return Unavailable(str(code))
    if code in _RATE_LIMITED:
        return Deferred(str(code), _RATE_LIMITED_SECONDS)
    return Deferred(str(code)) if code in _BUSY else Refused(str(code))
