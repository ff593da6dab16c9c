"""Sends messages to the group chats of staff, through the chat bots ("robots") of WeCom (企业微信), DingTalk (钉钉) and
Feishu (飞书).

Such a robot is a webhook URL that contains a secret. The URL also shows which of the three it belongs to. All three may
respond with 200 even if they refuse a message, and then have an error code in the body. Feishu may respond with 400
after too many requests.
"""

from __future__ import annotations

import base64
import hashlib
import hmac
import re
from collections.abc import Callable, Mapping
from typing import Any
from urllib.parse import quote_plus, urlsplit

import httpx2
from pydantic import Field, SecretStr, field_validator

from chassis.config.settings import ProcessSettings
from chassis.util import clock
from services.notify.channels.base import Deferred, Message, NotSent, Refused, Unanswered
from services.notify.channels.http_errors import NOT_SENT, is_turned_away
from services.notify.channels.response_values import UNREADABLE, read_integer

_MAX_CHARACTERS = 600
"""How many characters a message has at most. WeCom accepts 2,048 bytes, and a Chinese character has three."""

_HOSTS = {"qyapi.weixin.qq.com": "wecom", "oapi.dingtalk.com": "dingtalk", "open.feishu.cn": "feishu"}
_RATE_LIMITED = {
    "wecom": {45009: 60, 45033: 60},
    "dingtalk": {130101: 600, 410100: 600},
    # the first limit is that of the robot, and is reached more easily at full and half hours. The second one is that of
    # Feishu's whole API
    "feishu": {11232: 10, 99991400: 60},
}
"""For each kind of robot, the error codes that mean that it got too many messages, each with the seconds after which it
accepts the next one."""

_RESETS = ("x-ogw-ratelimit-reset", "retry-after")
"""The headers in which Feishu, or a proxy, says after how many seconds it accepts the next message."""
_MAX_RESET_SECONDS = 600

_BUSY = {-1}


class RobotSettings(ProcessSettings):
    staff_robots: SecretStr = Field(
        default=SecretStr(""),
        description=(
            "the bots that report escalated and passed-on cases in the group chats of departments: "
            "`civil-affairs=https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=...`, one on each line or with spaces"
            " between. If a bot of DingTalk or Feishu requires a signature, add its secret after a `#`"
        ),
    )

    @field_validator("staff_robots")
    @classmethod
    def _require_robots(cls, value: SecretStr) -> SecretStr:
        if not all(_ROBOT.fullmatch(each) for each in value.get_secret_value().split()):
            # without the value, because it is a secret
            raise ValueError("write it as `department=https://...`, with blanks between several")
        return value

    @property
    def robot_of(self) -> Mapping[str, str]:
        """The webhook URL of each department's robot, which writes into the group chat of its staff."""
        return dict(each.split("=", 1) for each in self.staff_robots.get_secret_value().split())


_ROBOT = re.compile(r"[A-Za-z0-9-]+=https?://[^\s#]+(#\S+)?")


class Robots:
    """Sends messages to the robots of group chats. `now` returns the Unix time, which is a part of signatures."""

    name = "robots"
    max_concurrent = 4
    per_minute: int | None = None
    sends_notifications = True

    def __init__(self, http: httpx2.AsyncClient, now: Callable[[], float] = clock.timestamp) -> None:
        self._http = http
        self._now = now

    async def send(self, message: Message) -> None:
        url, _, secret = message.address.partition("#")
        robot = _HOSTS.get(urlsplit(url).hostname or "", "") or _named(url)
        text = message.text.body[:_MAX_CHARACTERS]
        body, url = _body(robot, text, url, secret, int(self._now()))
        try:
            response = await self._http.post(url, json=body)
        except NOT_SENT as error:
            # one robot that is unreachable says nothing about the others
            raise Deferred(type(error).__name__) from error
        except httpx2.HTTPError as error:
            raise Unanswered(type(error).__name__) from error
        code = _code_of(response)
        if code or not response.is_success:
            raise _failure(robot, response, code)

    async def close(self) -> None:
        await self._http.aclose()


def _named(url: str) -> str:
    """Return the kind of robot for a URL that does not belong to WeCom, DingTalk or Feishu itself, but to a proxy in
    front of them. Its path shows the kind."""
    path = urlsplit(url).path
    return next((name for part, name in _PATHS.items() if part in path), "wecom")


_PATHS = {"/robot/send": "dingtalk", "/bot/v2/hook/": "feishu"}


def _body(robot: str, text: str, url: str, secret: str, now: int) -> tuple[dict[str, Any], str]:
    """Return the body of the request in the form that this kind of robot expects, and the URL to which it is sent.
    DingTalk needs the signature in the URL."""
    if robot == "feishu":
        body: dict[str, Any] = {"msg_type": "text", "content": {"text": text}}
        if secret:
            # Feishu signs an empty text, with the time and the secret as the key
            signature = hmac.digest(f"{now}\n{secret}".encode(), b"", "sha256")
            body |= {"timestamp": str(now), "sign": base64.b64encode(signature).decode()}
        return body, url
    if robot == "dingtalk" and secret:
        milliseconds = now * 1000
        signature = hmac.new(secret.encode(), f"{milliseconds}\n{secret}".encode(), hashlib.sha256).digest()
        url += f"&timestamp={milliseconds}&sign={quote_plus(base64.b64encode(signature).decode())}"
    return {"msgtype": "text", "text": {"content": text}}, url


def _code_of(response: httpx2.Response) -> int:
    """Return the error code in the body of a robot's response, or 0 if there is no error. The HTTP status does not show
    it. The response of a proxy may have no code, and then its status counts."""
    try:
        content = response.json()
        return read_integer(content, "errcode" if "errcode" in content else "code", 0)
    except ValueError, TypeError, Unanswered:
        if not response.is_success:
            return 0
        raise Unanswered(UNREADABLE) from None


def _failure(robot: str, response: httpx2.Response, code: int) -> NotSent:
    status = response.status_code
    reason = str(code or status)
    seconds = _RATE_LIMITED[robot].get(code)
    if seconds or status == httpx2.codes.TOO_MANY_REQUESTS:
        return Deferred(reason, _reset_of(response) or seconds)
    if not code and not is_turned_away(status):
        return Unanswered(reason)
    return Deferred(reason) if code in _BUSY or status >= 500 else Refused(reason)


def _reset_of(response: httpx2.Response) -> int | None:
    header = next((response.headers[name] for name in _RESETS if name in response.headers), "")
    return min(int(header), _MAX_RESET_SECONDS) if re.fullmatch(r"[0-9]{1,9}", header) else None
