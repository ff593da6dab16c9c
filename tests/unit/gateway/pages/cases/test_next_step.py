"""A page names the one thing that a person should do next. Things that other people wait for come first, and nobody is
asked for anything unnecessary."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.cases.next_step import NextStep, Shown, next_step
from tests.support.gateway.fakes import CASE, FILE, HISTORY, ITEM, NAME, PLACE

CERTIFICATE = {"code": "permit", "name": NAME, "form": "certificate", "electronic": True}
PAPER = {"code": "card", "name": NAME, "electronic": False}
GRANTED = {"status": "closed", "decision": "approved", "outcome": "approved"}
MISSING = [{"code": "card", "is_handed_in": False, "is_seen": False, "name": "Lease", "is_missing": True}]
SENT = {
    "is_in_vain": False,
    "is_outdated": False,
    "code": "permit",
    "name": "Permit",
    "source": "Police",
    "status": "provided",
    "may": ["use"],
}
OFFERED = SENT | {"status": "wanted", "may": ["consent"]}


def found(
    case: dict[str, Any] | None = None,
    evidence: list[dict[str, Any]] | None = None,
    documents: list[dict[str, Any]] | None = None,
    *,
    can_rate: bool = False,
    **file: Any,
) -> NextStep | None:
    item = ITEM | {"result": CERTIFICATE, "documents": [PAPER]}
    whole = FILE | {"item": item, "case": CASE | (case or {})} | file
    return next_step(Shown(whole, evidence or [], documents or [], can_rate=can_rate, translate=CATALOGUES["en"]))


@pytest.mark.parametrize(
    ("situation", "to"),
    [
        ({"actions": ["correct", "withdraw"], "evidence": [SENT], "documents": MISSING}, "/correct"),
        ({"actions": ["supply"]}, "/correct"),
        ({"evidence": [OFFERED, SENT | {"code": "birth"}], "documents": MISSING}, "#evidence-birth"),
        ({"documents": MISSING, "evidence": [OFFERED]}, "#documents"),
        ({"evidence": [OFFERED]}, "#evidence-permit"),
        ({"case": GRANTED, "result": {"form": "certificate", "decision": "approved"}, "can_rate": True}, "/result"),
        ({"case": GRANTED | {"delivered_by": "download"}, "can_rate": True}, "/rating"),
    ],
)
def test_next_step_follows_the_priority_order(situation: dict[str, Any], to: str) -> None:
    step = found(**situation)
    assert step is not None
    assert step.to == to


@pytest.mark.parametrize(
    ("status", "outstanding", "evidence", "to", "words"),
    [
        ("asked", [], [], "/correct", "next.fetched"),
        ("provided", [], [SENT], "#evidence-permit", "next.look"),
        ("not-found", ["card"], [], "/correct", "next.asked"),
    ],
)
def test_next_step_of_a_correction_depends_on_the_fetched_evidence(
    status: str, outstanding: list[str], evidence: list[dict[str, Any]], to: str, words: str
) -> None:
    asked = {"event": "case.correction-requested", "details": {"missing": [{"document": "card"}]}}
    there = [{"document": "card", "status": status}]
    file = {"actions": ["correct"], "history": [HISTORY[0] | asked], "outstanding": outstanding}
    case = CASE | {"answer_by": "2026-11-20"}
    whole = FILE | {"item": ITEM | {"documents": [PAPER]}, "case": case, "evidence": there} | file
    step = next_step(Shown(whole, evidence, [], can_rate=False, translate=CATALOGUES["en"]))
    assert step is not None
    expected = CATALOGUES["en"](words, source="Police", name="Permit")
    assert (step.to, step.text) == (to, expected)


@pytest.mark.parametrize(
    "situation",
    [
        {},
        {"case": {"status": "accepted"}, "documents": MISSING},
        {"case": GRANTED | {"delivered_by": "post"}},
    ],
)
def test_there_may_be_nothing_to_do(situation: dict[str, Any]) -> None:
    assert found(**situation) is None


def test_non_electronic_document_must_be_brought_to_the_counter() -> None:
    asked = HISTORY[0] | {"event": "case.correction-requested", "details": {"missing": [{"document": "card"}]}}
    step = found({"answer_by": "2027-01-04"}, actions=["correct"], history=[asked])
    assert step is not None
    assert step.also == "Bring the originals to the counter: Residence permit."


def test_paper_result_shows_where_to_collect_it() -> None:
    step = found(GRANTED, result=None, result_paper={"state": "ready", "place": PLACE})
    assert step is not None
    assert (step.place, step.button) == (PLACE, "")


@pytest.mark.parametrize(
    ("state", "words"),
    [("to-send", "yet to be sent to East hall"), ("under-way", "on its way"), ("to-post", "by post")],
)
def test_nobody_is_sent_to_a_hall_that_does_not_have_the_paper(state: str, words: str) -> None:
    step = found(GRANTED, result_paper={"state": state, "place": PLACE})
    assert step is not None
    assert words in step.text
    assert step.place is None


@pytest.mark.parametrize("outcome", ["cancelled", "revoked", "expired"])
def test_a_licence_that_has_ended_is_not_ready_for_collection(outcome: str) -> None:
    assert found(GRANTED | {"outcome": outcome}, result={"form": "certificate", "decision": "approved"}) is None


def test_a_licence_that_ends_soon_is_renewed_from_its_case() -> None:
    renewal = {"item": "renewal", "number": "OH-1-1", "valid_until": "2027-03-01"}
    step = found(GRANTED, result={"form": "certificate", "decision": "approved", "renewal": renewal})
    assert step is not None
    assert step.is_renewal
    assert "1 March 2027" in step.text


def test_a_visit_lists_the_originals_that_the_service_names() -> None:
    item = ITEM | {"steps": [{"code": "visit", "name": NAME, "in_person": True}]}
    documents = [{"code": code, "name": code, "is_required": True, "files": []} for code in ("deed", "declared")]
    step = found(documents=documents, item=item, steps={"current": "visit", "is_awaited": True}, to_bring=["deed"])
    assert step is not None
    assert step.things == [CATALOGUES["en"]("in-person.identity"), "deed"]
