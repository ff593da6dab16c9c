"""Departments' systems and partners have numbers of their own for a case. Each finds it."""

from __future__ import annotations

import secrets
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from services.cases.casework.progress.codes import ProgressKeys
from services.cases.core.external_references import store
from services.cases.core.external_references.domain import MAX_LENGTH, require_reference
from services.cases.core.external_references.store import Reference
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.lists import person_search, queries
from tests.support.cases.transactions import SHIPPED, opened, transaction

NOW = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
TODAY = date(2026, 3, 2)


@pytest.fixture
def number(cases_database):
    """The number of a new case."""
    example = dict(SHIPPED.get("elderly-card").description["example"])
    filing = application_checks.prepare_filing(
        SHIPPED, Actor(secrets.token_hex(8), "web"), Application("elderly-card", example)
    )
    with opened(cases_database, now=NOW) as tx:
        return submission.submit_case(tx, filing)["number"]


def test_a_case_is_found_by_each_of_its_numbers_however_it_is_typed(cases_database, number):
    own, theirs = f"MZ-{secrets.token_hex(6)}", f"贷 {secrets.token_hex(6)}"
    with opened(cases_database) as tx:
        references = [Reference("civil-affairs", own, number), Reference("city-bank", theirs, number)]
        assert store.add(tx.session, references, NOW) == []
        for query in (own, own.replace("-", " ").upper(), f" {theirs}", theirs.replace(" ", "")):
            assert store.find_cases(tx.session, query) == [number]
        assert store.find_cases(tx.session, own[:-1]) == store.find_cases(tx.session, " - ") == []
        assert {each.owner for each in store.list_of(tx.session, [number])} == {"civil-affairs", "city-bank"}


def test_staff_find_a_case_by_its_code_and_its_last_digits(cases_database, number):
    keys = ProgressKeys("k" * 43)
    clerk = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
    officer = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
    stranger = replace(officer, department="market-regulation")
    code = keys.code_of(number, 0)
    with cases_database.transaction() as session:

        def found(actor, query):
            listed = person_search.list_cases_of(transaction(session, actor), "nobody", query, keys)
            return number in [case["number"] for case in listed["items"]]

        for query in (code, code.upper(), number[-4:], number[-9:], f"尾号{number[-5:]}", f"尾號 {number[-4:]}"):
            assert (found(clerk, query), found(officer, query), found(stranger, query)) == (True, True, False), query
        assert not found(clerk, number[-3:])
        searched = queries.list_cases(transaction(session, officer), None, 50, {"q": number[-6:]})
        assert number in [case["number"] for case in searched["items"]]


def test_a_number_stays_with_its_first_case(cases_database, number):
    reference, other = secrets.token_hex(6), secrets.token_hex(6)
    with opened(cases_database) as tx:
        first = Reference("city-bank", reference, number)
        assert store.add(tx.session, [first], NOW) == []
        assert store.add(tx.session, [first, Reference("city-bank", other, number)], NOW) == [first]
        assert store.load(tx.session, "city-bank", [reference, other, "none"]) == {reference: number, other: number}
        assert store.add(tx.session, [Reference("health", reference, number)], NOW) == [], "this is another owner's"


@pytest.mark.parametrize(
    "reference", ["Kredit 2026/17", "330106202603020001", "330106" + "20260301" + "0017", "12345678"]
)
def test_numbers_of_other_systems_are_taken_as_they_are(reference):
    assert require_reference(f" {reference} ", TODAY) == reference


@pytest.mark.bad_input("a partner's reference that belongs to another application, or contains an ID number")
@pytest.mark.parametrize(
    ("reference", "rule"),
    [
        ("", "required"),
        (" - ", "required"),
        (None, "required"),
        (7, "required"),
        ("7" * (MAX_LENGTH + 1), "maxLength"),
        ("a\nb", "characters"),
        ("110101189001010016", "not"),
        ("loan 110101189001010016", "not"),
        ("EB-c01x 00t47", "not"),
    ],
)
def test_an_invalid_reference_is_refused(reference, rule):
    with pytest.raises(InvalidInput) as refused:
        require_reference(reference, TODAY, ["DEU C01X00T47"])
    assert [(each["pointer"], each["rule"]) for each in refused.value.faults] == [("/reference", rule)]
