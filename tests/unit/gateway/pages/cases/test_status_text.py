"""The one-sentence status text of a case. Every possible state has one, in every language."""

from __future__ import annotations

from itertools import product
from typing import Any, get_args

import pytest

from chassis.domain.case_outcome import CaseOutcome
from chassis.domain.responses.cases import Outcome
from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.cases.status_text import for_applicant, for_callers
from services.cases.rules.workflow import states
from tests.support.gateway.fakes import CASE, FILE, HISTORY, ITEM, OFFICE

BUREAU = {"zh-Hans": "民政局", "zh-Hant": "民政局", "en": "Civil Affairs Bureau"}
CORRECTION_TEXT = (
    "The Civil Affairs Bureau needs more information from the applicant before it can continue. The applicant must"
    " answer by Monday, 4 January 2027 (that day included). If there is no answer in time, the case ends."
)
DUE = {"state": "running", "on": "2027-01-04", "statutory_on": None, "days_left": None, "is_tentative": False}
EVERY_STATE = [{"status": status} for status in states.OPEN]
EVERY_STATE += [{"status": states.CLOSED, "outcome": outcome.value} for outcome in CaseOutcome]
translate = CATALOGUES["en"]


def status_text_of(*events: str, language: str = "en", details: dict[str, Any] | None = None, **case: Any) -> str:
    entries = [HISTORY[0] | {"sequence": n, "event": event} for n, event in enumerate(("case.submitted", *events), 1)]
    entries[-1] |= {"details": details} if details else {}
    file = FILE | {"item": ITEM | {"department_name": BUREAU}, "case": CASE | case, "history": entries}
    return for_applicant(file, CATALOGUES[language])


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_case_state_has_a_status_text(language: str) -> None:
    paper_locations = (
        None,
        states.AT_HALL,
        states.UNDER_WAY,
        states.RECEIVED,
        states.RESULT_UNDER_WAY,
        states.RESULT_AT_HALL,
    )
    dues = ("none", "stopped", "running", "due_soon", "overdue", "escalated")
    for state, where, due in product(EVERY_STATE, paper_locations, dues):
        is_dated = due not in ("none", "stopped")
        limit = DUE | {"state": due, "on": "2027-01-04" if is_dated else None}
        text = status_text_of(language=language, papers=where, due=limit, **state)
        assert text.endswith("." if language == "en" else "。")
        assert "-" not in text.replace("2027-01-04", "")


@pytest.mark.parametrize(
    ("case", "events", "words"),
    [
        (
            {"due": DUE},
            (),
            "The Civil Affairs Bureau is checking your application. You will hear from us by 4 January 2027.",
        ),
        ({"due": DUE | {"state": "escalated"}}, (), "We are sorry for the delay"),
        ({"due": DUE | {"is_tentative": True}}, (), "You will probably hear from us by 4 January 2027"),
        ({"status": "accepted"}, ("case.accepted",), "has accepted your application"),
        ({"status": "accepted"}, ("case.accepted", "case.corrected"), "has received what you sent"),
        ({"status": "accepted"}, ("case.approved", "case.closed", "case.reopened"), "again after a review"),
        ({"status": "submitted"}, ("case.transferred",), "is now responsible for your application"),
        ({"status": "submitted", "papers": "at-hall"}, (), "Your documents are still at the hall"),
        ({"status": "submitted", "papers": "under-way"}, (), "Your documents are on their way"),
        (
            {"status": "correction_requested", "answer_by": "2027-01-04", "due": DUE},
            (),
            "Please answer by Monday, 4 January",
        ),
        ({"status": "lapsed", "outcome": "lapsed"}, ("case.lapsed",), "we did not get your answer in time"),
        ({"status": "closed", "outcome": "revoked"}, ("case.approved", "case.result-revoked"), "no longer valid"),
        ({"status": "closed", "decision": "refused", "outcome": "refused"}, ("case.refused",), "if you disagree"),
    ],
)
def test_status_text_names_who_acts_next_and_when(case: dict[str, Any], events: tuple[str, ...], words: str) -> None:
    assert words in status_text_of(*events, **case)


def test_status_text_names_the_office_that_helps() -> None:
    offices = FILE["offices"] | {"helping": OFFICE | {"name": {"en": "Medical Insurance"}}}
    file = FILE | {"case": CASE | {"status": "accepted", "handled_by": "medical-insurance"}, "offices": offices}
    assert "help with your application: Medical Insurance." in for_applicant(file, translate)


@pytest.mark.parametrize(
    ("state", "words"), [("posted", "by post."), ("ready", "is ready."), ("under-way", "has been approved.")]
)
def test_status_text_follows_the_paper(state: str, words: str) -> None:
    case = CASE | {"status": "closed", "decision": "approved", "outcome": "approved"}
    file = FILE | {"case": case, "result_paper": {"state": state, "place": None}}
    assert for_applicant(file, translate).endswith(words)


def test_suspension_text_names_the_reason() -> None:
    for reason in states.SUSPENSION_REASONS:
        text = status_text_of("case.suspended", status="suspended", details={"reason": reason})
        assert translate(f"pause.{reason}") in text


def test_announced_deadline_is_a_working_day() -> None:
    due = DUE | {"on": "2027-01-09", "answer_on": "2027-01-08"}
    assert status_text_of(due=due).endswith("by 8 January 2027.")
    assert status_text_of(due=due | {"state": "overdue"}).startswith(
        "The Civil Affairs Bureau is checking your application. You"
    )


@pytest.mark.parametrize(
    ("case", "words"),
    [
        (
            {"due": DUE},
            "The Civil Affairs Bureau is checking the application. You will hear from us by 4 January 2027.",
        ),
        (
            {"status": "correction_requested", "answer_by": "2027-01-04"},
            CORRECTION_TEXT,
        ),
        (
            {"status": "closed", "decision": "approved", "outcome": "approved"},
            "The application is approved. To see the decision, sign in or take your identity card to a counter.",
        ),
    ],
)
def test_callers_hear_who_does_what_by_when_and_nothing_about_the_applicant(case: dict[str, Any], words: str) -> None:
    history = [HISTORY[0] | {"note": "He is ill."}]
    file = FILE | {"item": ITEM | {"department_name": BUREAU}, "case": CASE | case, "history": history}
    assert for_callers(file, translate) == words


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_state_has_a_text_for_callers(language: str) -> None:
    for state in EVERY_STATE:
        text = for_callers(FILE | {"case": CASE | state}, CATALOGUES[language])
        assert text.endswith("." if language == "en" else "。")


def test_every_outcome_has_a_word_for_lists_and_is_in_the_api() -> None:
    assert set(get_args(Outcome)) == set(CaseOutcome)
    assert all(f"{family}.{outcome}" in translate for family in ("status", "done") for outcome in CaseOutcome)


def test_superseded_certificate_is_not_offered_for_collection() -> None:
    file = FILE | {"case": CASE | {"status": "closed", "outcome": "replaced"}}
    assert for_applicant(file, translate) == translate("stands.replaced")


@pytest.mark.parametrize(
    ("status", "unit", "days", "limit"),
    [
        ("suspended", "working", 17, "17 working days"),
        ("accepted", "working", 1, "1 working day"),
        ("suspended", "calendar", 17, "17 days"),
        ("submitted", "calendar", 5, "5 working days"),
    ],
)
def test_the_days_after_a_pause_have_their_unit(status: str, unit: str, days: int, limit: str) -> None:
    due = DUE | {"state": "stopped", "on": None, "days_left": days}
    case = CASE | {"status": status, "awaits_applicant": status != "suspended", "due": due}
    file = FILE | {"item": ITEM | {"day_unit": unit}, "case": case}
    assert for_applicant(file, translate).endswith(f"within {limit}.")
    assert for_callers(file, translate).endswith(f"within {limit}.")


def test_an_item_without_a_unit_counts_working_days() -> None:
    due = DUE | {"state": "stopped", "on": None, "days_left": 17}
    item = {name: value for name, value in ITEM.items() if name != "day_unit"}
    file = FILE | {"item": item, "case": CASE | {"status": "suspended", "due": due}}
    assert for_callers(file, translate).endswith("within 17 working days.")
