"""The demo's sign-in page offers its accounts, one press each. No other platform does."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.auth.demo_accounts import ACCOUNTS
from onehall.contracts.errors import SignInRefused
from services.identity import demo
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client

TARGET = "/oauth/authorize?client_id=web"
LOGIN = "/login?next=%2Foauth%2Fauthorize%3Fclient_id%3Dweb"
PRODUCTION = {"environment": "production", "base_url": "https://hall.example", "web_client_secret": "own"}


def start(outcome: object, **settings: Any) -> tuple[GatewayClient, FakeRpc]:
    rpc = FakeRpc({"identity.answer_authorization": {"page": "login"}, "identity.sign_in": outcome})
    return make_gateway_client(rpc, **settings), rpc


def press(gateway: GatewayClient, username: str) -> Any:
    return gateway.post(LOGIN, data={"demo": username}, headers={"origin": gateway.base_url, "accept": "text/html"})


def find_offered(page: str) -> list[str]:
    return re.findall(r'name="demo" value="(\w+)"', page)


@pytest.mark.parametrize("language", CATALOGUES)
def test_every_seeded_account_is_offered_after_the_usual_form(language: str) -> None:
    gateway, _ = start(None)
    page = gateway.get(LOGIN, headers={"accept-language": language}).text
    usual, offers = re.findall(r"<form.*?</form>", page.partition("<main")[2], re.DOTALL)[:2]
    assert sorted(find_offered(offers)) == sorted(account.username for account in demo.ACCOUNTS)
    assert f'action="{LOGIN}"' in offers
    assert not re.search("demo-(role|does)", page), "each role has its texts"
    assert usual.count("<button") == 1
    assert page.count('name="username"') == usual.count('name="username"') == 1
    assert page.count('name="password"') == usual.count('name="password"') == 1


def test_accounts_are_described_as_they_are_seeded() -> None:
    seeded = {account.username: account for account in demo.ACCOUNTS}
    for offered in ACCOUNTS:
        account = seeded[offered.username]
        assert (offered.department, offered.hall) == (account.department, account.hall)
        assert offered.role in (account.roles or ("citizen", "owner"))


def test_the_counter_offers_only_clerks() -> None:
    gateway, _ = start(None)
    assert find_offered(gateway.get(LOGIN.replace("web", "hall")).text) == ["clerk", "clerk2"]


def test_a_press_signs_in_with_the_password_and_leads_on() -> None:
    gateway, rpc = start({"session": "browser", "max_age": 60})
    assert press(gateway, "officer").headers["location"] == TARGET
    assert [call[:2] for call in rpc.of("identity.sign_in")] == [("officer", demo.PASSWORD)]


def test_a_press_opens_no_account_whose_password_was_changed() -> None:
    gateway, _ = start(SignInRefused())
    refused = press(gateway, "officer")
    assert refused.status_code == 401
    assert 'value="officer"' in refused.text.partition('name="password"')[0], "only the password is left to type"


def test_a_press_skips_no_second_factor() -> None:
    gateway, _ = start({"pending": "waits", "max_age": 600})
    assert press(gateway, "operator").headers["location"].startswith("/login/second?")


def test_an_account_that_is_not_offered_gets_no_password() -> None:
    gateway, rpc = start(SignInRefused())
    assert press(gateway, "mayor").status_code == 401
    assert [call[:2] for call in rpc.of("identity.sign_in")] == [("", "")]


@pytest.mark.parametrize(("switch", "settings"), [("off", {}), ("on", PRODUCTION)], ids=["demo off", "production"])
def test_no_other_platform_offers_or_takes_a_press(
    monkeypatch: pytest.MonkeyPatch, switch: str, settings: dict[str, str]
) -> None:
    monkeypatch.setenv("ONEHALL_DEMO", switch)
    gateway, rpc = start(SignInRefused(), **settings)
    page = gateway.get(LOGIN).text
    assert 'name="password"' in page
    assert find_offered(page) == []
    refused = press(gateway, "operator")
    assert (refused.status_code, find_offered(refused.text)) == (401, [])
    assert [call[:2] for call in rpc.of("identity.sign_in")] == [("", "")]
