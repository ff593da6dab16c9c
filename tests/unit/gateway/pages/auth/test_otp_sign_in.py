"""The pages for signing in with a one-time code (OTP) instead of a password."""

from __future__ import annotations

from typing import Any

import pytest

from contracts.errors import InvalidInput, SignInRefused, TooManyAttempts
from tests.support.gateway.fakes import BASE, Door, FakeRpc, make_door

FORM = {"origin": BASE, "accept": "text/html"}
TARGET = "/oauth/authorize?client_id=app"
NEXT = "next=%2Foauth%2Fauthorize%3Fclient_id%3Dapp"
BUTTON = 'formaction="/login/code'
LOGIN = {"page": "login", "redirect_uri": "https://rp.example/callback"}


def signing_in(**answers: Any) -> tuple[Door, FakeRpc]:
    known = {"answer_authorization": LOGIN, "begin_code_sign_in": "challenge"}
    rpc = FakeRpc({f"identity.{name}": answer for name, answer in (known | answers).items()})
    return make_door(rpc), rpc


def test_a_code_and_what_one_knows_lead_on() -> None:
    proved = {"pending": "waits", "max_age": 600}
    door, rpc = signing_in(prove_code_sign_in=proved, answer_second_factor={"session": "browser", "max_age": 60})
    sent = door.post(f"/login/code?{NEXT}", data={"username": " 13812345678 ", "password": "typed"}, headers=FORM)
    assert sent.headers["location"] == f"/login/code?{NEXT}"
    assert "13812345678" not in str(sent.headers), "no address contains the phone number"
    assert 'id="code"' in door.get(sent.headers["location"]).text
    proof = door.post(f"/login/code/check?{NEXT}", data={"code": "123456"}, headers=FORM)
    assert proof.headers["location"] == f"/login/second?{NEXT}"
    done = door.post(f"/login/second?{NEXT}", data={"kind": "known", "code": "12345X"}, headers=FORM)
    assert done.headers["location"] == TARGET
    assert rpc.of("identity.begin_code_sign_in") == [("13812345678", "zh-Hans", None)]
    assert rpc.of("identity.prove_code_sign_in") == [("challenge", "123456", "web", TARGET)]
    assert rpc.of("identity.answer_second_factor") == [("waits", "known", "12345X", None, None, None)]


def test_a_second_factor_is_asked_after_what_one_knows() -> None:
    door, _ = signing_in(answer_second_factor={"pending": "waits", "max_age": 500})
    answered = door.post(f"/login/second?{NEXT}", data={"kind": "known", "code": "12345X"}, headers=FORM)
    assert answered.headers["location"] == f"/login/second?{NEXT}"


def test_a_wrong_code_is_said_at_its_field() -> None:
    door, _ = signing_in(prove_code_sign_in=SignInRefused())
    response = door.post("/login/code/check", data={"code": "1"}, headers=FORM)
    assert response.status_code == 401
    assert 'id="code-fault"' in response.text


@pytest.mark.parametrize(
    ("error", "status"),
    [(InvalidInput([{"pointer": "/username", "rule": "required", "value": None}]), 422), (TooManyAttempts(700), 429)],
)
def test_what_keeps_a_code_from_being_sent_is_said_on_the_page_of_the_name(error: Exception, status: int) -> None:
    door, _ = signing_in(begin_code_sign_in=error)
    response = door.post("/login/code", data={"username": ""}, headers=FORM)
    assert response.status_code == status
    assert 'id="password"' in response.text
    assert 'href="#username"' in response.text


def test_without_a_code_under_way_one_is_where_it_begins() -> None:
    door, _ = signing_in()
    assert door.get(f"/login/code?{NEXT}").headers["location"] == f"/login?{NEXT}"
    assert door.get(f"/login/code/check?{NEXT}").headers["location"] == f"/login/code?{NEXT}"


@pytest.mark.parametrize(
    ("query", "is_offered"),
    [("client_id=web", True), ("client_id=web&prompt=login", False), ("client_id=hall", False)],
)
def test_it_is_offered_where_it_can_be_used(query: str, is_offered: bool) -> None:
    door, _ = signing_in()
    page = door.get("/login", params={"next": f"/oauth/authorize?{query}"}).text
    assert (BUTTON in page) is is_offered


def test_where_no_text_message_is_sent_no_code_is_promised() -> None:
    door = make_door(FakeRpc({}), sms_templates="")
    assert BUTTON not in door.get("/login").text
