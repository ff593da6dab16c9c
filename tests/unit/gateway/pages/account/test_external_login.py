"""Pages for signing in and out with an external identity provider. The process that calls the provider is a fake."""

from __future__ import annotations

import re

import pytest

from onehall.contracts.errors import SessionEnded, SignInRefused
from tests.support.gateway.external_login import ARRIVED, ASKED, EN, FORM, REQUEST, SESSION, STATE, opened
from tests.support.gateway.fakes import BASE, FakeRpc, web_session


def test_provider_link_is_shown_beside_the_password_form() -> None:
    gateway, _ = opened(FakeRpc({"identity.answer_authorization": ASKED | {"needs_fresh": True}}))
    page = gateway.get(f"/login?next={REQUEST}", headers=EN).text
    assert f'href="/login/with/city?fresh=true&amp;next={REQUEST}"' in page
    assert "Sign in with the province" in page
    assert 'name="password"' in page


def test_no_provider_link_without_an_upstream() -> None:
    gateway, process = opened(FakeRpc({"identity.answer_authorization": {"page": "login", "redirect_uri": BASE}}))
    assert "/login/with/" not in gateway.get(f"/login?next={REQUEST}", headers=EN).text
    assert process.asked == []


@pytest.mark.parametrize("outcome", ["away", "slow", "unreadable", "refuses-us", "wrong-token"])
def test_provider_error_shows_a_message_instead_of_a_server_error(outcome: str) -> None:
    rpc = FakeRpc({"identity.answer_authorization": ASKED | {"needs_fresh": False}})
    gateway, _ = opened(rpc, leave={"outcome": outcome})
    back = gateway.get(f"/login/with/city?next={REQUEST}", headers=EN)
    page = gateway.get(back.headers["location"], headers=EN)
    assert (back.status_code, page.status_code) == (303, 200)
    assert "You can’t sign in with the province now" in page.text


def test_callback_signs_in_the_browser_that_started_the_login() -> None:
    rpc = FakeRpc({"identity.sign_in_by_upstream": SESSION})
    gateway, process = opened(rpc, come_back={"answer": "A", "session": "S"})
    assert gateway.get("/login/with/city?next=/cases", headers=EN).headers["location"] == "https://login.example/auth"
    back = gateway.get(f"/login/from/city?code=c&state={STATE}", headers=EN)
    assert back.headers["location"] == "/cases"
    assert process.asked[-1][2]["is_known"]
    assert rpc.of("identity.sign_in_by_upstream")[0][:5] == ("A", "web", "/cases", True, False)


def test_callback_in_another_browser_restarts_the_login_and_needs_confirmation() -> None:
    rpc = FakeRpc({"identity.sign_in_by_upstream": SESSION})
    gateway, process = opened(rpc, come_back={"outcome": "elsewhere"})
    callback = f"/login/from/city?code=c&state={STATE}"
    assert gateway.get(callback, headers=EN).headers["location"] == "https://login.example/auth"
    assert not process.asked[0][2]["is_known"]
    process.answers["come_back"] = {"answer": "A", "session": None}
    gateway.get(callback, headers=EN)
    assert rpc.of("identity.sign_in_by_upstream")[0][3] is False


@pytest.mark.parametrize(
    ("session", "location"),
    [(SESSION, "/cases"), ({"arrival": "a", "max_age": 10}, "/login/arrived?next=%2Fcases")],
    ids=["known person", "new person"],
)
def test_a_callback_that_is_opened_twice_leads_to_the_same_page(session: dict[str, object], location: str) -> None:
    rpc = FakeRpc({"identity.sign_in_by_upstream": session})
    gateway, process = opened(rpc, come_back={"answer": "A"})
    gateway.get("/login/with/city?next=/cases")
    callback = f"/login/from/city?code=c&state={STATE}"
    assert gateway.get(callback).headers["location"] == location
    process.answers["come_back"] = {"outcome": "elsewhere"}
    assert [gateway.get(callback).headers["location"] for _ in range(2)] == [location, location]
    assert len(rpc.of("identity.sign_in_by_upstream")) == 1


def test_a_callback_whose_first_response_was_lost_gets_a_new_code_without_a_question() -> None:
    rpc = FakeRpc({"identity.sign_in_by_upstream": SESSION})
    gateway, process = opened(rpc, come_back={"outcome": "again"})
    gateway.get("/login/with/city?next=/cases")
    process.answers["leave"] = {"address": "https://login.example/auth", "state": "6" * 64}
    assert gateway.get(f"/login/from/city?code=c&state={STATE}").headers["location"] == "https://login.example/auth"
    process.answers["come_back"] = {"answer": "A"}
    assert gateway.get(f"/login/from/city?code=d&state={'6' * 64}").headers["location"] == "/cases"
    assert rpc.of("identity.sign_in_by_upstream")[0][3] is True


def test_a_browser_that_loses_every_response_is_not_sent_to_the_provider_forever() -> None:
    gateway, process = opened(FakeRpc({}), come_back={"outcome": "again"})
    gateway.get("/login/with/city?next=/cases")
    process.answers["leave"] = {"address": "https://login.example/auth", "state": "6" * 64}
    gateway.get(f"/login/from/city?code=c&state={STATE}")
    assert gateway.get(f"/login/from/city?code=d&state={'6' * 64}").headers["location"] == "/cases"


def test_head_request_does_not_call_the_provider() -> None:
    gateway, process = opened(FakeRpc({}))
    for path in ("/login/with/city", f"/login/from/city?code=c&state={STATE}", "/signed-out/upstream"):
        assert gateway.request("HEAD", path).status_code == 200
    assert process.asked == []


@pytest.mark.parametrize("why", ["new", "asked", "known", "counter", "nameless"])
def test_one_page_shows_who_it_is_and_one_button(why: str) -> None:
    gateway, _ = opened(FakeRpc({"identity.get_arrival": ARRIVED | {"why": why}}))
    for language in ("en", "zh-Hans", "zh-Hant"):
        page = gateway.get("/login/arrived", headers={"Accept-Language": language}).text
        assert "王*明" in page
        main = page.partition("<main")[2].partition("</main>")[0]
        assert len(re.findall(r'class="govuk-button"', main)) == 1


def test_confirming_redirects_to_next_even_when_submitted_twice() -> None:
    rpc = FakeRpc({"identity.accept_arrival": SESSION | {"next": "/cases", "needs_phone": False}})
    gateway, _ = opened(rpc)
    assert gateway.post("/login/arrived?next=/cases", headers=FORM).headers["location"] == "/cases"
    rpc.answers["identity.accept_arrival"] = SessionEnded()
    assert gateway.post("/login/arrived?next=/cases", headers=FORM).headers["location"] == "/cases"
    rpc.answers["identity.accept_arrival"] = SESSION | {"next": "/cases", "needs_phone": True}
    offered = gateway.post("/login/arrived?next=/cases", headers=FORM).headers["location"]
    page = gateway.get(offered, headers=EN).text
    assert 'href="/cases"' in page
    assert 'href="/account/security/address/sms?next=%2Fcases"' in page, "who adds the number comes there, too"


def test_rejected_provider_response_redirects_to_the_sign_in_page() -> None:
    rpc = FakeRpc({"identity.sign_in_by_upstream": SignInRefused(), "identity.answer_authorization": ASKED})
    gateway, _ = opened(rpc, come_back={"answer": "A"})
    back = gateway.get("/login/from/city?ticketId=t", headers=EN)
    page = gateway.get(back.headers["location"], headers=EN).text
    assert "the province did not confirm your sign-in" in page
    assert 'href="/login/with/city?' in page, "the person can try again"


def test_callback_from_a_disabled_provider_shows_a_message() -> None:
    gateway, _ = opened(FakeRpc({"identity.answer_authorization": ASKED}), come_back={"outcome": "closed"})
    back = gateway.get("/login/from/town?code=c", headers=EN)
    assert "no longer offered" in gateway.get(back.headers["location"], headers=EN).text


def test_expired_confirmation_still_redirects_to_the_authorization_request() -> None:
    gateway, _ = opened(FakeRpc({"identity.get_arrival": SessionEnded()}))
    late = gateway.get(f"/login/arrived?next={REQUEST}", headers=EN)
    assert late.headers["location"] == "/oauth/authorize?client_id=web"


def test_refused_confirmation_shows_the_reason() -> None:
    refused = {"refused": "needs-password", "next": "/cases", "needs_phone": False, "upstream": "city"}
    gateway, _ = opened(FakeRpc({"identity.accept_arrival": refused, "identity.answer_authorization": ASKED}))
    back = gateway.post("/login/arrived?next=/cases", headers=FORM)
    assert "sign in with the password" in gateway.get(back.headers["location"], headers=EN).text


@pytest.mark.parametrize(
    ("path", "method"), [("/login/arrived", "accept_arrival"), ("/account/security/upstream", "connect_arrival")]
)
def test_confirmation_applies_only_to_the_identity_that_was_shown(path: str, method: str) -> None:
    accepted = {f"identity.{method}": SESSION | {"next": "/cases"}}
    rpc = FakeRpc({"identity.get_web_session": web_session(), "identity.get_arrival": ARRIVED} | accepted)
    gateway, _ = opened(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_session", "s-1")
    gateway.cookies.set("onehall_arrival", "first")
    page = gateway.get(path, headers=EN).text
    assert "王*明" in page
    seen = {"seen": re.findall(r'name="seen" value="(\w+)"', page)[0]}
    gateway.cookies.set("onehall_arrival", "somebody else, who came back in another tab")
    assert gateway.post(path, data=seen, headers=FORM).headers["location"] == path, "the page is shown again"
    assert rpc.of(f"identity.{method}") == []
    gateway.cookies.set("onehall_arrival", "first")
    assert gateway.post(path, data=seen, headers=FORM).headers["location"] == "/cases"


def test_sign_out_is_local_first_and_then_at_the_provider() -> None:
    gateway, process = opened(FakeRpc({"identity.sign_out": None}), sign_out={"address": "https://login.example/out"})
    gateway.cookies.set("onehall_upstream", "city.S")
    assert gateway.post("/logout", headers=FORM).headers["location"] == "/signed-out"
    page = gateway.get("/signed-out", headers=EN)
    assert page.headers["refresh"] == "1; url=/signed-out/upstream"
    assert 'href="/signed-out/upstream"' in page.text
    assert gateway.get("/signed-out/upstream").headers["location"] == "https://login.example/out"
    assert process.asked == [("sign_out", ("city", "S", f"{BASE}/signed-out"), {})]
