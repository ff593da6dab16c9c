"""A test driver for sign-in with a one-time code."""

from __future__ import annotations

from typing import Any

from onehall.contracts.actors import Actor
from services.identity.authentication.auth_factors import recovery_codes, store
from services.identity.authentication.otp import queries as code_queries
from services.identity.login import by_otp, two_factor
from services.identity.login.browser_session import Browser
from tests.support.identity.citizens import Citizen

NOTIFY = Actor("notify", "notify", scopes=("codes",))


class Phone:
    """The phone that has a citizen's number. Whoever has the phone now may be another person."""

    def __init__(self, citizen: Citizen) -> None:
        self.driver, self.citizen = citizen.driver, citizen
        self.number = citizen.own.id_number or ""

    def begin(self, entered: str | None = None, device: str | None = None) -> str:
        d = self.driver
        with d.database.transaction() as session:
            name = self.citizen.own.phone if entered is None else entered
            return by_otp.begin(d.tx(session), name, "en", device)

    def read(self, challenge: str) -> dict[str, Any]:
        """Return the code that the phone has received for a sign-in, or nothing if none was sent."""
        with self.driver.database.transaction() as session:
            codes = code_queries.get_codes(self.driver.tx(session, NOTIFY), [challenge])
        return codes.get(challenge, {})

    def prove(self, challenge: str, code: str) -> str:
        d = self.driver
        return str(by_otp.prove(d.as_call(), challenge, code, Browser("web"))["pending"])

    def proved(self) -> str:
        """Begin to sign in with the phone number, and enter the right code. Return the secret of the sign-in, which
        then needs the next step."""
        self.driver.after(minutes=1)
        challenge = self.begin()
        return self.prove(challenge, self.read(challenge)["code"])

    def answer(self, pending: str, kind: str, given: str) -> dict[str, Any]:
        d = self.driver
        return two_factor.verify(d.as_call(), pending, kind, given)

    def kinds(self, pending: str) -> list[str]:
        with self.driver.database.transaction() as session:
            return list(two_factor.get_pending(self.driver.tx(session), pending)["kinds"])

    def sign_in(self) -> None:
        self.driver.session = self.answer(self.proved(), "known", self.number[-6:])["session"]
        self.driver.account = self.citizen.account

    def add_factors(self, *kinds: str, recovery: str | None = None) -> None:
        subject = self.citizen.account.subject
        with self.driver.database.transaction() as session:
            for kind in kinds:
                store.save_code_factor(session, subject, kind, self.driver.now)
            if recovery:
                store.replace_recovery_codes(session, subject, [recovery_codes.hash_code(subject, recovery)])
