"""A banner tells people once in each session that mails to them bounce. No page needs an additional RPC for this."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session

MASKED = "w***@example.org"
LINK = 'href="/account/security/address/mail"'


def visiting(cookie: str = "onehall_web", **session: Any) -> tuple[GatewayClient, FakeRpc]:
    rpc = FakeRpc({"identity.get_web_session": web_session() | {"unreachable": MASKED} | session})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set(cookie, "secret")
    return gateway, rpc


@pytest.mark.parametrize(
    ("language", "sentence"),
    [
        ("en", "Our emails to w***@example.org do not reach you. Check your email address."),
        ("zh-Hans", "我们发往 w***@example.org 的邮件没有送达，请核对这个邮箱。"),
        ("zh-Hant", "我們寄往 w***@example.org 的電郵沒有送達，請核對這個電郵地址。"),
    ],
)
def test_banner_is_shown_once_with_a_link_to_change_the_email(language: str, sentence: str) -> None:
    gateway, rpc = visiting()
    page = gateway.get("/account/", headers={"Accept-Language": language}).text
    assert sentence in page
    assert LINK in page
    assert MASKED not in gateway.get("/account/").text
    assert len(rpc.of("identity.get_web_session")) == 1
    assert {name for name, *_ in rpc.calls} == {"identity.get_web_session", "identity.answer_protocol"}


def test_banner_is_shown_again_in_the_next_session() -> None:
    gateway, _ = visiting()
    gateway.get("/account/")
    gateway.cookies.set("onehall_web", "another")
    assert MASKED in gateway.get("/account/").text


def test_error_page_defers_the_banner_to_the_next_page() -> None:
    gateway, _ = visiting()
    assert MASKED not in gateway.get("/no-such-page").text
    assert MASKED in gateway.get("/account/").text


def test_no_banner_without_a_bounce() -> None:
    gateway, _ = visiting(unreachable=None)
    assert LINK not in gateway.get("/account/").text
