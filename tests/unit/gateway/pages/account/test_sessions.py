"""The page with a person's sessions and apps, and the names that it gives to browsers."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.http.user_agent import name_of
from onehall.contracts.errors import SessionEnded
from tests.support.gateway.fakes import FakeRpc, GatewayClient, make_gateway_client, web_session

THIS = {
    "id": "sid-1",
    "is_this": True,
    "browser": "Firefox, Windows",
    "signed_in_at": "2026-11-24T01:00:00Z",
    "seen_at": "2026-11-24T02:00:00Z",
}
OTHER = THIS | {"id": "sid-2", "is_this": False, "browser": None}
APP = {
    "client": "rp<1>",
    "name": "A <shop>",
    "since": "2026-11-01T01:00:00Z",
    "scopes": ["profile"],
    "roles": [],
    "may_let_act": True,
    "is_lasting": True,
}
PAGE, END = "/account/sessions", "/account/sessions/end"
SAME_ORIGIN = {"Sec-Fetch-Site": "same-origin", "Accept-Language": "en"}


def client_with(**answers: Any) -> tuple[FakeRpc, GatewayClient]:
    known = {
        "identity.list_sessions": {"sessions": [THIS, OTHER], "apps": [APP]},
        "identity.get_app": lambda _, client: {"app": APP if client == APP["client"] else None, "mandates": []},
    }
    ends = {f"identity.{name}": None for name in ("end_session", "end_other_sessions", "end_app")}
    rpc = FakeRpc({"identity.get_web_session": web_session(), **known, **ends, **answers})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_session", "s-1")
    return rpc, gateway


def test_page_lists_sessions_and_who_may_access_what() -> None:
    rpc, gateway = client_with()
    page = gateway.get(PAGE, headers={"Accept-Language": "en"})
    assert page.status_code == 200
    assert "Firefox on Windows" in page.text
    assert "This browser" in page.text
    assert "Unknown browser" in page.text
    assert "A &lt;shop&gt;" in page.text
    assert "read your name" in page.text
    assert "s-1" not in page.text, "the page does not show the session's secret"
    assert rpc.of("identity.list_sessions") == [("s-1",)]


@pytest.mark.parametrize(
    ("posted", "call", "arguments"),
    [
        ({"what": "session", "id": "sid-2"}, "end_session", ("s-1", "sid-2")),
        ({"what": "others"}, "end_other_sessions", ("s-1",)),
        ({"what": "app", "id": "rp<1>"}, "end_app", ("s-1", "rp<1>")),
    ],
)
def test_ending_a_session_or_app_needs_confirmation(
    posted: dict[str, str], call: str, arguments: tuple[str, ...]
) -> None:
    rpc, gateway = client_with()
    confirmation = gateway.post(END, data=posted, headers=SAME_ORIGIN)
    assert confirmation.status_code == 200
    assert 'name="sure" value="yes"' in confirmation.text
    assert not rpc.of(f"identity.{call}")
    done = gateway.post(END, data=posted | {"sure": "yes"}, headers=SAME_ORIGIN)
    assert (done.status_code, done.headers["location"]) == (303, f"{PAGE}?told={posted['what']}")
    assert rpc.of(f"identity.{call}") == [arguments]


@pytest.mark.parametrize(("scope", "is_said"), [("cases:report", True), ("cases", False)])
def test_removing_a_reporting_sites_access_says_that_listed_cases_still_get_updates(scope: str, is_said: bool) -> None:
    app = APP | {"scopes": ["openid", scope]}
    _, gateway = client_with(**{"identity.get_app": {"app": app, "mandates": []}})
    confirmation = gateway.post(END, data={"what": "app", "id": "rp<1>"}, headers=SAME_ORIGIN)
    assert confirmation.status_code == 200
    assert ("already listed still get updates" in confirmation.text) is is_said


GIVEN = {
    "id": "m-1",
    "kind": "authorisation",
    "name": "<Wang>",
    "item": "residence-permit",
    "number": None,
    "status": "live",
    "is_certain": True,
}


@pytest.mark.attack("a mandate that was given through a client outlives that client's access")
def test_revoking_an_app_also_ends_the_selected_mandates() -> None:
    app = APP | {"scopes": ["cases"], "roles": ["officer"], "may_let_act": True}
    given = [GIVEN, GIVEN | {"id": "m-2", "name": "Li", "is_certain": False}]
    known = {
        "identity.list_sessions": {"sessions": [THIS], "apps": [app]},
        "identity.get_app": {"app": app, "mandates": given},
        "identity.end_app_and_mandates": None,
        "cases.get_names": {"items": {GIVEN["item"]: {"en": "Residence permit"}}},
    }
    rpc, gateway = client_with(**known)
    page = gateway.get(PAGE, headers={"Accept-Language": "en"}).text
    assert "decide your department" in page
    posted = {"what": "app", "id": "rp<1>"}
    confirmation = gateway.post(END, data=posted, headers=SAME_ORIGIN).text
    assert "&lt;Wang&gt;" in confirmation
    assert "Residence permit" in confirmation
    # what was surely given with the app is ticked
    assert re.findall(r'value="(m-.)"( checked)?', confirmation) == [("m-1", " checked"), ("m-2", "")]
    gateway.post(END, data=posted | {"sure": "yes", "mandate": ["m-1"]}, headers=SAME_ORIGIN)
    assert rpc.of("identity.end_app_and_mandates") == [("s-1", "rp<1>", ["m-1"])]
    assert not rpc.of("identity.end_app")


@pytest.mark.parametrize(
    "posted",
    [{}, {"what": "all"}, {"what": "session", "id": "sid-9"}, {"what": "session", "id": "sid-1"}, {"what": "app"}],
)
def test_invalid_target_redirects_without_confirmation(posted: dict[str, str]) -> None:
    _, gateway = client_with()
    response = gateway.post(END, data=posted, headers=SAME_ORIGIN)
    assert (response.status_code, response.headers["location"]) == (303, PAGE)


@pytest.mark.attack("somebody else ends a person's sessions, or revokes their apps")
def test_cross_site_post_is_rejected_as_csrf() -> None:
    rpc, gateway = client_with()
    posted = {"what": "others", "sure": "yes"}
    assert gateway.post(END, data=posted, headers={"Sec-Fetch-Site": "cross-site"}).status_code == 403
    assert not rpc.of("identity.end_other_sessions")


def test_ended_session_redirects_to_sign_in_and_back() -> None:
    _, gateway = client_with(**{"identity.list_sessions": SessionEnded()})
    response = gateway.get(PAGE)
    assert response.status_code == 303
    assert "next=%2Faccount%2Fsessions" in response.headers["location"]


def test_sign_in_passes_on_the_browser_name() -> None:
    session = {"session": "s-2", "subject": "sub-1", "max_age": 60}
    rpc, gateway = client_with(**{"identity.sign_in": session, "identity.answer_second_factor": session})
    gateway.cookies.set("onehall_pending", "p-1")
    headers = SAME_ORIGIN | {"User-Agent": GALAXY}
    gateway.post("/login", data={"username": "anna", "password": "x"}, headers=headers)
    gateway.post("/login/second", data={"kind": "totp", "code": "123456"}, headers=headers)
    calls = [*rpc.of("identity.sign_in"), *rpc.of("identity.answer_second_factor")]
    assert len(calls) == 2
    assert all("Samsung Internet, Android" in arguments for arguments in calls)


CHROME = "Mozilla/5.0 ({}) AppleWebKit/537.36 (KHTML, like Gecko) {}Safari/537.36"
SAFARI = "Mozilla/5.0 ({}) AppleWebKit/605.1.15 (KHTML, like Gecko) {}"
WINDOWS = "Windows NT 10.0; Win64; x64"
GALAXY = CHROME.format("Linux; Android 15; SM-S931B", "SamsungBrowser/28.0 Chrome/130.0.0.0 Mobile ")
WECHAT = SAFARI.format("iPhone; CPU iPhone OS 18_6 like Mac OS X", "Mobile/15E148 MicroMessenger/8.0.60(0x18003c2d)")


@pytest.mark.parametrize(
    ("user_agent", "name"),
    [
        (f"Mozilla/5.0 ({WINDOWS}; rv:140.0) Gecko/20100101 Firefox/140.0", "Firefox, Windows"),
        (CHROME.format(WINDOWS, "Chrome/140.0.0.0 "), "Chrome, Windows"),
        (CHROME.format(WINDOWS, "Chrome/140.0.0.0 ") + " Edg/140.0.0.0", "Edge, Windows"),
        (CHROME.format("Phone; OpenHarmony 5.0", "ArkWeb/4.1 Mobile HuaweiBrowser/5.1 "), "Huawei Browser, HarmonyOS"),
        (CHROME.format("X11; CrOS x86_64 14541.0.0", "Chrome/140.0.0.0 "), "Chrome, ChromeOS"),
        (GALAXY, "Samsung Internet, Android"),
        (WECHAT, "WeChat, iPhone"),
        (SAFARI.format("Macintosh; Intel Mac OS X 10_15_7", "Version/18.6 Safari/605.1.15"), "Safari, macOS"),
        ("curl/8.5.0", None),
        ("", None),
        (None, None),
        ("<script>Firefox</script>", None),
    ],
)
def test_browser_name_is_parsed_from_the_user_agent(user_agent: str | None, name: str | None) -> None:
    assert name_of(user_agent) == name
