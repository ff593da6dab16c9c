"""The requests to WeChat's web authorization, against the fake of a local platform."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import UTC, datetime
from urllib.parse import parse_qsl, urlsplit

import httpx2
import pytest

from cli.local.fakes import wechat as fake
from cli.local.fakes.external_logins import Request, Response
from services.identity.authentication.upstreams.base import (
    CodeRefused,
    Declined,
    Person,
    RefusesUs,
    SignIn,
    Unavailable,
    Unreadable,
)
from services.identity.authentication.upstreams.providers.wechat import Wechat, WechatOptions
from services.identity.demo_external_logins import WECHAT, WECHAT_SECRET, logins
from tests.support.fakes.external_login_transport import transport_of

SIGN_IN = SignIn("5" * 64, "https://hall.example/login/from/wechat", "a" * 64, "b" * 64)
SETTINGS = dict(logins("https://wechat.example")[WECHAT].settings)
OPENID = next(iter(fake.PHONES))


class Phone:
    def __init__(self, response=None, **settings):
        self.server = fake.Wechat()
        transport = transport_of(self.server.answer if response is None else lambda _: Response(200, response))
        options = WechatOptions(**SETTINGS | settings)
        self.upstream = Wechat(options, httpx2.AsyncClient(transport=transport), lambda: datetime.now(UTC))

    def authorize(self, openid=OPENID):
        url = urlsplit(asyncio.run(self.upstream.login_url(SIGN_IN)))
        assert url.fragment == "wechat_redirect"
        response = self.server.answer(Request("GET", url.path, dict(parse_qsl(url.query)) | {"as": openid}, {}))
        return dict(parse_qsl(urlsplit(response.headers["Location"]).query))

    def redeem(self, params, sign_in=SIGN_IN):
        return asyncio.run(self.upstream.person_of(sign_in, params))


def test_only_the_openid_arrives_and_its_code_works_once():
    phone = Phone()
    params = phone.authorize()
    assert phone.redeem(params) == Person(subject=OPENID)
    with pytest.raises(CodeRefused):
        phone.redeem(params)


def test_the_placeholder_of_snapshot_mode_is_refused():
    phone = Phone()
    with pytest.raises(CodeRefused):
        phone.redeem(phone.authorize(fake.SNAPSHOT))


def test_a_code_without_our_state_is_refused():
    phone = Phone()
    with pytest.raises(CodeRefused):
        phone.redeem(phone.authorize(), replace(SIGN_IN, state=""))
    with pytest.raises(Declined):
        phone.redeem({"state": SIGN_IN.state})


def test_a_wrong_secret_is_the_operators_to_fix():
    phone = Phone(secret="mistyped")
    with pytest.raises(RefusesUs, match="secret"):
        phone.redeem(phone.authorize())


@pytest.mark.parametrize(
    ("response", "error"),
    [({"errcode": -1}, Unavailable), ({"errcode": 48001}, RefusesUs), ({}, Unreadable), ({"openid": 7}, Unreadable)],
)
def test_errors_sign_nobody_in_and_never_contain_the_secret(response, error):
    phone = Phone(response)
    with pytest.raises(error) as raised:
        phone.redeem(phone.authorize())
    assert WECHAT_SECRET not in str(raised.value)


def test_a_proxy_keeps_the_links_and_another_account_does_not():
    source = WechatOptions(**SETTINGS).source
    assert WechatOptions(**SETTINGS | {"api": "https://proxy.example"}).source == source
    assert WechatOptions(**SETTINGS | {"app_id": "wx2"}).source != source
