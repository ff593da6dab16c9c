"""Somebody else uses the account, and its owner answers "this was not me" at the very moment in which they change
something in it. Nothing of this may stay."""

from __future__ import annotations

import contextlib
import secrets
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pyotp
import pytest
from sqlalchemy import text

from onehall.contracts.errors import SessionEnded, SignInRefused
from services.identity.authentication.auth_factors import enrolment, passkeys
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.sessions import push_subscriptions
from services.identity.core import store as identity_store
from services.identity.login import two_factor
from services.identity.login.browser_session import Browser
from services.identity.oauth.endpoints import authorization, device_approval
from services.identity.people.account_recovery import dispute_change
from services.identity.people.persons import account_closure, contact_change
from tests.support.fakes.webauthn_authenticator import Authenticator
from tests.support.identity.account_takeover import WAITS_FOR_ME, Act, give_mandate, while_refused, within
from tests.support.identity.citizens import new_phone
from tests.support.identity.oauth_driver import PASSWORD, Driver
from tests.support.identity.two_factor import sent_code
from tests.support.servers.processes import SLOW, wait_until

HOST, ORIGIN = "hall.example", "https://hall.example"
LEFT = """
    SELECT 'factor' FROM totp_factors WHERE subject = :subject
    UNION ALL SELECT 'factor' FROM code_factors WHERE subject = :subject
    UNION ALL SELECT 'factor' FROM passkeys WHERE subject = :subject
    UNION ALL SELECT 'recovery codes' FROM recovery_codes WHERE subject = :subject
    UNION ALL SELECT 'phone' FROM identifiers WHERE subject = :subject AND kind = 'phone'
    UNION ALL SELECT 'mandate' FROM mandates WHERE principal = :subject AND ended_at IS NULL
    UNION ALL SELECT 'client' FROM consents WHERE subject = :subject
    UNION ALL SELECT 'device' FROM device_authorizations WHERE subject = :subject
    UNION ALL SELECT 'chat' FROM endpoints WHERE subject = :subject
    UNION ALL SELECT 'sign-in' FROM pending_sign_ins WHERE subject = :subject
"""


def refuse_during(d: Driver, act: Act) -> None:
    """Let the owner answer "this was not me" when `act` is done, but not saved yet."""
    notice = within(d, notify_change, d.account.subject, "new-device")
    with ThreadPoolExecutor(1) as pool:
        with d.database.transaction() as session:
            act(session)
            answering = pool.submit(within, d, dispute_change.refuse_own, d.session, notice)
            wait_until("it waits", lambda: session.execute(WAITS_FOR_ME).scalar_one())
        answering.result(SLOW)


def left(d: Driver) -> list[str]:
    with d.database.transaction() as session:
        return list(session.execute(text(LEFT), {"subject": d.account.subject}).scalars())


# What somebody may do in one transaction


def add_app(d: Driver) -> Act:
    offer = within(d, enrolment.begin_totp, d.session)
    code = pyotp.TOTP(offer["secret"]).at(d.now)
    return lambda session: enrolment.finish_totp(d.tx(session), d.session or "", offer["sealed"], code)


def allow_client(d: Driver) -> Act:
    url = d.url("rp-test")
    return lambda session: authorization.answer_authorization(d.provider(session), url, d.session, "allow")


def allow_device(d: Driver) -> Act:
    code = d.start_device()["user_code"]
    return lambda session: device_approval.answer_device(d.provider(session), d.session, code, "allow")


def add_chat(d: Driver) -> Act:
    chat = {"endpoint": f"o6_{secrets.token_hex(12)}x"}
    return lambda session: push_subscriptions.add_endpoint(d.tx(session), d.session or "", "wechat", chat, None)


IN_TRANSACTION = (add_app, give_mandate, allow_client, allow_device, add_chat)


@pytest.mark.attack("an intruder keeps access after the owner has objected")
@pytest.mark.parametrize("prepare", IN_TRANSACTION)
def test_nothing_is_added_after_the_dispute(signed_in, prepare):
    act = prepare(signed_in)

    def begin() -> None:
        with contextlib.suppress(SessionEnded), signed_in.database.transaction() as session:
            act(session)

    while_refused(signed_in, begin)
    assert left(signed_in) == []


@pytest.mark.attack("an intruder keeps access after the owner has objected")
@pytest.mark.parametrize("prepare", IN_TRANSACTION)
def test_what_was_added_just_before_the_dispute_is_removed(signed_in, prepare):
    refuse_during(signed_in, prepare(signed_in))
    assert left(signed_in) == []


def test_a_sign_in_begun_just_before_the_dispute_cannot_enrol_a_second_factor(driver):
    """Staff who have none yet must add one when they sign in."""
    driver.account = driver.register(roles=("officer",), department="civil-affairs")
    driver.sign_in(driver.account)

    def sign_in(session: Any) -> None:
        subject = driver.account.subject
        begun = two_factor.begin(driver.tx(session, environment="production"), subject, Browser("web"))
        assert begun["must_enrol"]
        assert identity_store.has_password_hash(session, subject, identity_store.get_hash(session, subject) or "")

    refuse_during(driver, sign_in)
    assert left(driver) == []


# What needs several


def add_mail_codes(d: Driver) -> Callable[[], object]:
    challenge = within(d, enrolment.begin_code_factor, d.session, "mail")
    code = sent_code(d)
    return lambda: enrolment.finish_code_factor(d.as_call(), d.session or "", challenge, code)


def add_passkey(d: Driver) -> Callable[[], object]:
    call = d.as_call(base_url=ORIGIN)
    with call.transaction() as tx:
        begun = passkeys.begin_registration(tx, d.session or "")
    made = passkeys.NewPasskey(begun["ceremony"], Authenticator(HOST, ORIGIN).create(begun["options"]), "phone")
    return lambda: passkeys.finish_registration(call, d.session or "", made)


def change_phone(d: Driver) -> Callable[[], object]:
    challenge = within(d, contact_change.begin, d.session, "phone", new_phone())
    code = sent_code(d)
    return lambda: contact_change.finish(d.as_call(), d.session or "", challenge, code)


@pytest.mark.parametrize("prepare", [add_mail_codes, add_passkey, change_phone])
def test_nothing_begun_before_the_dispute_is_finished_after_it(signed_in, prepare):
    finish = prepare(signed_in)
    with pytest.raises(SessionEnded):
        while_refused(signed_in, finish)
    assert left(signed_in) == []


def test_nobody_closes_the_account_after_the_dispute(signed_in):
    with pytest.raises(SignInRefused):
        while_refused(signed_in, lambda: account_closure.close_account(signed_in.as_call(), PASSWORD))
    with signed_in.database.transaction() as session:
        assert identity_store.get_account(session, signed_in.account.subject) is not None
