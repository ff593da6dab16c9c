"""Rate limits: attackers are locked out, the citizen's own browser is not, and a stranger learns nothing from a
refusal."""

from __future__ import annotations

import contextvars
import secrets
from contextlib import contextmanager
from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import text

from chassis.db.rate_limits import client_network
from chassis.util import request_context
from onehall.contracts.actors import Actor
from onehall.contracts.errors import SignInRefused, TooManyAttempts
from services.identity import demo
from services.identity.authentication.otp import commands as codes
from services.identity.authentication.otp.domain import Recipient
from services.identity.authentication.otp.queries import get_codes
from services.identity.core import password_hashing
from services.identity.core.encryption import Cipher
from services.identity.core.key_derivation import LimitKeys
from services.identity.core.rate_limits import store
from services.identity.core.rate_limits.device_cookies import KNOWN_DEVICES, find_device, remember
from services.identity.core.rate_limits.domain import (
    CLIENT,
    CODES_IP,
    PROTOCOL_IP,
    SIGN_IN_ACCOUNT,
    SIGN_IN_DEVICE,
    SIGN_IN_IP,
    Rule,
)
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.login.rate_limits import limit_sign_in
from tests.support.identity.oauth_driver import COOKIE_KEY, PASSWORD, basic, race

THREE = Rule("sign-in-account", 3, timedelta(minutes=1))
KEYS = LimitKeys(COOKIE_KEY)


@contextmanager
def calling_from(ip: str | None):
    token = request_context.client_ip.set(ip)
    yield
    request_context.client_ip.reset(token)


@pytest.fixture(autouse=True)
def client_ip():
    """Let each test call from another network, because rate limits count by IP address."""
    with calling_from(f"2001:db8:{secrets.randbelow(65536):x}:{secrets.randbelow(65536):x}::1"):
        yield request_context.client_ip.get()


class SignInClient:
    """Signs people in as the service does. It records each hash of a password that is computed."""

    def __init__(self, driver: Any) -> None:
        self.driver = driver
        self.tx: list[Any] = []

    def offload(self, function: Any, *arguments: Any) -> Any:
        self.tx.append(function)
        return function(*arguments)

    def sign_in(self, username: str, password: str = PASSWORD, device: str | None = None) -> dict[str, Any]:
        self.tx.clear()

        call = self.driver.as_call(offload=self.offload)

        def sign_in(found: str) -> dict[str, Any]:
            return by_password.sign_in(call, found, password, Browser("web", request="/"))

        return limit_sign_in(call, username, password, device, sign_in)

    def can_sign_in(self, username: str, password: str = PASSWORD, device: str | None = None) -> bool:
        try:
            self.sign_in(username, password, device)
        except SignInRefused:
            return False
        return True

    def exhaust(self, username: str, attempts: int = SIGN_IN_ACCOUNT.burst) -> None:
        """Enter wrong passwords for this user name until its attempts are used up. Each comes from another network, so
        that no IP address reaches its limit."""
        for number in range(attempts):
            with calling_from(f"198.51.100.{number}"):
                assert not self.can_sign_in(username, "wrong")


@pytest.fixture
def sign_in_client(driver: Any) -> SignInClient:
    return SignInClient(driver)


@pytest.fixture
def name(driver: Any) -> str:
    return driver.register().username


def take(driver: Any, *buckets: store.Bucket) -> frozenset[Rule]:
    with driver.database.transaction() as session:
        return store.take(session, buckets, driver.now)


def spend(driver: Any, rule: Rule, but: int = 0) -> None:
    """Use up the attempts that a rule allows to the current IP address. `but` says how many are left."""
    [bucket] = KEYS.of_ip(rule)
    row = {"rule": rule.name, "key_hash": bucket.key_hash, "full_at": driver.now + rule.refill * (rule.burst - but)}
    with driver.database.transaction() as session:
        session.execute(text("DELETE FROM rate_limits WHERE rule = :rule AND key_hash = :key_hash"), row)
        session.execute(text("INSERT INTO rate_limits VALUES (:rule, :key_hash, :full_at)"), row)


def test_a_bucket_gives_its_burst_and_then_one_each_refill(driver):
    bucket = store.Bucket(THREE, secrets.token_hex())
    assert [take(driver, bucket) for _ in range(3)] == [frozenset()] * 3
    assert take(driver, bucket) == {THREE}
    driver.after(minutes=1)
    assert take(driver, bucket) == frozenset()
    assert take(driver, bucket) == {THREE}
    driver.after(minutes=3)
    assert [take(driver, bucket) for _ in range(4)] == [frozenset()] * 3 + [{THREE}]


def test_attempts_counted_while_a_clock_was_hours_ahead_block_nobody(driver):
    bucket = store.Bucket(THREE, secrets.token_hex())
    driver.after(hours=8)
    assert [take(driver, bucket) for _ in range(4)] == [frozenset()] * 3 + [{THREE}]
    driver.after(hours=-8)
    with driver.database.transaction() as session:
        assert store.spent(session, [bucket], driver.now) == frozenset()
    assert [take(driver, bucket) for _ in range(4)] == [frozenset()] * 3 + [{THREE}]


def test_a_refunded_attempt_does_not_count(driver):
    bucket = store.Bucket(THREE, secrets.token_hex())
    for _ in range(5):
        assert take(driver, bucket) == frozenset()
        with driver.database.transaction() as session:
            store.refund(session, [bucket])


@pytest.mark.slow
def test_a_person_signs_in_in_several_browsers_at_the_same_moment(driver, name):
    """All of the browsers take attempts from the same IP address and account, and give them back. None waits for
    ever."""

    def sign_in():
        with calling_from("198.51.100.7"):
            return limit_sign_in(driver.as_call(), name, PASSWORD, None, lambda found: {"pending": found})

    for _ in range(20):
        assert race(*[sign_in] * 4) == [{"pending": name}] * 4


@pytest.mark.attack("passwords are guessed")
def test_concurrent_attempts_do_not_exceed_the_burst(driver):
    bucket = store.Bucket(THREE, secrets.token_hex())
    results = race(*[lambda: take(driver, bucket)] * 8)
    assert results.count(frozenset()) == 3


def test_of_several_buckets_the_spent_ones_are_named(driver):
    one, other = store.Bucket(THREE, secrets.token_hex()), store.Bucket(CLIENT, secrets.token_hex())
    for _ in range(3):
        take(driver, one)
    assert take(driver, one, other) == {THREE}
    with driver.database.transaction() as session:
        assert store.spent(session, [store.Bucket(SIGN_IN_ACCOUNT, one.key_hash), other], driver.now) == frozenset()


def test_a_full_bucket_is_deleted(driver):
    bucket = store.Bucket(THREE, secrets.token_hex())
    take(driver, bucket)
    with driver.database.transaction() as session:
        store.remove_full(session, driver.now + timedelta(minutes=1))
        found = text("SELECT 1 FROM rate_limits WHERE key_hash = :key_hash")
        assert session.execute(found, {"key_hash": bucket.key_hash}).first() is None


def test_neither_usernames_nor_ip_addresses_are_stored(driver, sign_in_client, name, client_ip):
    sign_in_client.can_sign_in(name, "wrong")
    with driver.database.transaction() as session:
        stored = str(session.execute(text("TABLE rate_limits")).all())
    assert name not in stored
    assert client_ip not in stored


@pytest.mark.attack("passwords are guessed")
def test_brute_force_locks_the_account_for_unknown_browsers(sign_in_client, name):
    sign_in_client.exhaust(name)
    assert not sign_in_client.can_sign_in(name)
    sign_in_client.driver.after(minutes=2)
    assert sign_in_client.can_sign_in(name)


@pytest.mark.attack("somebody's account is locked by guessing")
def test_the_citizens_own_browser_gets_in_while_strangers_guess(sign_in_client, name):
    device = sign_in_client.sign_in(name)["device"]
    sign_in_client.exhaust(name)
    assert not sign_in_client.can_sign_in(name)
    assert sign_in_client.can_sign_in(name, device=device)


def test_a_known_browser_is_exempt_from_the_ip_rate_limit(sign_in_client, name, client_ip):
    device = sign_in_client.sign_in(name)["device"]
    spend(sign_in_client.driver, SIGN_IN_IP)
    with pytest.raises(TooManyAttempts):
        sign_in_client.sign_in(name)
    assert sign_in_client.can_sign_in(name, device=device)


@pytest.mark.attack("a device cookie is stolen, forged, or used for another account")
def test_a_stolen_cookie_is_good_for_few_guesses(sign_in_client, name):
    device = sign_in_client.sign_in(name)["device"]
    for _ in range(SIGN_IN_DEVICE.burst):
        assert not sign_in_client.can_sign_in(name, "wrong", device)
    sign_in_client.exhaust(name)
    assert not sign_in_client.can_sign_in(name, device=device)


@pytest.mark.attack("a device cookie is stolen, forged, or used for another account")
def test_a_cookie_is_good_for_its_account_only(sign_in_client, name):
    device = sign_in_client.sign_in(sign_in_client.driver.register().username)["device"]
    sign_in_client.exhaust(name)
    assert not sign_in_client.can_sign_in(name, device=device)


def test_a_device_cookie_covers_all_accounts_that_share_the_browser(sign_in_client, name):
    other = sign_in_client.driver.register().username
    first = sign_in_client.sign_in(name)["device"]
    both = sign_in_client.sign_in(other, device=first)["device"]
    for username in (name, other):
        sign_in_client.exhaust(username)
        assert sign_in_client.can_sign_in(username, device=both)


@pytest.mark.attack("a device cookie is stolen, forged, or used for another account")
@pytest.mark.parametrize("cookie", ["", "x", "~~~~", "AAAA~BBBB", "é", "x" * 5_000])
def test_an_invalid_device_cookie_is_ignored(sign_in_client, name, cookie):
    sign_in_client.exhaust(name)
    assert not sign_in_client.can_sign_in(name, device=cookie)


def test_a_device_cookie_expires_and_is_encrypted(driver):
    cipher = Cipher(COOKIE_KEY, KNOWN_DEVICES)
    cookie = remember(cipher, None, "anna", driver.now)
    assert "anna" not in cookie
    assert find_device(cipher, cookie, "anna", driver.now)
    assert find_device(cipher, cookie, "anna", driver.now + timedelta(days=400)) is None
    assert find_device(Cipher(COOKIE_KEY, "another-purpose"), cookie, "anna", driver.now) is None


def test_correct_passwords_never_lock_the_account(sign_in_client, name):
    assert all(sign_in_client.can_sign_in(name) for _ in range(SIGN_IN_ACCOUNT.burst + 2))


@pytest.mark.attack("the text or timing of a failed sign-in reveals an account")
@pytest.mark.parametrize("guessed", ["the right password", "a wrong password", "nobody's name"])
def test_a_locked_account_is_indistinguishable_from_a_wrong_password(sign_in_client, name, guessed):
    username = f"nobody-{secrets.token_hex(4)}" if guessed == "nobody's name" else name
    with pytest.raises(SignInRefused) as before:
        sign_in_client.sign_in(username, "wrong")
    tx = list(sign_in_client.tx)
    sign_in_client.exhaust(username, SIGN_IN_ACCOUNT.burst - 1)
    with pytest.raises(SignInRefused) as closed:
        sign_in_client.sign_in(username, PASSWORD if guessed == "the right password" else "wrong")
    assert closed.value.args == before.value.args
    # the number of hashes decides how long a response takes
    assert sign_in_client.tx == tx == [password_hashing.verify_password]


@pytest.mark.attack("passwords are guessed")
def test_an_ip_address_is_rate_limited_whatever_the_username(sign_in_client, name):
    spend(sign_in_client.driver, SIGN_IN_IP)
    for username in (name, "nobody-at-all"):
        with pytest.raises(TooManyAttempts) as refused:
            sign_in_client.sign_in(username)
        assert refused.value.args == (15,)
        assert sign_in_client.tx == []
    with calling_from("203.0.113.9"):
        assert sign_in_client.can_sign_in(name)


@pytest.mark.parametrize(
    ("ip", "one"),
    [
        ("203.0.113.7", "203.0.113.7"),
        ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::"),
        ("2001:db8:1:2::9", "2001:db8:1:2::"),
        ("::ffff:203.0.113.7", "203.0.113.7"),
        ("testclient", "testclient"),
    ],
)
def test_ipv4_is_limited_by_address_and_ipv6_by_64_bit_prefix(ip, one):
    assert client_network(ip) == one


# OAuth clients


def wrong_secret(driver: Any, client: str, endpoint: str = "token") -> Any:
    form = {"grant_type": "client_credentials", "token": "x"}
    return driver.call(endpoint, form, authorization=basic(client, "wrong"))


@pytest.mark.attack("a client's secret is guessed")
@pytest.mark.parametrize("endpoint", ["token", "revoke", "introspect", "par", "device_authorization"])
def test_client_secret_guesses_are_rate_limited_at_every_endpoint(limited, endpoint):
    client = limited.add_client(grants=("authorization_code", "client_credentials")).id
    replies = [wrong_secret(limited, client, endpoint) for _ in range(CLIENT.burst + 1)]
    assert [reply.status for reply in replies] == [401] * CLIENT.burst + [429]
    assert replies[-1].headers["Retry-After"] == "60"
    assert replies[-1].json["error"] == "temporarily_unavailable"


def test_a_rate_limited_ip_is_refused_the_right_secret_but_other_ips_are_not(limited):
    for _ in range(CLIENT.burst):
        wrong_secret(limited, "dept-civil-affairs")
    form = {"grant_type": "client_credentials", "scope": "cases"}
    right = {"authorization": basic("dept-civil-affairs", demo.CLIENT_SECRET)}
    assert limited.call("token", form, **right).status == 429
    with calling_from("203.0.113.20"):
        assert limited.call("token", form, **right).status == 200
    limited.after(minutes=1)
    assert limited.call("token", form, **right).status == 200


def test_an_unknown_client_is_rate_limited_like_a_known_one(limited):
    replies = [wrong_secret(limited, "nobody") for _ in range(CLIENT.burst + 1)]
    assert [reply.status for reply in replies] == [401] * CLIENT.burst + [429]


def test_registering_with_guessed_tokens_is_rate_limited(limited):
    spend(limited, PROTOCOL_IP, but=1)
    reply = limited.call("register", "{}", authorization="Bearer guessed")
    assert reply.status == 401
    reply = limited.call("register", "{}", authorization="Bearer guessed")
    assert (reply.status, reply.headers["Retry-After"]) == (429, "1")


def test_device_polling_does_not_count_against_the_rate_limit(limited):
    authorization = limited.call("device_authorization", {"client_id": "kiosk", "scope": "openid"}).json
    spend(limited, PROTOCOL_IP, but=1)
    grant = "urn:ietf:params:oauth:grant-type:device_code"
    form = {"grant_type": grant, "client_id": "kiosk", "device_code": authorization["device_code"]}
    errors = [limited.call("token", form).json["error"] for _ in range(4)]
    assert errors == ["authorization_pending", "slow_down", "slow_down", "slow_down"]


def test_jwks_and_discovery_are_not_rate_limited(limited):
    spend(limited, PROTOCOL_IP)
    assert limited.call("jwks", "", "GET").status == 200
    assert limited.call("configuration", "", "GET").status == 200


@pytest.fixture
def limited(driver: Any) -> Any:
    """The driver, with the rate limits that a running service has. Without this fixture, it has none."""
    driver.limit_keys = KEYS
    return driver


@pytest.mark.attack("text messages are requested to flood a phone, or to cost money")
def test_code_requests_are_rate_limited_per_ip(driver):
    spend(driver, CODES_IP)
    to = Recipient(f"{secrets.token_hex(6)}@example.org", "mail")
    with pytest.raises(TooManyAttempts), driver.database.transaction() as session:
        codes.issue_code(driver.tx(session), to, "test")
    with calling_from("203.0.113.30"), driver.database.transaction() as session:
        assert codes.issue_code(driver.tx(session), to, "test")


def test_a_verified_code_refunds_the_attempt_to_the_requesting_ip(driver):
    """A whole school may share one IP address, so somebody who proves their own email address must not use up attempts
    for the next person."""
    spend(driver, CODES_IP, but=1)
    for _ in range(3):
        challenge = issue(driver)
        with pytest.raises(TooManyAttempts):
            issue(driver)
        # the code is read in another network, on a phone
        with calling_from("203.0.113.31"):
            assert check_code(driver, challenge, "000000") is None
            assert check_code(driver, challenge, read(driver, challenge))
            assert check_code(driver, challenge, "000000") is None
    assert issue(driver)


def test_issuing_and_checking_codes_concurrently_does_not_deadlock(driver):
    """Asking for a code and checking one both lock the rows of the network and of the code."""
    to = Recipient(f"{secrets.token_hex(6)}@example.org", "mail")
    for _ in range(5):
        driver.after(seconds=36)
        challenge = issue(driver, to)
        code = read(driver, challenge)
        driver.after(seconds=36)
        here = contextvars.copy_context()
        there = contextvars.copy_context()
        race(
            lambda h=here: h.run(issue, driver, to),
            lambda t=there, c=challenge, s=code: t.run(check_code, driver, c, s),
        )


def issue(driver, to=None):
    to = to or Recipient(f"{secrets.token_hex(6)}@example.org", "mail")
    with driver.database.transaction() as session:
        return codes.issue_code(driver.tx(session), to, "test")


def read(driver, challenge):
    with driver.database.transaction() as session:
        return get_codes(driver.tx(session, Actor("notify", "notify", scopes=("codes",))), [challenge])[challenge][
            "code"
        ]


def check_code(driver, challenge, code):
    with driver.database.transaction() as session:
        return codes.check_code(driver.tx(session), challenge, "test", code)


def test_a_call_without_a_client_ip_has_no_ip_bucket():
    with calling_from(None):
        assert KEYS.of_ip(SIGN_IN_IP) == []
    # each thread of a test has a context of its own
    assert contextvars.copy_context()[request_context.client_ip]
