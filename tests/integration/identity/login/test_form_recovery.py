"""A form that was sent after the session had ended is stored for an hour, encrypted, and only for the person who has
typed it."""

from __future__ import annotations

import pytest
from sqlalchemy import func, select

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.identity import commands as identity
from services.identity.login.form_recovery import commands
from services.identity.login.form_recovery.domain import MAX_BYTES, MAX_FORMS
from services.identity.login.form_recovery.tables import unsent_forms
from services.identity.people.persons import account_closure
from tests.support.identity.oauth_driver import PASSWORD

FORM = {"page": "/cases/OH-1", "sent_to": "/cases/OH-1/notes", "fields": [["text", "二十分钟的字\n𰻝"]]}


@pytest.fixture
def do(driver):
    def do(function, actor=None, *arguments):
        with driver.database.transaction() as session:
            return function(driver.tx(session, actor), *arguments)

    return do


def save_form(do, driver, person, clerk=None, form=FORM):
    return do(commands.keep_form, None, person.subject, clerk and clerk.subject, form)


def get(do, driver, actor, form_id):
    return do(commands.get_form, actor, form_id)


@pytest.mark.attack("the next user of a device reads what the previous user typed")
def test_only_its_author_gets_a_saved_form_back(do, driver):
    person, other = driver.register(), driver.register()
    saved = save_form(do, driver, person)
    me = Actor(person.subject, "web")
    assert [get(do, driver, me, saved) for _ in range(2)] == [FORM, FORM], "also when the page is loaded again"
    strangers = (
        Actor(other.subject, "web"),
        Actor(person.subject, "kiosk", "kiosk"),
        Actor(person.subject, "hall", "hall", act=other.subject),
        Actor(person.subject, "web", act=other.subject, mandate=Mandate("residence-permit")),
    )
    for stranger in strangers:
        with pytest.raises(NotPermitted):
            get(do, driver, stranger, saved)
        do(commands.discard_form, stranger, saved)
    do(commands.discard_form, me, saved)
    with pytest.raises(NotFound):
        get(do, driver, me, saved)


def test_what_a_clerk_typed_waits_for_the_same_citizen(do, driver):
    citizen, next_citizen, clerk, colleague = (driver.register() for _ in range(4))
    saved = save_form(do, driver, citizen, clerk)
    assert get(do, driver, Actor(clerk.subject, "hall", "hall", ("clerk",)), saved) == {}, (
        "without a visit of the citizen, the clerk sees nothing of it"
    )
    assert get(do, driver, Actor(citizen.subject, "hall", "hall", act=clerk.subject), saved) == FORM
    for subject, act in (
        (citizen.subject, None),
        (colleague.subject, None),
        (citizen.subject, colleague.subject),
        (next_citizen.subject, clerk.subject),
    ):
        with pytest.raises(NotPermitted):
            get(do, driver, Actor(subject, "hall", "hall", act=act), saved)


def test_a_saved_form_expires_after_an_hour(do, driver):
    person = driver.register()
    saved = save_form(do, driver, person)
    driver.after(minutes=59)
    assert get(do, driver, Actor(person.subject, "web"), saved)
    driver.after(minutes=1)
    with pytest.raises(NotFound):
        get(do, driver, Actor(person.subject, "web"), saved)
    identity.remove_expired(driver.database, driver.now)
    assert count(do, person) == 0


def count(do, person):
    mine = select(func.count()).where(unsent_forms.c.subject == person.subject)
    return do(lambda tx: tx.session.execute(mine).scalar())


@pytest.mark.attack("unsent forms fill the database")
def test_saved_forms_are_limited_in_number_and_size(do, driver):
    person, clerk = driver.register(), driver.register()
    saved = []
    for _ in range(MAX_FORMS + 3):
        driver.after(seconds=1)
        saved.append(save_form(do, driver, person))
        save_form(do, driver, person, clerk)
    assert count(do, person) == 2 * MAX_FORMS, "the person's forms and the clerk's are counted separately"
    assert get(do, driver, Actor(person.subject, "web"), saved[-1]) == FORM
    with pytest.raises(NotFound):
        get(do, driver, Actor(person.subject, "web"), saved[0])
    with pytest.raises(InvalidInput):
        save_form(do, driver, person, form={"fields": [["text", "a" * MAX_BYTES]]})


def test_saved_forms_are_deleted_with_the_account(do, driver):
    person = driver.register()
    save_form(do, driver, person)
    account_closure.close_account(driver.as_call(Actor(person.subject, "web")), PASSWORD)
    assert count(do, person) == 0
    with pytest.raises(NotFound):
        save_form(do, driver, person)


def test_saved_forms_are_encrypted_in_the_database(do, driver):
    save_form(do, driver, driver.register())
    rows = do(lambda tx: tx.session.execute(select(unsent_forms)).all())
    assert rows
    assert not any(b"/cases/OH-1" in bytes(row.sealed) or "分钟的字".encode() in bytes(row.sealed) for row in rows)
