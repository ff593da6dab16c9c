"""Staff learn whose an ID number is, each time with an entry in that person's access log."""

import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted, TooManyAttempts
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.rate_limits.domain import PERSON_SEARCH
from services.identity.people.person_search.commands import find_applicants
from tests.support.factories.id_numbers import new_id_number

OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))


NUMBER, CLAIMED, NOBODYS = new_id_number(), new_id_number(), new_id_number()


@pytest.fixture
def search(driver):
    def search(number, actor=OFFICER):
        return next(iter(find_applicants(driver.as_call(actor), number)), None)

    return search


@pytest.fixture
def person(driver):
    account = driver.register()
    with driver.database.transaction() as session:
        holder = persons.find(session, driver.vault, "id_number", NUMBER)
        if holder is not None:
            persons.remove(session, holder)
        persons.save(session, driver.vault, account.subject, Particulars(id_number=NUMBER), driver.now)
    return account


@pytest.fixture
def log(driver):
    def log(account):
        with driver.database.transaction() as session:
            statement = text(
                "SELECT role, department, what, purpose FROM access_log WHERE account = :account ORDER BY role"
            )
            return [tuple(row) for row in session.execute(statement, {"account": account.subject})]

    return log


def test_each_search_is_in_the_persons_access_log(search, person, log):
    assert search(NUMBER) == search(f" {NUMBER.lower()} ") == person.subject
    assert search(NUMBER, CLERK) == person.subject
    assert log(person) == [
        ("clerk", None, "look-up", "counter"),
        ("officer", "civil-affairs", "look-up", "handling"),
        ("officer", "civil-affairs", "look-up", "handling"),
    ]


@pytest.mark.parametrize(
    ("roles", "client", "entered"),
    [
        (("clerk",), "web", ("clerk", "hall", "civic-centre")),
        (("clerk", "officer"), "web", ("officer", "web", None)),
        (("clerk", "officer"), "hall", ("clerk", "hall", "civic-centre")),
    ],
)
def test_who_searches_as_a_clerk_is_at_the_counter(driver, search, person, roles, client, entered):
    search(NUMBER, replace(OFFICER, roles=roles, client=client, channel=client, hall="civic-centre"))
    with driver.database.transaction() as session:
        log = text("SELECT role, channel, hall FROM access_log WHERE account = :account")
        assert [tuple(row) for row in session.execute(log, {"account": person.subject})] == [entered]


def test_a_confirmed_phone_number_finds_its_person(driver, search, log):
    account, phone = driver.register(), f"+86139{uuid.uuid4().int % 10**8:08}"
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, Particulars(phone=phone))
    assert search(phone) is None, "anybody can claim a number that was not confirmed"
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, Particulars(phone=phone), driver.now)
    assert search(f" {phone[3:6]} {phone[6:]}") == account.subject
    assert log(account) == [("officer", "civil-affairs", "look-up", "handling")]


def test_an_unknown_or_unconfirmed_number_finds_nobody(driver, search):
    claimed = driver.register()
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, claimed.subject, Particulars(id_number=CLAIMED))
    assert search(CLAIMED) is None
    assert search(NOBODYS) is None


def test_only_staff_by_themselves_search_and_only_for_a_number(search, person, log):
    strangers = [
        Actor(subject="alice", client="web"),
        Actor(subject="olga", client="web", roles=("operator",)),
        replace(OFFICER, department=None),
        replace(OFFICER, act="carol"),
        Actor(subject="dept", client="dept", department="civil-affairs", scopes=("cases",)),
    ]
    for stranger in strangers:
        with pytest.raises(NotPermitted):
            search(NUMBER, stranger)
    for number in ("", "123", None, NUMBER[:-1] + ("0" if NUMBER[-1] != "0" else "1")):
        with pytest.raises(InvalidInput):
            search(number)
    assert log(person) == []


def test_searches_are_rate_limited(search, driver):
    eager = replace(OFFICER, subject="eager")
    for _ in range(PERSON_SEARCH.burst):
        search(CLAIMED, eager)
    with pytest.raises(TooManyAttempts):
        search(CLAIMED, eager)
    search(CLAIMED)
    driver.after(minutes=1)
    search(CLAIMED, eager)
