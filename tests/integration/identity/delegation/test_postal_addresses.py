"""Postal addresses: who gives one, what it may be, and who gets it."""

from __future__ import annotations

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.identity.delegation.postal_addresses import commands
from services.identity.delegation.postal_addresses.commands import Printer
from services.identity.people.persons import account_closure, contacts, personal_data_export
from tests.support.checks.query_cost import require_same_cost
from tests.support.identity.oauth_driver import PASSWORD

NOTIFY = Actor("notify", "notify", scopes=("contacts",))
CHINESE = {
    "addressee": " 王小兰 ",
    "street": "人民路12号\r\n阳光小区3栋501室\n",
    "region": "四川省广安市广安区",
    "postal_code": "６３８ 000",
    "country": "CN",
}
STORED = CHINESE | {"addressee": "王小兰", "street": "人民路12号\n阳光小区3栋501室", "postal_code": "638000"}
GERMAN = {
    "addressee": "Erika Mustermann",
    "street": "Heidestraße 17",
    "region": "Köln",
    "postal_code": "51147",
    "country": "DE",
}


@pytest.fixture
def driver(signed_in):
    return signed_in


def do(driver, command, *arguments, actor=None):
    with driver.database.transaction() as transaction:
        return command(driver.tx(transaction, actor), *arguments)


def accesses_to(driver, account):
    """Return the entries of the access log that say who has read the account's addresses. Each is a tuple: viewer,
    role, what, purpose and department."""
    found = text(
        "SELECT viewer, role, what, purpose, department FROM access_log WHERE account = :account AND what = 'contact'"
    )
    with driver.database.transaction() as session:
        return [tuple(row) for row in session.execute(found, {"account": account.subject})]


def test_a_person_sets_changes_and_removes_their_postal_address(driver):
    assert do(driver, commands.get_address) is None
    do(driver, commands.set_address, CHINESE)
    assert do(driver, commands.get_address) == STORED
    do(driver, commands.set_address, GERMAN)
    assert do(driver, commands.get_address) == GERMAN
    assert do(driver, personal_data_export.get_personal_data)["postal_address"] == GERMAN
    do(driver, commands.remove_address)
    assert do(driver, commands.get_address) is None
    assert do(driver, personal_data_export.get_personal_data)["postal_address"] is None
    assert accesses_to(driver, driver.account) == []


def test_a_postal_address_is_encrypted_and_deleted_with_the_account(driver):
    do(driver, commands.set_address, GERMAN)
    rows = text("SELECT sealed FROM postal_addresses WHERE subject = :subject")
    about = {"subject": driver.account.subject}
    with driver.database.transaction() as session:
        [ciphertext] = session.execute(rows, about).scalars()
    assert b"Erika Mustermann" not in bytes(ciphertext)
    assert b"Heidestra" not in bytes(ciphertext)
    account_closure.close_account(driver.as_call(), PASSWORD)
    with driver.database.transaction() as session:
        assert session.execute(rows, about).all() == []


@pytest.mark.parametrize(
    ("change", "faults"),
    [
        ({"addressee": " ", "region": None}, [("/addressee", "required"), ("/region", "required")]),
        ({"street": "x" * 101}, [("/street", "maxLength")]),
        ({"street": "a\nb\nc\nd"}, [("/street", "maxLines")]),
        ({"postal_code": "1000"}, [("/postal_code", "format")]),
        ({"postal_code": ""}, [("/postal_code", "format")]),
        ({"country": "XX"}, [("/country", "enum")]),
        ({"country": "DE", "postal_code": "<b>"}, [("/postal_code", "pattern")]),
    ],
)
def test_an_invalid_postal_address_is_refused_and_changes_nothing(driver, change, faults):
    do(driver, commands.set_address, GERMAN)
    with pytest.raises(InvalidInput) as refused:
        do(driver, commands.set_address, CHINESE | change)
    assert [(error["pointer"], error["rule"]) for error in refused.value.faults] == faults
    assert do(driver, commands.get_address) == GERMAN


def test_a_region_without_postal_codes_needs_none(driver):
    do(driver, commands.set_address, CHINESE | {"country": "hk", "postal_code": ""})
    assert do(driver, commands.get_address)["country"] == "HK"


def test_a_clerk_types_it_for_the_citizen_before_them_and_the_citizen_reads_who_did(driver):
    at_counter = Actor(driver.account.subject, "hall", channel="hall", act="a-clerk", hall="civic-centre")
    do(driver, commands.set_address, CHINESE, actor=at_counter)
    assert do(driver, commands.get_address) == STORED
    assert accesses_to(driver, driver.account) == [("a-clerk", "clerk", "contact", "counter", None)]


@pytest.mark.parametrize(
    "actor",
    [
        Actor("", ""),
        Actor("notify", "notify", scopes=("contacts",)),
        Actor("somebody", "web", act="an-agent"),
        Actor("nobody-known", "web"),
    ],
)
def test_nobody_else_changes_it(driver, actor):
    with pytest.raises(NotPermitted):
        do(driver, commands.set_address, CHINESE, actor=actor)


def test_only_who_prints_a_letter_gets_it_and_the_access_log_names_them(driver):
    subject, printer = driver.account.subject, Printer("an-officer", "civil-affairs")
    assert do(driver, contacts.get_contacts, [subject], actor=NOTIFY)[subject]["letter"] == ""
    do(driver, commands.set_address, GERMAN)
    contact = do(driver, contacts.get_contacts, [subject], actor=NOTIFY)[subject]
    assert contact["letter"] == "yes"
    assert "Heide" not in str(contact)
    found = do(driver, commands.list_for_letters, [subject, "unknown", "\0"], printer, actor=NOTIFY)
    assert found == {subject: GERMAN}
    assert ("an-officer", "officer", "contact", "delivery", "civil-affairs") in accesses_to(driver, driver.account)
    officer = Actor("an-officer", "web", roles=("officer",), department="civil-affairs", scopes=("contacts",))
    with pytest.raises(NotPermitted):
        do(driver, commands.list_for_letters, [subject], printer, actor=officer)


def test_many_addresses_are_given_with_as_many_queries_as_one(driver):
    subjects = []

    def add():
        subjects.append(driver.register().subject)
        do(driver, commands.set_address, GERMAN, actor=Actor(subjects[-1], "web"))

    def read():
        return do(driver, commands.list_for_letters, subjects, Printer("an-officer", "civil-affairs"), actor=NOTIFY)

    require_same_cost(driver.database, add, read)
