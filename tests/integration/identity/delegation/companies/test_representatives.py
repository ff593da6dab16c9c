"""A representative is proved by a clerk or by the company register, and a company never has two."""

import threading
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.domain.working_days import day_of, end_of
from cli.local.fakes import population_registry as fake
from cli.local.fakes.company_registry import CLIENT_SECRET, PATH, Entry
from cli.upgrade.companies import AnnounceCompanies
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import (
    InvalidInput,
    NotPermitted,
    ServiceUnavailable,
    StepUpRequired,
    TooManyAttempts,
)
from services.identity.delegation.companies import members, representatives
from services.identity.notices.population_registry_lookup import check_person
from services.identity.people.persons import company_registry_checks
from services.identity.people.persons.company_registry_client import company_registry
from services.identity.people.persons.encrypted_registry_requests import RegistryAccess
from tests.support.conversions import convert_all
from tests.support.factories.companies import new_credit_code
from tests.support.identity.companies import ADDRESS, NAME, changes_of, confirm, new_owner, new_person, run
from tests.support.identity.oauth_driver import race

pytestmark = pytest.mark.no_retry


@pytest.fixture(scope="module")
def register():
    register = fake.Register()
    with fake.make_server("127.0.0.1", 0, register) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        register.access = RegistryAccess(f"http://127.0.0.1:{server.server_port}{PATH}", fake.CLIENT_ID, CLIENT_SECRET)
        yield register
        server.shutdown()


@pytest.fixture
def code(register):
    register.companies.clear()
    return new_credit_code()


def enter(register, code, person):
    register.companies[code] = Entry(NAME, ADDRESS, (person.account.name, person.number))
    return register.companies[code]


def ask(register, code, person):
    call = person.driver.as_call(person.actor)
    first = company_registry_checks.claim(call, register.access, code, {})
    return first | check_person(call, first["question"])


def claim(register, code, person, round_trip=None):
    round_trip = round_trip or ask(register, code, person)
    person.id = company_registry_checks.claim(person.driver.as_call(person.actor), register.access, code, round_trip)[
        "membership"
    ]


def pass_night(driver, register, days=0):
    driver.now = end_of(day_of(driver.now)) + timedelta(days=days, hours=1)
    while company_registry_checks.check_nightly(driver.as_call(SYSTEM), company_registry(register.access)):
        pass


def test_two_clerks_at_once_make_one_company_with_one_representative(driver):
    people = [new_person(driver), new_person(driver)]
    for count in range(1, 6):
        code = new_credit_code()
        results = race(*(lambda person=person, code=code: confirm(person, code) for person in people))
        assert {type(each) for each in results} == {str, type(None)}
        assert sum(len(person.memberships()) for person in people) == count


def test_a_clerk_needs_the_card_and_a_valid_code_and_must_not_belong_to_the_company(driver, code):
    owner, person = new_owner(driver), new_person(driver)
    for way in ("code", "authority"):
        with pytest.raises(NotPermitted):
            confirm(person, code, checks=(way,))
    with pytest.raises(InvalidInput, match="/credit_code"):
        confirm(person, code[:-1] + ("0" if code[-1] != "0" else "1"))
    with pytest.raises(NotPermitted):
        confirm(person, owner.company()["credit_code"], clerk=owner.add().account.subject)


@pytest.mark.attack("a clerk renames or moves a company for somebody who does not represent it")
def test_one_clerk_renames_and_moves_a_company_only_with_its_representative(driver):
    owner = new_owner(driver)
    code = owner.company()["credit_code"]

    def rename(person, address):
        actor = Actor(person.account.subject, "hall", "hall", act="clerk", acr=3, checks=("id-number",))
        return run(driver, actor, representatives.confirm, code, "翠竹餐饮有限公司", address)

    for other in (new_person(driver), owner.add("manager")):
        assert rename(other, "翠竹路2号")["membership"] is None
    assert (owner.company()["name"], owner.company()["address"]) == (NAME, ADDRESS)
    assert rename(owner, ADDRESS)["changes"] == [{"field": "name", "before": NAME, "after": "翠竹餐饮有限公司"}]
    assert rename(owner, "翠竹路2号")["changes"] == [{"field": "address", "before": ADDRESS, "after": "翠竹路2号"}]
    assert rename(owner, "翠竹路2号")["changes"] == []


@pytest.mark.attack("a clerk gives a known company to a stranger")
@pytest.mark.parametrize("keep", [True, False])
def test_two_clerks_replace_the_representative_who_then_reviews_the_members(driver, keep):
    owner, buyer = new_owner(driver), new_person(driver)
    handler, code = owner.add(), owner.company()["credit_code"]
    assert [confirm(buyer, code, clerk="first") for _ in range(2)] == [None, None]
    confirm(buyer, code, clerk="second")
    assert (owner.memberships(), buyer.company()["own"]["needs_review"]) == ([], True)
    buyer.do(members.review, buyer.id, keep)
    assert (bool(handler.memberships()), buyer.company()["own"]["needs_review"]) == (keep, False)


@pytest.mark.parametrize("last", ["joined", "left"])
def test_a_change_of_representative_that_loses_its_connection_changes_nothing(driver, monkeypatch, last):
    owner, buyer, publish = new_owner(driver), new_person(driver), members.publish
    before = owner.company()
    confirm(buyer, before["credit_code"])

    def publish_and_die(tx, member, change, *cause):
        publish(tx, member, change, *cause)
        if change == last:
            tx.session.execute(text("SELECT pg_terminate_backend(pg_backend_pid())"))

    with monkeypatch.context() as patch:
        patch.setattr(members, "publish", publish_and_die)
        with pytest.raises(ServiceUnavailable):
            confirm(buyer, before["credit_code"])
    assert owner.company() == before
    assert confirm(buyer, before["credit_code"]) == confirm(buyer, before["credit_code"])
    changes = changes_of(driver, before["own"]["company"])
    assert changes[1:] == [("left", owner.account.subject), ("joined", buyer.account.subject)]


def test_level_2_never_suffices_for_the_register(driver, register, code):
    person = new_person(driver, level=2)
    enter(register, code, person)
    with pytest.raises(StepUpRequired):
        claim(register, code, person)


def test_the_register_proves_only_whom_it_names(driver, register, code):
    owner, stranger = new_person(driver, level=3), new_person(driver, level=3)
    enter(register, code, owner)
    with pytest.raises(NotPermitted):
        claim(register, code, stranger, ask(register, code, owner))
    for error in [InvalidInput] * 5 + [TooManyAttempts]:
        with pytest.raises(error):
            claim(register, code, stranger)
        claim(register, code, owner)
    assert [(each["name"], each["role"]) for each in owner.memberships()] == [(NAME, "representative")]


def test_the_nightly_check_follows_the_register_and_silence_changes_nothing(driver, register, code):
    owner = new_person(driver, level=3)
    enter(register, code, owner)
    claim(register, code, owner)
    handler = owner.add()
    before = handler.company()
    register.companies.clear()
    pass_night(driver, register)
    entry = enter(register, code, new_person(driver))
    entry.name, entry.status = "新竹餐饮有限公司", "unreadable"
    pass_night(driver, register)
    with pytest.raises(ServiceUnavailable):
        claim(register, code, owner)
    assert handler.company() == before
    entry.status = "active"
    pass_night(driver, register)
    assert (handler.company()["name"], owner.memberships()) == (entry.name, [])
    entry.status = "deregistered"
    pass_night(driver, register)
    assert handler.company()["is_deregistered"]


def test_an_outdated_register_does_not_undo_what_clerks_confirmed_for_30_days(driver, register, code):
    seller, buyer = new_person(driver, level=3), new_person(driver)
    enter(register, code, seller)
    claim(register, code, seller)
    confirm(buyer, code)
    confirm(buyer, code)
    pass_night(driver, register)
    with pytest.raises(InvalidInput):
        claim(register, code, seller)
    assert buyer.memberships()
    pass_night(driver, register, days=30)
    assert not buyer.memberships()


def test_an_old_company_is_announced_by_the_upgrade_and_then_with_each_change(driver, register, code, monkeypatch):
    owner = new_person(driver, level=3)
    entry = enter(register, code, owner)
    with monkeypatch.context() as patch:
        patch.setattr(representatives, "announce", lambda *_: None)
        patch.setattr(members, "announce", lambda *_: None)
        claim(register, code, owner)
        handler = owner.add()
    convert_all(AnnounceCompanies(driver.database).convert_batch, driver.database.transaction)
    owner.do(members.end, handler.id)
    pass_night(driver, register)
    entry.name = "翠竹餐饮有限公司"
    pass_night(driver, register)
    with driver.database.transaction() as session:
        found = text("SELECT CAST(body AS json) -> 'data' FROM outbox WHERE strpos(body, :code) > 0")
        events = session.execute(found, {"code": code}).scalars().all()
    announced = sorted((event["version"], event["company_name"], len(event["members"].split())) for event in events)
    assert announced == [(1, NAME, 2), (2, NAME, 1), (3, entry.name, 1)]
