"""A reviewer or a signer reads a proposal on one page, and acts with one press."""

from __future__ import annotations

from typing import Any, get_args

import pytest

from chassis.domain.responses.proposals import Cause
from gateway.i18n import CATALOGUES, LANGUAGES
from onehall.contracts.approval_warnings import DEEMED_RENEWED, NO_SUBJECT, PERIOD_OVER
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from tests.support.gateway.proposals import DECISION, NUMBER, PAGE, PROPOSAL, STEP, make_file, make_officer
from tests.support.gateway.results import REFUSED

URL = f"{PAGE}/proposal"


def read(**proposal: Any) -> str:
    _, gateway = make_officer(make_file(PROPOSAL | proposal))
    return gateway.get(URL).text


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_signer_reads_all_that_is_issued_and_the_opinions(language: str) -> None:
    decision = DECISION | {
        "valid_months": 12,
        "photo": "photo-1",
        "file": {"id": "file-1", "name": "plan.pdf"},
        "note": "Bring <your> card",
        "warnings": [PERIOD_OVER, NO_SUBJECT],
        "confirmed_reason": "Seen on site",
    }
    reviewed = STEP | {"name": "Rui", "note": "Sum checked"}
    rpc, gateway = make_officer(make_file(PROPOSAL | {"decision": decision, "reviewed": reviewed}))
    page = gateway.get(f"{URL}?lang={language}").text
    translate = CATALOGUES[language]
    for text in ("张晓兰", translate.day("2027-11-24"), "/documents/photo-1/pages/1", "/documents/file-1"):
        assert text in page
    for text in ("Bring &lt;your&gt; card", "Seen on site", "Rui", "Sum checked", 'value="sign"', 'value="send-back"'):
        assert text in page
    assert translate("approval-warning.period-over") in page
    assert translate("grounds.warning.no-subject") in page
    assert translate("signing-desk.months", months=12) in page
    assert [name for name, _, _ in rpc.calls if name.startswith("cases.")] == ["cases.get_case_file"]


def test_a_refusal_shows_its_reason_once_and_its_button_says_that_it_refuses() -> None:
    decision = DECISION | {"result": REFUSED, "note": REFUSED["reason"], "warnings": [DEEMED_RENEWED]}
    page = read(action="refuse", decision=decision)
    assert page.count(REFUSED["reason"]) == 1
    assert "Sign the refusal" in page
    assert DEEMED_RENEWED not in page


@pytest.mark.parametrize(
    ("proposal", "buttons"),
    [
        ({"waits_for": "reviewer", "may_pass": True, "may_sign": False}, ["pass", "send-back"]),
        ({"may_sign": False}, []),
        ({"may_sign": False, "may_withdraw": True}, ["withdraw"]),
        ({"decision": None}, ["send-back"]),
    ],
)
def test_the_page_offers_only_what_the_reader_may_do(proposal: dict[str, Any], buttons: list[str]) -> None:
    page = read(**proposal)
    assert [does for does in ("pass", "sign", "send-back", "withdraw") if f'value="{does}"' in page] == buttons


@pytest.mark.parametrize(
    ("does", "method", "outcome"),
    [("pass", "pass_proposal", "passed"), ("sign", "sign_proposal", "signed"), ("send-back", "return_proposal", None)],
)
def test_one_press_acts_on_what_was_read_and_leads_to_the_list(does: str, method: str, outcome: str | None) -> None:
    rpc, gateway = make_officer(**{method: outcome and {"number": NUMBER, "outcome": outcome, "cause": None}})
    response = gateway.post(URL, data={"proposal": "p-1", "does": does, "opinion": "Mine"})
    assert [call[:3] for call in rpc.of(f"cases.{method}")] == [(NUMBER, "p-1", "Mine")]
    assert response.headers["location"] == f"/work?shown=to-confirm&did={does}&before={NUMBER}"


def test_sending_back_asks_for_the_opinion() -> None:
    refused = InvalidInput([{"pointer": "/note", "rule": "required", "value": True}])
    _, gateway = make_officer(make_file(PROPOSAL), return_proposal=refused)
    response = gateway.post(URL, data={"proposal": "p-1", "does": "send-back"})
    assert response.status_code == 422
    assert "Write what the officer should change" in response.text


@pytest.mark.parametrize("cause", get_args(Cause))
def test_a_void_proposal_is_not_reported_as_signed(cause: str) -> None:
    _, gateway = make_officer(make_file(), sign_proposal={"number": NUMBER, "outcome": "void", "cause": cause})
    response = gateway.post(URL, data={"proposal": "p-1", "does": "sign"})
    assert response.status_code == 409
    assert f"Nothing was issued: {CATALOGUES['en'](f'proposal-cause.{cause}')}" in response.text


@pytest.mark.parametrize(
    ("error", "now_open", "status"),
    [
        (ActionNotAllowed("sign_proposal", "accepted"), PROPOSAL | {"id": "p-2"}, 409),
        (ActionNotAllowed("sign_proposal", "accepted"), None, 409),
        (NotPermitted("sign_proposal"), PROPOSAL | {"may_sign": False}, 403),
    ],
)
def test_a_late_press_says_that_nothing_was_done_and_keeps_the_opinion(
    error: Exception, now_open: dict[str, Any] | None, status: int
) -> None:
    _, gateway = make_officer(make_file(now_open), sign_proposal=error)
    response = gateway.post(URL, data={"proposal": "p-1", "does": "sign", "opinion": "My words"})
    assert response.status_code == status
    assert "Nothing was done" in response.text
    assert "My words" in response.text


def test_the_link_of_an_old_notification_leads_to_the_case() -> None:
    _, gateway = make_officer(make_file())
    assert gateway.get(URL).headers["location"] == PAGE
