"""Caches the names of officers, so that lists can show them to colleagues in the same department.

Another service keeps the accounts, so an officer's name is saved when an RPC of theirs brings it along.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from sqlalchemy import text

from chassis.db.pipelining import with_next
from services.rating.feedback_tickets.domain import Ticket
from services.rating.transaction import Transaction

MAX_NAME: Final = 60

# writes nothing if the same name is saved already
_SAVE = with_next(
    text(
        """
    INSERT INTO matter_staff (subject, department, name)
    SELECT :subject, :department, :name
    WHERE NOT EXISTS (
        SELECT FROM matter_staff WHERE subject = :subject AND department = :department AND name = :name
    )
    ON CONFLICT (subject) DO UPDATE SET department = excluded.department, name = excluded.name
    """
    )
)
_NAMES = text("SELECT subject, name FROM matter_staff WHERE subject = ANY (:subjects) AND department = :department")


def save_name(tx: Transaction, name: str | None) -> None:
    """Save the name of the officer who makes this call, so that their colleagues can see it in lists. Do nothing
    without a `name`."""
    if name:
        values = {"subject": tx.actor.subject, "department": tx.actor.department, "name": name[:MAX_NAME]}
        tx.session.execute(_SAVE, values)


def names_of(tx: Transaction, tickets: Iterable[Ticket]) -> dict[str, str]:
    """Return the names of the officer's colleagues to whom these tickets are assigned, by their accounts. Names that
    are not known yet are left out."""
    others = {ticket.handler for ticket in tickets} - {None, tx.actor.subject}
    if not others:
        return {}
    rows = tx.session.execute(_NAMES, {"subjects": list(others), "department": tx.actor.department})
    return {row.subject: row.name for row in rows}
