"""A test driver for citizens' messages to departments."""

from __future__ import annotations

import uuid
from datetime import UTC, datetime, timedelta

from sqlalchemy import text

from chassis.db import job_scheduler
from onehall.contracts.actors import Actor
from services.rating.feedback_tickets import commands as ticket_commands
from services.rating.messages import actions, queries, submission
from services.rating.messages.events import emit_escalated
from tests.support.rating.transactions import rating_transaction

MONDAY = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
DAY = timedelta(days=1)


class Hall:
    """Two departments and the people who write to them. `now` is the time for all of them."""

    def __init__(self, database):
        self.database = database
        self.now = MONDAY
        self.parks, self.roads = (f"{name}-{uuid.uuid4()}" for name in ("parks", "roads"))
        self.officer, self.other = (self.officer_of(department) for department in (self.parks, self.roads))

    @staticmethod
    def officer_of(department):
        return Actor(str(uuid.uuid4()), "web", roles=("officer",), department=department)

    def call(self, actor, use_case, *args, **settings):
        with self.database.transaction() as session:
            return use_case(rating_transaction(session, actor, self.now, **settings), *args)

    def write(self, writer=None, key=None, case=None, competent=True, **message):
        writer = writer or Actor(str(uuid.uuid4()), "web")
        message = {"kind": "question", "text": "Where is the park?"} | message
        found = {"department": self.parks, "region": "511602"} if competent else None
        return writer, self.call(writer, submission.write_message, message, found, case, key)

    def act(self, actor, message, action, note=None, **details):
        return self.call(actor, actions.act_on_message, message["id"], action, note, details)

    def see(self, actor, message):
        return self.call(actor, queries.get_message, message["id"])

    def events(self, message):
        """Return the events about a message: the list of their types, and all their data as one text. Events that say
        who has read the message are left out."""
        found = "SELECT body FROM outbox WHERE strpos(body, :id) > 0 AND routing_key NOT LIKE 'data.%' ORDER BY id"
        with self.database.transaction() as session:
            rows = session.execute(text(found), {"id": message["id"]})
            bodies = [row.body for row in rows]
        return [body.split('"type"')[1].split('"')[1] for body in bodies], "".join(bodies)

    def pass_time(self, days):
        """Let this many days pass, and do what is scheduled for each of them."""

        def reach(session, due):
            tx = rating_transaction(session, now=self.now)
            ticket = ticket_commands.reach_limit(tx, due)
            if ticket is not None and ticket.due_stage > 2:
                emit_escalated(tx, ticket)

        def be_silent(session, due):
            actions.close_silent(rating_transaction(session, now=self.now), due)

        def separate(session, due):
            actions.restore_limit(rating_transaction(session, now=self.now), due)

        job_scheduler.run_due(self.database, "rating", actions.SEPARATED, separate, self.now)
        for _ in range(days):
            self.now += DAY
            job_scheduler.run_due(self.database, "rating", "message-limit", reach, self.now)
            job_scheduler.run_due(self.database, "rating", actions.SILENCE, be_silent, self.now)
