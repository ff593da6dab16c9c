"""People can sign in with a user name, a phone number, an email address or an ID number."""

from __future__ import annotations

import secrets
from typing import Any

import pytest
from sqlalchemy import text

from contracts.errors import InvalidInput, NotFound, SignInRefused
from services.identity import account_creation
from services.identity.accounts.domain import Account
from services.identity.identifiers import store as persons
from services.identity.identifiers.domain import Particulars
from services.identity.keys import LimitKeys
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.login.rate_limits import limit_sign_in
from services.identity.rate_limits.domain import SIGN_IN_ACCOUNT
from services.identity.rate_limits.store import spent
from services.identity.staff import queries
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.citizens import Citizen, new_phone
from tests.support.identity.oauth_driver import COOKIE_KEY, PASSWORD


def sign_in(driver: Any, said: str, password: str = PASSWORD, device: str | None = None) -> dict[str, Any]:
    """Sign in with a user name or another identifier, as the service does."""

    def by_user_name(username: str) -> dict[str, Any]:
        return by_password.sign_in(driver.as_call(), username, password, Browser("web"))

    return limit_sign_in(driver.as_call(), said, password, device, by_user_name)


def is_let(driver: Any, said: str, password: str = PASSWORD, device: str | None = None) -> bool:
    try:
        return "session" in sign_in(driver, said, password, device)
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


def test_one_signs_in_with_whatever_is_theirs(driver, citizen):
    at_home = (citizen.own.phone or "").removeprefix("+86")
    typed = [
        *citizen.names,
        at_home,
        f" {at_home[:3]} {at_home[3:7]} {at_home[7:]} ",
        (citizen.own.email or "").upper(),
    ]
    assert [sign_in(driver, name)["subject"] for name in typed] == [citizen.account.subject] * len(typed)
    assert not any(is_let(driver, name, "wrong") for name in citizen.names)


def test_what_was_only_said_is_nobodys_name(driver):
    account, said = driver.register(), Particulars(new_id_number(), new_phone())
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, said)
    assert not any(is_let(driver, value) for _, value in said.items())


@pytest.mark.attack("they are guessed by each of the account's names in turn")
def test_guesses_count_for_the_account_whatever_its_name(driver, citizen):
    device = sign_in(driver, citizen.account.username)["device"]
    for number in range(SIGN_IN_ACCOUNT.burst):
        assert not is_let(driver, citizen.names[number % 4], "wrong")
    assert not any(is_let(driver, name) for name in citizen.names)
    assert is_let(driver, citizen.own.phone, device=device), "a known browser is known under each name of the account"


def test_guesses_at_nobody_count_for_what_was_typed(driver):
    """Attempts are also rate limited for a number that nobody has. A missing limit would reveal this."""
    phone = new_phone()
    for _ in range(SIGN_IN_ACCOUNT.burst):
        assert not is_let(driver, phone.removeprefix("+86"), "wrong")
    with driver.database.transaction() as session:
        bucket = LimitKeys(COOKIE_KEY).bucket(SIGN_IN_ACCOUNT, "nobody", phone)
        assert spent(session, [bucket], driver.now) == {SIGN_IN_ACCOUNT}


@pytest.mark.attack("by the time that a refusal takes")
def test_a_wrong_password_is_the_same_work_for_somebody_and_nobody(driver, citizen):
    nobody = ["nobody-at-all", new_id_number(), new_phone(), "nobody@example.org"]
    for name, strange in zip(citizen.names, nobody, strict=True):
        with counting(driver.database) as known:
            assert not is_let(driver, name, "wrong")
        with counting(driver.database) as unknown:
            assert not is_let(driver, strange, "wrong")
        assert known == unknown


@pytest.mark.attack("another person's phone, email or ID number is taken as a user name, to catch what they type")
@pytest.mark.parametrize("kind", ["phone", "email", "id_number"])
def test_who_is_called_by_anothers_number_keeps_nobody_out_and_is_not_kept_out(driver, citizen, kind):
    name = dict(citizen.own.items())[kind]
    other = add_with_user_name(driver, name.casefold(), "another's own words")
    assert sign_in(driver, name)["subject"] == citizen.account.subject
    assert sign_in(driver, name, "another's own words")["subject"] == other
    assert not is_let(driver, name, "wrong")


@pytest.mark.attack("another person's phone, email or ID number is taken as a user name, to catch what they type")
@pytest.mark.parametrize("name", ["13600001111", "+86 136 0000 1111", "somebody@example.org", "11010519491231002X"])
def test_nobody_is_called_by_a_number_or_an_address_any_more(driver, name):
    account = Account("", name, "Somebody")
    with pytest.raises(InvalidInput) as refused:
        account_creation.register_account(driver.as_call(), account, Particulars(phone=new_phone()), PASSWORD)
    assert refused.value.faults == [{"pointer": "/username", "rule": "not", "value": "address"}]


def test_ones_own_address_may_be_ones_user_name(driver):
    address = f"Han.{secrets.token_hex(5)}@example.org"
    account, own = Account("", address, "Han Meimei"), Particulars(email=address)
    account_creation.register_account(driver.as_call(), account, own, PASSWORD)
    assert is_let(driver, address)


def test_an_operator_finds_an_account_by_whatever_is_its_own(driver, citizen):
    with driver.database.transaction() as session:
        found = {queries.find(session, lambda: driver.vault, name) for name in citizen.names}
        assert found == {citizen.account.subject}
        with pytest.raises(NotFound):
            queries.find(session, lambda: driver.vault, new_phone())
