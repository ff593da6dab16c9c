"""A form that was sent after the session had ended is stored for an hour, encrypted, and only for the person who has
typed it."""

from __future__ import annotations

import pytest
from sqlalchemy import func, select

from contracts.actors import Actor, Mandate
from contracts.errors import InvalidInput, NotFound, NotPermitted
from services.identity import commands as identity
from services.identity.form_recovery import commands
from services.identity.form_recovery.domain import MOST, MOST_BYTES
from services.identity.form_recovery.tables import unsent_forms
from services.identity.persons import account_closure
from tests.support.identity.oauth_driver import PASSWORD

FORM = {"page": "/cases/OH-1", "sent_to": "/cases/OH-1/notes", "fields": [["text", "二十分钟的字\n𰻝"]]}


@pytest.fixture
def do(driver):
    def do(function, actor=None, *arguments):
        with driver.database.transaction() as session:
            return function(driver.tx(session, actor), *arguments)

    return do


def keep(do, driver, person, clerk=None, form=FORM):
    return do(commands.keep_form, None, person.subject, clerk and clerk.subject, form)


def get(do, driver, actor, form_id):
    return do(commands.get_form, actor, form_id)


@pytest.mark.attack("a session ends while a person types, and the next person at the browser reads the text")
def test_whoever_typed_it_has_it_back_as_it_was_and_nobody_else(do, driver):
    person, other = driver.register(), driver.register()
    kept = keep(do, driver, person)
    me = Actor(person.subject, "web")
    assert [get(do, driver, me, kept) for _ in range(2)] == [FORM, FORM], "also when the page is loaded again"
    strangers = (
        Actor(other.subject, "web"),
        Actor(person.subject, "kiosk", "kiosk"),
        Actor(person.subject, "hall", "hall", act=other.subject),
        Actor(person.subject, "web", act=other.subject, mandate=Mandate("residence-permit")),
    )
    for stranger in strangers:
        with pytest.raises(NotPermitted):
            get(do, driver, stranger, kept)
        do(commands.discard_form, stranger, kept)
    do(commands.discard_form, me, kept)
    with pytest.raises(NotFound):
        get(do, driver, me, kept)


def test_what_a_clerk_typed_waits_for_the_same_citizen(do, driver):
    citizen, next_citizen, clerk, colleague = (driver.register() for _ in range(4))
    kept = keep(do, driver, citizen, clerk)
    assert get(do, driver, Actor(clerk.subject, "hall", "hall", ("clerk",)), kept) == {}, (
        "without a visit of the citizen, the clerk sees nothing of it"
    )
    assert get(do, driver, Actor(citizen.subject, "hall", "hall", act=clerk.subject), kept) == FORM
    for subject, act in (
        (citizen.subject, None),
        (colleague.subject, None),
        (citizen.subject, colleague.subject),
        (next_citizen.subject, clerk.subject),
    ):
        with pytest.raises(NotPermitted):
            get(do, driver, Actor(subject, "hall", "hall", act=act), kept)


def test_it_is_gone_after_an_hour(do, driver):
    person = driver.register()
    kept = keep(do, driver, person)
    driver.after(minutes=59)
    assert get(do, driver, Actor(person.subject, "web"), kept)
    driver.after(minutes=1)
    with pytest.raises(NotFound):
        get(do, driver, Actor(person.subject, "web"), kept)
    identity.remove_expired(driver.database, driver.now)
    assert count(do, person) == 0


def count(do, person):
    mine = select(func.count()).where(unsent_forms.c.subject == person.subject)
    return do(lambda tx: tx.session.execute(mine).scalar())


@pytest.mark.attack("one person fills the database with them")
def test_nobody_fills_the_database_with_them(do, driver):
    person, clerk = driver.register(), driver.register()
    kept = []
    for _ in range(MOST + 3):
        driver.after(seconds=1)
        kept.append(keep(do, driver, person))
        keep(do, driver, person, clerk)
    assert count(do, person) == 2 * MOST, "the person's forms and the clerk's are counted separately"
    assert get(do, driver, Actor(person.subject, "web"), kept[-1]) == FORM
    with pytest.raises(NotFound):
        get(do, driver, Actor(person.subject, "web"), kept[0])
    with pytest.raises(InvalidInput):
        keep(do, driver, person, form={"fields": [["text", "a" * MOST_BYTES]]})


def test_it_goes_with_the_account(do, driver):
    person = driver.register()
    keep(do, driver, person)
    account_closure.close_account(driver.as_call(Actor(person.subject, "web")), PASSWORD)
    assert count(do, person) == 0
    with pytest.raises(NotFound):
        keep(do, driver, person)


def test_no_word_of_it_can_be_read_in_the_database(do, driver):
    keep(do, driver, driver.register())
    rows = do(lambda tx: tx.session.execute(select(unsent_forms)).all())
    assert rows
    assert not any(b"/cases/OH-1" in bytes(row.sealed) or "分钟的字".encode() in bytes(row.sealed) for row in rows)
