"""The pages for password reset and account recovery, and the page "this was not me"."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts.errors import InvalidInput, NotFound, SignInTooOld, TooManyAttempts
from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, make_gateway_client, web_session

FORM = {"origin": BASE, "accept": "text/html"}
CODE = "abcd-efgh-jkmn"
WRONG = InvalidInput([{"pointer": "/code", "rule": "code", "value": None}])
KNOWN = {
    "way": "mail",
    "wait_seconds": 86_400,
    "loses_factors": True,
    "codes": ["totp", "recovery"],
    "other": {"way": "sms", "address": "138****5678"},
    "other_sent": True,
}
KINDS = ("email", "passkey", "totp", "recovery", "request", "chat", "letters")
NOTICE = {
    "change": "totp-added",
    "at": "2026-11-24T08:30:00+00:00",
    "stops_only": False,
    "needs_card": False,
    "is_by_card": False,
    "restores_address": False,
    "way_back": "codes",
    "wait_seconds": 0,
}
t = CATALOGUES["zh-Hans"]


def recovering(**answers: Any) -> tuple[GatewayClient, FakeRpc]:
    rpc = FakeRpc({f"identity.{name}": result for name, result in answers.items()})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_recovery", "secret")
    return gateway, rpc


def test_two_proofs_allow_an_immediate_password_reset() -> None:
    answers = {"prove_recovery": KNOWN, "send_other_recovery_code": None, "finish_recovery": "cookie"}
    proved = KNOWN | {"wait_seconds": 0, "remains": []}
    gateway, rpc = recovering(begin_recovery="secret", prove_recovery_further=proved, get_recovery=proved, **answers)
    response = gateway.post("/recover", data={"name": " anna "}, headers=FORM)
    assert response.headers["location"] == "/recover/code"
    assert "HttpOnly" in response.headers["set-cookie"]
    assert gateway.post("/recover/code", data={"code": "123456"}, headers=FORM).headers["location"] == "/recover/proofs"
    gateway.post("/recover/proofs/code", headers=FORM)
    response = gateway.post("/recover/proofs", data={"kind": "sms", "code": "654321"}, headers=FORM)
    assert response.headers["location"] == "/recover/password"
    typed = {"password": " new one ", "again": " new one "}
    assert 'id="password"' in gateway.get("/recover/password").text
    assert gateway.post("/recover/password", data=typed, headers=FORM).headers["location"] == "/recover/done"
    assert rpc.of("identity.begin_recovery") == [("anna", None, "zh-Hans", None)]
    assert rpc.of("identity.finish_recovery") == [("secret", " new one ", None)], "spaces are part of a password"


def test_recovery_keeps_the_next_url_only_if_it_is_local() -> None:
    gateway = make_gateway_client(FakeRpc())
    next_query = "next=%2Foauth%2Fauthorize%3Fclient_id%3Dapp%26state%3Da%252Bb"
    gateway.get(f"/recover?{next_query}")
    assert f'href="/login?{next_query}"' in gateway.get("/recover/done").text
    stranger = make_gateway_client(FakeRpc())
    stranger.get("/recover?next=https%3A%2F%2Fevil.example")
    assert "evil" not in stranger.get("/recover/done").text


def test_no_text_message_is_promised_where_none_is_sent() -> None:
    assert "短信" in recovering()[0].get("/recover/code").text
    rpc = FakeRpc({"identity.begin_recovery": "secret"})
    gateway = make_gateway_client(rpc, sms_templates="")
    gateway.post("/recover", data={"name": "13800000000"}, headers=FORM)
    assert rpc.of("identity.begin_recovery") == [("13800000000", "mail", "zh-Hans", None)]
    page = gateway.get("/recover/code")
    assert (page.status_code, "短信" in page.text) == (200, False)


def test_single_proof_shows_the_waiting_time_and_faster_options() -> None:
    waits = {"ready_at": "2026-11-25T08:30:00+00:00", "way": "mail"}
    gateway, _ = recovering(get_recovery=KNOWN, wait_for_recovery=waits)
    page = gateway.get("/recover/proofs", headers={"accept": "text/html"}).text
    assert all(f'value="{kind}"' in page for kind in ("sms", "totp", "recovery"))
    assert "24" in page
    assert "138****5678" in page
    waiting = gateway.post("/recover/wait", headers=FORM).headers["location"]
    for url in (waiting, f"{waiting}&lang=en"):
        assert "2026" in gateway.get(url).text, "the page survives a reload and a change of language"
    assert gateway.get("/recover/wait").headers["location"] == "/recover"


@pytest.mark.parametrize(
    ("path", "call"),
    [
        ("/recover/code", "prove_recovery"),
        ("/recover/proofs", "prove_recovery_further"),
        ("/recover/proofs/code", "send_other_recovery_code"),
        ("/recover/wait", "wait_for_recovery"),
        ("/recover/password", "finish_recovery"),
    ],
)
def test_expired_recovery_starts_again(path: str, call: str) -> None:
    gateway, _ = recovering(**{call: NotFound("recovery")})
    response = gateway.post(path, data={"code": "1", "kind": "sms"}, headers=FORM)
    assert response.headers["location"] == "/recover?over=1"


def test_validation_error_is_shown_at_its_field() -> None:
    gateway, _ = recovering(
        prove_recovery=WRONG, prove_recovery_further=WRONG, get_recovery=KNOWN, begin_recovery=TooManyAttempts(120)
    )
    assert 'id="code-fault"' in gateway.post("/recover/code", data={"code": "1"}, headers=FORM).text
    page = gateway.post("/recover/proofs", data={"kind": "recovery", "code": "1"}, headers=FORM)
    assert (page.status_code, 'id="code-recovery-fault"' in page.text) == (422, True)
    assert gateway.post("/recover", data={"name": "anna"}, headers=FORM).status_code == 429


@pytest.mark.attack("an email scanner opens a link to object or to rate")
def test_a_link_shows_a_form_and_sets_nothing_by_being_opened() -> None:
    gateway, rpc = recovering(get_recovery_link=None, finish_recovery_by_link="cookie")
    page = gateway.get(f"/recover/link/{CODE}").text
    assert f'value="{CODE}"' in page
    assert not rpc.of("identity.finish_recovery_by_link")
    typed = {"password": "new one", "again": "another", "code": CODE}
    again = gateway.post("/recover/link/password", data=typed, headers=FORM)
    assert (again.status_code, f'value="{CODE}"' in again.text, "new one" in again.text) == (422, True, False)
    done = gateway.post("/recover/link/password", data=typed | {"again": "new one"}, headers=FORM)
    assert done.headers["location"] == "/recover/done"


def test_what_is_not_ones_own_is_ticked_and_stays_ticked_after_a_mistake() -> None:
    at = "2026-11-24T08:30:00+00:00"
    remains = [
        {"id": "phone", "kind": "phone", "name": "138****5678", "at": None, "is_doubtful": True},
        {"id": "mandate 7", "kind": "mandate", "name": "<i>王芳</i>", "at": at},
        *({"id": kind, "kind": kind, "name": "x", "at": at} for kind in KINDS),
    ]
    gateway, rpc = recovering(get_recovery_link={"remains": remains}, finish_recovery_by_link="cookie")
    page = gateway.get(f"/recover/link/{CODE}").text
    assert 'value="phone" checked' in page, "there is a dispute about it"
    assert 'value="mandate 7">' in page
    assert "&lt;i&gt;王芳" in page
    typed = {"password": "new one", "again": "another", "code": CODE, "ended": ["mandate 7"]}
    again = gateway.post("/recover/link/password", data=typed, headers=FORM).text
    assert 'value="mandate 7" checked' in again
    assert 'value="phone">' in again
    gateway.post("/recover/link/password", data=typed | {"again": "new one"}, headers=FORM)
    assert rpc.of("identity.finish_recovery_by_link") == [(CODE, "new one", None, ["mandate 7"])]


@pytest.mark.parametrize("error", [NotFound("recovery"), TooManyAttempts(60)])
def test_invalid_or_rate_limited_link_is_rejected(error: Exception) -> None:
    gateway, _ = recovering(get_recovery_link=error, finish_recovery_by_link=error)
    assert gateway.get(f"/recover/link/{CODE}").status_code in (404, 429)
    typed = {"password": "a", "again": "a", "code": CODE}
    assert gateway.post("/recover/link/password", data=typed, headers=FORM).status_code in (404, 429)


@pytest.mark.attack("an email scanner opens a link to object or to rate")
def test_not_me_needs_a_confirmation_and_not_just_opening_the_link() -> None:
    gateway, rpc = recovering(get_security_notice=NOTICE, refuse_change=NOTICE)
    page = gateway.get(f"/not-me/{CODE}").text
    assert f'value="{CODE}"' in page
    assert gateway.post("/not-me", data={"code": CODE}, headers=FORM).status_code == 200
    assert not rpc.of("identity.refuse_change")
    done = gateway.post("/not-me/confirm", data={"code": CODE}, headers=FORM).headers["location"]
    assert 'href="/recover"' in gateway.get(done).text
    assert rpc.of("identity.refuse_change") == [(CODE,)]


@pytest.mark.parametrize(
    ("facts", "words"),
    [
        ({"wait_seconds": 86_400}, t("not-me.waits", hours=24)),
        ({"way_back": "counter"}, t("not-me.by-counter")),
        ({"way_back": "operator"}, t("not-me.by-operator")),
    ],
)
def test_not_me_says_how_to_get_back_in_before_and_after_the_press(facts: dict[str, Any], words: str) -> None:
    gateway, _ = recovering(get_security_notice=NOTICE | facts, refuse_change=NOTICE | facts)
    assert words in gateway.get(f"/not-me/{CODE}").text
    done = gateway.get(gateway.post("/not-me/confirm", data={"code": CODE}, headers=FORM).headers["location"]).text
    assert words in done
    assert t("not-me.set-now") not in done


@pytest.mark.attack('CSRF on the pages for sign-in, consent or "This was not me"')
def test_cross_site_not_me_is_rejected_as_csrf() -> None:
    gateway, rpc = recovering(refuse_change=NOTICE)
    foreign = {"origin": "https://elsewhere.example"}
    assert gateway.post("/not-me/confirm", data={"code": CODE}, headers=foreign).status_code == 403
    assert not rpc.of("identity.refuse_change")


def test_invalid_not_me_code_returns_404_and_is_rate_limited() -> None:
    gateway, _ = recovering(get_security_notice=NotFound("notice"), refuse_change=TooManyAttempts(60))
    assert gateway.get(f"/not-me/{CODE}").status_code == 404
    assert gateway.post("/not-me/confirm", data={"code": CODE}, headers=FORM).status_code == 429


def test_not_me_from_the_inbox_requires_a_fresh_sign_in() -> None:
    answers = {"get_own_security_notice": NOTICE, "refuse_own_change": NOTICE, "get_web_session": web_session()}
    gateway, rpc = recovering(**answers)
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_session", "b-1")
    assert gateway.get("/account/security/not-me/0f").status_code == 200
    assert gateway.post("/account/security/not-me/0f", headers=FORM).headers["location"].startswith("/not-me/done")
    assert rpc.of("identity.refuse_own_change") == [("b-1", "0f")]
    gateway, _ = recovering(**answers | {"get_own_security_notice": SignInTooOld()})
    gateway.cookies.set("onehall_web", "w-1")
    assert "fresh" in gateway.get("/account/security/not-me/0f", headers={"accept": "text/html"}).headers["location"]


def clerk_at_the_hall(result: Any, *roles: str) -> tuple[GatewayClient, FakeRpc]:
    session = web_session(roles=list(roles)) | {"client": "hall"}
    rpc = FakeRpc({"identity.get_web_session": session, "identity.recover_at_counter": result})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_hall", "h-1")
    return gateway, rpc


def test_a_clerk_hands_over_a_code_and_the_number_is_not_shown_again() -> None:
    gateway, _ = clerk_at_the_hall({"name": "陈*明", "code": CODE}, "clerk")
    page = gateway.post("/hall/recovery", data={"id_number": "11010119900307001X"}, headers=FORM).text
    assert CODE in page
    assert "陈*明" in page
    assert "11010119900307001X" not in page
    gateway, _ = clerk_at_the_hall(NotFound("person"), "clerk")
    refused = gateway.post("/hall/recovery", data={"id_number": "1"}, headers=FORM)
    assert refused.status_code == 404
    assert "/hall/assurance" in refused.text, "the clerk first confirms the card of an account that has none"


def test_counter_recovery_requires_the_clerk_role() -> None:
    gateway, rpc = clerk_at_the_hall({}, "officer")
    assert gateway.get("/hall/recovery", headers=FORM).status_code == 403
    assert gateway.post("/hall/recovery", data={"id_number": "1"}, headers=FORM).status_code == 403
    assert not rpc.of("identity.recover_at_counter")


def test_phone_number_is_changed_with_a_code_sent_to_it() -> None:
    answers = {"get_security": {}, "begin_address_change": "challenge", "finish_address_change": None}
    gateway, rpc = recovering(**answers, get_web_session=web_session())
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_session", "b-1")
    assert gateway.get("/account/security/address/sms").status_code == 200
    page = gateway.post("/account/security/address/sms", data={"address": "13812345678"}, headers=FORM).text
    assert 'value="challenge"' in page
    typed = {"challenge": "challenge", "code": "123456"}
    done = gateway.post("/account/security/address/sms/code", data=typed, headers=FORM)
    assert done.headers["location"] == "/account/security?done=1"
    assert rpc.of("identity.begin_address_change") == [("b-1", "phone", "13812345678")]
    assert gateway.get("/account/security/address/fax").status_code == 404


def test_adding_a_phone_during_sign_in_returns_to_the_authorization_request() -> None:
    answers = {"get_security": {}, "begin_address_change": "challenge", "finish_address_change": None}
    gateway, _ = recovering(**answers, get_web_session=web_session())
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_session", "b-1")
    url = "/account/security/address/sms?next=%2Foauth%2Fauthorize%3Fclient_id%3Dtown"
    for typed in (None, {"address": "13812345678"}, {"challenge": "challenge", "code": "123456"}):
        response = gateway.post(url, data=typed, headers=FORM) if typed else gateway.get(url, headers=FORM)
        if response.status_code == 200:
            (action,) = re.findall(r'action="(/account/security/address/[^"]+)"', response.text)
            url = action.replace("&amp;", "&")
    assert response.headers["location"] == "/oauth/authorize?client_id=town"
