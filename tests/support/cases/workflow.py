"""A catalogue, actors and fixtures for the workflow of a case."""

from __future__ import annotations

import uuid

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.handling import deadline_timers
from tests.support.cases.driver import Driver

CATALOGUE = shipped()
FOREIGNER = Actor(subject="eve", client="web", roles=("officer",), department="market-regulation")


@pytest.fixture
def citizen():
    return Actor(subject=str(uuid.uuid4()), client="web")


@pytest.fixture
def work(cases_database, citizen):
    return Work(cases_database, citizen)


class Work(Driver):
    """A citizen with a case. Its methods also act for the staff who work on it."""

    item = "elderly-card"

    def next_at(self, number):
        with self.database.transaction() as session:
            return session.execute(
                text("SELECT due_at FROM schedule WHERE name = :name AND key = :key"),
                {"name": deadline_timers.CLOCK, "key": number},
            ).scalar_one_or_none()

    def events(self, number):
        return [entry["event"] for entry in self.history(number)]

    def outbox(self, number):
        with self.database.transaction() as session:
            query = text("SELECT sequence, body FROM outbox WHERE subject = :number ORDER BY id")
            return list(session.execute(query, {"number": number}))


@pytest.fixture(autouse=True)
def nothing_due(cases_database):
    """Remove the scheduled events of all cases, so that only those of the test run."""
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM schedule WHERE name = :name"), {"name": deadline_timers.CLOCK})
