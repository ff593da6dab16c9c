"""Bounces: an email address that does not exist is marked. The mark stays until its owner has changed the address, or
confirmed it again."""

from __future__ import annotations

import secrets
from datetime import timedelta

import pytest
from sqlalchemy import select

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import EMAIL, Particulars
from services.identity.core.identifiers.tables import identifiers
from services.identity.oauth.web_sessions.commands import save_web_session, use_web_session
from services.identity.people.persons.email_bounces import mark_unreachable
from tests.support.checks.sql_counter import counting
from tests.support.identity.oauth_driver import claims_of

NOTIFY = Actor("notify", "notify", scopes=("contacts",))


class Person:
    """A person who is signed in at the web channel. Their email address is confirmed."""

    def __init__(self, driver):
        self.driver = driver
        driver.sign_in(driver.register())
        tokens = driver.tokens("web")
        self.subject = claims_of(tokens["access_token"])["sub"]
        with driver.database.transaction() as session:
            self.secret = save_web_session(driver.provider(session), "web", tokens)
        self.mail = f"{secrets.token_hex(6)}@example.org"
        self.confirm(self.mail)

    def confirm(self, mail):
        with self.driver.database.transaction() as session:
            persons.save(session, self.driver.vault, self.subject, Particulars(email=mail), self.driver.now)

    def bounce(self, written_at, actor=NOTIFY, others=("gone", "\0")):
        with self.driver.database.transaction() as session:
            mails = [{"subject": name, "written_at": written_at.isoformat()} for name in (self.subject, *others)]
            mark_unreachable(self.driver.tx(session, actor), mails)

    @property
    def unreachable_hint(self):
        with self.driver.database.transaction() as session:
            return use_web_session(self.driver.provider(session), self.secret)["unreachable"]


@pytest.fixture
def person(driver):
    return Person(driver)


def test_the_owner_sees_a_bounce_until_the_address_is_confirmed_again(person):
    assert person.unreachable_hint is None
    person.driver.after(minutes=1)
    person.bounce(person.driver.now)
    person.bounce(person.driver.now)
    assert person.unreachable_hint == f"{person.mail[0]}***@example.org"
    person.driver.after(minutes=1)
    person.confirm(person.mail)
    assert person.unreachable_hint is None


def test_a_bounce_from_before_a_change_does_not_mark_the_new_address(person):
    person.bounce(person.driver.now - timedelta(minutes=1))
    assert person.unreachable_hint is None


@pytest.mark.parametrize("scopes", [("cases",), ()])
def test_only_clients_with_the_contacts_scope_report_bounces(person, scopes):
    with pytest.raises(NotPermitted):
        person.bounce(person.driver.now, Actor("notify", "notify", scopes=scopes))
    with pytest.raises(NotPermitted):
        person.bounce(person.driver.now, Actor(person.subject, "web", scopes=("contacts",)))


def test_an_invalid_timestamp_changes_nothing(person):
    with person.driver.database.transaction() as session:
        mails = [
            {"subject": person.subject, "written_at": person.driver.now.isoformat()},
            {"subject": "x", "written_at": "soon"},
        ]
        with pytest.raises(InvalidInput):
            mark_unreachable(person.driver.tx(session, NOTIFY), mails)
        marked = select(identifiers.c.unreachable_at).where(
            identifiers.c.subject == person.subject, identifiers.c.kind == EMAIL
        )
        assert session.execute(marked).scalar() is None


def test_many_bounces_take_one_statement(person):
    with counting(person.driver.database) as statements:
        person.bounce(person.driver.now + timedelta(minutes=1), others=[f"gone-{number}" for number in range(20)])
    assert len(statements) == 1
    assert person.unreachable_hint
