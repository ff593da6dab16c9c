"""A counter at which a clerk records guardians."""

from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from services.identity.core.identifiers import store as persons
from services.identity.delegation.mandates.counter_guardianships import (
    list_guardianships,
    record_guardianship,
)
from services.identity.oauth.web_sessions.counter_visits import get_visit, open_visit
from services.identity.people.persons.counter_registration import register_at_counter
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.oauth_driver import claims_of

NAME = "孙小雨"


class Counter:
    """`mother` is the secret of her visit, and `child` the ID number of a child without an account."""

    def __init__(self, driver, account):
        self.driver = driver
        self.clerk = Actor(account.subject, "hall", "hall", roles=("clerk",))
        self.mothers_number = self.number(35)
        self.mother = self.register(self.mothers_number, "孙丽华")
        self.child = self.number(6)

    def number(self, years):
        return new_id_number((self.driver.now - timedelta(days=365.25 * years)).date())

    def do(self, command, *arguments, actor=None):
        with self.driver.database.transaction() as session:
            return command(self.driver.tx(session, actor or self.clerk), *arguments)

    def open(self, proof):
        with self.driver.database.transaction() as session:
            return open_visit(self.driver.provider(session), self.driver.token, proof["presence_token"])

    def register(self, number, name):
        return self.open(register_at_counter(self.driver.as_call(self.clerk), number, name))

    def record(self, visit=None, actor=None, **changes):
        entry = {"ward_id_number": self.child, "ward_name": NAME, "proof": "birth-certificate"}
        entry |= {"ward_birth_date": "", "guardian_birth_date": "", "until": ""}
        return record_guardianship(self.driver.as_call(actor or self.clerk), visit or self.mother, entry | changes)[
            "id"
        ]

    def refusal(self, visit=None, **changes):
        with pytest.raises(InvalidInput) as refused:
            self.record(visit, **changes)
        assert self.wards(visit) == []
        [error] = refused.value.faults
        return f"{error['pointer']} {error['rule']}"

    def wards(self, visit=None):
        return self.do(list_guardianships, visit or self.mother)["wards"]

    def actor(self, visit):
        with self.driver.database.transaction() as session:
            claims = claims_of(get_visit(self.driver.provider(session), visit)["access_token"])
        return Actor.from_dict(
            claims
            | {"subject": claims["sub"], "client": "hall", "act": claims["act"]["sub"], "acr": int(claims["acr"])}
        )

    def account(self, number):
        return self.do(lambda tx: persons.find(tx.session, tx.keys.vault, "id_number", number))

    def notices(self, number):
        statement = text("SELECT body::json->>'type' FROM outbox WHERE subject = :account ORDER BY sequence")
        account = self.account(number)
        events = self.do(lambda tx: tx.session.execute(statement, {"account": account}).scalars().all())
        return [event.removeprefix("account.") for event in events if "guardian" in event]
