"""The gateway's part in offboarding staff who use an external login: the consent redirect, the operator's test sign-in,
and every way to sign out."""

from __future__ import annotations

import pytest

from tests.support.gateway.external_login import EN, SESSION, STATE, opened
from tests.support.gateway.fakes import FakeRpc
from tests.support.gateway.staff_admin import ID, MEMBER, PAGE, at

LANGUAGES = ("zh-Hans", "zh-Hant", "en")


def test_staff_without_a_token_are_redirected_for_consent_before_sign_in() -> None:
    rpc, second = FakeRpc({"identity.sign_in_by_upstream": SESSION}), "6" * 64
    consent = {"address": "https://login.example/consent", "state": second}
    gateway, process = opened(rpc, come_back={"answer": "first", "consent": consent})
    gateway.get("/login/with/city?next=/cases", headers=EN)
    assert gateway.get(f"/login/from/city?code=c&state={STATE}", headers=EN).headers["location"] == consent["address"]
    process.answers["come_back"] = {"answer": "second"}
    assert gateway.get(f"/login/from/city?code=d&state={second}", headers=EN).headers["location"] == "/cases"
    assert [call[:4] for call in rpc.of("identity.sign_in_by_upstream")] == [("second", "web", "/cases", True)]


@pytest.mark.parametrize(
    ("code", "hint"),
    [("no-token", "offline_access"), ("no-level", "acr_values"), ("no-document", "low"), ("groups-left-out", "note")],
)
def test_trial_sign_in_shows_what_is_missing(code: str, hint: str) -> None:
    gateway, _ = opened(FakeRpc({}), come_back={"arrived": [], "warnings": [{"code": code, "level": "low"}]})
    for language in LANGUAGES:
        assert hint in gateway.get("/login/from/city?code=c", headers={"Accept-Language": language}).text


@pytest.mark.parametrize("path", ["/login/with/city?look=L", "/login/from/city?code=c"])
def test_the_trial_quotes_the_error_of_the_provider(path: str) -> None:
    failure = {"word": "refuses-us", "reason": "secret", "detail": "invalid_client: <b>wrong</b>"}
    failed = {"outcome": "refuses-us", "failure": failure}
    gateway, _ = opened(FakeRpc({}), leave=failed, come_back=failed)
    page = gateway.get(path, headers=EN).text
    assert "refuses our id or our secret" in page
    assert "invalid_client: &lt;b&gt;wrong" in page


def test_operators_see_whose_roles_are_paused() -> None:
    paused = MEMBER | {"paused_roles": ["officer"]}
    _, gateway = at("operator", get_staff_member=paused, list_staff={"items": [paused, MEMBER], "next": None})
    for path in ("/operator/staff", f"/operator/staff/{ID}"):
        assert gateway.get(path, headers=PAGE).text.count("govuk-tag--yellow") == 1


def test_the_upstream_is_remembered_when_the_app_is_restarted() -> None:
    gateway, _ = opened(FakeRpc({"identity.sign_in_by_upstream": SESSION}), come_back={"answer": "A", "session": "S"})
    cookies = gateway.get("/login/from/city?code=c", headers=EN).headers.get_list("set-cookie")
    assert ["Max-Age=" in each for each in cookies if each.startswith("onehall_upstream=")] == [True]


@pytest.mark.parametrize("path", ["/app/signed-out", "/account-closed"])
@pytest.mark.parametrize("works", [True, False])
def test_every_sign_out_redirects_through_the_upstream_and_back(path: str, works: bool) -> None:
    gateway, process = opened(FakeRpc({}), sign_out={"address": "/signed-out"} if works else {"outcome": "away"})
    assert "refresh" not in gateway.get(path, headers=EN).headers
    gateway.cookies.set("onehall_upstream", "city.S")
    page = gateway.get(path, headers=EN)
    assert page.headers["refresh"] == "1; url=/signed-out/upstream"
    assert 'href="/signed-out/upstream"' in page.text
    back = gateway.get("/signed-out/upstream").headers["location"]
    assert [call[0] for call in process.asked] == ["sign_out"]
    gateway.cookies.delete("onehall_upstream")
    end = gateway.get(back).headers["location"]
    assert end == (path if works else f"{path}?there=still")
    assert ("govuk-inset-text" in gateway.get(end, headers=EN).text) != works, "the person is warned"
