"""The pages on which an officer asks for an opinion, and on which it is given."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from tests.support.gateway.fakes import CASE, FILE, FakeRpc, GatewayClient, make_gateway_client, web_session

translate = CATALOGUES["en"]
PAGE = "/cases/OH-1"
FORM_DATA = {
    "case": CASE,
    "colleagues": [{"subject": "sub-3", "name": "Eve"}],
    "departments": ["market-regulation"],
    "until": "2026-12-31",
}
OPINION_REQUEST = {
    "id": "o-1",
    "question": "Is there a <licence>?",
    "until": "2026-12-31",
    "asked_at": "2026-11-01T02:03:04Z",
    "asked_by": None,
    "asked_from": "civil-affairs",
    "is_own": False,
    "department": "market-regulation",
    "officer": None,
    "is_for_me": False,
    "outcome": None,
    "answer": None,
    "ended_at": None,
    "ended_by": None,
    "may_give": True,
    "may_end": False,
}


def officer(answers: dict[str, Any], **opinion: Any) -> tuple[FakeRpc, GatewayClient]:
    rpc = FakeRpc(
        {
            "cases.get_case_file": FILE | {"actions": [], "opinions": [OPINION_REQUEST | opinion]},
            "cases.get_asking_for_opinion": FORM_DATA,
            "cases.ask_for_opinion": "o-1",
            "cases.give_opinion": None,
            "cases.end_opinion": None,
            "identity.get_web_session": web_session(roles=["officer"], department="market-regulation"),
        }
        | answers
    )
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("outcome", [None, "given", "missed", "ended"])
def test_case_page_shows_the_outcome_of_a_consultation_in_every_language(language: str, outcome: str | None) -> None:
    answered = {"answer": "There is <none>.", "ended_at": OPINION_REQUEST["asked_at"]} if outcome == "given" else {}
    _, gateway = officer({}, outcome=outcome, may_give=outcome is None, **answered)
    page = gateway.get(PAGE, headers={"Accept-Language": language}).text
    assert "Is there a &lt;licence&gt;?" in page
    assert ("There is &lt;none&gt;." in page) == (outcome == "given")
    assert ('name="answer"' in page) == (outcome is None)


def test_a_question_goes_to_the_one_who_was_chosen() -> None:
    rpc, gateway = officer({})
    form = gateway.get(f"{PAGE}/opinions").text
    assert 'value="market-regulation"' in form
    assert 'value="2026-12-31"' in form
    response = gateway.post(f"{PAGE}/opinions", data={"to": "sub-3", "question": "So?", "until": "2026-12-30"})
    assert (response.status_code, response.headers["location"]) == (303, f"{PAGE}#opinions")
    assert rpc.of("cases.ask_for_opinion") == [("OH-1", "sub-3", "So?", "2026-12-30", "张三")]


def test_a_wrong_question_is_shown_again_with_what_was_typed() -> None:
    wrong = InvalidInput([{"pointer": "/until", "rule": "future", "value": True}])
    _, gateway = officer({"cases.ask_for_opinion": wrong})
    response = gateway.post(f"{PAGE}/opinions", data={"to": "sub-3", "question": "So?", "until": "2020-01-01"})
    assert response.status_code == 422
    assert 'id="until-fault"' in response.text
    assert ">So?</textarea>" in response.text
    assert 'value="sub-3" selected' in response.text


def test_an_answer_that_comes_too_late_is_not_lost() -> None:
    _, gateway = officer({"cases.give_opinion": ActionNotAllowed("give_opinion", "ended")})
    response = gateway.post(f"{PAGE}/opinions/o-1", data={"answer": "There is none.", "does": "give"})
    assert response.status_code == 409
    assert "There is none." in response.text


def test_empty_answer_shows_an_error_at_its_field() -> None:
    wrong = InvalidInput([{"pointer": "/answer", "rule": "required", "value": True}])
    _, gateway = officer({"cases.give_opinion": wrong})
    response = gateway.post(f"{PAGE}/opinions/o-1", data={"answer": "", "does": "give"})
    assert response.status_code == 422
    assert 'id="answer-o-1-fault"' in response.text


def test_a_question_is_taken_back_by_one_press() -> None:
    rpc, gateway = officer({}, may_end=True)
    gateway.post(f"{PAGE}/opinions/o-1", data={"does": "end"})
    assert rpc.of("cases.end_opinion") == [("OH-1", "o-1")]
    assert not rpc.of("cases.give_opinion")
