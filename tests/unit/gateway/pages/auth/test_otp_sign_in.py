"""The pages for signing in with a one-time code (OTP) instead of a password."""

from __future__ import annotations

from typing import Any

import pytest

from onehall.contracts.errors import InvalidInput, SignInRefused, TooManyAttempts
from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, make_gateway_client

FORM = {"origin": BASE, "accept": "text/html"}
TARGET = "/oauth/authorize?client_id=app"
NEXT = "next=%2Foauth%2Fauthorize%3Fclient_id%3Dapp"
BUTTON = 'formaction="/login/code'
LOGIN = {"page": "login", "redirect_uri": "https://rp.example/callback"}


def signing_in(**answers: Any) -> tuple[GatewayClient, FakeRpc]:
    known = {"answer_authorization": LOGIN, "begin_code_sign_in": "challenge"}
    rpc = FakeRpc({f"identity.{name}": result for name, result in (known | answers).items()})
    return make_gateway_client(rpc), rpc


def test_otp_and_knowledge_factor_complete_the_sign_in() -> None:
    proved = {"pending": "waits", "max_age": 600}
    gateway, rpc = signing_in(prove_code_sign_in=proved, answer_second_factor={"session": "browser", "max_age": 60})
    sent = gateway.post(f"/login/code?{NEXT}", data={"username": " 13812345678 ", "password": "typed"}, headers=FORM)
    assert sent.headers["location"] == f"/login/code?{NEXT}"
    assert "13812345678" not in str(sent.headers), "no address contains the phone number"
    assert 'id="code"' in gateway.get(sent.headers["location"]).text
    proof = gateway.post(f"/login/code/check?{NEXT}", data={"code": "123456"}, headers=FORM)
    assert proof.headers["location"] == f"/login/second?{NEXT}"
    done = gateway.post(f"/login/second?{NEXT}", data={"kind": "known", "code": "12345X"}, headers=FORM)
    assert done.headers["location"] == TARGET
    assert rpc.of("identity.begin_code_sign_in") == [("13812345678", "zh-Hans", None)]
    assert rpc.of("identity.prove_code_sign_in") == [("challenge", "123456", "web", TARGET)]
    assert rpc.of("identity.answer_second_factor") == [("waits", "known", "12345X", None, None, None)]


def test_second_factor_is_required_after_the_knowledge_factor() -> None:
    gateway, _ = signing_in(answer_second_factor={"pending": "waits", "max_age": 500})
    response = gateway.post(f"/login/second?{NEXT}", data={"kind": "known", "code": "12345X"}, headers=FORM)
    assert response.headers["location"] == f"/login/second?{NEXT}"


def test_wrong_code_shows_an_error_at_its_field() -> None:
    gateway, _ = signing_in(prove_code_sign_in=SignInRefused())
    response = gateway.post("/login/code/check", data={"code": "1"}, headers=FORM)
    assert response.status_code == 401
    assert 'id="code-fault"' in response.text


@pytest.mark.parametrize(
    ("error", "status"),
    [(InvalidInput([{"pointer": "/username", "rule": "required", "value": None}]), 422), (TooManyAttempts(700), 429)],
)
def test_failure_to_send_a_code_is_shown_on_the_sign_in_page(error: Exception, status: int) -> None:
    gateway, _ = signing_in(begin_code_sign_in=error)
    response = gateway.post("/login/code", data={"username": ""}, headers=FORM)
    assert response.status_code == status
    assert 'id="password"' in response.text
    assert 'href="#username"' in response.text


def test_code_pages_redirect_back_without_a_pending_challenge() -> None:
    gateway, _ = signing_in()
    assert gateway.get(f"/login/code?{NEXT}").headers["location"] == f"/login?{NEXT}"
    assert gateway.get(f"/login/code/check?{NEXT}", headers=FORM).headers["location"] == f"/login/code?{NEXT}"


@pytest.mark.parametrize(
    ("query", "is_offered"),
    [("client_id=web", True), ("client_id=web&prompt=login", False), ("client_id=hall", False)],
)
def test_otp_sign_in_is_offered_only_where_it_can_be_used(query: str, is_offered: bool) -> None:
    gateway, _ = signing_in()
    page = gateway.get("/login", params={"next": f"/oauth/authorize?{query}"}).text
    assert (BUTTON in page) is is_offered


def test_otp_sign_in_is_not_offered_without_sms() -> None:
    gateway = make_gateway_client(FakeRpc({}), sms_templates="")
    assert BUTTON not in gateway.get("/login").text
