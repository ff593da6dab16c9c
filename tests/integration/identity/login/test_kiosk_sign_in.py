"""To sign in at a kiosk, people need a phone number, the code that is sent there, and the end of their ID number.
Nothing less is enough."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import text

from chassis.db.rate_limits import Rule
from chassis.util import request_context
from onehall.contracts import security
from onehall.contracts.errors import InvalidInput, SessionEnded, SignInRefused, TooManyAttempts
from services.identity.authentication.sessions.domain import KIOSK_IDLE
from services.identity.core.rate_limits.domain import KNOWLEDGE, KNOWLEDGE_IP, KNOWLEDGE_OF_ALL
from services.identity.login import at_kiosk
from services.identity.oauth.web_sessions.commands import use_web_session
from tests.support.checks.sql_counter import counting
from tests.support.identity.citizens import Citizen, new_phone
from tests.support.identity.oauth_driver import claims_of
from tests.support.identity.otp import Phone


class AtKiosk(Phone):
    """A person who signs in at a kiosk with this phone."""

    def begin(self, identifier: str | None = None, device: str | None = None) -> str:
        with self.driver.database.transaction() as session:
            return at_kiosk.begin(self.driver.tx(session), identifier or self.citizen.own.phone or "", "en")

    def prove(self, challenge: str, code: str) -> str:
        return at_kiosk.prove(self.driver.as_call(), challenge, code)

    def finish(self, pending: str, end: str | None = None) -> dict[str, Any]:
        with self.driver.database.transaction() as session:
            provider = self.driver.provider(session)
            return at_kiosk.finish(provider, pending, self.number[-6:] if end is None else end, None)

    def visitor(self, secret: str) -> dict[str, Any] | None:
        with self.driver.database.transaction() as session:
            return use_web_session(self.driver.provider(session), secret)


@pytest.fixture
def phone(driver: Any) -> AtKiosk:
    return AtKiosk(Citizen(driver))


def test_the_phone_and_the_end_of_the_number_open_a_kiosk_for_a_short_time(phone: AtKiosk) -> None:
    secret = phone.finish(phone.proved())["session"]
    visitor = phone.visitor(secret)
    assert visitor is not None
    assert visitor["client"] == "kiosk"
    claims = claims_of(visitor["access_token"])
    assert (claims["sub"], claims["channel"], claims["roles"]) == (phone.citizen.account.subject, "kiosk", [])
    assert (claims["amr"], claims["acr"]) == (["otp", "sms", "kba"], "1")
    phone.driver.now += KIOSK_IDLE + timedelta(seconds=1)
    assert phone.visitor(secret) is None


def test_the_owner_is_notified_by_email_and_gets_no_second_sms(phone: AtKiosk) -> None:
    phone.finish(phone.proved())
    statement = text("SELECT body FROM outbox WHERE subject = :s AND routing_key LIKE 'account.security%'")
    with phone.driver.database.transaction() as session:
        (body,) = session.execute(statement, {"s": phone.citizen.account.subject}).scalars()
    notice = json.loads(body)["data"]
    assert (notice["change"], notice["ways"]) == (security.AT_KIOSK, "mail")


def test_a_wrong_id_suffix_is_asked_for_again_and_the_code_alone_is_not_enough(phone: AtKiosk) -> None:
    pending = phone.proved()
    for end in ("", "000000", phone.number[-5:]):
        assert phone.finish(pending, end) == {"pending": pending}
    assert "session" in phone.finish(pending)
    with pytest.raises(SessionEnded):
        phone.finish(pending)


@pytest.mark.attack("somebody who has found a phone signs in with it at a kiosk")
def test_id_suffix_guesses_are_limited_per_account(phone: AtKiosk) -> None:
    first, second = phone.proved(), phone.proved()
    for pending in (*[first] * (KNOWLEDGE.burst - 1), second):
        assert "session" not in phone.finish(pending, "000000")
    assert "session" not in phone.finish(second), "after too many guesses, the right answer is refused, too"


@pytest.mark.attack("somebody is locked out of kiosks by wrong ID numbers")
def test_without_the_phone_nobody_uses_up_the_owners_attempts(phone: AtKiosk) -> None:
    challenge = phone.begin()
    for _ in range(KNOWLEDGE.burst + 1):
        with pytest.raises(SignInRefused):
            phone.prove(challenge, "000000")
    assert "session" in phone.finish(phone.proved())


@pytest.fixture
def at_hall() -> Iterator[None]:
    token = request_context.client_ip.set("203.0.113.79")
    yield
    request_context.client_ip.reset(token)


@pytest.mark.attack("somebody who has found a phone signs in with it at a kiosk")
@pytest.mark.usefixtures("at_hall")
@pytest.mark.parametrize("rule", [KNOWLEDGE_IP, KNOWLEDGE_OF_ALL])
def test_wrong_id_suffixes_are_rate_limited_per_ip_and_globally(phone: AtKiosk, rule: Rule) -> None:
    pending, limits = phone.proved(), phone.driver.keys.limits
    (bucket,) = limits.of_ip(rule) if rule is KNOWLEDGE_IP else [limits.bucket(rule, "*")]
    row = {"rule": rule.name, "key_hash": bucket.key_hash, "full_at": phone.driver.now + rule.refill * (rule.burst - 1)}
    with phone.driver.database.transaction() as session:
        session.execute(text("DELETE FROM rate_limits WHERE rule = :rule"), row)
        session.execute(text("INSERT INTO rate_limits VALUES (:rule, :key_hash, :full_at)"), row)
    assert "pending" in phone.finish(pending, "000000"), "this is the last wrong answer that is allowed"
    with pytest.raises(TooManyAttempts):
        phone.finish(pending)
    phone.driver.now += rule.refill
    assert "session" in phone.finish(pending), "a right answer uses up no attempt"
    with phone.driver.database.transaction() as session:
        session.execute(text("DELETE FROM rate_limits WHERE rule = :rule"), row)


def test_a_number_without_an_account_gets_the_same_work_and_response(phone: AtKiosk) -> None:
    costs = []
    for number in (phone.citizen.own.phone, new_phone()):
        phone.driver.after(minutes=1)
        with counting(phone.driver.database) as statements:
            challenge = phone.begin(number)
        costs.append((len(statements), len(challenge)))
        with pytest.raises(SignInRefused):
            phone.prove(challenge, "000000")
    assert costs[0] == costs[1]


def test_a_second_factor_is_revealed_only_after_code_and_id_suffix(phone: AtKiosk) -> None:
    phone.add_factors("mail")
    pending = phone.proved()
    assert phone.finish(pending, "000000") == {"pending": pending}
    assert phone.finish(pending) == {"second_factor": True}


def test_a_sign_in_that_was_begun_on_the_web_is_not_finished_at_a_kiosk(driver: Any) -> None:
    citizen = Citizen(driver)
    pending = Phone(citizen).proved()
    with pytest.raises(SessionEnded):
        AtKiosk(citizen).finish(pending)


@pytest.mark.parametrize("entered", ["", "123", "someone@example.org", "110105194912310021"])
def test_only_a_phone_number_is_taken(phone: AtKiosk, entered: str) -> None:
    with pytest.raises(InvalidInput), phone.driver.database.transaction() as session:
        at_kiosk.begin(phone.driver.tx(session), entered, "en")
