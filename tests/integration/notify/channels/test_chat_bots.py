"""Group chat bots, with fake servers that follow the documentation of WeCom, DingTalk and Feishu."""

import asyncio
import base64
import hashlib
import hmac
from datetime import UTC, datetime
from urllib.parse import parse_qs, urlsplit

import httpx2
import pytest
from pydantic import ValidationError

from services.notify.channels.base import Deferred, Message, Refused, Unanswered
from services.notify.channels.chat_bots import Robots, RobotSettings
from services.notify.rendering import Text
from tests.support.fakes.json_server import JsonServer
from tests.support.servers.processes import SLOW

NOW = 1_800_000_000
SECRET = "SECabc"


TOO_MANY = {
    "wecom": {"errcode": 45009, "errmsg": "api freq out of limit"},
    "dingtalk": {"errcode": 130101, "errmsg": "send too fast"},
    "feishu": {"code": 11232, "msg": "frequency limited"},
}


class Chat:
    """A server with the bots of three chat apps. Together they accept 20 messages a minute. If `always` is set, the
    server gives this response to every request."""

    def __init__(self):
        self.messages = []
        self.room = 20
        self.always = None
        self.server = JsonServer(self.respond)

    def respond(self, path, body):
        if self.always:
            return self.always
        url = urlsplit(path)
        self.room -= 1
        robots = {
            "/robot/send": self.dingtalk,
            "/cgi-bin/webhook/send": self.wecom,
            "/open-apis/bot/v2/hook/1": self.feishu,
        }
        if url.path not in robots:
            return (500, b"oops") if url.path == "/broken" else (200, b"<html>")
        query = {name: values[0] for name, values in parse_qs(url.query).items()}
        return 200, robots[url.path](query, body)

    def wecom(self, query, body):
        text = body["text"]["content"]
        if query.get("key") != "right":
            return {"errcode": 93000, "errmsg": "invalid webhook url"}
        if len(text.encode()) > 2048:
            return {"errcode": 40058, "errmsg": "content too long"}
        return self.take(text, {"errcode": 0, "errmsg": "ok"}, TOO_MANY["wecom"])

    def dingtalk(self, query, body):
        signed = f"{query.get('timestamp')}\n{SECRET}".encode()
        right = base64.b64encode(hmac.new(SECRET.encode(), signed, hashlib.sha256).digest()).decode()
        if query.get("sign") != right:
            return {"errcode": 310000, "errmsg": "sign not match"}
        return self.take(body["text"]["content"], {"errcode": 0, "errmsg": "ok"}, TOO_MANY["dingtalk"])

    def feishu(self, query, body):
        right = base64.b64encode(hmac.digest(f"{body.get('timestamp')}\n{SECRET}".encode(), b"", "sha256")).decode()
        if body.get("sign") != right:
            return {"code": 19021, "msg": "sign match fail"}
        return self.take(body["content"]["text"], {"code": 0, "msg": "success"}, TOO_MANY["feishu"])

    def take(self, text, taken, limited):
        if self.room < 0:
            return limited
        self.messages.append(text)
        return taken


@pytest.fixture
def chat():
    chat = Chat()
    yield chat
    chat.server.stop()


WECOM = "/cgi-bin/webhook/send?key=right"
DINGTALK = f"/robot/send?access_token=1#{SECRET}"
FEISHU = f"/open-apis/bot/v2/hook/1#{SECRET}"


def send(chat, path, text="A case came to your department"):
    async def send_one():
        robots = Robots(httpx2.AsyncClient(timeout=SLOW, trust_env=False), lambda: NOW)
        try:
            url = chat.server.url + path
            await robots.send(Message("1", url, "en", Text("s", text), datetime.now(UTC), "work.given"))
        finally:
            await robots.close()

    asyncio.run(send_one())


@pytest.mark.parametrize("path", [WECOM, DINGTALK, FEISHU])
def test_each_bot_accepts_a_message_and_long_ones_are_truncated(chat, path):
    send(chat, path)
    send(chat, path, "长" * 5_000)
    assert chat.messages == ["A case came to your department", "长" * 600]


@pytest.mark.parametrize(("path", "seconds"), [(WECOM, 60), (DINGTALK, 600), (FEISHU, 10)])
def test_rate_limited_bot_defers_for_the_providers_interval(chat, path, seconds):
    chat.room = 0
    with pytest.raises(Deferred) as deferred:
        send(chat, path)
    assert deferred.value.seconds == seconds


FREQUENCY = {"code": 99991400, "msg": "request trigger frequency limit"}
BAD_REQUEST = {"code": 9499, "msg": "Bad Request", "data": {}}


@pytest.mark.parametrize(
    ("path", "response", "seconds"),
    [
        (DINGTALK, (200, {"errcode": 410100, "errmsg": "send too fast"}), 600),
        (FEISHU, (400, FREQUENCY, {"x-ogw-ratelimit-limit": "100", "x-ogw-ratelimit-reset": "52"}), 52),
        (FEISHU, (429, FREQUENCY, {"x-ogw-ratelimit-reset": "7"}), 7),
        (FEISHU, (400, FREQUENCY), 60),
        (FEISHU, (400, FREQUENCY, {"x-ogw-ratelimit-reset": "soon"}), 60),
        (FEISHU, (400, FREQUENCY, {"x-ogw-ratelimit-reset": "999999999"}), 600),
        (WECOM, (429, b"slow down", {"Retry-After": "30"}), 30),
        (WECOM, (429, b"slow down"), None),
        (WECOM, (200, {"errcode": -1, "errmsg": "system busy"}), None),
        (FEISHU, (503, {"code": 1, "msg": "oops"}), None),
    ],
)
def test_retryable_responses_defer_the_message(chat, path, response, seconds):
    chat.always = response
    with pytest.raises(Deferred) as deferred:
        send(chat, path)
    assert deferred.value.seconds == seconds


@pytest.mark.parametrize(
    ("path", "response"),
    [
        (FEISHU, (200, BAD_REQUEST)),
        (FEISHU, (400, BAD_REQUEST)),
        (DINGTALK, (200, {"errcode": 400102, "errmsg": "robot is stopped"})),
        (WECOM, (404, b"<html>")),
        (WECOM, (302, b"<html>", {"Location": "/login"})),
    ],
)
def test_permanent_errors_are_not_retried(chat, path, response):
    chat.always = response
    with pytest.raises(Refused):
        send(chat, path)


@pytest.mark.parametrize(
    "path", [WECOM.replace("right", "wrong"), DINGTALK.replace(SECRET, "x"), FEISHU.replace(SECRET, "x")]
)
def test_a_wrong_secret_is_refused_for_good(chat, path):
    with pytest.raises(Refused):
        send(chat, path)


@pytest.mark.parametrize("path", ["/broken", "/nonsense"])
def test_after_a_malformed_response_the_message_may_have_been_sent(chat, path):
    with pytest.raises(Unanswered):
        send(chat, path)


def test_invalid_bot_setting_is_rejected_without_leaking_it():
    known = {"environment": "local", "base_url": "https://hall.example"}
    two = RobotSettings(staff_robots="a=https://x/1?key=2 b=https://y/3#s", **known)
    assert two.robot_of == {"a": "https://x/1?key=2", "b": "https://y/3#s"}
    with pytest.raises(ValidationError) as refused:
        RobotSettings(staff_robots="https://x/secret", **known)
    assert "secret" not in refused.value.errors()[0]["msg"]
