"""If somebody chooses a language on a page, it is saved once with the account."""

from __future__ import annotations

from typing import Any

import pytest

from contracts.errors import ServiceUnavailable
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session

SAVED = [("en",)]


def visiting(**session: Any) -> tuple[GatewayClient, FakeRpc]:
    known = web_session() | {"locale": "zh-Hans", "language_chosen": True} | session
    saving = {"identity.choose_language": None, "notify.choose_language": None}
    rpc = FakeRpc({"identity.get_web_session": known} | saving)
    door = make_gateway_client(rpc)
    door.cookies.set("onehall_web", "secret")
    return door, rpc


def saved(rpc: FakeRpc) -> list[tuple[Any, ...]]:
    assert rpc.of("identity.choose_language") == rpc.of("notify.choose_language")
    return rpc.of("identity.choose_language")


def test_chosen_language_is_saved_only_once() -> None:
    door, rpc = visiting()
    door.get("/account/")
    assert saved(rpc) == []
    assert 'lang="en"' in door.get("/account/?lang=en").text
    door.get("/account/")
    assert saved(rpc) == SAVED


def test_cross_site_link_does_not_save_the_language() -> None:
    door, rpc = visiting()
    door.get("/account/?lang=en", headers={"sec-fetch-site": "cross-site"})
    assert saved(rpc) == []


def test_what_was_chosen_before_the_sign_in_is_saved_after_it() -> None:
    door, rpc = visiting()
    door.cookies.delete("onehall_web")
    door.get("/register/done?lang=en")
    door.cookies.set("onehall_web", "secret")
    door.get("/account/")
    door.get("/account/")
    assert saved(rpc) == SAVED
    assert "onehall_chosen_language" not in door.cookies


@pytest.mark.parametrize(("has_chosen", "expected"), [(False, SAVED), (True, [])])
def test_a_browsers_old_choice_counts_until_there_is_one_of_the_account(has_chosen: bool, expected: Any) -> None:
    door, rpc = visiting(language_chosen=has_chosen)
    door.cookies.set("onehall_language", "en")
    door.get("/account/")
    assert saved(rpc) == expected


def test_the_last_choice_counts_whichever_gateway_has_saved_the_one_before() -> None:
    first, rpc = visiting()
    second = make_gateway_client(rpc)
    second.cookies.set("onehall_web", "secret")
    for door in (first, second):
        door.get("/account/")
    first.get("/account/?lang=en")
    second.get("/account/?lang=zh-Hans")
    assert saved(rpc) == [("en",), ("zh-Hans",)]


@pytest.mark.parametrize("service", ["identity", "notify"])
def test_a_choice_that_could_not_be_saved_is_saved_by_the_next_page(service: str) -> None:
    door, rpc = visiting()
    rpc.answers[f"{service}.choose_language"] = ServiceUnavailable(service)
    door.get("/account/?lang=en")
    rpc.answers[f"{service}.choose_language"] = None
    rpc.calls.clear()
    door.get("/account/")
    door.get("/account/")
    assert saved(rpc) == SAVED


def test_page_renders_even_if_saving_fails() -> None:
    door, rpc = visiting()
    rpc.answers["identity.choose_language"] = ServiceUnavailable("identity")
    assert door.get("/account/?lang=en").status_code == 200
