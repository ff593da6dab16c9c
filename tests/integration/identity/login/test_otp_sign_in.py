"""Signing in with a code by text message instead of the password. The next owner of the phone must not get in."""

from __future__ import annotations

import secrets
from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import select, text

from onehall.contracts.errors import InvalidInput, SessionEnded, SignInRefused, SignInTooOld, TooManyAttempts
from services.identity.authentication.auth_factors import enrolment, store
from services.identity.authentication.auth_factors.domain import STEP_ATTEMPTS
from services.identity.authentication.otp.tables import one_time_codes
from services.identity.core import password_hashing
from services.identity.core.encryption import Cipher
from services.identity.core.rate_limits.device_cookies import KNOWN_DEVICES, remember
from services.identity.core.rate_limits.domain import KNOWLEDGE, SIGN_IN_CODE
from services.identity.login import two_factor
from services.identity.login.by_otp import MAX_CODES_PER_DAY
from services.identity.people.account_recovery import ownership_proof, waiting_period
from services.identity.people.account_recovery import store as recovery_store
from tests.support.checks.sql_counter import counting
from tests.support.identity.account_takeover import while_refused
from tests.support.identity.citizens import Citizen, new_phone
from tests.support.identity.oauth_driver import COOKIE_KEY, claims_of
from tests.support.identity.otp import Phone

DEVICES = Cipher(COOKIE_KEY, KNOWN_DEVICES)


@pytest.fixture
def phone(driver: Any) -> Phone:
    return Phone(Citizen(driver))


def test_a_code_and_the_id_suffix_sign_in_and_are_in_the_amr_claim(phone):
    phone.sign_in()
    claims = claims_of(phone.driver.tokens()["id_token"])
    assert claims["sub"] == phone.citizen.account.subject
    assert claims["amr"] == ["otp", "sms", "kba"]
    assert claims["acr"] == "1", "a code and facts that others may know are not two factors"


def test_a_code_is_refused_after_the_owner_disputes_a_change(phone):
    d = phone.driver
    d.account = phone.citizen.account
    d.sign_in(d.account)
    challenge = phone.begin()
    code = phone.read(challenge)["code"]
    with pytest.raises(SignInRefused):
        while_refused(d, lambda: phone.prove(challenge, code))


def test_the_code_is_sent_for_any_identifier_in_the_language_of_the_page(phone):
    for name in phone.citizen.names[:3]:
        phone.driver.after(minutes=1)
        message = phone.read(phone.begin(name))
        assert (message["kind"], message["address"], message["locale"]) == ("sms", phone.citizen.own.phone, "en")


def test_a_code_for_a_recovery_does_not_hold_back_one_for_signing_in(phone):
    with phone.driver.database.transaction() as session:
        ownership_proof.begin(phone.driver.tx(session), phone.citizen.own.phone, "sms", "en", None)
    assert phone.read(phone.begin())["address"] == phone.citizen.own.phone


def test_a_used_code_does_not_hold_back_the_next_one(phone):
    phone.proved()
    assert phone.read(phone.begin())["address"] == phone.citizen.own.phone


@pytest.mark.attack("the next owner of a phone number signs in with a code")
def test_the_code_alone_opens_nothing(phone):
    pending = phone.proved()
    assert phone.kinds(pending) == ["known"]
    for kind, given in (("known", "123456"), ("known", ""), ("known", phone.number[-5:]), ("sms", "123456")):
        with pytest.raises(SignInRefused):
            phone.answer(pending, kind, given)


@pytest.mark.parametrize("spelled", ["{end}", " {end} ", "{number}", "{lower}"])
def test_the_end_of_the_number_is_known_however_it_is_typed(phone, spelled):
    given = spelled.format(end=phone.number[-6:], number=phone.number, lower=phone.number[-6:].lower())
    assert "session" in phone.answer(phone.proved(), "known", given)


def test_a_right_answer_at_the_last_attempt_leaves_attempts_for_the_next_step(phone):
    phone.add_factors("mail", recovery="ABCD-EFGH-JKLM")
    pending = phone.proved()
    for _ in range(STEP_ATTEMPTS - 1):
        with pytest.raises(SignInRefused):
            phone.answer(pending, "known", "000000")
    assert phone.answer(pending, "known", phone.number[-6:])["pending"] == pending
    with pytest.raises(SignInRefused):
        phone.answer(pending, "recovery", "AAAA-AAAA-AAAA")
    assert phone.answer(pending, "recovery", "ABCD-EFGH-JKLM")["session"]


@pytest.mark.attack("the next owner of a phone number signs in with a code")
def test_the_next_owner_of_the_phone_guesses_five_times_however_often_they_begin(phone):
    first, second = phone.proved(), phone.proved()
    for pending in (*[first] * (KNOWLEDGE.burst - 1), second):
        with pytest.raises(SignInRefused):
            phone.answer(pending, "known", "000000")
    with pytest.raises(SignInRefused):
        phone.answer(second, "known", phone.number[-6:])


@pytest.mark.attack("one phone is both the password and the second factor")
def test_the_second_factor_is_asked_still_and_is_never_the_same_phone(phone):
    phone.add_factors("sms", "mail")
    pending = phone.proved()
    assert phone.answer(pending, "known", phone.number[-6:])["pending"] == pending
    assert phone.kinds(pending) == ["mail"]
    driver = phone.driver
    with pytest.raises(InvalidInput), driver.database.transaction() as session:
        two_factor.send_code(driver.tx(session), pending, "sms")
    with driver.database.transaction() as session:
        two_factor.send_code(driver.tx(session), pending, "mail")
        challenge = store.get_code_challenge(session, two_factor.hash_secret(pending))
    code = phone.read(challenge)["code"]
    with pytest.raises(SignInRefused):
        phone.answer(pending, "sms", code)
    driver.session = phone.answer(pending, "mail", code)["session"]
    claims = claims_of(driver.tokens()["id_token"])
    assert (claims["amr"], claims["acr"]) == (["otp", "sms", "kba", "mfa"], "2")


@pytest.mark.attack("one phone is both the password and the second factor")
def test_who_has_no_second_factor_but_the_phone_is_sent_no_code(phone):
    phone.add_factors("sms")
    assert phone.read(phone.begin()) == {}
    phone.add_factors("sms", recovery="ABCD-EFGH")
    pending = phone.proved()
    phone.answer(pending, "known", phone.number[-6:])
    assert phone.kinds(pending) == ["recovery"]
    assert "session" in phone.answer(pending, "recovery", "ABCD-EFGH")


@pytest.mark.parametrize(
    "assignment",
    [
        "roles = '{clerk}'",
        "disabled_at = now()",
        "password_hash = NULL",
        "password_hash = :nobody",
    ],
)
def test_staff_disabled_and_passwordless_accounts_get_no_code(phone, assignment):
    challenge = phone.begin()
    code = phone.read(challenge)["code"]
    with phone.driver.database.transaction() as session:
        changed = text(f"UPDATE accounts SET {assignment} WHERE subject = :s")  # noqa: S608 (words of this test)
        values = {"s": phone.citizen.account.subject, "nobody": password_hashing.DUMMY_HASH}
        session.execute(changed, {name: values[name] for name in changed.compile().params})
    with pytest.raises(SignInRefused):
        phone.prove(challenge, code)
    phone.driver.after(minutes=1)
    assert phone.read(phone.begin()) == {}


@pytest.mark.attack("a request for a one-time code reveals an account")
def test_a_code_request_takes_as_many_statements_for_known_and_unknown_names(phone):
    recorded = []
    for name in (*phone.citizen.names, "nobody-at-all", new_phone(), "nobody@example.org"):
        phone.driver.after(minutes=1)
        with counting(phone.driver.database) as statements:
            phone.begin(name)
        recorded.append(list(statements))
    lengths = [len(statements) for statements in recorded]
    assert len(set(lengths)) == 1, lengths


@pytest.mark.attack("a request for a one-time code reveals an account")
def test_unknown_browsers_get_few_codes_and_the_account_limit_is_not_revealed(phone):
    sent = []
    for _ in range(MAX_CODES_PER_DAY + 2):
        phone.driver.after(minutes=13)
        sent.append(bool(phone.read(phone.begin())))
    assert sent == [True] * MAX_CODES_PER_DAY + [False, False]
    known = remember(DEVICES, None, phone.citizen.account.username, phone.driver.now)
    phone.driver.after(minutes=1)
    assert phone.read(phone.begin(device=known)), "a browser that the owner has used may ask for more codes"


@pytest.mark.parametrize("is_somebody", [True, False])
def test_codes_are_rate_limited_per_name_whether_or_not_it_exists(phone, is_somebody):
    name = phone.citizen.own.phone if is_somebody else new_phone()
    for _ in range(SIGN_IN_CODE.burst):
        phone.begin(name)
    with pytest.raises(TooManyAttempts):
        phone.begin(name)


@pytest.mark.attack("somebody who finds a phone takes over its owner's account")
def test_a_code_sign_in_changes_no_factors_and_stops_no_recovery(phone):
    driver, subject = phone.driver, phone.citizen.account.subject
    with driver.database.transaction() as session:
        waiting_period.lock(session, subject)
        waiting_period.begin(driver.tx(session), subject, "mail", loses_factors=False, wait=timedelta(hours=24))
    phone.sign_in()
    with pytest.raises(SignInTooOld), driver.database.transaction() as session:
        enrolment.begin_totp(driver.tx(session), driver.session)
    with driver.database.transaction() as session:
        assert len(recovery_store.list_of(session, subject)) == 1, (
            "the recovery goes on, because the password may be lost"
        )


def test_a_code_allows_five_guesses_and_a_pending_sign_in_expires_in_ten_minutes(phone):
    challenge = phone.begin()
    code = phone.read(challenge)["code"]
    for _ in range(5):
        with pytest.raises(SignInRefused):
            phone.prove(challenge, "000000" if code != "000000" else "111111")
    with pytest.raises(SignInRefused):
        phone.prove(challenge, code)
    pending = phone.proved()
    phone.driver.after(minutes=10)
    with pytest.raises(SessionEnded):
        phone.answer(pending, "known", phone.number[-6:])


def test_an_unknown_name_gets_a_decoy_challenge(phone):
    challenge = phone.begin(f"nobody-{secrets.token_hex(4)}")
    with phone.driver.database.transaction() as session:
        row = session.execute(select(one_time_codes).where(one_time_codes.c.challenge == challenge)).one()
    assert (row.purpose, row.code) == ("sign-in", None)
    with pytest.raises(SignInRefused):
        phone.prove(challenge, "123456")
