"""Under a rule, an officer's buttons propose, and the case's page says what has become of the proposal."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts.errors import SIGNATURE, ActionNotAllowed, InvalidInput, NotPermitted
from tests.support.gateway.proposals import ACCEPTED, NUMBER, PAGE, PROPOSAL, STEP, make_file, make_officer

PRESSED = {"_version": "2", "_proposes": "1"}
ENDED = PROPOSAL | {"decision": None, "may_sign": False, "ended": STEP | {"name": "Eva"}}


def test_buttons_say_that_they_propose() -> None:
    _, gateway = make_officer(make_file())
    page = gateway.get(PAGE).text
    for text in ("Propose approval", "Propose refusal", 'name="_proposes"'):
        assert text in page


def test_an_office_without_a_rule_sees_nothing_of_proposals() -> None:
    file = make_file()
    del file["signing"]
    _, gateway = make_officer(file)
    page = gateway.get(PAGE).text
    assert "Propose" not in page
    assert "_proposes" not in page


def test_an_enquiry_keeps_its_other_words_under_a_rule() -> None:
    translate = CATALOGUES["en"].reworded("answer").for_proposal()
    assert translate("action.approve") == "Propose approval"
    assert translate("approval-warning.reason") == "Why do you issue it?"


@pytest.mark.parametrize(
    ("action", "posted"),
    [
        ("approve", {"note": "Why"}),
        ("accept_and_approve", {"note": "Why"}),
        ("refuse", {"refuse.reason": "Why", "sure": "yes"}),
        ("accept_and_refuse", {"accept_and_refuse.reason": "Why", "sure": "yes"}),
    ],
)
def test_each_decision_is_proposed_and_the_next_page_says_so(action: str, posted: dict[str, str]) -> None:
    rpc, gateway = make_officer(make_file(), propose_decision=ACCEPTED, take_next_work=NUMBER)
    response = gateway.post(f"{PAGE}/actions", data=PRESSED | posted | {"next": action})
    assert [call[:3] for call in rpc.of("cases.propose_decision")] == [(NUMBER, action, "Why")]
    assert 'role="status">Proposed ·' in gateway.get(response.headers["location"]).text


def test_other_actions_are_done_at_once() -> None:
    rpc, gateway = make_officer(make_file(), act_on_case=ACCEPTED)
    gateway.post(f"{PAGE}/actions", data=PRESSED | {"action": "accept"})
    assert [call[1] for call in rpc.of("cases.act_on_case")] == ["accept"]


def test_entries_are_saved_before_they_are_proposed() -> None:
    rpc, gateway = make_officer(make_file(), propose_decision=ACCEPTED, save_result_entries=None)
    draft = {"_result": "d", "result.no_subject": "1"}
    gateway.post(f"{PAGE}/actions", data=PRESSED | draft | {"action": "approve"})
    called = [name for name, _, _ in rpc.calls if name.startswith("cases.")]
    assert called == ["cases.save_result_entries", "cases.propose_decision"]


def test_the_questions_before_a_proposal_promise_no_decision() -> None:
    warning = {"pointer": "/confirmed", "rule": "confirm", "value": "period-over"}
    _, gateway = make_officer(make_file(), propose_decision=InvalidInput([warning]))
    question = gateway.post(f"{PAGE}/actions", data=PRESSED | {"action": "approve"}).text
    assert "Confirm and propose" in question
    assert 'name="_proposes"' in question
    refusal = gateway.post(f"{PAGE}/actions", data=PRESSED | {"action": "refuse"}).text
    assert "The applicant learns nothing until the refusal is signed" in refusal
    assert 'name="_proposes"' in refusal


def test_a_page_from_before_the_rule_comes_back_with_its_note_and_the_new_buttons() -> None:
    _, gateway = make_officer(make_file(), act_on_case=NotPermitted("approve", SIGNATURE))
    response = gateway.post(f"{PAGE}/actions", data={"_version": "2", "action": "approve", "note": "Typed"})
    assert response.status_code == 403
    for text in ("now needs a signature", "Propose approval", "Typed"):
        assert text in response.text


def test_an_open_proposal_names_who_is_next_and_can_be_withdrawn() -> None:
    own = PROPOSAL | {"proposed": STEP | {"is_own": True}, "may_sign": False, "may_withdraw": True}
    rpc, gateway = make_officer(make_file(own), withdraw_proposal=None)
    page = gateway.get(PAGE).text
    for text in ("Waits for signature", "You proposed approval", "Next to act: Eva.", 'value="withdraw"'):
        assert text in page
    response = gateway.post(f"{PAGE}/proposal", data={"proposal": "p-1", "does": "withdraw"})
    assert rpc.of("cases.withdraw_proposal") == [(NUMBER, "p-1")]
    assert "Proposal withdrawn" in gateway.get(response.headers["location"]).text


def test_withdrawing_twice_is_no_error() -> None:
    file = make_file(earlier=[ENDED | {"outcome": "withdrawn"}])
    _, gateway = make_officer(file, withdraw_proposal=ActionNotAllowed("withdraw_proposal", "accepted"))
    assert gateway.post(f"{PAGE}/proposal", data={"proposal": "p-1", "does": "withdraw"}).status_code == 303


def test_the_page_says_if_nobody_can_act() -> None:
    _, gateway = make_officer(make_file(PROPOSAL | {"may_sign": False}, eligible=[]))
    assert "A supervisor has to name" in gateway.get(PAGE).text


@pytest.mark.parametrize(
    ("ending", "text"),
    [
        ({"outcome": "returned", "ended": STEP | {"note": "Wrong <sum>"}}, "Wrong &lt;sum&gt;"),
        ({"outcome": "void", "cause": "files-changed", "ended": None}, "a file of the case has changed"),
        ({"outcome": "withdrawn", "note": "Collect it"}, "Collect it</textarea>"),
        ({"outcome": "returned", "action": "refuse", "note": "Too late"}, 'name="refuse.reason" value="Too late"'),
    ],
)
def test_the_officer_reads_why_it_was_not_signed_and_keeps_their_text(ending: dict[str, Any], text: str) -> None:
    _, gateway = make_officer(make_file(earlier=[ENDED | ending]))
    assert text in gateway.get(PAGE).text


def test_a_reopened_case_does_not_begin_with_the_signed_note() -> None:
    _, gateway = make_officer(make_file(earlier=[ENDED | {"outcome": "signed", "note": "Collect it"}]))
    assert "Collect it" not in gateway.get(PAGE).text


def test_whoever_may_act_is_not_called_a_colleague() -> None:
    _, gateway = make_officer(make_file(PROPOSAL, eligible=[None]))
    page = gateway.get(PAGE).text
    assert f'href="{PAGE}/proposal"' in page
    assert "Next to act" not in page
