"""Identifiers, such as ID numbers, are stored encrypted and found by a blind index. Their key is rotated while the
platform runs."""

from __future__ import annotations

import base64
import os
import secrets

import pytest
from sqlalchemy import func, select, text, update

from chassis.db.database import Database
from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import EMAIL, ID_NUMBER, PHONE, Particulars
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.identifiers.vault import Vault
from services.identity.people.persons import key_rotation
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.oauth_driver import COOKIE_KEY, mail_of, race
from tests.support.servers.old_schemas import new_database

NEW_KEY = base64.urlsafe_b64encode(os.urandom(32)).decode()


@pytest.fixture(scope="module")
def identity_database(servers):
    """A database without the thousands of accounts of other tests, which each change of the key would re-encrypt."""
    with new_database(servers, "identity") as url:
        database = Database(url)
        yield database
        database.dispose()


def anybody() -> Particulars:
    return Particulars(new_id_number(), f"+86138{secrets.randbelow(10**8):08}", f"{secrets.token_hex(5)}@example.org")


def given(driver, particulars, *, confirmed=True, vault=None):
    account = driver.register()
    with driver.database.transaction() as session:
        at = driver.now if confirmed else None
        store.save(session, vault or driver.vault, account.subject, particulars, confirmed_at=at)
    return account


def decrypted(driver, account, vault=None):
    with driver.database.transaction() as session:
        return store.decrypt_particulars(session, vault or driver.vault, account.subject)


def found(driver, kind, value, vault=None):
    with driver.database.transaction() as session:
        return store.find(session, vault or driver.vault, kind, value)


def test_identifiers_are_encrypted_in_the_database(driver):
    particulars = anybody()
    account = given(driver, particulars)
    with driver.database.transaction() as session:
        rows = session.execute(
            text("SELECT t::text FROM accounts t WHERE subject = :s UNION ALL SELECT t::text FROM identifiers t"),
            {"s": account.subject},
        )
        dump = "\n".join(rows.scalars())
    for _, value in (*particulars.items(), (EMAIL, mail_of(account))):
        assert value not in dump
        assert value.encode().hex() not in dump
    assert decrypted(driver, account) == particulars


def test_only_a_confirmed_identifier_finds_its_person(driver):
    unconfirmed, confirmed = anybody(), anybody()
    given(driver, unconfirmed, confirmed=False)
    account = given(driver, confirmed)
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, "id_number", confirmed.id_number) == account.subject
        assert store.find(session, driver.vault, "id_number", unconfirmed.id_number) is None
    assert found(driver, EMAIL, confirmed.email.upper()) == account.subject


def test_whoever_confirms_first_has_it(driver):
    particulars, vaults = anybody(), (driver.vault, Vault(NEW_KEY, COOKIE_KEY), Vault(COOKIE_KEY, NEW_KEY))
    accounts = [driver.register() for _ in range(6)]

    def confirm(account, vault):
        with driver.database.transaction() as session:
            if not store.is_free(session, vault, account.subject, ID_NUMBER, particulars.id_number):
                return False
            store.save(session, vault, account.subject, Particulars(particulars.id_number), confirmed_at=driver.now)
            return True

    # half of the processes already have the new key
    both = [vaults[1 + n % 2] for n in range(6)]
    outcomes = race(*(lambda a=a, v=v: confirm(a, v) for a, v in zip(accounts, both, strict=True)))
    assert sorted(outcomes) == [False] * 5 + [True]


@pytest.mark.slow
def test_identifiers_stay_usable_during_key_rotation(driver):
    """The test takes every step of docs/operate/run/keys.md, with each kind of process that runs during the step."""
    before = [given(driver, anybody()) for _ in range(3)]
    known = {account.subject: decrypted(driver, account) for account in before}
    first, second = Vault(COOKIE_KEY, NEW_KEY), Vault(NEW_KEY, COOKIE_KEY)
    during_rotation = anybody()
    account = given(driver, during_rotation, vault=second)
    late = anybody()
    given(driver, late, vault=first)
    for vault in (first, second):
        assert found(driver, PHONE, during_rotation.phone, vault) == account.subject
        assert all(decrypted(driver, each, vault) == known[each.subject] for each in before)
    reencrypted, undecryptable = key_rotation.reencrypt(driver.database, second)
    assert reencrypted >= 3 * len(before) + 3
    assert undecryptable == 0
    only_new = Vault(NEW_KEY)
    assert all(decrypted(driver, each, only_new) == known[each.subject] for each in before)
    assert found(driver, ID_NUMBER, late.id_number, only_new) is not None
    assert key_rotation.reencrypt(driver.database, second) == (0, 0), "a second run changes nothing"
    assert key_rotation.reencrypt(driver.database, first)[0] >= reencrypted, "the change of the key can be undone"
    assert decrypted(driver, before[0]) == known[before[0].subject]


@pytest.mark.slow
def test_reencryption_runs_in_batches_and_skips_what_it_cannot_decrypt(driver, monkeypatch, caplog):
    monkeypatch.setattr(key_rotation, "_BATCH_SIZE", 2)
    stranger = given(driver, anybody(), vault=Vault(base64.urlsafe_b64encode(os.urandom(32)).decode()))
    account, particulars = driver.register(), anybody()
    with driver.database.transaction() as session:
        store.save(session, driver.vault, account.subject, particulars)
    vault = Vault(NEW_KEY, COOKIE_KEY)
    _, undecryptable = key_rotation.reencrypt(driver.database, vault)
    assert undecryptable == 3
    assert caplog.text == "", "values that do not open are counted, but not logged one by one"
    with driver.database.transaction() as session:
        left = session.execute(
            select(func.count()).where(
                identifiers.c.key_id.not_in([vault.key_id]), identifiers.c.subject != stranger.subject
            )
        ).scalar_one()
    assert left == 0
    assert decrypted(driver, account, Vault(NEW_KEY)) == particulars
    assert decrypted(driver, stranger) == Particulars()
    key_rotation.reencrypt(driver.database, Vault(COOKIE_KEY, NEW_KEY))
    with driver.database.transaction() as session:
        store.remove(session, stranger.subject)


def test_a_ciphertext_copied_to_another_account_does_not_decrypt(driver):
    particulars = anybody()
    account, thief = given(driver, particulars), driver.register()
    with driver.database.transaction() as session:
        row = identifiers.c
        copied = select(row.sealed).where(row.subject == account.subject, row.kind == EMAIL).scalar_subquery()
        session.execute(
            update(identifiers).where(row.subject == thief.subject, row.kind == EMAIL).values(sealed=copied)
        )
    assert decrypted(driver, thief).email is None
    with driver.database.transaction() as session:
        store.remove(session, thief.subject)


@pytest.mark.parametrize("lost", [True, False])
def test_a_sign_in_continues_without_an_email_that_cannot_be_decrypted(signed_in, lost):
    driver = signed_in
    if lost:
        driver.cookie_key = base64.urlsafe_b64encode(os.urandom(32)).decode()
    userinfo = driver.userinfo(driver.tokens("web")["access_token"]).json
    assert ("email" in userinfo) is not lost
    assert userinfo["name"] == "Test Person"
