"""Makes cases with encounters for tests of `rating`, in the format in which `cases` returns them. Also has the calls
with which encounters are rated."""

import uuid
from datetime import UTC, datetime
from itertools import count
from typing import Any

from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import EVENT_OF_TYPE
from services.rating.encounters import commands, queries
from services.rating.encounters.coercion_flags import Origin
from services.rating.encounters.invitations import invite_to_rate, wait_for_decision
from services.rating.transaction import Transaction
from tests.support.rating.transactions import rating_transaction

MORNING = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
EVENTS = ("case.submitted", "case.corrected", "case.closed", "case.delivered")
HALL = "civic-centre"
SERIAL = count(1)


def rate_closing(tx: Transaction, facts: dict[str, Any], score: int = 5, comment: str | None = None) -> dict[str, Any]:
    """Rate the closing of the case with these facts, which was closed on the web in its fourth entry."""
    closing = {"sequence": 4, "event": "case.closed", "at": tx.now.isoformat(), "channel": "web", "hall": None}
    shown = facts | {"is_by_code": False, "encounters": [closing]}
    return commands.rate_encounter(tx, shown, None, {"score": score, "comment": comment}, Origin())


class Case:
    """A case of a new applicant. It was filed at a counter."""

    def __init__(self, database, **fields):
        self.database = database
        self.now = MORNING
        self.citizen = Actor(subject=str(uuid.uuid4()), client="web")
        self.number = f"case-{next(SERIAL)}-{uuid.uuid4()}"
        self.facts = {
            "number": self.number,
            "item": "elderly-card",
            "department": "civil-affairs",
            "region": "511602",
            "kind": "public-service",
            "applicant": self.citizen.subject,
        } | fields
        self.events = EVENTS
        self.at_counter = {1}

    def shown(self, *, is_by_code=False):
        entries = [
            {
                "sequence": sequence,
                "event": event,
                "at": "2026-03-01T02:00:00Z",
                "channel": "hall" if sequence in self.at_counter else "web",
                "hall": HALL if sequence in self.at_counter else None,
                "responsible": self.facts.get("responsible", self.facts["department"]),
                "region": self.facts["region"],
            }
            for sequence, event in enumerate(self.events, 1)
        ]
        return self.facts | {"is_by_code": is_by_code, "encounters": entries}

    def hear(self, sequence, way="counter"):
        """Let `rating` handle the event of the case with this number in its history, as the service does."""
        event = EVENT_OF_TYPE[self.events[sequence - 1]]
        more = {"case.closed": {"decision": "approved"}, "case.delivered": {"way": way}}
        data = event(**self.facts, **more.get(event.type, {}))
        entry = self.shown()["encounters"][sequence - 1]
        envelope = Envelope(
            str(uuid.uuid4()), sequence, self.now, entry["channel"], "officer", data, hall=entry["hall"]
        )
        with self.database.transaction() as session:
            tx = rating_transaction(session, now=self.now)
            if event.type == "case.closed":
                invite_to_rate(tx, envelope)
            elif event.type == "case.reopened":
                wait_for_decision(tx, envelope)
            commands.save_encounter(tx, envelope)

    def rate(self, sequence, score=5, actor=None, *, origin=None, is_by_code=False, **fields):
        given = {"score": score} | fields
        with self.database.transaction() as session:
            tx = rating_transaction(session, actor or self.citizen, self.now)
            return commands.rate_encounter(tx, self.shown(is_by_code=is_by_code), sequence, given, origin or Origin())

    def change(self, sequence, score, actor=None, *, is_by_code=False, **fields):
        given = {"score": score} | fields
        with self.database.transaction() as session:
            tx = rating_transaction(session, actor or self.citizen, self.now)
            return commands.change_rating(tx, self.shown(is_by_code=is_by_code), sequence, given)

    def listed(self, actor=None, *, is_by_code=False):
        with self.database.transaction() as session:
            tx = rating_transaction(session, actor or self.citizen, self.now)
            return queries.list_encounters(tx, self.shown(is_by_code=is_by_code))["items"]
