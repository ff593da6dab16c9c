"""A partner names the people for whom it files. It learns nothing about them, and cannot try out names."""

from __future__ import annotations

import secrets

import pytest
from sqlalchemy import text

from onehall.contracts.actors import FILE_SCOPE, Actor
from onehall.contracts.errors import InvalidInput, NotPermitted, TooManyAttempts
from services.identity.core.audit_log.queries import list_entries
from services.identity.core.rate_limits.domain import PARTNER_PERSON
from services.identity.people.person_search.commands import find_applicants
from services.identity.people.persons import counter_registration
from services.identity.people.persons.partner_applicant_accounts import get_applicant_match, identify_for_partner
from tests.support.factories.id_numbers import new_id_number

NAME = "陈秀英"


@pytest.fixture
def bank():
    name = f"bank-{secrets.token_hex(4)}"
    return Actor(f"org-{name}", f"org-{name}", organisation=name, scopes=(FILE_SCOPE,))


@pytest.fixture
def clerk(driver):
    hall = f"hall-{secrets.token_hex(4)}"
    return Actor(driver.register(roles=("clerk",)).subject, "hall", "hall", roles=("clerk",), hall=hall)


def accesses_to(driver, subject):
    with driver.database.transaction() as session:
        tx = driver.tx(session, Actor(subject, "web"))
        listed = list_entries(tx, None, number=None, cursor=None, limit=None)["items"]
    return [(entry["role"], entry["what"], entry["detail"]) for entry in listed]


def test_the_response_does_not_reveal_whether_there_was_an_account(driver, bank, clerk):
    known, new = new_id_number(), new_id_number()
    counter_registration.register_at_counter(driver.as_call(clerk), known, NAME)
    found = [identify_for_partner(driver.as_call(bank), number, NAME) for number in (known, new, new)]
    assert found[1] == found[2]
    for each, number in zip(found, (known, new, new), strict=True):
        each.pop("subject")
        assert each["account"].pop("documents") == [["id_number", number]]
    assert found[0] == found[1]


def test_the_person_reads_who_has_opened_the_account(driver, bank):
    subject = identify_for_partner(driver.as_call(bank), new_id_number(), NAME)["subject"]
    assert accesses_to(driver, subject) == [("partner", "account", "opened-by-partner")]


def test_each_match_is_in_the_access_log(driver, bank):
    number = new_id_number()
    subjects = {identify_for_partner(driver.as_call(bank), number, NAME)["subject"] for _ in range(3)}
    with driver.database.transaction() as session:
        logged = text("SELECT what FROM access_log WHERE account = :account AND role = 'partner'")
        assert sorted(session.execute(logged, {"account": subjects.pop()}).scalars()) == ["account", *["look-up"] * 2]


def test_a_repeated_filing_is_compared_with_its_own_applicant_only(driver, bank, clerk):
    number, known, unknown = (new_id_number() for _ in range(3))
    call = driver.as_call(bank)
    subject = identify_for_partner(call, number, NAME)["subject"]
    counter_registration.register_at_counter(driver.as_call(clerk), known, NAME)
    attempts = ((number, NAME), (number, "陈秀兰"), (known, NAME), (unknown, NAME))
    assert [get_applicant_match(call, *each, subject) for each in attempts] == [True, False, False, False]
    assert ("partner", "look-up", None) in accesses_to(driver, subject)
    assert find_applicants(driver.as_call(clerk), unknown) == []
    with pytest.raises(NotPermitted):
        get_applicant_match(driver.as_call(clerk), number, NAME, subject)


@pytest.mark.bad_input(
    "a partner's filing that has a wrong name, includes a consent or declaration, or lacks an agreement"
)
def test_a_wrong_name_is_refused_and_attempts_are_rate_limited(driver, bank, clerk):
    number = new_id_number()
    counter_registration.register_at_counter(driver.as_call(clerk), number, NAME)
    call = driver.as_call(bank)
    subject = identify_for_partner(call, number, NAME)["subject"]
    for _ in range(PARTNER_PERSON.burst):
        with pytest.raises(InvalidInput) as refused:
            identify_for_partner(call, number, "陈秀兰")
        assert [(each["pointer"], each["rule"]) for each in refused.value.faults] == [("/applicant/name", "same")]
    with pytest.raises(TooManyAttempts):
        identify_for_partner(call, number, NAME)
    assert ("partner", "look-up", None) in accesses_to(driver, subject)
    assert identify_for_partner(call, new_id_number(), NAME), "others are not concerned"


@pytest.mark.parametrize(
    ("number", "name", "pointers"),
    [
        ("123", NAME, ["/applicant/id_number"]),
        (None, "", ["/applicant/id_number", "/applicant/name"]),
        ("110101189001010016", "x" * 101, ["/applicant/name"]),
    ],
)
def test_bad_input_is_named_and_opens_nothing(driver, bank, number, name, pointers):
    with pytest.raises(InvalidInput) as refused:
        identify_for_partner(driver.as_call(bank), number, name)
    assert [each["pointer"] for each in refused.value.faults] == pointers


@pytest.mark.parametrize(
    "actor",
    [
        Actor("org-x", "org-x", organisation="x", scopes=("events",)),
        Actor("dept-x", "dept-x", department="x", scopes=(FILE_SCOPE,)),
        Actor("alice", "web", organisation="x", scopes=(FILE_SCOPE,)),
    ],
)
def test_nobody_else_may_ask(driver, actor):
    with pytest.raises(NotPermitted):
        identify_for_partner(driver.as_call(actor), new_id_number(), NAME)


def test_staff_find_the_cases_of_a_person_for_whom_a_partner_has_filed(driver, bank, clerk):
    number = new_id_number()
    assert find_applicants(driver.as_call(clerk), number) == []
    subject = identify_for_partner(driver.as_call(bank), number, NAME)["subject"]
    assert find_applicants(driver.as_call(clerk), number) == [subject]
