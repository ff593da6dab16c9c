"""Somebody without an account gets one at the counter, and never gets a second one."""

from __future__ import annotations

import secrets
import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TooManyAttempts
from services.identity.authentication.counter_presence.commands import prove_by_id_number
from services.identity.authentication.counter_presence.identity_checks import checks_of
from services.identity.core import store as identity_store
from services.identity.core import tables
from services.identity.core.audit_log.queries import list_counter_accounts, list_entries
from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import COUNTER_ACCOUNT
from services.identity.delegation.mandates import store as mandate_store
from services.identity.delegation.postal_addresses import commands as postal
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.login.rate_limits import limit_sign_in
from services.identity.people.access_disputes.commands import report_look
from services.identity.people.access_disputes.queries import list_own
from services.identity.people.account_recovery import assisted, password_reset
from services.identity.people.account_recovery.store import find_person
from services.identity.people.persons import counter_registration
from services.identity.people.persons.registry_client import Outcome
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.counter import join, record_guardian, save_unverified_id_number, show_card
from tests.support.identity.oauth_driver import race
from tests.support.identity.registry_check import check_registry

NAME = "陈秀英"
NEW = "blauer Regenschirm am Montag"
AUDITOR = Actor("audrey", "web", roles=("auditor",))


@pytest.fixture
def clerk(driver):
    """The actor of a clerk at a hall that no other test uses. Rate limits count for all clerks of a hall together, and
    the clocks of the tests differ."""
    hall = f"hall-{secrets.token_hex(4)}"
    return Actor(driver.register(roles=("clerk",)).subject, "hall", "hall", roles=("clerk",), hall=hall)


class Register:
    """Takes the place of the population register. It gives the same answer to every question, and records the
    questions."""

    def __init__(self, outcome):
        self.outcome, self.asked = outcome, []

    def check(self, *asked):
        self.asked.append(asked)
        return self.outcome


def register(driver, clerk, number, name=NAME, registry=None):
    call = driver.as_call(clerk)
    if registry is None:
        return counter_registration.register_at_counter(call, number, name)
    card = counter_registration.begin_at_counter(call, number, name)
    kind, number = card.document
    return counter_registration.finish_at_counter(call, card, registry.check(card.name, number, kind))


def errors_of(driver, clerk, number, name=NAME, registry=None):
    with pytest.raises(InvalidInput) as refused:
        register(driver, clerk, number, name, registry)
    return [(each["pointer"], each["rule"]) for each in refused.value.faults]


def holder_of(driver, number, kind="id_number"):
    with driver.database.transaction() as session:
        return store.find(session, driver.vault, kind, number)


def log_of(driver, subject):
    with driver.database.transaction() as session:
        own = Actor(subject, "web")
        return list_entries(driver.tx(session, own), None, number=None, cursor=None, limit=None)["items"]


def test_who_has_only_a_card_is_served_at_once(driver, clerk):
    number = new_id_number()
    with pytest.raises(NotFound):
        prove_by_id_number(driver.as_call(clerk), number)
    proof = register(driver, clerk, number, f" {NAME} ")
    assert (proof["name"], bool(proof["presence_token"])) == ("陈*英", True)
    subject = holder_of(driver, number)
    with driver.database.transaction() as session:
        account = identity_store.get_account(session, subject)
        assert (account.name, account.assurance, account.roles) == (NAME, 3, ())
        assert store.decrypt_particulars(session, driver.vault, subject) == Particulars(id_number=number)
        assert checks_of(session, subject, "id-number") == ["id-number", "counter"]
        assert find_person(session, driver.vault, number) is None, "nobody can recover the account from outside"
    assert prove_by_id_number(driver.as_call(clerk), number)["name"] == "陈*英", "the card is enough from now on"


@pytest.mark.attack("a clerk opens accounts for a list of numbers")
def test_the_person_and_the_auditors_read_who_did_it_and_where(driver, clerk):
    number = new_id_number()
    register(driver, clerk, number)
    subject = holder_of(driver, number)
    (entry,) = log_of(driver, subject)
    assert (entry["role"], entry["what"], entry["hall"]) == ("clerk", "account", clerk.hall)
    assert entry["detail"] == "opened-at-counter"
    with driver.database.transaction() as session:
        listed = list_counter_accounts(driver.tx(session, AUDITOR), None, 20)["items"][0]
        assert (listed["hall"], listed["detail"]) == (clerk.hall, "opened-at-counter")
        by = session.execute(text("SELECT subject FROM accounts WHERE username = :by"), {"by": listed["by"]}).scalar()
        assert by == clerk.subject
        with pytest.raises(NotPermitted):
            list_counter_accounts(driver.tx(session, clerk), None, 20)


def test_only_a_clerk_at_the_hall_opens_accounts(driver, clerk):
    number = new_id_number()
    for actor in (
        replace(clerk, channel="web"),
        replace(clerk, roles=("officer",)),
        replace(clerk, roles=()),
        replace(clerk, act="somebody"),
    ):
        with pytest.raises(NotPermitted):
            register(driver, actor, number)
    assert holder_of(driver, number) is None


@pytest.mark.parametrize(
    ("typed", "kind", "number"),
    [
        ("deu c01x{:05}", "passport", "DEU C01X{:05}"),
        ("h1{:07} 01", "home_return_permit", "H1{:07}"),
        ("0{:07}02(B)", "taiwan_permit", "0{:07}"),
        ("fra 3100 1{:07}", "permanent_resident_card", "FRA31001{:07}"),
    ],
)
def test_every_document_that_other_accounts_have_will_do(driver, clerk, typed, kind, number):
    serial = secrets.randbelow(100_000)
    register(driver, clerk, typed.format(serial), "Ana-María D'Souza")
    assert holder_of(driver, number.format(serial), kind) is not None


@pytest.mark.parametrize("name", ["ශ්\u200dරීමාලි", "李\U0002ebf0", "阿卜杜拉·买买提", "གངས་ཅན།", "O"])
def test_names_of_every_script(driver, clerk, name):
    number = new_id_number()
    register(driver, clerk, number, name)
    with driver.database.transaction() as session:
        assert identity_store.get_account(session, store.find(session, driver.vault, "id_number", number)).name == name


@pytest.mark.parametrize(
    ("name", "rule"),
    [("", "required"), (None, "required"), ("  ", "required"), ("陈" * 101, "maxLength"), ("陈\ue000", "characters")],
)
def test_all_validation_errors_are_reported_at_once(driver, clerk, name, rule):
    wrong = new_id_number()
    wrong = wrong[:-1] + ("0" if wrong[-1] != "0" else "1")
    errors = errors_of(driver, clerk, wrong, name)
    assert errors[0] == ("/id_number", "format")
    assert errors[1] == ("/name", rule)


def test_a_person_with_an_account_gets_no_second_one(driver, clerk):
    number = new_id_number()
    register(driver, clerk, number)
    subject = holder_of(driver, number)
    assert errors_of(driver, clerk, number, "Another Name") == [("/id_number", "unique")]
    assert {entry["what"] for entry in log_of(driver, subject)} == {"look-up", "account"}, (
        "the clerk learns that there is an account, so its owner sees the look-up"
    )
    with driver.database.transaction() as session:
        disabled = tables.accounts.update().where(tables.accounts.c.subject == subject).values(disabled_at=driver.now)
        session.execute(disabled)
    assert errors_of(driver, clerk, number) == [("/id_number", "locked")]


def test_nobody_serves_themselves(driver, clerk):
    number = new_id_number()
    with driver.database.transaction() as session:
        store.save(session, driver.vault, clerk.subject, Particulars(id_number=number), driver.now)
    assert errors_of(driver, clerk, number) == [("/id_number", "not")]


def test_two_counters_at_once_open_one_account(driver, clerk):
    number = new_id_number()

    def once():
        try:
            return register(driver, clerk, number)
        except InvalidInput as refused:
            return refused.faults[0]["rule"]

    results = race(once, once)
    assert results.count("unique") == 1


def test_a_number_that_the_register_knows_under_another_name_is_refused(driver, clerk):
    number = new_id_number()
    registry = Register(Outcome.NO_MATCH)
    assert errors_of(driver, clerk, number, registry=registry) == [("/name", "registered")]
    assert registry.asked == [(NAME, number, "id_number")]
    assert holder_of(driver, number) is None


@pytest.mark.parametrize("outcome", [Outcome.MATCH, Outcome.UNAVAILABLE, Outcome.LIMITED, Outcome.NOT_KEPT])
def test_the_card_is_enough_unless_the_register_reports_a_mismatch(driver, clerk, outcome):
    assert register(driver, clerk, new_id_number(), registry=Register(outcome))["presence_token"]


@pytest.mark.attack("a clerk opens accounts for a list of numbers")
def test_the_rate_limit_allows_a_busy_counter_and_stops_bulk_registration(driver, clerk):
    with driver.database.transaction() as session:
        buckets = [driver.keys.limits.bucket(COUNTER_ACCOUNT, "a busy clerk")]
        # eighty people in two hours
        taken = [limit_store.take(session, buckets, driver.now + timedelta(minutes=1.5 * each)) for each in range(80)]
        session.rollback()
    assert not any(taken)

    def open_many():
        for _ in range(COUNTER_ACCOUNT.burst + 1):
            register(driver, clerk, new_id_number())

    with pytest.raises(TooManyAttempts):
        open_many()
    other = replace(clerk, subject=driver.register(roles=("clerk",)).subject)
    assert register(driver, other, new_id_number())["presence_token"], "colleagues have a limit of their own"


# How these people come to use the web


@pytest.fixture
def opened(driver, clerk):
    """The ID number of a person for whom a clerk has opened an account."""
    number = new_id_number()
    register(driver, clerk, number)
    return number


def test_with_the_card_the_person_gets_a_password_and_signs_in_by_the_number(driver, clerk, opened):
    handed = assisted.begin_at_counter(driver.as_call(clerk), opened, str(uuid.uuid4()))
    password_reset.finish_link(driver.as_call(), handed["code"], NEW, None)

    def by_user_name(username):
        return by_password.sign_in(driver.as_call(), username, NEW, Browser("web"))

    assert limit_sign_in(driver.as_call(), opened, NEW, None, by_user_name)["session"]


def test_for_a_ward_the_guardian_signs_in(driver, clerk):
    guardian, its_number = driver.register(), new_id_number()
    ward = new_id_number((driver.now - timedelta(days=3_000)).date())
    with driver.database.transaction() as session:
        store.save(session, driver.vault, guardian.subject, Particulars(id_number=its_number), driver.now)
    recorded = record_guardian(driver, clerk, its_number, ward, "陈小雨")
    with pytest.raises(NotFound):
        assisted.begin_at_counter(driver.as_call(clerk), ward, str(uuid.uuid4()))
    with driver.database.transaction() as session:
        mandate_store.end(session, recorded["id"], "agent", driver.now)
    assert assisted.begin_at_counter(driver.as_call(clerk), ward, str(uuid.uuid4()))["code"], (
        "after the end of the guardianship, the person signs in alone"
    )


def test_no_caller_merges_accounts_without_a_code(driver, clerk, opened):
    account = driver.register()
    save_unverified_id_number(driver, account, opened)
    with pytest.raises(InvalidInput) as refused:
        show_card(driver, clerk, account, opened)
    assert [fault["rule"] for fault in refused.value.faults] == ["phoneCode"]
    assert holder_of(driver, opened) != account.subject


def test_what_was_done_at_the_counter_comes_to_the_account_that_the_person_made_later(driver, clerk, opened):
    counter_account, account = holder_of(driver, opened), driver.register()
    address = {"addressee": NAME, "postal_code": "638500", "region": "四川省广安市邻水县", "street": "思源大道1号"}
    with driver.database.transaction() as session:
        visit = replace(clerk, subject=counter_account, act=clerk.subject, roles=())
        postal.set_address(driver.tx(session, visit), address)
    save_unverified_id_number(driver, account, opened)
    with pytest.raises(InvalidInput, match="phoneCode"):
        show_card(driver, clerk, account, opened)
    assert join(driver, clerk, account, opened) == {"name": "T***n", "level": 3, "joined": True, "renamed": False}
    assert holder_of(driver, opened) == account.subject
    with driver.database.transaction() as session:
        assert identity_store.get_account(session, counter_account) is None
        stored = postal.get_address(driver.tx(session, Actor(account.subject, "web")))
        statement = text("SELECT body::json->'data' FROM outbox WHERE body::json->>'type' = 'accounts.joined'")
        data = [row for row in session.execute(statement).scalars() if row["former"] == counter_account]
    assert stored["street"] == address["street"]
    assert [each["account"] for each in data] == [account.subject]
    assert {entry["detail"] for entry in log_of(driver, account.subject)} >= {"opened-at-counter", "joined-at-counter"}
    assert join(driver, clerk, account, opened)["joined"] is False


def test_a_guardian_stays_one(driver, clerk, opened):
    account, ward = driver.register(), new_id_number((driver.now - timedelta(days=3_000)).date())
    record_guardian(driver, clerk, opened, ward, "陈小雨")
    save_unverified_id_number(driver, account, opened)
    assert join(driver, clerk, account, opened)["joined"]
    with driver.database.transaction() as session:
        child = store.find(session, driver.vault, "id_number", ward)
        assert mandate_store.has_guardian(session, child, driver.now)


def test_accesses_to_a_merged_account_can_be_reported(driver, clerk, opened):
    account = driver.register()
    save_unverified_id_number(driver, account, opened)
    join(driver, clerk, account, opened)
    entry = next(each for each in log_of(driver, account.subject) if each["detail"] == "opened-at-counter")
    with driver.database.transaction() as session:
        tx = driver.tx(session, Actor(account.subject, "web"))
        report_look(tx, entry["id"], "I was not there.")
        assert [each["entry"] for each in list_own(tx, account.subject)] == [entry["id"]]


def test_two_counters_at_once_join_it_to_one_account(driver, clerk, opened):
    other = replace(clerk, subject=driver.register(roles=("clerk",)).subject)

    def by(who):
        account = driver.register()
        save_unverified_id_number(driver, account, opened)

        def once():
            try:
                return join(driver, who, account, opened)["joined"]
            except InvalidInput as refused:
                return refused.faults[0]["rule"]

        return once

    assert sorted(map(str, race(by(clerk), by(other)))) == ["True", "unique"]


@pytest.mark.attack("a clerk gives somebody's cases to a stranger's account")
def test_a_wrong_phone_number_gives_nobodys_cases_to_a_stranger(driver, clerk, opened):
    stranger = driver.register()
    with pytest.raises(InvalidInput) as refused:
        join(driver, clerk, stranger, opened)
    assert refused.value.faults[0]["rule"] == "unique"
    assert holder_of(driver, opened) != stranger.subject


@pytest.mark.attack("somebody who knows a name and a number takes over an account that was opened at a counter")
def test_name_and_number_alone_open_nothing(driver, opened):
    """Nobody gets into an account with a name and an ID number, even if the population register confirms that they
    belong together."""
    account = driver.register()
    own = Actor(account.subject, "web")
    checked = check_registry(driver.as_call(own), Register(Outcome.MATCH), opened)
    assert checked == {"outcome": "no-match", "level": 1}
    assert holder_of(driver, opened) != account.subject


@pytest.mark.attack("a clerk gives somebody's cases to a stranger's account")
def test_an_account_with_a_sign_in_of_its_own_is_joined_to_none(driver, clerk, opened):
    handed = assisted.begin_at_counter(driver.as_call(clerk), opened, str(uuid.uuid4()))
    password_reset.finish_link(driver.as_call(), handed["code"], NEW, None)
    account = driver.register()
    save_unverified_id_number(driver, account, opened)
    with pytest.raises(InvalidInput):
        join(driver, clerk, account, opened)
