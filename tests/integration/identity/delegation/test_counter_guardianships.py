"""A clerk records the person at the counter as a child's guardian, acts for the child, and undoes mistakes."""

from dataclasses import replace
from datetime import timedelta
from secrets import randbelow
from uuid import uuid4

import pytest
from sqlalchemy import insert, select

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, NotPermitted, SessionEnded, TooManyAttempts
from onehall.contracts.identity_documents import recognized
from services.identity.authentication.counter_presence.commands import make_proof
from services.identity.authentication.counter_presence.domain import MAX_UNKNOWN
from services.identity.authentication.counter_presence.store import is_served
from services.identity.core.identifiers import store as persons
from services.identity.delegation.mandate_requests.store import MAX_SESSION_MANDATES, list_first
from services.identity.delegation.mandates.counter_guardianships import (
    end_guardianship,
    list_guardianships,
)
from services.identity.delegation.mandates.queries import list_mandates
from services.identity.delegation.mandates.tables import mandates
from services.identity.oauth.web_sessions.counter_visits import open_ward_visit
from services.identity.people.persons.prefill_facts import get_known_facts
from tests.support.checks.sql_counter import counting
from tests.support.identity.guardianships import NAME, Counter
from tests.support.identity.token_exchange import citizen, clerk  # noqa: F401 (fixtures)


@pytest.fixture
def counter(driver, clerk):  # noqa: F811
    return Counter(driver, clerk)


def new_passport():
    return f"DEU E{randbelow(10**8):08}"


def test_a_guardian_is_recorded_once_with_the_proof_until_the_child_is_18(counter, driver):
    counter.child = counter.number(17.99)
    assert counter.record() == counter.record()
    assert [(ward["name"], ward["proof"]) for ward in counter.wards()] == [(NAME, "birth-certificate")]
    online = Actor(counter.account(counter.mothers_number), "web")
    for status in ("live", "ended"):
        assert [mandate["status"] for mandate in counter.do(list_mandates, actor=online)["received"]] == [status]
        driver.after(days=6)


def test_the_clerk_acts_for_the_child_who_does_not_count_as_present(counter):
    visit = counter.do(open_ward_visit, counter.mother, counter.record())
    child = counter.actor(visit)
    assert (child.subject, child.acr, child.checks, child.is_absent) == (counter.account(counter.child), 3, (), True)
    facts = counter.do(get_known_facts, actor=child)
    assert (facts["name"], facts["agent"]["name"]) == (NAME, "孙丽华")
    assert not counter.do(lambda tx: is_served(tx.session, child.act, child.subject, tx.now))
    with pytest.raises(NotPermitted):
        counter.record(visit, ward_id_number=counter.number(1))


@pytest.mark.parametrize(
    ("changes", "error"),
    [
        ({"ward_id_number": "1"}, "/ward_id_number format"),
        ({"ward_name": " "}, "/ward_name maxLength"),
        ({"ward_name": "孙" * 101}, "/ward_name maxLength"),
        ({"proof": "hearsay"}, "/proof required"),
        ({"ward_id_number": "DEU E12345678"}, "/ward_birth_date required"),
        ({"ward_id_number": "DEU E12345678", "ward_birth_date": "2099-12-31"}, "/ward_birth_date formatMaximum"),
    ],
)
def test_a_wrong_entry_changes_nothing(counter, changes, error):
    assert counter.refusal(**changes) == error
    assert counter.account(counter.child) is None


def test_the_guardian_is_an_adult(counter):
    brother = counter.register(counter.number(17), "孙小海")
    assert counter.refusal(brother, guardian_birth_date="1980-01-01") == "/guardian_birth_date minimumAge"
    father = counter.register(new_passport(), "孙大海")
    assert counter.refusal(father) == "/guardian_birth_date required"
    assert counter.record(father, guardian_birth_date="1980-01-01")


def test_a_typed_birth_date_does_not_make_a_known_adult_a_child(counter):
    number, passport = counter.number(40), new_passport()
    counter.register(number, NAME)
    adult = counter.account(number)
    counter.do(
        lambda tx: persons.save_document(tx.session, tx.keys.vault, adult, recognized(passport), confirmed_at=tx.now)
    )
    born = f"{counter.driver.now.year - 5}-01-01"
    assert counter.refusal(ward_id_number=passport, ward_birth_date=born) == "/ward_birth_date same"


def test_the_name_must_be_that_of_an_existing_account_and_cannot_be_tried_out(counter):
    counter.register(counter.child, NAME)
    assert counter.record(counter.register(counter.number(36), "孙大海"), ward_name="孫小雨")
    for _ in range(MAX_UNKNOWN):
        assert counter.refusal(ward_name="李四") == "/ward_name same"
    with pytest.raises(TooManyAttempts):
        counter.record()


@pytest.mark.attack("a stranger is recorded as a child's guardian")
def test_the_family_learns_of_a_false_guardian_and_has_the_record_ended(counter):
    childs_visit = counter.do(open_ward_visit, counter.mother, counter.record())
    number = counter.number(50)
    stranger = counter.register(number, "李四")
    false = counter.record(stranger)
    by_stranger = counter.do(open_ward_visit, stranger, false)
    counter.do(end_guardianship, childs_visit, false)
    assert [guardian["name"] for guardian in counter.do(list_guardianships, childs_visit)["guardians"]] == ["孙丽华"]
    assert counter.notices(counter.child) == ["guardian-added", "guardian-added", "guardianship-ended"]
    assert counter.notices(counter.mothers_number) == ["co-guardian-added", "guardianship-ended"]
    assert counter.notices(number) == ["guardianship-ended"]
    for use in (counter.actor, counter.wards):
        with pytest.raises(SessionEnded):
            use(by_stranger)
    with pytest.raises(NotFound):
        counter.do(open_ward_visit, stranger, false)


def test_a_mistyped_name_is_corrected_by_recording_the_same_guardian_again(counter):
    counter.do(end_guardianship, counter.mother, counter.record(ward_name="孙小鱼"))
    assert counter.refusal(counter.register(counter.number(50), "李四")) == "/ward_name same"
    counter.record()
    assert [ward["name"] for ward in counter.wards()] == [NAME]


def test_an_account_that_the_child_had_before_keeps_its_name(counter):
    counter.register(counter.child, NAME)
    counter.do(end_guardianship, counter.mother, counter.record())
    assert counter.refusal(ward_name="李四") == "/ward_name same"


def test_a_strangers_visit_neither_uses_nor_ends_it(counter):
    guardianship = counter.record()
    stranger = counter.register(counter.number(50), "李四")
    for command in (open_ward_visit, end_guardianship):
        with pytest.raises(NotFound):
            counter.do(command, stranger, guardianship)


def test_only_the_clerk_who_has_read_the_guardians_card_records(counter):
    for way in ("code", "authority"):
        visit = counter.open(counter.do(make_proof, counter.account(counter.mothers_number), "孙丽华", way))
        assert counter.do(list_guardianships, visit)["obstacle"] == "card-not-read"
        with pytest.raises(NotPermitted):
            counter.record(visit)
    with pytest.raises(NotPermitted):
        counter.record(actor=replace(counter.clerk, roles=("officer",)))
    with pytest.raises(SessionEnded):
        counter.record(actor=replace(counter.clerk, subject="colleague"))


def test_a_further_ward_costs_no_statement(counter, driver):
    counts = set()
    for wards in (1, 2, 3):
        counter.record(ward_id_number=counter.number(6))
        with counting(driver.database) as statements:
            assert len(counter.wards()) == wards
        counts.add(len(statements))
    assert len(counts) == 1


def test_newer_mandates_do_not_push_a_ward_out_of_the_session(counter, driver):
    guardianship = counter.record()
    mother = counter.account(counter.mothers_number)
    with driver.database.transaction() as session:
        recorded = session.execute(select(mandates).where(mandates.c.id == guardianship)).one()._asdict()
        newer = {"kind": "authorisation", "item": "elderly-card", "confirmed_by": None}
        newer["accepted_at"] = driver.now + timedelta(seconds=1)
        for _ in range(MAX_SESSION_MANDATES):
            session.execute(insert(mandates).values(recorded | newer | {"id": str(uuid4())}))
        assert guardianship in [entry["id"] for entry in list_first(session, mother, driver.now)["family"]]
