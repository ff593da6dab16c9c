"""People can sign in with a user name, a phone number, an email address or an ID number."""

from __future__ import annotations

import secrets
from typing import Any

import pytest
from sqlalchemy import text

from onehall.contracts.errors import InvalidInput, NotFound, SignInRefused
from services.identity.core import account_creation
from services.identity.core.accounts.domain import Account
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.key_derivation import LimitKeys
from services.identity.core.rate_limits.domain import SIGN_IN_ACCOUNT
from services.identity.core.rate_limits.store import spent
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.login.rate_limits import limit_sign_in
from services.identity.people.staff import queries
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.citizens import Citizen, new_phone
from tests.support.identity.oauth_driver import COOKIE_KEY, PASSWORD


def sign_in(driver: Any, identifier: str, password: str = PASSWORD, device: str | None = None) -> dict[str, Any]:
    """Sign in with a user name or another identifier, as the service does."""

    def by_user_name(username: str) -> dict[str, Any]:
        return by_password.sign_in(driver.as_call(), username, password, Browser("web"))

    return limit_sign_in(driver.as_call(), identifier, password, device, by_user_name)


def can_sign_in(driver: Any, identifier: str, password: str = PASSWORD, device: str | None = None) -> bool:
    try:
        return "session" in sign_in(driver, identifier, password, device)
    except SignInRefused:
        return False


def add_with_user_name(driver: Any, username: str, password: str) -> str:
    """Add an account with a user name that is refused today. Return its subject."""
    fields = Account("", f"old-{secrets.token_hex(6)}", "Old Name")
    made = account_creation.register_account(driver.as_call(), fields, Particulars(), password)
    with driver.database.transaction() as session:
        renamed = text("UPDATE accounts SET username = :name WHERE subject = :subject")
        session.execute(renamed, {"name": username, "subject": made.subject})
    return made.subject


@pytest.fixture
def citizen(driver: Any) -> Citizen:
    return Citizen(driver)


def test_any_confirmed_identifier_signs_in(driver, citizen):
    at_home = (citizen.own.phone or "").removeprefix("+86")
    typed = [
        *citizen.names,
        at_home,
        f" {at_home[:3]} {at_home[3:7]} {at_home[7:]} ",
        (citizen.own.email or "").upper(),
    ]
    assert [sign_in(driver, name)["subject"] for name in typed] == [citizen.account.subject] * len(typed)
    assert not any(can_sign_in(driver, name, "wrong") for name in citizen.names)


def test_an_unconfirmed_identifier_does_not_sign_in(driver):
    account, unconfirmed = driver.register(), Particulars(new_id_number(), new_phone())
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, unconfirmed)
    assert not any(can_sign_in(driver, value) for _, value in unconfirmed.items())


@pytest.mark.attack("passwords are guessed")
def test_guesses_count_for_the_account_whatever_its_name(driver, citizen):
    device = sign_in(driver, citizen.account.username)["device"]
    for number in range(SIGN_IN_ACCOUNT.burst):
        assert not can_sign_in(driver, citizen.names[number % 4], "wrong")
    assert not any(can_sign_in(driver, name) for name in citizen.names)
    assert can_sign_in(driver, citizen.own.phone, device=device), (
        "a known browser is known under each name of the account"
    )


def test_guesses_at_an_unknown_identifier_are_rate_limited_too(driver):
    """Attempts are also rate limited for a number that nobody has. A missing limit would reveal this."""
    phone = new_phone()
    for _ in range(SIGN_IN_ACCOUNT.burst):
        assert not can_sign_in(driver, phone.removeprefix("+86"), "wrong")
    with driver.database.transaction() as session:
        bucket = LimitKeys(COOKIE_KEY).bucket(SIGN_IN_ACCOUNT, "nobody", phone)
        assert spent(session, [bucket], driver.now) == {SIGN_IN_ACCOUNT}


@pytest.mark.attack("the text or timing of a failed sign-in reveals an account")
def test_a_wrong_password_runs_the_same_statements_for_known_and_unknown_names(driver, citizen):
    nobody = ["nobody-at-all", new_id_number(), new_phone(), "nobody@example.org"]
    for name, strange in zip(citizen.names, nobody, strict=True):
        with counting(driver.database) as known:
            assert not can_sign_in(driver, name, "wrong")
        with counting(driver.database) as unknown:
            assert not can_sign_in(driver, strange, "wrong")
        assert known == unknown


@pytest.mark.attack("somebody registers another person's phone, email or ID number as a user name")
@pytest.mark.parametrize("kind", ["phone", "email", "id_number"])
def test_a_username_equal_to_anothers_identifier_locks_neither_out(driver, citizen, kind):
    name = dict(citizen.own.items())[kind]
    other = add_with_user_name(driver, name.casefold(), "another's own words")
    assert sign_in(driver, name)["subject"] == citizen.account.subject
    assert sign_in(driver, name, "another's own words")["subject"] == other
    assert not can_sign_in(driver, name, "wrong")


@pytest.mark.attack("somebody registers another person's phone, email or ID number as a user name")
@pytest.mark.parametrize("name", ["13600001111", "+86 136 0000 1111", "somebody@example.org", "11010519491231002X"])
def test_a_new_username_cannot_be_a_phone_email_or_id_number(driver, name):
    account = Account("", name, "Somebody")
    with pytest.raises(InvalidInput) as refused:
        account_creation.register_account(driver.as_call(), account, Particulars(phone=new_phone()), PASSWORD)
    assert refused.value.faults == [{"pointer": "/username", "rule": "not", "value": "address"}]


def test_ones_own_email_address_may_be_ones_username(driver):
    email = f"Han.{secrets.token_hex(5)}@example.org"
    account, own = Account("", email, "Han Meimei"), Particulars(email=email)
    account_creation.register_account(driver.as_call(), account, own, PASSWORD)
    assert can_sign_in(driver, email)


def test_an_operator_finds_an_account_by_any_identifier(driver, citizen):
    with driver.database.transaction() as session:
        found = {queries.find(session, lambda: driver.vault, name) for name in citizen.names}
        assert found == {citizen.account.subject}
        with pytest.raises(NotFound):
            queries.find(session, lambda: driver.vault, new_phone())
