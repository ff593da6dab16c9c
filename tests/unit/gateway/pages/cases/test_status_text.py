"""The one-sentence status text of a case. Every possible state has one, in every language."""

from __future__ import annotations

from itertools import product
from typing import Any

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.cases.status_text import for_callers, in_words
from services.cases.workflow import states
from tests.support.gateway.fakes import CASE, FILE, HISTORY, ITEM

BUREAU = {"zh-Hans": "民政局", "zh-Hant": "民政局", "en": "Civil Affairs Bureau"}
ASKED = (
    "The Civil Affairs Bureau needs more information from the applicant before it can continue. The applicant must"
    " answer by Monday, 4 January 2027 (that day included). If there is no answer in time, the case ends."
)
DUE = {"state": "running", "on": "2027-01-04", "statutory_on": None, "days_left": None, "is_tentative": False}
say = CATALOGUES["en"]


def stands(*events: str, language: str = "en", details: dict[str, Any] | None = None, **case: Any) -> str:
    entries = [HISTORY[0] | {"sequence": n, "event": event} for n, event in enumerate(("case.submitted", *events), 1)]
    entries[-1] |= {"details": details} if details else {}
    file = FILE | {"item": ITEM | {"department_name": BUREAU}, "case": CASE | case, "history": entries}
    return in_words(file, CATALOGUES[language])


@pytest.mark.parametrize("language", LANGUAGES)
def test_nothing_that_may_become_of_a_case_is_without_its_sentence(language: str) -> None:
    decisions = {states.CLOSED: ("approved", "refused", None)}
    papers = (None, states.AT_HALL, states.UNDER_WAY, states.RECEIVED, states.RESULT_UNDER_WAY, states.RESULT_AT_HALL)
    dues = ("none", "stopped", "running", "due_soon", "overdue", "escalated")
    for status, where, due in product(states.STATUSES, papers, dues):
        for decision in decisions.get(status, (None,)):
            is_dated = due not in ("none", "stopped")
            limit = DUE | {"state": due, "on": "2027-01-04" if is_dated else None}
            said = stands(language=language, status=status, decision=decision, papers=where, due=limit)
            assert said.endswith("." if language == "en" else "。")
            assert "-" not in said.replace("2027-01-04", "")


@pytest.mark.parametrize(
    ("case", "events", "words"),
    [
        (
            {"due": DUE},
            (),
            "The Civil Affairs Bureau is checking your documents. You will hear from us by 4 January 2027.",
        ),
        ({"due": DUE | {"state": "escalated"}}, (), "We are sorry for the delay"),
        ({"due": DUE | {"is_tentative": True}}, (), "You will probably hear from us by 4 January 2027"),
        ({"status": "accepted"}, ("case.accepted",), "has everything it needs"),
        ({"status": "accepted"}, ("case.accepted", "case.corrected"), "has received what you sent"),
        ({"status": "accepted"}, ("case.approved", "case.closed", "case.reopened"), "again after a review"),
        (
            {"status": "accepted", "handled_by": "medical-insurance"},
            (),
            "another department to help with your application: Medical Insurance.",
        ),
        ({"status": "submitted"}, ("case.transferred",), "is now responsible for your application"),
        ({"status": "submitted", "papers": "under-way"}, (), "when your documents arrive"),
        (
            {"status": "correction_requested", "answer_by": "2027-01-04", "due": DUE},
            (),
            "Please answer by Monday, 4 January",
        ),
        ({"status": "lapsed"}, ("case.lapsed",), "we did not get your answer in time"),
        ({"status": "closed", "decision": "approved", "papers": "result-under-way"}, (), "on its way to the hall"),
        ({"status": "closed", "decision": "approved", "delivered_by": "post"}, (), "by post"),
        ({"status": "closed", "decision": "approved"}, ("case.approved", "case.result-revoked"), "no longer valid"),
        ({"status": "closed", "decision": "refused"}, ("case.refused",), "if you disagree"),
    ],
)
def test_the_sentence_says_who_acts_next_and_when(case: dict[str, Any], events: tuple[str, ...], words: str) -> None:
    assert words in stands(*events, **case)


def test_a_pause_says_what_is_waited_for() -> None:
    for reason in states.SUSPENSION_REASONS:
        said = stands("case.suspended", status="suspended", details={"reason": reason})
        assert say(f"pause.{reason}") in said


def test_the_day_that_people_are_told_is_a_working_day() -> None:
    due = DUE | {"on": "2027-01-09", "answer_on": "2027-01-08"}
    assert stands(due=due).endswith("by 8 January 2027.")
    assert stands(due=due | {"state": "overdue"}).startswith("The Civil Affairs Bureau is checking your documents. You")


@pytest.mark.parametrize(
    ("case", "words"),
    [
        ({"due": DUE}, "The Civil Affairs Bureau is checking the documents. You will hear from us by 4 January 2027."),
        (
            {"status": "correction_requested", "answer_by": "2027-01-04"},
            ASKED,
        ),
        ({"status": "closed", "decision": "approved"}, "The application is approved, and the result is ready."),
    ],
)
def test_callers_hear_who_does_what_by_when_and_nothing_about_the_applicant(case: dict[str, Any], words: str) -> None:
    history = [HISTORY[0] | {"note": "He is ill."}]
    file = FILE | {"item": ITEM | {"department_name": BUREAU}, "case": CASE | case, "history": history}
    assert for_callers(file, say) == words


@pytest.mark.parametrize("language", LANGUAGES)
def test_there_is_an_answer_for_callers_in_every_state(language: str) -> None:
    for status in states.STATUSES:
        for decision in ("approved", "refused", None) if status == states.CLOSED else (None,):
            case = CASE | {"status": status, "decision": decision}
            assert for_callers(FILE | {"case": case}, CATALOGUES[language]).endswith("." if language == "en" else "。")


def test_nobody_is_told_to_collect_a_replaced_certificate() -> None:
    file = FILE | {"case": CASE | {"status": "closed", "decision": "approved"}, "result": {"status": "superseded"}}
    assert in_words(file, say) == say("stands.replaced")
