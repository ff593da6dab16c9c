"""A test driver for rectifications after negative ratings."""

from __future__ import annotations

import uuid
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.domain.calendars import WEEKDAYS_EVERYWHERE
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import RectificationWaiting
from services.rating import rating_side_effects
from services.rating.rating_record import Opinion
from services.rating.rectifications import commands, queries, staff_notices, store
from services.rating.statistics import counters
from tests.support.rating.nightly_jobs import COUNTED
from tests.support.rating.transactions import rating_transaction

MONDAY = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
DAY = timedelta(days=1)


def staff(department, *roles):
    return Actor(str(uuid.uuid4()), "web", roles=roles or ("officer",), department=department)


class Office:
    """The people of these tests: staff of a department that got a rating, staff of the department that reviews its
    appeals, and the citizen who has rated."""

    def __init__(self, database):
        self.database, self.now = database, MONDAY
        self.rated, self.reviewing = f"rated-{uuid.uuid4()}", f"reviewing-{uuid.uuid4()}"
        self.officer, self.supervisor = staff(self.rated), staff(self.rated, "officer", "supervisor")
        self.reviewer = staff(self.reviewing, "officer", "supervisor")
        self.citizen = Actor(str(uuid.uuid4()), "web")
        self.settings = {"reviewing_department": self.reviewing}
        self.calendars = WEEKDAYS_EVERYWHERE

    def transaction(self, session, actor=SYSTEM):
        return replace(rating_transaction(session, actor, self.now, **self.settings), calendars=self.calendars)

    def within(self, actor, work):
        with self.database.transaction() as session:
            return work(self.transaction(session, actor))

    def opinion(self, score=1, **fields):
        number = f"case-{uuid.uuid4()}"
        usual = {"id": str(uuid.uuid4()), "department": self.rated, "region": "511602", "month": date(2026, 3, 1),
                 "channel": "web", "is_anonymous": False, "item": "elderly-card", "number": number,
                 "rater": self.citizen.subject, "comment": "Nobody was there."}  # fmt: skip
        return Opinion(score=score, **(usual | fields))

    def rate(self, opinion, before=None):
        """Save a rating, or change the rating `before` to a new one. Return the latest rectification that follows from
        it."""
        self.within(self.citizen, lambda tx: rating_side_effects.follow(tx, opinion, before))
        return self.within(self.citizen, lambda tx: store.find_of_opinion(tx.session, opinion.id))

    def act(self, actor, rectification, action, note="A text.", decision=None):
        return self.within(actor, lambda tx: commands.act(tx, rectification, action, note, decision))

    def go(self, rectification, *steps):
        """Take these steps of a rectification, one after the other. For each, the right person takes it: the officer,
        the reviewer or the citizen."""
        ticket = None
        for step in steps:
            if step in ("uphold", "refuse", "return", "close"):
                ticket = self.act(self.reviewer, rectification, "review", decision=step)
            else:
                actor = self.citizen if "satisfied" in step else self.officer
                ticket = self.act(actor, rectification, step)
        return ticket

    def see(self, actor, rectification):
        return self.within(actor, lambda tx: queries.get_rectification(tx, rectification))

    def pass_days(self, rectification, days, beside=None):
        """Let this many days pass, one by one, with the time limits of this rectification. With `beside`, this includes
        the time limits of another one."""

        def reach(session, due):
            if due.key in (rectification, beside):
                commands.reach_limit(self.transaction(session), due)

        for _ in range(days):
            self.now += DAY
            job_scheduler.run_due(self.database, "rating", commands.LIMIT, reach, self.now)

    def step_counts(self):
        """Return how many steps of rectifications are counted for the department, by their kinds. Those that are 0 are
        left out."""
        with self.database.transaction() as session:
            query = text(f"SELECT * FROM {COUNTED} WHERE department = :department")  # noqa: S608
            rows = session.execute(query, {"department": self.rated}).mappings().all()
        counts = {fact: sum(row[fact] for row in rows) for fact in counters.STEPS}
        return {fact: count for fact, count in counts.items() if count}

    def events(self, field, value):
        """Return the events in which `field` has this value, in their order, without the `notices`."""
        return [event for event in self._read_outbox(field, value) if event.type != RectificationWaiting.type]

    def notices(self, department):
        """Return the events by which this department was notified that it is its turn."""
        events = self._read_outbox("department", department)
        return [event.data for event in events if event.type == RectificationWaiting.type]

    def send_due_notices(self):
        def send(session, due):
            staff_notices.notify_of_anonymous(self.transaction(session), due)

        job_scheduler.run_due(self.database, "rating", staff_notices.OF_ANONYMOUS, send, self.now)

    def _read_outbox(self, field, value):
        with self.database.transaction() as session:
            rows = session.execute(text("SELECT body FROM outbox ORDER BY id")).scalars()
            found = [Envelope.from_json(body) for body in rows if value in body]
        return [event for event in found if getattr(event.data, field, None) == value]
