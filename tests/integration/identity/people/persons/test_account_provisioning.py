"""A partner or a takeover opens accounts for people. They get one each, keep their ID number, and find their cases."""

from __future__ import annotations

import secrets
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.identity.core import store as identity_store
from services.identity.core.assurance import PARTNER, TAKE_OVER
from services.identity.core.identifiers import store
from services.identity.people.persons import account_provisioning, assurance_levels, counter_registration
from services.identity.people.persons.id_documents import Card
from services.identity.people.persons.registry_client import Outcome
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.counter import join, show_card
from tests.support.identity.external_login import Upstream, upstream  # noqa: F401 - a fixture
from tests.support.identity.oauth_driver import race

NAME = "陈秀英"
BANK = Actor("bank-files", "bank-files", organisation="city-bank")


@pytest.fixture
def clerk(driver):
    hall = f"hall-{secrets.token_hex(4)}"
    return Actor(driver.register(roles=("clerk",)).subject, "hall", "hall", roles=("clerk",), hall=hall)


def card(number=None, name=NAME):
    return Card(("id_number", number or new_id_number()), name)


def find_or_open(driver, *cards, method=PARTNER):
    with driver.database.transaction() as session:
        return account_provisioning.find_or_open(driver.tx(session, BANK), cards, method)


def register_online(driver, number, name=NAME):
    """Register, and let the population register confirm the number. Return the account and the register's answer."""
    account = replace(driver.register(), name=name)
    with driver.database.transaction() as session:
        session.execute(
            text("UPDATE accounts SET name = :name WHERE subject = :subject"),
            {"name": name, "subject": account.subject},
        )
        tx = driver.tx(session, Actor(account.subject, "web"))
        question = assurance_levels.begin_check(tx, number)
        return account, assurance_levels.finish_check(tx, question, Outcome.MATCH)


def is_joined_to(driver, subject):
    with driver.database.transaction() as session:
        return session.execute(text("SELECT joined_to FROM accounts WHERE subject = :of"), {"of": subject}).scalar()


def test_everybody_gets_one_account_and_keeps_it(driver):
    one, other = card(), card()
    first = find_or_open(driver, one, other, one)
    assert [each.is_new for each in first] == [True, True, False]
    assert first[0].subject == first[2].subject != first[1].subject
    again = find_or_open(driver, other, card(one.document[1], "陈 秀英"), method=TAKE_OVER)
    assert [(each.subject, each.is_new) for each in again] == [(first[1].subject, False), (first[0].subject, False)]
    with driver.database.transaction() as session:
        account = identity_store.get_account(session, first[0].subject)
        assert (account.name, account.assurance, account.roles) == (NAME, 2, ())
        (rise,) = store.list_levels(session, account.subject)
        assert (rise.level, rise.method, rise.by) == (2, PARTNER, BANK.subject)


def test_concurrent_requests_open_one_account(driver):
    one = card()
    found = race(*[lambda: find_or_open(driver, one)[0]] * 4)
    assert len({each.subject for each in found}) == 1
    assert sorted(each.is_new for each in found) == [False, False, False, True]


def test_a_thousand_people_take_as_many_statements_as_one(driver):
    with counting(driver.database) as one:
        find_or_open(driver, card())
    with counting(driver.database) as many:
        found = find_or_open(driver, *(card() for _ in range(1_000)))
    assert len({each.subject for each in found}) == 1_000
    assert (len(one), len(many)) == (5, 5)


def test_a_number_is_found_only_with_its_name(driver):
    number = new_id_number()
    account, checked = register_online(driver, number)
    assert checked == {"outcome": "match", "level": 2}
    assert find_or_open(driver, card(number))[0].subject == account.subject
    assert find_or_open(driver, card(number, "陈秀兰")) == [None]


def test_a_mistyped_name_keeps_nobody_from_having_an_account(driver):
    number = new_id_number()
    (mistyped,), (right,) = find_or_open(driver, card(number, "陈秀兰")), find_or_open(driver, card(number))
    assert mistyped.subject != right.subject


def test_a_number_that_somebody_has_only_typed_is_not_found(driver):
    number, stranger = new_id_number(), driver.register()
    with driver.database.transaction() as session:
        store.save_document(session, driver.vault, stranger.subject, ("id_number", number))
    assert find_or_open(driver, card(number, stranger.name))[0].subject != stranger.subject


def test_the_owner_can_still_confirm_the_number_online_but_does_not_get_the_cases(driver):
    number = new_id_number()
    (opened,) = find_or_open(driver, card(number))
    account, checked = register_online(driver, number)
    assert checked == {"outcome": "match", "level": 2}
    assert is_joined_to(driver, opened.subject) is None, "a name and a number are known to many"
    assert find_or_open(driver, card(number))[0].subject == account.subject, "from now on this is their account"


def test_the_cases_follow_when_a_clerk_has_seen_the_person(driver, clerk):
    number = new_id_number()
    (opened,) = find_or_open(driver, card(number))
    account, _ = register_online(driver, number)
    call = driver.as_call(clerk)
    counter_registration.serve_card(call, number)
    assert is_joined_to(driver, opened.subject) is None, "nobody has said yet whose account this is"
    unproved = show_card(driver, clerk, account, number)
    assert (unproved["level"], unproved["joined"]) == (2, False), "an impostor may have registered it"
    raised = join(driver, clerk, account, number)
    assert (raised["level"], raised["joined"]) == (3, True)
    assert is_joined_to(driver, opened.subject) == account.subject


def test_a_late_case_follows_when_a_clerk_reads_the_card_again(driver, clerk):
    number = new_id_number()
    (opened,) = find_or_open(driver, card(number))
    account, _ = register_online(driver, number)
    with driver.database.transaction() as session:
        store.raise_level(session, account.subject, 3, "counter", clerk.subject, driver.now)
    counter_registration.serve_card(driver.as_call(clerk), number)
    assert is_joined_to(driver, opened.subject) == account.subject


def test_a_clerk_gives_the_account_to_a_person_who_has_no_other(driver, clerk):
    number = new_id_number()
    (opened,) = find_or_open(driver, card(number))
    proof = counter_registration.register_at_counter(driver.as_call(clerk), number, NAME)
    assert proof["name"] == "陈*英"
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, "id_number", number) == opened.subject
        assert identity_store.get_account(session, opened.subject).assurance == 3
        events = session.execute(
            text("SELECT routing_key, sequence FROM outbox WHERE subject = :of ORDER BY id"), {"of": opened.subject}
        )
        assert [(key.split(".-")[0], sequence) for key, sequence in events] == [("account.registered", 1)]


@pytest.mark.parametrize("has_shown_face", [True, False])
def test_the_cases_follow_by_a_login_that_has_seen_the_face(driver, upstream, has_shown_face):  # noqa: F811
    number = new_id_number()
    (opened,) = find_or_open(driver, card(number))
    person = upstream.person(name=NAME, document=("id_number", number), has_shown_face=has_shown_face)
    upstream.go_on(upstream.come_back(person)["arrival"])
    with driver.database.transaction() as session:
        own = store.find(session, driver.vault, "id_number", number)
    assert own not in (None, opened.subject)
    assert is_joined_to(driver, opened.subject) == (own if has_shown_face else None)
