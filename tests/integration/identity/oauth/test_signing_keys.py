"""The life of signing keys: a rotation that nobody notices, and a change of the encryption key that ends nothing."""

from __future__ import annotations

import base64
import json
import os
import threading
from datetime import UTC, datetime, timedelta

import pytest
from joserfc import jwt
from joserfc.errors import JoseError
from joserfc.jwk import ECKey, KeySet
from sqlalchemy import text

from chassis.db.database import Database
from chassis.db.key_rotation import reencrypt
from services.identity.authentication.sessions.domain import SESSION_ABSOLUTE
from services.identity.core.clients.domain import Client
from services.identity.core.encryption import Cipher, DecryptionError
from services.identity.encrypted_columns import ENCRYPTED_COLUMNS
from services.identity.oauth import signing_keys
from tests.support.identity import oauth_driver
from tests.support.identity.oauth_driver import BASE, COOKIE_KEY, Driver, header_of
from tests.support.servers.command_line import call_command
from tests.support.servers.old_schemas import new_database
from tests.support.servers.processes import SLOW, wait_until

CACHED = timedelta(minutes=5)
"""How long the gateway and HTTP caches keep the published keys."""


@pytest.fixture(scope="module")
def identity_database_url(servers):
    """A database without the thousands of accounts of other tests, which each change of the key would re-encrypt."""
    with new_database(servers, "identity") as url:
        yield url


@pytest.fixture(scope="module")
def identity_database(identity_database_url):
    database = Database(identity_database_url)
    yield database
    database.dispose()


@pytest.fixture
def driver(identity_database):
    """A browser at a provider whose signing keys are new. They have never been rotated."""
    with identity_database.transaction() as transaction:
        transaction.execute(text("DELETE FROM signing_keys"))
    oauth_driver.seed(identity_database)
    driver = Driver(identity_database)
    driver.account = driver.register()
    driver.sign_in(driver.account)
    yield driver
    with identity_database.transaction() as transaction:
        transaction.execute(text("DELETE FROM signing_keys"))


def rotate(driver, **how):
    with driver.database.transaction() as transaction:
        signing_keys.rotate(transaction, cipher(driver), driver.now, **how)


def cipher(driver, other=None):
    return Cipher(driver.cookie_key, "signing-keys", other)


def published(driver):
    return driver.call("jwks", "", "GET").json["keys"]


def kids(driver, alg="ES256"):
    return [key["kid"] for key in published(driver) if key["alg"] == alg]


def is_verified_by(token, key_set):
    try:
        jwt.decode(token, key_set, ["ES256", "RS256"])
    except JoseError, ValueError:
        return False
    return True


def sign(driver, alg="ES256"):
    with driver.database.transaction() as transaction:
        return driver.issuer(transaction).sign({"sub": "x"}, typ="JWT", now=driver.now, alg=alg)


def test_the_next_key_is_published_before_it_signs_and_the_old_one_stays(driver):
    [old] = kids(driver)
    rotate(driver)
    new, was = kids(driver)
    assert was == old
    driver.after(seconds=signing_keys.PUBLISHED_BEFORE.total_seconds() - 1)
    assert header_of(sign(driver))["kid"] == old
    driver.after(seconds=1)
    assert header_of(sign(driver))["kid"] == new
    driver.after(seconds=signing_keys.PUBLISHED_AFTER.total_seconds() - 1)
    assert kids(driver) == [new, old]
    driver.after(seconds=1)
    assert kids(driver) == [new]


def test_rotating_while_a_next_key_waits_makes_no_third(driver):
    published(driver)
    for _ in range(3):
        rotate(driver)
    assert len(kids(driver)) == len(kids(driver, "RS256")) == 2


def test_keys_rotate_by_age(driver):
    published(driver)
    driver.after(days=90)
    rotate(driver, older_than=timedelta(days=91))
    assert len(kids(driver)) == 1
    driver.after(days=1)
    rotate(driver, older_than=timedelta(days=91))
    assert len(kids(driver)) == 2


def test_retired_keys_are_removed(driver):
    [old] = kids(driver)
    rotate(driver)
    driver.after(seconds=(signing_keys.PUBLISHED_BEFORE + signing_keys.PUBLISHED_AFTER).total_seconds())
    with driver.database.transaction() as transaction:
        signing_keys.remove_retired(transaction, driver.now)
        assert old not in [key.kid for key in signing_keys.list_keys(transaction)]


@pytest.mark.slow
@pytest.mark.parametrize("alg", ["ES256", "RS256"])
def test_a_verifier_with_cached_keys_accepts_every_valid_token(driver, alg):
    """Every five minutes we check three tokens: a new one, one that has reached half of its life, and the oldest valid
    one."""
    step, rotations = CACHED, (timedelta(minutes=10), timedelta(hours=1))
    began, signed, caches = driver.now, [], []
    while driver.now - began < timedelta(hours=14):
        if driver.now - began in rotations:
            rotate(driver)
        caches = [*caches[-1:], KeySet.import_key_set({"keys": published(driver)})]
        signed = [(at, token) for at, token in signed if driver.now - at < SESSION_ABSOLUTE]
        signed.append((driver.now, sign(driver, alg)))
        for _, token in (signed[0], signed[len(signed) // 2], signed[-1]):
            assert all(is_verified_by(token, cache) for cache in caches)
        driver.after(seconds=step.total_seconds())
    assert len({header_of(token)["kid"] for _, token in signed}) <= 2


@pytest.mark.slow
def test_a_rotation_under_load_refuses_no_token(driver):
    """Threads sign in, refresh tokens and call userinfo without a pause, while the keys are rotated twice."""
    published(driver)
    stop, failures, done = threading.Event(), [], []

    def tx():
        mine = Driver(driver.database, session=driver.session, now=driver.now)
        token = mine.tokens("app")["refresh_token"]
        while not stop.is_set():
            mine.now = driver.now
            renewed = mine.refresh("app", token)
            seen = mine.userinfo(renewed.json["access_token"]) if renewed.status == 200 else renewed
            if seen.status != 200:
                failures.append(seen.text)
                return
            token = renewed.json["refresh_token"]
            done.append(header_of(renewed.json["access_token"])["kid"])

    threads = [threading.Thread(target=tx) for _ in range(3)]
    for thread in threads:
        thread.start()
    try:
        for _ in range(2):
            rotate(driver)
            for _ in range(4):
                driver.after(seconds=signing_keys.PUBLISHED_BEFORE.total_seconds() / 3)
                seen = len(done)
                wait_until("they go on", lambda seen=seen: len(done) > seen + 6 or failures)
    finally:
        stop.set()
        for thread in threads:
            thread.join(SLOW)
    assert failures == []
    assert len(set(done)) == 3, "all three keys have signed"


def test_rotating_the_encryption_key_invalidates_nothing(driver):
    """For a while, the new and the old encryption key can both decrypt values. Then everything is re-encrypted, and the
    old key is removed."""
    token, before = driver.tokens("app")["access_token"], kids(driver)
    pairwise_subject = subject_at(driver)
    old, driver.cookie_key = driver.cookie_key, base64.urlsafe_b64encode(os.urandom(32)).decode()
    for column in ENCRYPTED_COLUMNS:
        reencrypt(driver.database, column, Cipher(driver.cookie_key, column.purpose, old))
    assert header_of(sign(driver))["kid"] == header_of(token)["kid"]
    assert kids(driver) == before
    assert subject_at(driver) == pairwise_subject
    for column in ENCRYPTED_COLUMNS:
        assert reencrypt(driver.database, column, Cipher(driver.cookie_key, column.purpose, old))[0] == 0, (
            "everything is already sealed with the new key"
        )
    for column in ENCRYPTED_COLUMNS:
        reencrypt(driver.database, column, Cipher(COOKIE_KEY, column.purpose, driver.cookie_key))


def subject_at(driver):
    client = Client("p", "P", subject_type="pairwise", sector="p.example")
    with driver.database.transaction() as transaction:
        return driver.issuer(transaction).subjects.seen_by(client, "somebody")


def test_a_lost_encryption_key_makes_no_new_salt(driver):
    subject_at(driver)
    driver.cookie_key = base64.urlsafe_b64encode(os.urandom(32)).decode()
    with pytest.raises(DecryptionError):
        subject_at(driver)


def test_keys_are_not_rotated_with_another_encryption_key(driver):
    published(driver)
    driver.cookie_key = base64.urlsafe_b64encode(os.urandom(32)).decode()
    with pytest.raises(DecryptionError):
        rotate(driver)


# `onehall key`


@pytest.fixture
def run(identity_database_url):
    def run(*arguments, **more):
        environment = {"ENVIRONMENT": "local", "BASE_URL": BASE, "IDENTITY_DATABASE_URL": identity_database_url}
        given = environment | {"COOKIE_KEY": COOKIE_KEY} | more
        return call_command({f"ONEHALL_{name}": value for name, value in given.items()}, "key", *arguments)

    return run


def test_the_command_line_rotates_and_lists_keys(driver, run):
    driver.now = datetime.now(UTC)
    published(driver)
    code, out, _ = run("rotate")
    assert (code, out.count(" signs from ")) == (0, 2)
    _, out, _ = run("list")
    listed = [(key["alg"], key["state"], key["signs_until"] is None) for key in json.loads(out)]
    assert sorted(listed) == sorted(
        (alg, state, state == "next") for alg in ("ES256", "RS256") for state in ("next", "current")
    )


def test_the_command_line_revokes_a_leaked_key(driver, run):
    tokens = driver.tokens("app")
    [leaked] = kids(driver)
    assert run("revoke", leaked)[0] == 0
    assert driver.userinfo(tokens["access_token"]).status == 401
    [new] = kids(driver)
    renewed = driver.refresh("app", tokens["refresh_token"]).json["access_token"]
    assert header_of(renewed)["kid"] == new != leaked
    assert driver.userinfo(renewed).status == 200


def test_no_key_has_a_name_that_the_command_line_takes_for_an_option(driver, monkeypatch):
    some = {key.thumbprint()[0] == "-": key for key in (ECKey.generate_key("P-256") for _ in range(3_000))}
    made = iter([some[True], some[False]])
    monkeypatch.setattr(signing_keys.ECKey, "generate_key", lambda curve: next(made))
    driver.tokens("app")
    assert some[False].thumbprint() in kids(driver)
    assert next(made, None) is None


def test_reencryption_refuses_to_skip_cases_when_a_key_is_missing(run):
    code, out, err = run("reseal", CASES_DATABASE_URL="postgresql://cases@127.0.0.1/cases", CASES_KEY=COOKIE_KEY)
    assert (code, out) == (2, "")
    assert "set ONEHALL_WEBHOOK_KEY, ONEHALL_FILES_KEY, ONEHALL_RATING_KEY" in err


def test_reencryption_fails_on_what_it_cannot_decrypt(driver, run):
    driver.tokens("web")
    with driver.database.transaction() as session:
        driver.issuer(session).subjects.seen_by(Client("p", "P", subject_type="pairwise", sector="p.example"), "s")
    code, _, err = run("reseal", COOKIE_KEY=base64.urlsafe_b64encode(os.urandom(32)).decode())
    assert code == 2
    assert "of sealed_secrets.sealed (ONEHALL_COOKIE_KEY)" in err


@pytest.mark.slow
def test_the_command_line_reencrypts(driver, run):
    published(driver)
    new = base64.urlsafe_b64encode(os.urandom(32)).decode()
    for last_sentence in ("Left: run this again", "Done, except for the data of cases"):
        code, out, _ = run("reseal", COOKIE_KEY=new, OTHER_COOKIE_KEY=COOKIE_KEY)
        assert code == 0
        assert out.splitlines()[-1].startswith(last_sentence)
    driver.cookie_key = new
    assert len(published(driver)) == 2
    assert run("reseal", COOKIE_KEY=COOKIE_KEY, OTHER_COOKIE_KEY=new)[0] == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "key"),
    [
        (["rotate"], base64.urlsafe_b64encode(b"o" * 32).decode()),
        (["rotate"], "short"),
        (["revoke"], COOKIE_KEY),
        (["revoke", "unknown"], COOKIE_KEY),
    ],
)
def test_a_command_error_is_one_line(driver, run, arguments, key):
    published(driver)
    code, out, err = run(*arguments, COOKIE_KEY=key, OTHER_COOKIE_KEY="")
    assert (code, out, err.count("\n")) == (2, "", 1)
    assert err.startswith("onehall: ")
