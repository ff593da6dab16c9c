"""A clerk records the person at the counter as a child's guardian, acts for the child, and undoes mistakes."""

from dataclasses import replace
from datetime import timedelta
from secrets import randbelow
from uuid import uuid4

import pytest
from sqlalchemy import insert, select, text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, SessionEnded, TooManyAttempts
from onehall.contracts.identity_documents import recognized
from services.identity.authentication.counter_presence.commands import make_proof
from services.identity.authentication.counter_presence.domain import MAX_UNKNOWN
from services.identity.authentication.counter_presence.store import is_served
from services.identity.core.identifiers import store as persons
from services.identity.delegation.mandate_requests.store import list_first
from services.identity.delegation.mandates.counter_guardianships import (
    end_guardianship,
    list_guardianships,
    record_guardianship,
)
from services.identity.delegation.mandates.guardianships import Guardianship, confirm_guardianship
from services.identity.delegation.mandates.queries import list_mandates
from services.identity.delegation.mandates.tables import mandates
from services.identity.oauth.web_sessions.counter_visits import get_visit, open_visit, open_ward_visit
from services.identity.people.persons.counter_registration import register_at_counter
from services.identity.people.persons.prefill_facts import get_known_facts
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.oauth_driver import claims_of
from tests.support.identity.token_exchange import citizen, clerk  # noqa: F401 (fixtures)

NAME = "孙小雨"


class Counter:
    """`mother` is the secret of her visit, and `child` the ID number of a child without an account."""

    def __init__(self, driver, account):
        self.driver = driver
        self.clerk = Actor(account.subject, "hall", "hall", roles=("clerk",))
        self.mothers_number = self.number(35)
        self.mother = self.register(self.mothers_number, "孙丽华")
        self.child = self.number(6)

    def number(self, years):
        return new_id_number((self.driver.now - timedelta(days=365.25 * years)).date())

    def do(self, command, *arguments, actor=None):
        with self.driver.database.transaction() as session:
            return command(self.driver.tx(session, actor or self.clerk), *arguments)

    def open(self, proof):
        with self.driver.database.transaction() as session:
            return open_visit(self.driver.provider(session), self.driver.token, proof["presence_token"])

    def register(self, number, name):
        return self.open(register_at_counter(self.driver.as_call(self.clerk), number, name))

    def record(self, visit=None, actor=None, **changes):
        entry = {"ward_id_number": self.child, "ward_name": NAME, "proof": "birth-certificate"}
        entry |= {"ward_birth_date": "", "guardian_birth_date": ""}
        record_guardianship(self.driver.as_call(actor or self.clerk), visit or self.mother, entry | changes)
        return self.wards(visit)[0]["id"]

    def refusal(self, visit=None, **changes):
        with pytest.raises(InvalidInput) as refused:
            self.record(visit, **changes)
        assert self.wards(visit) == []
        [error] = refused.value.faults
        return f"{error['pointer']} {error['rule']}"

    def wards(self, visit=None):
        return self.do(list_guardianships, visit or self.mother)["wards"]

    def actor(self, visit):
        with self.driver.database.transaction() as session:
            claims = claims_of(get_visit(self.driver.provider(session), visit)["access_token"])
        return Actor.from_dict(
            claims
            | {"subject": claims["sub"], "client": "hall", "act": claims["act"]["sub"], "acr": int(claims["acr"])}
        )

    def account(self, number):
        return self.do(lambda tx: persons.find(tx.session, tx.keys.vault, "id_number", number))

    def notices(self, number):
        statement = text("SELECT body::json->>'type' FROM outbox WHERE subject = :account ORDER BY sequence")
        account = self.account(number)
        events = self.do(lambda tx: tx.session.execute(statement, {"account": account}).scalars().all())
        return [event.removeprefix("account.") for event in events if "guardian" in event]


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


def test_the_ward_is_a_minor_and_the_guardian_an_adult(counter):
    assert counter.refusal(ward_id_number=counter.number(18.01)) == "/ward_id_number maximumAge"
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


def test_the_released_request_compares_no_name_and_needs_no_proof(counter):
    counter.register(counter.child, NAME)
    counter.do(confirm_guardianship, Guardianship(counter.child, "李四", counter.mothers_number))
    assert [(ward["name"], ward["proof"]) for ward in counter.wards()] == [(NAME, None)]
    assert counter.notices(counter.child) == ["guardian-added"]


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
        for _ in range(5):
            session.execute(insert(mandates).values(recorded | newer | {"id": str(uuid4())}))
        assert guardianship in [entry["id"] for entry in list_first(session, mother, driver.now)["family"]]
