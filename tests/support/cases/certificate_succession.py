"""A test driver for certificates that replace earlier ones."""

from __future__ import annotations

import uuid
from datetime import UTC, datetime

from onehall.contracts.actors import Actor
from services.cases.casework import case_actions
from services.cases.documents.results import commands as results
from services.cases.documents.results import queries
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from tests.support.cases.transactions import SHIPPED, opened

CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
SUPERVISOR = Actor(subject="mei", client="web", roles=("officer", "supervisor"), department="civil-affairs")


def at(day, hour=2):
    return datetime(day.year, day.month, day.day, hour, tzinfo=UTC)


class Holder:
    """A citizen who holds residence permits. The methods also act for staff."""

    def __init__(self, database):
        self.database = database
        self.citizen = Actor(subject=str(uuid.uuid4()), client="web", acr=3)

    def file(self, day, declarations=(), **answers):
        form = SHIPPED.get("residence-permit").description["example"] | answers
        application = Application("residence-permit", form, declarations=declarations)
        filing = application_checks.prepare_filing(SHIPPED, self.citizen, application)
        with opened(self.database, now=at(day)) as tx:
            number = submission.submit_case(tx, filing)["number"]
        self.act(number, "accept", day, CLERK)
        return number

    def act(self, number, action, day, actor=SUPERVISOR, **details):
        with opened(self.database, actor=actor, now=at(day, 3)) as tx:
            case_actions.act_on_case(tx, number, action, note="because", versions="*", details=details or None)

    def granted(self, day, **answers):
        number = self.file(day, **answers)
        self.act(number, "approve", day)
        return number

    def revoke(self, number, day, reason="error"):
        with opened(self.database, actor=SUPERVISOR, now=at(day, 4)) as tx:
            results.revoke_result(tx, number, reason, "because")

    def valid(self, day):
        """Return the case and the last day of each valid certificate."""
        with opened(self.database) as tx:
            held = queries.certificates_of(tx, self.citizen.subject, "residence-permit-card", at(day, 5))
        return [(result.number, result.valid_until) for result, _ in held]
