"""A test driver that files and decides cases for the statistics."""

from __future__ import annotations

import uuid
from dataclasses import replace
from datetime import UTC, datetime

from sqlalchemy import text

from chassis.messaging import event_history
from onehall.contracts.actors import Actor
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core import store as case_store
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.reports.statistics import queries, store
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
NOW = datetime(2026, 3, 16, 2, 0, tzinfo=UTC)


class CountedDepartment:
    """A department that no other test uses, with its cases and their events. Everything happens in one transaction,
    which is rolled back after the test."""

    def __init__(self, session):
        self.session = session
        self.name = f"figures-{uuid.uuid4().hex[:8]}"
        self.officer = Actor(subject="dan", client="web", roles=("officer",), department=self.name)
        self.citizen = Actor(subject=str(uuid.uuid4()), client="app", channel="app")
        self.item = "elderly-card"
        start = session.execute(text("SELECT coalesce(max(position), 0) + 1000000 FROM outbox")).scalar_one()
        session.execute(text("UPDATE counting_position SET position = :start"), {"start": start})
        self.session.execute(text("UPDATE open_figures_counted SET at = '-infinity'"))
        self.position = start

    def file(self, at=NOW, region="511602"):
        form = CATALOGUE.get(self.item).description["example"]
        filing = application_checks.prepare_filing(CATALOGUE, self.citizen, Application(self.item, form))
        offered = ServiceItem(filing.item.description | {"department": self.name, "region": region})
        filing = replace(filing, item=offered)
        return submission.submit_case(transaction(self.session, now=at), filing)["number"]

    def act(self, number, action, at=NOW, note=None):
        act_as_staff(transaction(self.session, self.handler(number), now=at), number, action, note=note, versions="*")

    def handler(self, number):
        """Return an officer of the department that handles this case now."""
        return replace(self.officer, department=case_store.load_case(self.session, number).handled_by)

    def publish(self, at=NOW):
        """Mark the department's events as published at the time `at`, as the relay does. They get positions in the
        order of their ids."""
        month = at.astimezone(UTC).date().replace(day=1)
        if self.session.scalar(text("SELECT to_regclass(:name) IS NULL"), {"name": event_history.partition(month)}):
            for statement in event_history.make_partition(month):
                self.session.connection.cursor().execute(statement)
        rows = self.session.execute(
            text("SELECT id FROM outbox WHERE position IS NULL AND routing_key LIKE '%.' || :d || '.%' ORDER BY id"),
            {"d": self.name},
        ).scalars()
        for row in list(rows):
            self.position += 1
            self.session.execute(
                text("UPDATE outbox SET position = :position, created_at = :at WHERE id = :id"),
                {"position": self.position, "id": row, "at": at},
            )

    def count(self):
        while store.count_batch(self.session):
            pass

    def count_open(self, at=NOW):
        """Count the department's open cases, as the service does regularly. Cases that were passed to another
        department also count here."""
        self.session.execute(text("UPDATE cases SET handler = NULL WHERE department = :d"), {"d": self.name})
        store.count_open(self.session, at)

    def figures(self, actor=None, **filters):
        return queries.get_statistics(transaction(self.session, actor or self.officer, now=NOW), **filters)
