"""A test driver for certificates that replace earlier ones."""

from __future__ import annotations

from datetime import UTC, datetime

from services.cases.documents.results import commands as results
from services.cases.documents.results import queries
from tests.support.cases.asked_approval import ROUTINE
from tests.support.cases.driver import CLERK, SUPERVISOR, Driver
from tests.support.cases.transactions import opened


def at(day, hour=2):
    return datetime(day.year, day.month, day.day, hour, tzinfo=UTC)


class Holder(Driver):
    """A citizen who holds residence permits. The methods also act for staff."""

    officer = SUPERVISOR
    versions = "*"
    supplies = (*ROUTINE, "confirm")

    def accepted(self, day, **application):
        number = self.file(at=at(day), **application)
        self.act(number, "accept", CLERK, at(day, 3))
        return number

    def act_on_day(self, number, action, day, actor=None, **details):
        self.act(number, action, actor, at(day, 3), **details)

    def granted(self, day, **answers):
        number = self.accepted(day, **answers)
        self.act_on_day(number, "approve", day, newer="keep")
        return number

    def revoke(self, number, day, reason="error"):
        with opened(self.database, actor=SUPERVISOR, now=at(day, 4)) as tx:
            results.revoke_result(tx, number, reason, "because")

    def valid(self, day):
        """Return the case and the last day of each valid certificate."""
        with opened(self.database) as tx:
            held = list(queries.certificates_of(tx, self.citizen.subject, "residence-permit-card", at(day, 5)))
        return [(result.number, result.valid_until) for result, _ in held]
