"""One person has one account: they are asked before an external login makes a second one, and staff can join two."""

from __future__ import annotations

import secrets
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import InvalidInput
from services.identity.authentication.upstreams import store
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.accounts.roles import Post
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.login import by_upstream
from services.identity.login.browser_session import Browser
from services.identity.people.persons import counter_registration
from services.identity.people.staff import commands as staff
from services.identity.people.staff import role_sync
from services.identity.people.staff import store as staff_store
from services.identity.people.staff.role_mapping_rules import Rules
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.citizens import new_phone
from tests.support.identity.commands import run
from tests.support.identity.counter import join, save_unverified_id_number, show_card
from tests.support.identity.external_login import changes_of, clerk, upstream, with_number

__all__ = ("clerk", "run", "upstream")

OFFICER = {"roles": ("officer",), "department": "civil-affairs"}


def registered(d, name, phone=None, **fields):
    """Return an account with a password, whose owner has skipped the check of their identity."""
    account = d.register(**fields)
    with d.database.transaction() as session:
        identity_store.set_name(session, account.subject, name)
        persons.save(session, d.vault, account.subject, Particulars(phone=phone), d.now)
    return replace(account, name=name)


def new_name():
    return f"Wang {secrets.token_hex(4)}"


def make_new(upstream, arrival):
    d = upstream.driver
    with d.database.transaction() as session:
        opened = by_upstream.accept_arrival(d.tx(session), arrival, Browser("web"), "en", wants_new=True)
        return identity_store.get_account(session, opened["subject"]) if "subject" in opened else None


def match_of(upstream, person):
    return upstream.page(upstream.come_back(person)["arrival"])["match"]


def give_roles_to_group(upstream):
    d = upstream.driver
    with d.database.transaction() as session:
        role_sync.save_rules(d.tx(session, SYSTEM), upstream.name, Rules((("2", Post(**OFFICER)),)), has_list=True)


# Asking first


@pytest.mark.parametrize("match", ["phone", "email", "number"])
def test_who_registered_earlier_is_asked_for_that_account(upstream, match):
    d, person = upstream.driver, upstream.person(phone=new_phone(), email=f"{secrets.token_hex(6)}@example.org")
    account = registered(d, person.name, person.phone if match == "phone" else None)
    if match == "number":
        save_unverified_id_number(d, account, person.document[1])
    if match == "email":
        with d.database.transaction() as session:
            persons.save(session, d.vault, account.subject, Particulars(email=person.email), d.now)
    arrival = upstream.go_on(upstream.come_back(person)["arrival"])["arrival"]
    assert upstream.account_of(person) is None, "a plain 'continue' makes no second account"
    assert (upstream.why(arrival), upstream.page(arrival)["match"]) == ("new", match)
    d.account = account
    d.sign_in(account)
    upstream.connect(arrival)
    upstream.sign_in(person)
    assert (d.account.subject, d.account.assurance) == (account.subject, 2)


@pytest.mark.attack("an external login claims somebody else's phone number or name")
def test_a_shared_phone_opens_no_account_and_keeps_nobody_out(upstream):
    d, person = upstream.driver, upstream.person(phone=new_phone())
    mother = registered(d, "李秀英", person.phone)
    assert make_new(upstream, upstream.come_back(person)["arrival"]).subject != mother.subject
    with d.database.transaction() as session:
        assert persons.find(session, d.vault, "phone", person.phone) == mother.subject
    confirmed = upstream.person(document=("id_number", with_number(d)[1]))
    assert make_new(upstream, upstream.come_back(confirmed)["arrival"]) is None


def test_nobody_is_sent_to_an_account_that_they_cannot_connect(upstream):
    d = upstream.driver
    operator, (other, _) = d.register(roles=("operator",)), with_number(d)
    for account in (operator, other):
        person = upstream.person(phone=new_phone(), name=new_name())
        with d.database.transaction() as session:
            persons.save(session, d.vault, account.subject, Particulars(phone=person.phone), d.now)
        assert match_of(upstream, person) is None


def test_who_may_be_an_officer_already_is_asked(upstream):
    officer = registered(upstream.driver, new_name(), **OFFICER)
    assert match_of(upstream, upstream.person(name=officer.name)) == "staff"
    assert match_of(upstream, upstream.person(name=officer.name, document=None)) is None, "anybody can use this name"
    give_roles_to_group(upstream)
    assert match_of(upstream, upstream.person(name=new_name(), document=None, groups=("2",))) == "staff"
    assert match_of(upstream, upstream.person(name=new_name(), document=None, groups=("9",))) is None


def test_an_officer_who_links_their_own_account_has_the_role_at_once(upstream):
    d = upstream.driver
    give_roles_to_group(upstream)
    arrival = upstream.come_back(upstream.person(name=new_name(), document=None, groups=("2",)))["arrival"]
    d.account = d.register()
    d.sign_in(d.account)
    upstream.connect(arrival)
    with d.database.transaction() as session:
        assert identity_store.get_account(session, d.account.subject).roles == ("officer",)


def test_an_operator_sees_when_somebody_has_signed_in_whose_login_names_no_time(upstream):
    d = upstream.driver
    person = upstream.person(name=new_name(), signed_in_at=None)
    make_new(upstream, upstream.come_back(person)["arrival"])
    upstream.sign_in(person)
    d.tokens()
    with d.database.transaction() as session:
        assert staff_store.load_shown(session, d.account.subject).last_sign_in == d.now


# Joining


@pytest.fixture
def split(upstream):
    """A person, the account that they registered, and the one that the login has made."""
    person = upstream.person(phone=new_phone(), name=new_name())
    own = registered(upstream.driver, person.name, person.phone)
    return person, own, make_new(upstream, upstream.come_back(person)["arrival"])


def events(d, kind, key):
    with d.database.transaction() as session:
        found = text("SELECT body::json->'data'->>:key FROM outbox WHERE body::json->>'type' = :kind")
        return session.execute(found, {"kind": kind, "key": key}).scalars().all()


def test_a_clerk_joins_them_with_the_card(upstream, split, clerk):
    d, (person, own, made) = upstream.driver, split
    assert join(d, clerk, own, person.document[1])["joined"]
    assert "upstream-added" in changes_of(d, own)
    assert made.subject in events(d, "accounts.joined", "former")
    upstream.sign_in(person)
    assert (d.account.subject, d.account.assurance) == (own.subject, 3)


@pytest.mark.attack("a clerk gives somebody's cases to a stranger's account")
@pytest.mark.parametrize("doubt", ["other name", "other number", "locked", "password"])
def test_a_clerk_joins_no_accounts_whose_ownership_is_uncertain(upstream, split, clerk, doubt):
    d, (person, own, made) = upstream.driver, split
    if doubt == "other number":
        save_unverified_id_number(d, own, new_id_number())
    with d.database.transaction() as session:
        if doubt == "other name":
            identity_store.set_name(session, own.subject, new_name())
        if doubt == "locked":
            store.remove_links(session, made.subject)
        if doubt == "password":
            identity_store.set_password(session, made.subject, identity_store.get_hash(session, own.subject))
    with pytest.raises(InvalidInput, match="unique"):
        show_card(d, clerk, own, person.document[1])
    assert upstream.account_of(person) != own.subject


def test_an_operator_joins_them(upstream, split, run):
    d, (person, own, made) = upstream.driver, split
    assert run("user", "join", person.document[1], person.phone, "--yes")[0] == 0
    with d.database.transaction() as session:
        assert identity_store.get_account(session, made.subject) is None
        assert identity_store.get_account(session, own.subject).assurance == 2
        assert persons.find(session, d.vault, *person.document) == own.subject
    assert upstream.come_back(person)["subject"] == own.subject


def test_an_operator_joins_the_two_accounts_of_an_officer(upstream, run):
    d, person = upstream.driver, upstream.person(name=new_name(), document=None, groups=("2",))
    give_roles_to_group(upstream)
    own, made = registered(d, "Officer Wang"), make_new(upstream, upstream.come_back(person)["arrival"])
    code, printed, _ = run("user", "join", made.username, own.username, "--other-name", "--yes")
    assert (code, "officer" in printed) == (0, True)
    assert made.subject in events(d, "staff.left", "account"), "so the cases in hand are free"
    upstream.sign_in(person)
    assert (d.account.subject, d.account.roles) == (own.subject, ("officer",))


def test_joining_confirms_no_number_and_opens_an_account_from_a_counter(upstream, clerk, run):
    d = upstream.driver
    for target in ("registered", "counter"):
        person = upstream.person(name=new_name())
        counter_registration.register_at_counter(d.as_call(clerk), person.document[1], person.name)
        made = make_new(upstream, upstream.come_back(person)["arrival"])
        surviving = registered(d, person.name).username if target == "registered" else person.document[1]
        assert run("user", "join", made.username, surviving, "--yes")[0] == 0
        upstream.sign_in(person)
        assert d.account.assurance == (1 if target == "registered" else 3)
    with d.database.transaction() as session:
        assert identity_store.get_hash(session, d.account.subject) == password_hashing.DUMMY_HASH, "it can be recovered"


@pytest.mark.attack("an external login claims somebody else's phone number or name")
def test_the_join_command_reports_why_two_accounts_are_not_joined(upstream, split, run):
    d, (person, own, made) = upstream.driver, split
    disabled = registered(d, person.name)
    with d.database.transaction() as session:
        staff.disable(d.tx(session, SYSTEM), disabled.username)
    for source, surviving, reason in (
        (made, made, "same account"),
        (own, made, "no external login"),
        (made, disabled, "disabled"),
        (made, registered(d, person.name, roles=("operator",)), "operators and auditors"),
        (made, with_number(d)[0], "different confirmed ID numbers"),
        (made, d.register(), "--other-name"),
    ):
        code, _, error = run("user", "join", source.username, surviving.username, "--yes")
        assert (code, reason in error) == (2, True), error
    assert upstream.account_of(person) == made.subject
