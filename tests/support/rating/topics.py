"""A test driver for the common topics of ratings."""

from __future__ import annotations

import uuid
from datetime import date, timedelta

from onehall.contracts.actors import Actor
from services.rating.messages import submission
from services.rating.topics import queries, store
from services.rating.topics.grouping import MIN_PEOPLE, group
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.transactions import rating_transaction

MONTH = "2026-03"
LATER = MORNING + timedelta(days=31)


class Office:
    """A department, and people who give it feedback."""

    def __init__(self, database):
        self.database = database
        self.code = f"department-{uuid.uuid4()}"
        self.officer = Actor("dan", "web", roles=("officer",), department=self.code)
        self.supervisor = Actor("eve", "web", roles=("officer", "supervisor"), department=self.code)

    def call(self, actor, use_case, *arguments, now=LATER, **settings):
        with self.database.transaction() as session:
            return use_case(rating_transaction(session, actor, now, **settings), *arguments)

    def rate(self, people=MIN_PEOPLE, sequence=1, score=1, region="511602", **fields):
        cases = [Case(self.database, department=self.code, region=region) for _ in range(people)]
        for case in cases:
            case.rate(sequence, score, **fields)
        return cases

    def write(self, words, kind="complaint", region="511602"):
        writer, found = Actor(str(uuid.uuid4()), "web"), {"department": self.code, "region": region}
        message = {"kind": kind, "text": words}
        return self.call(writer, submission.write_message, message, found, None, None, now=MORNING)["id"]

    def group(self, month=date(2026, 3, 1)):
        """Group what people have said in a month, as it is done at night."""
        with self.database.transaction() as session:
            tx = rating_transaction(session)
            store.save(tx, month, date(2026, 4, 1), group(store.list_feedback(tx, month)))

    def topics(self, actor=None, month=None, department=None):
        groups = self.call(actor or self.supervisor, queries.get_said, month, department)["groups"]
        return {each["group"]: each for each in groups}

    def texts(self, key, actor=None, cursor=None, limit=None):
        return self.call(actor or self.officer, queries.list_said, key, MONTH, cursor, limit)
