"""If somebody chooses a language on a page, it is saved once with the account."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.auth.channels import channel_for_path
from onehall.contracts.errors import ServiceUnavailable
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session

SAVED = [("en",)]


def visiting(**session: Any) -> tuple[GatewayClient, FakeRpc]:
    known = web_session() | {"locale": "zh-Hans", "language_chosen": True} | session
    saving = {"identity.choose_language": None, "notify.choose_language": None}
    rpc = FakeRpc({"identity.get_web_session": known} | saving)
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "secret")
    return gateway, rpc


def saved(rpc: FakeRpc) -> list[tuple[Any, ...]]:
    assert rpc.of("identity.choose_language") == rpc.of("notify.choose_language")
    return rpc.of("identity.choose_language")


def test_chosen_language_is_saved_only_once() -> None:
    gateway, rpc = visiting()
    gateway.get("/account/")
    assert saved(rpc) == []
    assert 'lang="en"' in gateway.get("/account/?lang=en").text
    gateway.get("/account/")
    assert saved(rpc) == SAVED


def test_cross_site_link_does_not_save_the_language() -> None:
    gateway, rpc = visiting()
    gateway.get("/account/?lang=en", headers={"sec-fetch-site": "cross-site"})
    assert saved(rpc) == []


def test_what_was_chosen_before_the_sign_in_is_saved_after_it() -> None:
    gateway, rpc = visiting()
    gateway.cookies.delete("onehall_web")
    gateway.get("/register/done?lang=en")
    gateway.cookies.set("onehall_web", "secret")
    gateway.get("/account/")
    gateway.get("/account/")
    assert saved(rpc) == SAVED
    assert "onehall_chosen_language" not in gateway.cookies


def test_the_last_choice_counts_whichever_gateway_has_saved_the_one_before() -> None:
    first, rpc = visiting()
    second = make_gateway_client(rpc)
    second.cookies.set("onehall_web", "secret")
    for gateway in (first, second):
        gateway.get("/account/")
    first.get("/account/?lang=en")
    second.get("/account/?lang=zh-Hans")
    assert saved(rpc) == [("en",), ("zh-Hans",)]


@pytest.mark.parametrize("service", ["identity", "notify"])
def test_a_choice_that_could_not_be_saved_is_saved_by_the_next_page(service: str) -> None:
    gateway, rpc = visiting()
    rpc.answers[f"{service}.choose_language"] = ServiceUnavailable(service)
    gateway.get("/account/?lang=en")
    rpc.answers[f"{service}.choose_language"] = None
    rpc.calls.clear()
    gateway.get("/account/")
    gateway.get("/account/")
    assert saved(rpc) == SAVED


def test_page_renders_even_if_saving_fails() -> None:
    gateway, rpc = visiting()
    rpc.answers["identity.choose_language"] = ServiceUnavailable("identity")
    assert gateway.get("/account/?lang=en").status_code == 200


@pytest.mark.parametrize("path", ["/account/", "/app/", "/kiosk/"])
@pytest.mark.parametrize(
    ("has_chosen", "browser", "expected"),
    [(True, "en-GB", "zh-Hant"), (False, "en-GB", "en"), (False, "zh-CN", "zh-Hans"), (False, "fr", "zh-Hant")],
)
def test_an_accounts_language_wins_over_the_browsers_only_if_its_owner_chose_it(
    path: str, has_chosen: bool, browser: str, expected: str
) -> None:
    channel = channel_for_path(path)
    gateway, rpc = visiting(locale="zh-Hant", language_chosen=has_chosen, client=channel.client)
    gateway.cookies.set(channel.cookie, "secret")
    response = gateway.get(path, headers={"accept-language": browser})
    assert rpc.of("identity.get_web_session")
    assert response.headers["content-language"] == expected
    assert saved(rpc) == [], "messages keep their language"
