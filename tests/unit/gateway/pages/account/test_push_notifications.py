"""Turning web push notifications on and off, and what signing in or out does to them."""

from __future__ import annotations

import json
from typing import Any

import httpx2
import pytest

from gateway.auth.sessions import PUSH, SESSION
from tests.support.fakes.push_service import new_browser
from tests.support.gateway.fakes import FakeRpc, GatewayClient, bearer, make_gateway_client, web_session
from tests.support.gateway.wechat import SAFE_MODE

KEY = "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8"
HERE = {"id": "here", "channel": "push", "browser": "Firefox, Windows", "added_at": "2026-12-01T08:00:00Z"}
THERE = HERE | {"id": "there", "browser": "Chrome, Android"}
EMPTY: dict[str, Any] = {"items": [], "next": None, "unread": 0}


def open_inbox(known: list[dict[str, Any]], **settings: Any) -> tuple[FakeRpc, GatewayClient]:
    answers = {
        "identity.get_web_session": web_session(),
        "notify.open_inbox": EMPTY,
        "identity.list_endpoints": known,
        "identity.add_endpoint": "new",
        "identity.remove_endpoint": None,
    }
    rpc = FakeRpc(answers)
    gateway = make_gateway_client(rpc, **({"push_public_key": KEY} | settings))
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


def forgets_browser(response: httpx2.Response) -> bool:
    return any(
        cookie.startswith(f'{PUSH}=""') and "Max-Age=0" in cookie for cookie in response.headers.get_list("set-cookie")
    )


def test_inbox_offers_push_only_if_it_is_configured() -> None:
    _, gateway = open_inbox([])
    assert 'href="/inbox/browsers"' in gateway.get("/inbox").text
    assert f'data-push="{KEY}" hidden' in gateway.get("/inbox/browsers").text
    _, gateway = open_inbox([], push_public_key="")
    assert "/inbox/browsers" not in gateway.get("/inbox").text


def test_this_browser_and_others_can_be_removed_without_a_script() -> None:
    rpc, gateway = open_inbox([HERE, THERE, HERE | {"id": "a-chat", "channel": "wechat"}])
    gateway.cookies.set(PUSH, "here")
    page = gateway.get("/inbox/browsers").text
    assert "data-push-off" in page
    assert "data-push=" not in page
    assert 'value="there"' in page
    assert page.index('value="a-chat"') < page.index("data-push-off")
    assert not forgets_browser(gateway.post("/inbox/browsers/remove", data={"id": "there"}))
    response = gateway.post("/inbox/browsers/remove", data={"id": "here"})
    assert response.headers["location"] == "/inbox/browsers"
    assert forgets_browser(response)
    assert rpc.of("identity.remove_endpoint") == [("there",), ("here",)]


def test_linked_chat_is_listed_and_removable_without_web_push() -> None:
    rpc, gateway = open_inbox([HERE | {"id": "a-chat", "channel": "wechat"}], push_public_key="", **SAFE_MODE)
    page = gateway.get("/inbox/browsers").text
    assert 'value="a-chat"' in page
    assert "push.js" not in page
    assert gateway.post("/inbox/browsers/remove", data={"id": "a-chat"}).status_code == 303
    assert rpc.of("identity.remove_endpoint") == [("a-chat",)]


def test_a_subscription_is_passed_on_and_the_browser_is_known_from_then_on() -> None:
    rpc, gateway = open_inbox([])
    subscription = new_browser("https://push.example/one").subscription
    assert gateway.post("/inbox/browsers", data={"subscription": json.dumps(subscription)}).status_code == 303
    assert gateway.cookies.get(PUSH) == "new"
    [(_, channel, address, _)] = rpc.of("identity.add_endpoint")
    assert (channel, address) == ("push", subscription)


@pytest.mark.parametrize(
    "subscription",
    [
        "",
        "[]",
        "{",
        "[" * 4_000,
        "{}",
        json.dumps({"endpoint": 1}),
        json.dumps({"endpoint": "http://push.example/"}),
        json.dumps({"endpoint": "https://inside.example/"}),
        json.dumps({"endpoint": "https://nowhere.example/"}),
        json.dumps({"endpoint": "https://push.example/", "more": "x" * 5_000}),
    ],
)
def test_invalid_subscription_is_rejected_before_the_rpc(subscription: str) -> None:
    rpc, gateway = open_inbox([])
    assert gateway.post("/inbox/browsers", data={"subscription": subscription}).status_code == 422
    assert rpc.of("identity.add_endpoint") == []


@pytest.mark.parametrize("is_kept", [True, False])
def test_a_sign_in_takes_the_browser_over_or_forgets_it(is_kept: bool) -> None:
    session = {"session": "secret", "subject": "sub-1", "max_age": 60}
    rpc = FakeRpc({"identity.sign_in": session, "identity.keep_endpoint": is_kept})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set(PUSH, "here")
    response = gateway.post("/login", data={"username": "wang", "password": "x"})
    assert response.status_code == 303
    assert rpc.of("identity.keep_endpoint") == [("secret", "here")]
    assert gateway.cookies.get(SESSION) == "secret"
    assert forgets_browser(response) != is_kept


def test_sign_out_removes_the_push_endpoint_even_if_the_session_expired() -> None:
    rpc = FakeRpc({"identity.remove_endpoint": None})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set(PUSH, "here")
    assert forgets_browser(gateway.post("/logout"))
    assert rpc.of("identity.remove_endpoint") == [("here",)]


def test_reporting_gone_endpoints_requires_the_contacts_scope() -> None:
    rpc = FakeRpc({"identity.remove_gone_endpoints": None})
    gateway, gone = make_gateway_client(rpc), {"endpoints": ["one"]}
    path = "/api/v1/contacts/endpoints/gone"
    assert gateway.post(path, json=gone, headers=bearer()).status_code == 403
    assert gateway.post(path, json=gone, headers=bearer(scope="contacts")).status_code == 204
    assert rpc.of("identity.remove_gone_endpoints") == [(["one"],)]
