"""Two-factor authentication, the second step of a sign-in: each second factor, and each way to avoid this step."""

import base64
import os
import secrets
from datetime import timedelta

import pyotp
import pytest
from sqlalchemy import text

from chassis.db.key_rotation import reencrypt
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, SessionEnded, SignInRefused, SignInTooOld, TooManyAttempts
from services.identity.authentication.auth_factors import enrolment, store
from services.identity.authentication.auth_factors.domain import KEY_PURPOSE, STEP_ATTEMPTS
from services.identity.authentication.auth_factors.tables import totp_factors
from services.identity.core.encryption import Cipher
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.key_derivation import Keys
from services.identity.core.rate_limits.domain import PASSWORD_AGAIN, SECOND_FACTOR
from services.identity.encrypted_columns import ENCRYPTED_COLUMNS
from services.identity.login import by_password, required_two_factor, two_factor
from services.identity.login.browser_session import Browser
from services.identity.people.persons import password_change
from services.identity.people.persons import security_overview as queries
from tests.support.identity.oauth_driver import COOKIE_KEY, PASSWORD, Driver, claims_of, race
from tests.support.identity.two_factor import Owner, sent_code


@pytest.fixture
def owner(signed_in):
    return Owner(signed_in)


def refused(call, *arguments):
    with pytest.raises(SignInRefused):
        call(*arguments)


def test_a_password_alone_signs_in_who_has_no_second_factor(signed_in):
    assert claims_of(signed_in.tokens()["id_token"])["amr"] == ["pwd"]


def test_a_totp_code_signs_in_and_is_in_the_amr_claim(owner):
    owner.sign_in()
    tokens = owner.driver.tokens()
    for token in (tokens["id_token"], tokens["access_token"]):
        assert claims_of(token)["amr"] == ["pwd", "otp", "mfa"]
    assert claims_of(tokens["id_token"])["acr"] == "2"


@pytest.mark.attack("the password is used without the second factor")
def test_without_the_code_there_is_no_session_and_the_old_one_stays(owner):
    before, pending = owner.driver.session, owner.begin()
    refused(owner.answer, pending, "totp", "000000")
    with owner.driver.database.transaction() as transaction:
        for secret in (before, pending):
            assert (secret == before) == bool(owner.driver.use_session(transaction, secret))


@pytest.mark.attack("a code of an authenticator app is replayed, or is old")
def test_a_code_signs_in_once_also_in_the_next_step_of_time(owner):
    code = owner.code
    assert owner.answer(owner.begin(), "totp", code)["session"]
    refused(owner.answer, owner.begin(), "totp", code)
    owner.driver.after(seconds=30)
    refused(owner.answer, owner.begin(), "totp", code)


@pytest.mark.attack("a code of an authenticator app is replayed, or is old")
def test_two_sign_ins_that_race_with_one_code_give_one_session(owner):
    code, waiting = owner.code, [owner.begin(), owner.begin()]

    def attempt(pending):
        try:
            return owner.answer(pending, "totp", code)["session"]
        except SignInRefused:
            return None

    sessions = race(*(lambda pending=pending: attempt(pending) for pending in waiting))
    assert sum(session is not None for session in sessions) == 1


@pytest.mark.parametrize("steps", [-1, 1])
def test_a_clock_skew_of_one_step_is_accepted(owner, steps):
    owner.driver.after(minutes=5)
    code = owner.generator.at(owner.driver.now + timedelta(seconds=30 * steps))
    assert owner.answer(owner.begin(), "totp", code)["session"]


@pytest.mark.attack("a code of an authenticator app is replayed, or is old")
@pytest.mark.parametrize("steps", [-2, 2])
def test_a_clock_skew_of_two_steps_is_refused(owner, steps):
    owner.driver.after(minutes=5)
    refused(owner.answer, owner.begin(), "totp", owner.generator.at(owner.driver.now + timedelta(seconds=30 * steps)))


@pytest.mark.attack("a second factor's code is guessed")
def test_the_password_is_required_again_after_five_wrong_codes(owner):
    pending = owner.begin()
    for _ in range(STEP_ATTEMPTS):
        refused(owner.answer, pending, "totp", "000000")
    with pytest.raises(SessionEnded):
        owner.answer(pending, "totp", owner.code)


@pytest.mark.attack("a second factor's code is guessed")
def test_code_guesses_are_rate_limited_across_sign_ins(owner):
    for _ in range(SECOND_FACTOR.burst // STEP_ATTEMPTS):
        pending = owner.begin()
        for _ in range(STEP_ATTEMPTS):
            refused(owner.answer, pending, "totp", "000000")
    refused(owner.answer, owner.begin(), "totp", owner.code)
    # the owner still gets in with a recovery code, because nobody can guess one
    assert owner.answer(owner.begin(), "recovery", owner.recovery_codes[0])["session"]
    owner.driver.after(seconds=SECOND_FACTOR.seconds)
    assert owner.answer(owner.begin(), "totp", owner.code)["session"]


def test_a_pending_sign_in_expires_after_ten_minutes(owner):
    pending = owner.begin()
    owner.driver.after(minutes=10)
    with pytest.raises(SessionEnded):
        owner.answer(pending, "totp", owner.code)


@pytest.mark.attack("the password is used without the second factor")
@pytest.mark.parametrize("pending", ["", "guessed", "\x00"])
def test_an_unknown_pending_sign_in_is_refused(owner, pending):
    with pytest.raises(SessionEnded):
        owner.answer(pending.replace("\x00", "x"), "totp", owner.code)


def test_a_waiting_sign_in_is_used_once(owner):
    pending = owner.begin()
    assert owner.answer(pending, "totp", owner.code)["session"]
    owner.driver.after(seconds=30)
    with pytest.raises(SessionEnded):
        owner.answer(pending, "totp", owner.code)


@pytest.mark.attack("a recovery code is reused, or used for another account")
def test_a_recovery_code_is_good_once_however_it_is_typed(owner):
    assert len(set(owner.recovery_codes)) == 10
    typed = owner.recovery_codes[3].upper().replace("-", " ")
    assert owner.answer(owner.begin(), "recovery", typed)["session"]
    refused(owner.answer, owner.begin(), "recovery", owner.recovery_codes[3])


@pytest.mark.attack("a recovery code is reused, or used for another account")
def test_two_sign_ins_that_race_with_one_recovery_code_give_one_session(owner):
    code, waiting = owner.recovery_codes[0], [owner.begin(), owner.begin()]

    def attempt(pending):
        try:
            return owner.answer(pending, "recovery", code)["session"]
        except SignInRefused:
            return None

    sessions = race(*(lambda pending=pending: attempt(pending) for pending in waiting))
    assert sum(session is not None for session in sessions) == 1


@pytest.mark.attack("a recovery code is reused, or used for another account")
def test_a_recovery_code_of_somebody_else_is_worth_nothing(owner, driver):
    stranger = Driver(driver.database)
    stranger.account = stranger.register()
    stranger.sign_in(stranger.account)
    refused(owner.answer, owner.begin(), "recovery", Owner(stranger).recovery_codes[0])


def test_new_recovery_codes_end_the_old_ones(owner):
    owner.sign_in()
    renewed = owner.renew_recovery_codes()
    refused(owner.answer, owner.begin(), "recovery", owner.recovery_codes[0])
    assert owner.answer(owner.begin(), "recovery", renewed[0])["session"]


@pytest.mark.parametrize("kind", ["sms", "mail", "passkey", "pwd", ""])
def test_a_factor_that_the_account_has_not_chosen_lets_nobody_in(owner, kind):
    refused(owner.answer, owner.begin(), kind, owner.code)


@pytest.mark.attack("a one-time code is guessed, replayed, or used for something else")
@pytest.mark.parametrize(("kind", "amr"), [("mail", ["pwd", "otp", "mfa"]), ("sms", ["pwd", "otp", "sms", "mfa"])])
def test_codes_to_an_address_are_a_factor_once_it_has_been_proved(addressed, kind, amr):
    d = addressed
    assert len(enrol_address(d, kind)) == 10
    pending = d.begin_sign_in(d.account)
    refused(answer_code, d, pending, kind, "000000")
    d.after(minutes=1)
    given = send_code(d, pending, kind)
    refused(answer_code, d, pending, kind, "000000" if given != "000000" else "1")
    refused(answer_code, d, d.begin_sign_in(d.account), kind, given)
    d.session = answer_code(d, pending, kind, given)["session"]
    assert claims_of(d.tokens()["id_token"])["amr"] == amr


@pytest.mark.attack("a one-time code is guessed, replayed, or used for something else")
def test_a_code_to_the_phone_is_no_code_to_the_mail_address(addressed):
    d = addressed
    enrol_address(d, "sms")
    pending = d.begin_sign_in(d.account)
    d.after(minutes=1)
    given = send_code(d, pending, "sms")
    with pytest.raises(InvalidInput), d.database.transaction() as transaction:
        two_factor.send_code(d.tx(transaction), pending, "mail")
    refused(answer_code, d, pending, "mail", given)


def test_sms_codes_are_rate_limited(addressed):
    d = addressed
    enrol_address(d, "sms")
    d.session = None
    pending = d.begin_sign_in(d.account)
    d.after(minutes=1)
    send_code(d, pending, "sms")
    for waiting in (pending, d.begin_sign_in(d.account)):
        with pytest.raises(TooManyAttempts):
            send_code(d, waiting, "sms")


@pytest.fixture
def addressed(signed_in):
    """The driver, in which a person with a confirmed phone number is signed in. Other accounts of the driver have no
    phone."""
    phone = Particulars(phone=f"+86137{secrets.randbelow(10**8):08}")
    with signed_in.database.transaction() as transaction:
        subject = signed_in.account.subject
        persons.save(transaction, signed_in.vault, subject, phone, confirmed_at=signed_in.now)
    return signed_in


def answer_code(d, pending, kind, given):
    return two_factor.verify(d.as_call(), pending, kind, given)


def send_code(d, pending, kind):
    with d.database.transaction() as transaction:
        two_factor.send_code(d.tx(transaction), pending, kind)
    return sent_code(d)


def enrol_address(d, kind):
    with d.database.transaction() as transaction:
        challenge = enrolment.begin_code_factor(d.tx(transaction), d.session, kind)
    with pytest.raises(InvalidInput):
        enrolment.finish_code_factor(d.as_call(), d.session, challenge, "12345")
    return enrolment.finish_code_factor(d.as_call(), d.session, challenge, sent_code(d))


# Changing what protects an account


@pytest.mark.attack("the database is read")
def test_the_totp_secret_is_not_stored_in_plaintext(owner, signed_in):
    with signed_in.database.transaction() as transaction:
        stored = bytes(store.get_totp(transaction, signed_in.account.subject).secret)
    assert owner.generator.secret.encode() not in stored


def test_the_totp_secret_is_reencrypted_at_key_rotation(owner, signed_in):
    d = signed_in
    new = base64.urlsafe_b64encode(os.urandom(32)).decode()
    [secrets_of_apps] = [column for column in ENCRYPTED_COLUMNS if column.table is totp_factors]
    assert reencrypt(d.database, secrets_of_apps, Cipher(new, KEY_PURPOSE))[1] >= 1, (
        "nothing opens with the new key alone"
    )
    reencrypted, _ = reencrypt(d.database, secrets_of_apps, Cipher(new, KEY_PURPOSE, COOKIE_KEY))
    assert reencrypted >= 1
    assert two_factor.verify(d.as_call(keys=Keys(new)), owner.begin(), "totp", owner.code)["session"]
    assert reencrypt(d.database, secrets_of_apps, Cipher(COOKIE_KEY, KEY_PURPOSE, new))[0] >= reencrypted, (
        "the change of the key can be undone"
    )
    d.after(seconds=30)
    assert owner.answer(owner.begin(), "totp", owner.code)["session"]


def test_an_offer_for_another_account_or_an_old_one_sets_nothing_up(signed_in):
    d = signed_in
    with d.database.transaction() as transaction:
        offer = enrolment.begin_totp(d.tx(transaction), d.session)
    code = pyotp.TOTP(offer["secret"])
    d.account = d.register()
    d.sign_in(d.account)
    for later in (0, 16):
        d.after(minutes=later)
        d.sign_in(d.account)
        with pytest.raises(InvalidInput), d.database.transaction() as transaction:
            enrolment.finish_totp(d.tx(transaction), d.session, offer["sealed"], code.at(d.now))


def test_an_offer_is_repeated_to_its_account_until_it_expires(signed_in):
    d = signed_in

    def offer(earlier=None):
        d.sign_in(d.account)
        with d.database.transaction() as transaction:
            return enrolment.begin_totp(d.tx(transaction), d.session, earlier)

    first = offer()
    assert offer(first["sealed"]) == first
    assert offer("not an offer")["secret"] != first["secret"]
    d.after(minutes=16)
    second = offer(first["sealed"])
    assert second["secret"] != first["secret"]
    d.account = d.register()
    assert offer(second["sealed"])["secret"] != second["secret"]


def test_a_session_older_than_the_second_factor_cannot_change_factors(owner):
    with pytest.raises(SignInTooOld):
        owner.call(enrolment.begin_totp)
    with pytest.raises(SignInTooOld):
        owner.call(enrolment.remove_factor, "totp", None)
    owner.sign_in()
    owner.call(enrolment.remove_factor, "totp", None)
    owner.driver.sign_in(owner.driver.account)


def test_a_stale_sign_in_cannot_change_factors(owner):
    owner.sign_in()
    owner.driver.after(minutes=16)
    with pytest.raises(SignInTooOld):
        owner.call(enrolment.remove_factor, "totp", None)


@pytest.mark.attack("an open browser or a stolen token is used to change the factors")
def test_nobody_changes_anothers_account_nor_with_a_token_alone(owner):
    owner.sign_in()
    d = owner.driver
    other = d.register()
    for actor, session in ((Actor(other.subject, "web"), d.session), (d.actor, "guessed"), (d.actor, "")):
        with pytest.raises(SessionEnded), d.database.transaction() as transaction:
            enrolment.remove_factor(d.tx(transaction, actor), session, "totp", None)
        with pytest.raises(SessionEnded), d.database.transaction() as transaction:
            queries.get_security(d.tx(transaction, actor), session)


def test_what_is_not_there_cannot_be_removed(owner):
    owner.sign_in()
    for kind in ("passkey", "mail", "anything"):
        with pytest.raises(NotFound):
            owner.call(enrolment.remove_factor, kind, "x")


def test_every_factor_change_emits_an_event(owner):
    owner.sign_in()
    owner.call(enrolment.remove_factor, "totp", None)
    assert notified_changes(owner.driver) == ["totp-added", "totp-removed"]


def notified_changes(d):
    query = text("SELECT body::json->'data'->>'change' FROM outbox WHERE subject = :subject ORDER BY sequence")
    with d.database.transaction() as transaction:
        changes = transaction.execute(query, {"subject": d.account.subject}).scalars()
        return [change for change in changes if change]


# The password


def change(d, old, new):
    password_change.change_password(d.as_call(), d.session, old, new)


def test_a_new_password_signs_in_and_ends_every_other_session_and_token(signed_in):
    d = signed_in
    elsewhere, tokens = d.session, d.tokens()
    d.session = None
    d.sign_in(d.account)
    change(d, PASSWORD, "a better battery")
    with d.database.transaction() as transaction:
        assert d.use_session(transaction, d.session)
        assert not d.use_session(transaction, elsewhere)
    assert d.refresh("web", tokens["refresh_token"]).status == 400
    refused(d.sign_in, d.account)
    assert by_password.sign_in(d.as_call(), d.account.username, "a better battery", Browser("web"))["session"]
    assert notified_changes(d) == ["password-changed"]


@pytest.mark.parametrize("old", ["wrong horse", ""])
def test_the_old_password_is_required_and_guesses_are_rate_limited(signed_in, old):
    for _ in range(PASSWORD_AGAIN.burst):
        with pytest.raises(InvalidInput):
            change(signed_in, old, "a better battery")
    with pytest.raises(TooManyAttempts):
        change(signed_in, PASSWORD, "a better battery")
    signed_in.sign_in(signed_in.account)


def test_a_password_of_the_persons_own_name_is_refused(signed_in):
    with pytest.raises(InvalidInput) as error:
        change(signed_in, PASSWORD, f"{signed_in.account.username}!")
    assert error.value.faults[0]["value"] == "own"


# Staff


def test_staff_without_a_second_factor_set_one_up_before_they_get_a_session(driver):
    driver.account = driver.register(roles=("officer",), department="civil-affairs")
    pending = driver.begin_sign_in(driver.account, "production")
    with driver.database.transaction() as transaction:
        offer = required_two_factor.begin_required_totp(driver.tx(transaction), pending)
    code = pyotp.TOTP(offer["secret"]).at(driver.now)
    with pytest.raises(SessionEnded):
        two_factor.verify(driver.as_call(), pending, "totp", code)
    with pytest.raises(InvalidInput):
        required_two_factor.finish_required_totp(driver.as_call(), pending, offer["sealed"], "000000")
    opened = required_two_factor.finish_required_totp(driver.as_call(), pending, offer["sealed"], code)
    assert len(opened["recovery_codes"]) == 10
    driver.session = opened["session"]
    assert claims_of(driver.tokens()["access_token"])["roles"] == ["officer"]


def test_a_citizen_in_production_needs_no_second_factor(driver):
    account = driver.register()
    signed_in = by_password.sign_in(
        driver.as_call(environment="production"), account.username, PASSWORD, Browser("web")
    )
    assert signed_in["session"]


@pytest.mark.attack("staff sign in without a second factor")
def test_in_production_a_token_without_two_factors_carries_no_role(driver):
    driver.account = driver.register(roles=("officer",), department="civil-affairs")
    driver.sign_in(driver.account)
    driver.two_factors_for_staff = True
    claims = claims_of(driver.tokens()["access_token"])
    assert claims["roles"] == []
    assert claims["department"] is None
