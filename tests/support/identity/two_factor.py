"""A test driver for two-factor authentication."""

from __future__ import annotations

import uuid

import pyotp
from sqlalchemy import select

from onehall.contracts.actors import Actor
from services.identity.authentication.auth_factors import enrolment
from services.identity.authentication.otp.queries import get_codes
from services.identity.authentication.otp.tables import one_time_codes as codes
from services.identity.login import two_factor


class Owner:
    """A person who is signed in, and whose second factor is an authenticator app. They also have recovery codes."""

    def __init__(self, driver):
        self.driver = driver
        self.generator, self.recovery_codes = self.set_up_app()

    def set_up_app(self):
        d = self.driver
        offer = self.call(enrolment.begin_totp)
        generator = pyotp.TOTP(offer["secret"])
        codes = self.call(enrolment.finish_totp, offer["sealed"], generator.at(d.now))
        d.after(seconds=30)
        return generator, codes

    def call(self, command, *arguments):
        d = self.driver
        with d.database.transaction() as transaction:
            return command(d.tx(transaction), d.session, *arguments)

    def renew_recovery_codes(self):
        d = self.driver
        with d.database.transaction() as transaction:
            return enrolment.renew_recovery_codes(d.tx(transaction), d.session, str(uuid.uuid4()))

    @property
    def code(self):
        return self.generator.at(self.driver.now)

    def begin(self):
        return self.driver.begin_sign_in(self.driver.account)

    def answer(self, pending, kind, given):
        d = self.driver
        return two_factor.verify(d.as_call(), pending, kind, given)

    def sign_in(self):
        self.driver.session = self.answer(self.begin(), "totp", self.code)["session"]
        self.driver.after(seconds=30)


def sent_code(d):
    """Return the latest code that waits to be sent to the person."""
    sender = Actor("notify", "notify", scopes=("codes",))
    with d.database.transaction() as transaction:
        latest = select(codes.c.challenge).where(codes.c.subject == d.account.subject, codes.c.code.is_not(None))
        challenge = transaction.execute(latest.order_by(codes.c.issued_at.desc()).limit(1)).scalar_one()
        return get_codes(d.tx(transaction, sender), [challenge])[challenge]["code"]
