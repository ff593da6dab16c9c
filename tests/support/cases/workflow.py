"""A catalogue, actors and fixtures for the workflow of a case."""

from __future__ import annotations

import uuid
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.domain.calendars import WEEKDAYS_EVERYWHERE
from onehall.contracts.actors import Actor
from services.cases.casework import case_actions, case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION
from services.cases.core.handling import deadline_timers
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.rules.workflow.deadlines import RULES
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
NOW = datetime(2026, 3, 2, 2, 0, tzinfo=UTC)
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
FOREIGNER = Actor(subject="eve", client="web", roles=("officer",), department="market-regulation")


@pytest.fixture
def citizen():
    return Actor(subject=str(uuid.uuid4()), client="web")


@pytest.fixture
def work(cases_database, citizen):
    return Work(cases_database, citizen)


class Work:
    """A citizen with a case. Its methods also act for the staff who work on it."""

    def __init__(self, database, citizen):
        self.database, self.citizen = database, citizen

    def submit(self, at=NOW, calendars=WEEKDAYS_EVERYWHERE):
        form = dict(CATALOGUE.get("elderly-card").description["example"])
        filing = application_checks.prepare_filing(CATALOGUE, self.citizen, Application("elderly-card", form))
        with self.database.transaction() as session:
            case = submission.submit_case(transaction(session, now=at, calendars=calendars), filing)
        return case["number"]

    def act(
        self,
        number,
        actor,
        action,
        at=NOW,
        calendars=WEEKDAYS_EVERYWHERE,
        note="because",
        places=EVERYWHERE_ONE_REGION,
        **asked,
    ):
        with self.database.transaction() as session:
            tx = transaction(session, actor, at, calendars=calendars, places=places)
            return case_actions.act_on_case(tx, number, action, note=note, **asked)

    def pass_time(self, now):
        def handle(session, due):
            deadline_timers.pass_time(transaction(session, now=now, calendars=WEEKDAYS_EVERYWHERE, rules=RULES), due)

        return job_scheduler.run_due(self.database, "cases", deadline_timers.CLOCK, handle, now)

    def next_at(self, number):
        with self.database.transaction() as session:
            return session.execute(
                text("SELECT due_at FROM schedule WHERE name = :name AND key = :key"),
                {"name": deadline_timers.CLOCK, "key": number},
            ).scalar_one_or_none()

    def history(self, number):
        with self.database.transaction() as session:
            return case_file.get_history(transaction(session, self.citizen), number)["items"]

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
