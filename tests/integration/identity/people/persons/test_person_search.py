"""Staff learn whose an ID number is, each time with an entry in that person's access log."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import Engine, event, text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted, TooManyAttempts
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.rate_limits.domain import PERSON_SEARCH
from services.identity.delegation.mandates import store as mandates
from services.identity.delegation.mandates.domain import AUTHORISATION, GUARDIANSHIP, Mandate
from services.identity.people.person_search.commands import find_applicants, find_applicants_and_wards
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


def confirm_phone(driver, account):
    phone = f"+86139{uuid.uuid4().int % 10**8:08}"
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, Particulars(phone=phone), driver.now)
    return phone


def add_principal(driver, agent, **changes):
    principal, now = driver.register(), driver.now
    guardianship = Mandate(
        id=str(uuid.uuid4()),
        kind=GUARDIANSHIP,
        principal=principal.subject,
        agent=agent.subject,
        named=None,
        item=None,
        number=None,
        created_at=now - timedelta(days=1),
        ends_at=now + timedelta(days=1),
        accepted_at=now,
        confirmed_by=CLERK.subject,
    )
    with driver.database.transaction() as session:
        mandates.add(session, replace(guardianship, **changes))
    return principal


def test_a_guardians_phone_number_finds_the_present_wards(driver, person, log):
    phone, ward = confirm_phone(driver, person), add_principal(driver, person)
    others = [
        add_principal(driver, person, ended_at=driver.now, ended_by="clerk"),
        add_principal(driver, person, ends_at=driver.now),
        add_principal(driver, person, kind=AUTHORISATION, item="residence-permit", confirmed_by=None),
    ]
    call = driver.as_call(OFFICER)
    assert find_applicants_and_wards(call, phone) == [person.subject, ward.subject]
    assert find_applicants_and_wards(call, NUMBER) == find_applicants(call, phone) == [person.subject]
    assert log(ward) == [("officer", "civil-affairs", "look-up", "handling")]
    assert [log(other) for other in others] == [[], [], []]
    assert find_applicants_and_wards(call, confirm_phone(driver, ward)) == [ward.subject]
    with pytest.raises(NotPermitted):
        find_applicants_and_wards(driver.as_call(Actor(subject="alice", client="web")), phone)


def test_looking_for_wards_costs_no_statement(driver, person):
    phone = confirm_phone(driver, person)
    statements = []

    def note(*call):
        statements.append(call)

    def count_statements(find):
        statements.clear()
        find(driver.as_call(OFFICER), phone)
        return len(statements)

    event.listen(Engine, "before_cursor_execute", note)
    try:
        assert 0 < count_statements(find_applicants_and_wards) <= count_statements(find_applicants)
    finally:
        event.remove(Engine, "before_cursor_execute", note)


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
