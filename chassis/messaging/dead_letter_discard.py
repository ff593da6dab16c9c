"""Discards dead letters of our own services.

A service handles the events of each case in order. So a discarded event must be skipped in the service's database, or
the later events of its case would wait for ever.

The relays read dead letters, too, but not with these databases. This is a module of its own, because SQLAlchemy would
take a quarter of a relay's memory.
"""

from __future__ import annotations

from chassis.db.database import Database
from chassis.messaging import inbox
from chassis.messaging.dead_letters import DeadLetter, DeadLetters


def discard(letters: DeadLetters, letter: DeadLetter, database: Database | None) -> None:
    """Remove a dead letter, so that its event is never handled. `database` is that of the service that could not handle
    it, or None for a department's client."""
    if database is not None and letter.envelope is not None:
        with database.transaction() as session:
            successor = inbox.skip(session, letter.envelope)
        if successor is not None:
            letters.send(successor)
            with database.transaction() as session:
                inbox.unpark(session, successor)
    letters.discard(letter)
