"""The kiosk's own pages: signing in by phone number, what they hide from other people, and that no link leads away from
the kiosk."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.pages.kiosk.start import CHOICES
from onehall.contracts.errors import InvalidInput, NotFound, SessionEnded, SignInRefused, TooManyAttempts
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.fakes import CASE, FILE, NAME, OFFICE, FakeRpc, GatewayClient
from tests.support.gateway.kiosk import NUMBER, OWN, PAGE, signed_in

NEXT = "/kiosk/cases"
SIGN_IN, CODE = "/kiosk/sign-in", "/kiosk/sign-in/code"
ROW = CASE | OWN | {"result": None}
WAITING = {
    "kind": "correct",
    "item": "residence-permit",
    "item_name": NAME,
    "number": NUMBER,
    "on": None,
    "missing": [],
}


def signing_in(**answers: Any) -> tuple[FakeRpc, GatewayClient]:
    """Begin to sign in at the kiosk by typing a phone number. Return the RPC object and the kiosk's client."""
    known = {"begin_kiosk_sign_in": "challenge"} | answers
    rpc, gateway = at(None, {f"identity.{name}": result for name, result in known.items()})
    sent = gateway.post(SIGN_IN, data={"phone": "138 1234 5678", "next": NEXT}, headers=PAGE)
    assert sent.headers["location"] == CODE
    return rpc, gateway


def test_phone_otp_and_id_suffix_sign_in_and_redirect_to_next() -> None:
    rpc, gateway = signing_in(answer_kiosk_sign_in={"session": "k-1"})
    page = gateway.get(CODE, headers=PAGE).text
    assert "138****5678" in page
    assert "12345678" not in page + str(gateway.cookies)
    response = gateway.post(CODE, data={"code": "123456", "secret": "12002X"}, headers=PAGE)
    assert response.headers["location"] == NEXT
    assert gateway.cookies["onehall_kiosk"] == "k-1"
    assert "onehall_kiosk_code" not in gateway.cookies
    assert rpc.of("identity.begin_kiosk_sign_in") == [("138 1234 5678", "en")]
    assert rpc.of("identity.answer_kiosk_sign_in") == [("challenge", "123456", "12002X", None)]


def test_after_a_correct_code_only_the_id_suffix_is_asked_again() -> None:
    rpc, gateway = signing_in(answer_kiosk_sign_in={"pending": "waits"}, finish_kiosk_sign_in={"session": "k-1"})
    again = gateway.post(CODE, data={"code": "123456", "secret": "1"}, headers=PAGE)
    assert again.status_code == 422
    assert 'id="secret-fault"' in again.text
    assert 'name="code"' not in again.text
    assert gateway.post(CODE, data={"secret": "12002X"}, headers=PAGE).headers["location"] == NEXT
    assert rpc.of("identity.finish_kiosk_sign_in") == [("waits", "12002X", None)]


@pytest.mark.parametrize(
    ("answer", "expected"),
    [
        (SignInRefused(), "The code is wrong or has expired"),
        (SessionEnded(), "took too long"),
        (TooManyAttempts(60), "you cannot sign in this way for a while"),
        ({"second_factor": True}, "second sign-in step"),
    ],
)
def test_each_sign_in_error_has_a_message(answer: Any, expected: str) -> None:
    _, gateway = signing_in(answer_kiosk_sign_in=answer)
    page = gateway.post(CODE, data={"code": "123456", "secret": "12002X"}, headers=PAGE)
    assert page.status_code == 422
    assert expected in page.text
    assert "12002X" not in page.text


@pytest.mark.parametrize(
    ("error", "status"),
    [(InvalidInput([{"pointer": "/phone", "rule": "format", "value": None}]), 422), (TooManyAttempts(700), 429)],
)
def test_failure_to_send_a_code_is_shown_at_the_phone_field(error: Exception, status: int) -> None:
    _, gateway = at(None, {"identity.begin_kiosk_sign_in": error})
    page = gateway.post(SIGN_IN, data={"phone": "123", "next": NEXT}, headers=PAGE)
    assert page.status_code == status
    assert 'id="phone-fault"' in page.text
    assert f'name="next" value="{NEXT}"' in page.text


@pytest.mark.parametrize(
    "next_page", ["https://elsewhere.example/", "//elsewhere.example", "/login/start", "/kiosk/../work"]
)
def test_a_sign_in_leads_to_pages_of_the_kiosk_only(next_page: str) -> None:
    page = at(None, {})[1].get(SIGN_IN, params={"next": next_page}, headers=PAGE).text
    assert next_page not in page
    assert 'name="next" value="/kiosk/"' in page


def test_code_page_redirects_back_without_a_pending_sign_in() -> None:
    _, gateway = at(None, {})
    assert gateway.get(CODE, headers=PAGE).headers["location"] == SIGN_IN
    assert gateway.post(CODE, data={"code": "1"}, headers=PAGE).headers["location"] == SIGN_IN


def test_home_page_has_four_choices_and_makes_no_rpc() -> None:
    rpc, gateway = at(None, {})
    page = gateway.get("/kiosk/", headers=PAGE).text
    tiles = re.findall(r'class="oh-choice[^"]*" href="([^"]+)"', page)
    assert tiles == [f"/kiosk/{choice}" for choice in (*CHOICES, "halls")]
    assert rpc.calls == []


def test_progress_needs_no_sign_in_and_shows_no_whole_number() -> None:
    progress = CASE | {"number": NUMBER, "department_name": OFFICE["name"], "missing": [], "history": []}
    _, gateway = at(None, {"cases.get_progress": progress})
    assert 'data-keypad="code"' in gateway.get("/kiosk/progress", headers=PAGE).text
    page = gateway.post("/kiosk/progress", data={"number": NUMBER, "code": "abcd-efgh-jkmn"}, headers=PAGE)
    assert page.status_code == 200
    assert "2026**********0030" in page.text
    _, gateway = at(None, {"cases.get_progress": NotFound("case")})
    page = gateway.post("/kiosk/progress", data={"number": NUMBER, "code": "abcd-efgh-jkmn"}, headers=PAGE)
    assert (page.status_code, 'id="code-fault"' in page.text) == (404, True)


def test_names_and_numbers_are_masked_and_no_link_leaves_the_kiosk() -> None:
    states = {
        "waiting": [WAITING],
        "under_way": {"items": [ROW], "has_more": False},
        "done": {
            "items": [ROW | {"status": "closed", "decision": "approved", "outcome": "approved"}],
            "has_more": False,
        },
    }
    _, gateway = signed_in(**{"cases.list_by_state": states})
    for path in ("/kiosk/", "/kiosk/cases", f"/kiosk/cases/{NUMBER}", "/kiosk/idle", "/kiosk/nothing"):
        page = gateway.get(path, headers=PAGE).text
        words = re.sub(r"<[^>]*>", " ", page)
        assert "张三" not in words, path
        assert NUMBER not in words, path
        # an icon's `href` names its drawing, and leads nowhere
        links = re.findall(r'(?<!<use )(?:href|action)="([^"]+)"', page.partition("<body")[2])
        assert links
        assert [link for link in links if not link.startswith(("/kiosk/", "#", "?"))] == [], path


def test_the_name_of_who_helps_is_masked_too() -> None:
    helper = {"id": "agent-1", "kind": "helps", "name": "陈小明", "item": None, "number": None}
    applied = FILE["history"][0] | {"actor": "agent", "agent": "agent-1"}
    session = session_of("kiosk") | {"family": [helper]}
    file = FILE | {"case": CASE | OWN, "history": [applied]}
    _, gateway = signed_in(**{"identity.get_web_session": session, "cases.get_case_file": file})
    page = gateway.get(f"/kiosk/cases/{NUMBER}", headers=PAGE).text
    assert ("陈*明" in page, "陈小明" in page) == (True, False)


def test_case_page_shows_the_next_step() -> None:
    correction = FILE["history"][0] | {"sequence": 2, "event": "case.correction-requested", "note": "A newer photo"}
    file = FILE | {"case": CASE | OWN | {"status": "correction_requested"}, "actions": ["correct"]}
    _, gateway = signed_in(**{"cases.get_case_file": file | {"history": [*FILE["history"], correction]}})
    page = gateway.get(f"/kiosk/cases/{NUMBER}", headers=PAGE).text
    assert f'class="govuk-button" href="/kiosk/cases/{NUMBER}/correct"' in page
    assert "A newer photo" in page


def test_a_refusal_after_a_reopening_can_be_printed() -> None:
    closed = ROW | {"status": "closed"}
    refused, approved = closed | {"outcome": "refused"}, closed | {"number": "OH-2", "outcome": "approved"}
    revoked = closed | {"number": "OH-3", "decision": "approved", "outcome": "revoked"}
    certificate = {"name": NAME, "named": "张三", "issued_on": "2026-11-01"}
    certificates = [
        certificate | {"case": refused["number"], "status": "revoked"},
        certificate | {"case": approved["number"], "status": "valid"},
    ]
    _, gateway = signed_in(
        **{
            "cases.list_certificates": {"items": certificates, "next": None, "to_fetch": []},
            "cases.list_cases": {"items": [refused, approved, revoked], "next": None},
        }
    )
    page = gateway.get("/kiosk/print", headers=PAGE).text
    offered = re.findall(r'action="/kiosk/print/results/([^"]+)"', page)
    assert sorted(offered) == sorted([refused["number"], approved["number"]]), "each result is offered once"
