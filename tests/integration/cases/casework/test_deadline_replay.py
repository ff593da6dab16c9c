"""The upgrade recalculates the deadlines that release 0.3 has calculated."""

import uuid
from dataclasses import replace
from datetime import UTC, date, datetime
from importlib import import_module

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from sqlalchemy import text

from cli.upgrade.deadlines import RecountDeadlines
from onehall.contracts.actors import Actor
from tests.support.cases.driver import CLERK, OFFICER, Driver
from tests.support.cases.transactions import opened
from tests.support.conversions import convert_all
from tests.support.servers.old_schemas import stored_before

CITIZEN = Actor(subject=str(uuid.uuid4()), client="web")
COUNTER = replace(CITIZEN, client="hall", channel="hall", act="clerk-1")
MONDAY, THURSDAY = date(2026, 3, 2), date(2026, 3, 5)
PHOTO = {"missing": [{"document": "photo"}], "until": "2026-03-20"}


def at(day, hour=10):
    return datetime(2026, 3, day, hour - 8, tzinfo=UTC)


class OldCases(Driver):
    """A department with cases of release 0.3."""

    item = "elderly-card"
    versions = "*"

    def save_as_release_0_3(self, number, **fields):
        assignments = ", ".join(f"{name} = :{name}" for name in fields)
        with self.database.transaction() as session:
            session.execute(text(f"UPDATE cases SET {assignments} WHERE number = :number"), fields | {"number": number})  # noqa: S608

    def recount(self, now):
        """Return how many cases the conversion has counted again."""
        batches = convert_all(RecountDeadlines.convert, lambda: opened(self.database, now=now))
        return sum(batch.converted for batch in batches)

    def due(self, number):
        due = self.call("get_case", number)["due"]
        return due["state"], due["on"]

    def moved(self, number):
        return [entry["event"] for entry in self.history(number)].count("case.limit-moved")

    def corrected_in_the_evening(self):
        """Return a case whose last day was Tuesday. The correction came on Thursday evening."""
        number = self.file()
        self.act(number, "request_correction", CLERK, at(3))
        self.act(number, "correct", CITIZEN, at(5, 23))
        self.save_as_release_0_3(number, promised_left=0, due_on=THURSDAY, clock_from=THURSDAY)
        return number

    def without_photo(self):
        """Return a case that waits for a photo since Monday. It was escalated on Friday."""
        number = self.file()
        self.act(number, "accept_provisionally", OFFICER, at(2), **PHOTO)
        self.save_as_release_0_3(number, clock_from=MONDAY, due_on=THURSDAY, due_stage=3)
        return number


MIGRATION = import_module("services.cases.migrations.versions.0056_recounted_limits")


@pytest.fixture
def new_database(servers, monkeypatch, tmp_path):
    """Yield a database of this test alone, with all migrations: today's commands need today's tables."""
    yield from stored_before("9999", servers, monkeypatch, tmp_path, "cases")


def migrate_again(database):
    """Run the migration as if everything had been stored before it."""
    with database.transaction() as session, Operations.context(MigrationContext.configure(session)):
        MIGRATION.upgrade()
        session.execute(text("DROP FUNCTION recount_limits CASCADE"))


def test_stored_deadlines_are_recalculated_and_none_gets_shorter(new_database):
    office = OldCases(new_database, CITIZEN).given(now=at(2))
    corrected, provisional, untouched = office.corrected_in_the_evening(), office.without_photo(), office.file()
    before = office.due(untouched)
    migrate_again(new_database)
    assert office.recount(at(6)) == 2
    assert office.recount(at(6)) == 0
    assert office.due(corrected) == ("running", "2026-03-06")
    assert office.due(provisional) == ("stopped", None)
    assert office.due(untouched) == before
    assert [office.moved(number) for number in (corrected, provisional, untouched)] == [1, 0, 0]
    assert office.act(provisional, "supply", COUNTER, at(16), seen=["photo"])["due"]["on"] == "2026-03-19"
