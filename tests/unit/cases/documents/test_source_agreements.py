"""Which organisations outside government may answer, and what: valid agreements, their fields, and the scope of their
clients."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from onehall.contracts.evidence import ANSWER_SCOPE
from services.cases.documents.evidence import source_answers
from services.cases.documents.evidence_sources.agreements import (
    Agreement,
    Known,
    Terms,
    allowing,
    require_terms,
)

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
DAY = timedelta(days=1)
TERMS = Terms({"birth": ("name", "date")}, ("registration",), NOW - DAY, NOW + DAY)
AGREEMENT = Agreement("1", "hospital", "R 1", TERMS)
KNOWN = Known({"birth": {"name", "date", "weight"}}, {"registration"}, {"civil-affairs"})
API_CLIENT = Actor(subject="p", client="p", organisation="hospital", scopes=(ANSWER_SCOPE,))


def test_agreement_allows_its_kind_and_item_and_only_its_fields() -> None:
    allowed = allowing([AGREEMENT], "birth", "registration", NOW)
    assert allowed is not None
    assert allowed.narrow({"name": "a", "weight": "3 kg", "date": "b"}) == {"name": "a", "date": "b"}


@pytest.mark.parametrize(
    ("agreement", "kind", "item", "now"),
    [
        (AGREEMENT, "death", "registration", NOW),
        (AGREEMENT, "birth", "pension", NOW),
        (AGREEMENT, "birth", "registration", NOW - 2 * DAY),
        (AGREEMENT, "birth", "registration", NOW + DAY),
        (replace(AGREEMENT, ended_at=NOW - DAY), "birth", "registration", NOW),
    ],
)
def test_nothing_else_is_allowed(agreement: Agreement, kind: str, item: str, now: datetime) -> None:
    assert allowing([agreement], kind, item, now) is None


def test_longest_lasting_agreement_applies() -> None:
    longer = Agreement("2", "hospital", "R 2", Terms({"birth": None}, ("*",), NOW, NOW + 5 * DAY))
    allowed = allowing([AGREEMENT, longer], "birth", "registration", NOW)
    assert allowed is not None
    assert (allowed.agreement, allowed.fields) == ("2", None)


@pytest.mark.parametrize(
    ("source", "reference", "terms", "pointer"),
    [
        ("civil-affairs", "R", TERMS, "/source"),
        ("Hospital.", "R", TERMS, "/source"),
        ("hospital", "", TERMS, "/reference"),
        ("hospital", "R", replace(TERMS, documents={}), "/document"),
        ("hospital", "R", replace(TERMS, documents={"unknown": None}), "/document"),
        ("hospital", "R", replace(TERMS, documents={"birth": ("blood",)}), "/document/birth"),
        ("hospital", "R", replace(TERMS, items=()), "/item"),
        ("hospital", "R", replace(TERMS, items=("unknown",)), "/item"),
        ("hospital", "R", replace(TERMS, ends_at=NOW), "/until"),
        ("hospital", "R", replace(TERMS, starts_at=NOW + 2 * DAY), "/until"),
    ],
)
def test_invalid_terms_are_rejected_with_a_pointer(source: str, reference: str, terms: Terms, pointer: str) -> None:
    with pytest.raises(InvalidInput) as raised:
        require_terms(source, reference, terms, KNOWN, NOW)
    assert [error["pointer"] for error in raised.value.faults] == [pointer]


def test_valid_terms_pass() -> None:
    require_terms("hospital", "R", TERMS, KNOWN, NOW)


@pytest.mark.parametrize(
    "actor",
    [
        replace(API_CLIENT, scopes=("events", "cases")),
        replace(API_CLIENT, organisation=None),
        replace(API_CLIENT, organisation=None, department="civil-affairs"),
        replace(API_CLIENT, act="somebody"),
    ],
)
def test_only_its_own_client_with_the_scope_answers(actor: Actor) -> None:
    assert source_answers.source_of(actor) != ("organisation", "hospital")
    assert source_answers.source_of(API_CLIENT) == ("organisation", "hospital")


@pytest.mark.parametrize(("scope", "source"), [("cases", True), ("evidence:answer", True), ("events", False)])
def test_department_client_can_answer_with_either_scope(scope: str, source: bool) -> None:
    client = replace(API_CLIENT, organisation=None, department="civil-affairs", scopes=(scope,))
    assert source_answers.source_of(client) == (("department", "civil-affairs") if source else None)
