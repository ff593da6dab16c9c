"""Fixtures and a test driver for sign-in through an external identity provider."""

from __future__ import annotations

import secrets
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.identity.authentication.auth_factors import enrolment
from services.identity.authentication.upstreams import commands, encrypted_response, login_buttons, store
from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core import store as identity_store
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.login import by_upstream, pending_upstream_logins, upstream_accounts
from services.identity.login.browser_session import Browser
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.oauth_driver import Driver

LABEL = {"zh-Hans": "省网账号", "zh-Hant": "省網帳號", "en": "the province"}
SETTINGS = {"issuer": "https://login.example", "client_id": "onehall", "client_secret": "s3cret"}
NAME = "王小明"


@dataclass
class Upstream:
    """An external login, and people who come back from it to the browser of `driver`."""

    driver: Driver
    name: str

    def person(self, **known: Any) -> Person:
        who = {"subject": f"p-{secrets.token_hex(4)}", "name": NAME, "signed_in_at": self.driver.now}
        return Person(**who | {"document": ("id_number", new_id_number())} | known)

    def answer(self, person: Person, **about: Any) -> str:
        timestamps = {"answered_at": self.driver.now, "begun_at": self.driver.now - timedelta(minutes=1)} | about
        return encrypted_response.encrypt(
            self.driver.keys.cipher(encrypted_response.PURPOSE), UpstreamResponse(self.name, person, **timestamps)
        )

    def come_back(self, person: Person, *, is_expected: bool = True, needs_fresh: bool = False, **about: Any) -> Any:
        return self.bring(self.answer(person, **about), is_expected=is_expected, needs_fresh=needs_fresh)

    def bring(self, answer: str, *, is_expected: bool = True, needs_fresh: bool = False) -> Any:
        d = self.driver
        with d.database.transaction() as session:
            tx, here = d.tx(session), Browser("web", None, d.session)
            return by_upstream.sign_in(tx, answer, here, "/cases", is_expected=is_expected, needs_fresh=needs_fresh)

    def why(self, arrival: str) -> str:
        return str(self.page(arrival)["why"])

    def page(self, arrival: str) -> dict[str, Any]:
        with self.driver.database.transaction() as session:
            return pending_upstream_logins.get_arrival(self.driver.tx(session), arrival)

    def go_on(self, arrival: str) -> Any:
        with self.driver.database.transaction() as session:
            return by_upstream.accept_arrival(self.driver.tx(session), arrival, Browser("web"), "en")

    def sign_in(self, person: Person) -> None:
        """Sign in a person who is linked, or make them an account."""
        opened = self.come_back(person)
        opened = self.go_on(opened["arrival"]) if "arrival" in opened else opened
        self.driver.session = opened["session"]
        with self.driver.database.transaction() as session:
            self.driver.account = identity_store.get_account(session, opened["subject"])

    def connect(self, arrival: str) -> Any:
        with self.driver.database.transaction() as session:
            return upstream_accounts.connect(self.driver.tx(session), self.driver.session or "", arrival)

    def account_of(self, person: Person) -> str | None:
        with self.driver.database.transaction() as session:
            return store.find_account(session, self.name, person.subject)


@pytest.fixture
def upstream(driver):
    name = f"city-{secrets.token_hex(4)}"
    with driver.database.transaction() as session:
        tx = driver.tx(session)
        commands.add_upstream(tx, KINDS["openid"], name, LABEL, SETTINGS)
        commands.set_open(tx, name, is_open=True)
        login_buttons.read(session)
    yield Upstream(driver, name)
    with driver.database.transaction() as session:
        commands.remove_upstream(driver.tx(session), name)
        login_buttons.read(session)


def with_number(driver, **fields):
    """Return an account with a confirmed ID number, and this number."""
    account, number = driver.register(**fields), new_id_number()
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, Particulars(id_number=number), driver.now)
    return account, number


def changes_of(driver, account):
    with driver.database.transaction() as session:
        query = text("SELECT change FROM security_notices WHERE subject = :subject ORDER BY told_at")
        return session.execute(query, {"subject": account.subject}).scalars().all()


@pytest.fixture
def clerk(driver):
    hall = f"hall-{secrets.token_hex(4)}"
    return Actor(driver.register(roles=("clerk",)).subject, "hall", "hall", roles=("clerk",), hall=hall)


def remove(driver, kind, which):
    with driver.database.transaction() as session:
        enrolment.remove_factor(driver.tx(session), driver.session, kind, which)
