"""Four-eyes principle on the pages: an officer who would take something back from an applicant asks a colleague, who
confirms it."""

from __future__ import annotations

from typing import Any

import pytest

from chassis.domain.text_placeholders import UNREADABLE
from gateway.i18n import CATALOGUES, LANGUAGES
from onehall.contracts.errors import SECOND_OFFICER, ActionNotAllowed, CaseChanged, NotPermitted
from tests.support.gateway.fakes import (
    CASE,
    FILE,
    FakeRpc,
    GatewayClient,
    bearer,
    listed,
    make_gateway_client,
    web_session,
)

ENGLISH = {"Accept-Language": "en"}
translate = CATALOGUES["en"]
PAGE = "/cases/OH-1"
CLOSED = CASE | {"status": "closed", "decision": "approved", "outcome": "approved", "sequence": 4}
REQUEST = {
    "id": "r-1",
    "act": "reopen",
    "reason": None,
    "note": "The <wrong> person.",
    "asked_at": "2026-11-01T02:03:04Z",
    "is_own": False,
    "asked_by": "Dan",
    "may_confirm": True,
}


def officer(needed_for: tuple[str, ...] = ("reopen",), **request: Any) -> tuple[FakeRpc, GatewayClient]:
    shared = {"needed_for": list(needed_for), "request": REQUEST | request if request else None}
    file = FILE | {"case": CLOSED, "actions": ["deliver"], "assigned": "nobody", "second_officer": shared}
    refused = {
        name: NotPermitted(act, SECOND_OFFICER)
        for name, act in (
            ("cases.act_on_case", "reopen"),
            ("cases.revoke_result", "revoke"),
            ("cases.record_declaration_check", "untrue"),
        )
    }
    rpc = FakeRpc(
        {
            "cases.get_case_file": file,
            "cases.ask_second_officer": {"id": "r-1"},
            "cases.confirm_for_colleague": None,
            "cases.end_second_officer_request": None,
            "rating.list_encounters": listed(),
            "identity.get_web_session": web_session(roles=["officer"], department="civil-affairs"),
        }
        | refused
    )
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


def test_confirmation_page_states_that_a_colleague_must_confirm() -> None:
    rpc, gateway = officer()
    assert 'value="reopen"' in gateway.get(PAGE, headers=ENGLISH).text
    page = gateway.post(f"{PAGE}/actions", data={"action": "reopen", "_version": "4"}, headers=ENGLISH).text
    assert translate("second-officer.needed") in page
    assert translate("second-officer.ask") in page
    assert not rpc.of("cases.act_on_case")


@pytest.mark.parametrize(
    ("address", "posted", "asked"),
    [
        (
            "actions",
            {"action": "reopen", "reopen.reason": "wrong", "_version": "4"},
            ("OH-1", "reopen", None, "wrong", [4], "张三"),
        ),
        ("result/revocation", {"reason": "error", "note": "wrong"}, ("OH-1", "revoke", "error", "wrong", None, "张三")),
        (
            "declarations/check",
            {"outcome": "untrue", "check_note": "wrong"},
            ("OH-1", "untrue", None, "wrong", None, "张三"),
        ),
    ],
)
def test_what_needs_two_officers_becomes_a_request(address: str, posted: dict[str, str], asked: tuple[Any]) -> None:
    rpc, gateway = officer()
    response = gateway.post(f"{PAGE}/{address}", data=posted | {"sure": "yes"})
    assert (response.status_code, response.headers["location"]) == (303, f"{PAGE}#second-officer")
    assert rpc.of("cases.ask_second_officer") == [asked]


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize(
    ("act", "reason", "ends"),
    [
        ("reopen", None, "refusal.ends-reopen"),
        ("revoke", "error", "sure.revoke-ends"),
        ("untrue", None, "sure.untrue-ends"),
    ],
)
def test_a_colleague_reads_who_asks_why_and_what_ends(act: str, reason: str | None, ends: str, language: str) -> None:
    _, gateway = officer(act=act, reason=reason)
    page, words = gateway.get(PAGE, headers={"Accept-Language": language}).text, CATALOGUES[language]
    for text in (words("second-officer.asks", name="Dan"), words(ends), "The &lt;wrong&gt; person."):
        assert text in page
    assert words(f"second-officer.confirm-{act}") in page
    assert 'name="action" value="reopen"' not in page


def test_one_press_confirms_or_declines() -> None:
    rpc, gateway = officer(is_own=False)
    posted = {"request": "r-1", "_version": "4"}
    assert gateway.post(f"{PAGE}/second-officer", data=posted | {"does": "confirm"}).status_code == 303
    assert rpc.of("cases.confirm_for_colleague") == [("OH-1", "r-1", [4])]
    assert gateway.post(f"{PAGE}/second-officer", data=posted | {"does": "end"}).status_code == 303
    assert rpc.of("cases.end_second_officer_request") == [("OH-1", "r-1")]


def test_a_request_with_an_unreadable_reason_can_only_be_declined() -> None:
    _, gateway = officer(is_own=False, may_confirm=False, note=UNREADABLE)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert translate("second-officer.unreadable") in page
    assert ('value="end"' in page, 'value="confirm"' in page) == (True, False)


def test_the_asker_can_only_withdraw() -> None:
    _, gateway = officer(is_own=True, may_confirm=False)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert translate("second-officer.withdraw") in page
    assert 'value="confirm"' not in page


@pytest.mark.parametrize(
    ("error", "status"), [(CaseChanged("OH-1", 5), 412), (ActionNotAllowed("confirm_taking_back", "closed"), 409)]
)
def test_late_confirmation_shows_a_conflict(error: Exception, status: int) -> None:
    rpc, gateway = officer(is_own=False)
    rpc.answers["cases.confirm_for_colleague"] = error
    posted = {"request": "r-1", "_version": "4", "does": "confirm"}
    response = gateway.post(f"{PAGE}/second-officer", data=posted, headers=ENGLISH)
    assert response.status_code == status
    assert translate("case.changed-meanwhile") in response.text


def test_api_returns_403_naming_the_need_for_a_second_officer() -> None:
    _, gateway = officer()
    response = gateway.post(
        "/api/v1/cases/OH-1/actions", json={"action": "reopen", "note": "x"}, headers=ENGLISH | bearer()
    )
    assert (response.status_code, response.json()["type"]) == (403, "urn:onehall:problem:not-permitted")
    assert (response.json()["needs"], response.json()["detail"]) == (
        SECOND_OFFICER,
        translate("problem.second-officer"),
    )


@pytest.mark.parametrize("is_own", [True, False])
def test_page_says_that_a_signer_must_confirm(is_own: bool) -> None:
    _, gateway = officer(needs_signer=True, may_confirm=False, is_own=is_own)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert translate("second-officer.signer") in page
    assert translate("second-officer.alone") not in page
    assert 'value="confirm"' not in page
