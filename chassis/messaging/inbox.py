"""The inbox pattern (idempotent consumer): makes sure that each event has one effect, and that events about the same
subject, such as a case, are handled in order. It does not matter which replica gets them, and how often.

For each source and subject, a cursor row says how far the events are handled. The handler's transaction locks this row.
An event that was handled before is a duplicate, and is dropped. The next event is handled. A later one is parked in a
table until the event before it was handled.

The cursor also has the id of its event. Another event with the same sequence is a conflict: the publisher's database
has lost commits, and has given the sequence again. Below the cursor, such an event looks like a duplicate.
A cursor without an id sees no conflict. Conflicts are kept for `onehall doctor` until an operator clears them.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import StrEnum

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from onehall.contracts.envelope import Envelope

Handler = Callable[[Session, Envelope], None]


class Outcome(StrEnum):
    DONE = "done"
    DUPLICATE = "duplicate"
    PARKED = "parked"
    CONFLICT = "conflict"


@dataclass(frozen=True, slots=True)
class Receipt:
    """What happened to an event that was received: whether it was handled, was a duplicate or had to wait. `successor`
    is a parked event that can be handled now."""

    outcome: Outcome
    successor: Envelope | None = None


# WHERE false locks a cursor that exists, without changing or returning it
_BEGIN = Prepared(
    "begin_subjects",
    """
    INSERT INTO inbox_cursor (source, subject, sequence, event_id)
    SELECT source, subject, CASE WHEN first_id IS NULL THEN 0 ELSE 1 END, first_id
    FROM unnest(CAST(:sources AS text[]), CAST(:subjects AS text[]), CAST(:first_ids AS text[]))
        WITH ORDINALITY AS given (source, subject, first_id, place)
    ORDER BY place
    ON CONFLICT (source, subject) DO UPDATE SET sequence = 0 WHERE false
    RETURNING source, subject, event_id
    """,
)
# DO UPDATE and not DO NOTHING, because it locks the row and returns it, whether it existed or not
_LOCK = text(
    "INSERT INTO inbox_cursor AS cursor (source, subject, sequence) VALUES (:source, :subject, 0)"
    " ON CONFLICT (source, subject) DO UPDATE SET sequence = cursor.sequence"
    " RETURNING sequence, event_id"
)
# whoever parked the successor had the lock of the cursor before us, so this statement sees the parked row
_ADVANCE = text(
    "UPDATE inbox_cursor SET sequence = :sequence, event_id = :id"
    " WHERE source = :source AND subject = :subject"
    " RETURNING (SELECT body FROM inbox_parked"
    " WHERE source = :source AND subject = :subject AND sequence = :sequence + 1)"
)
_PARK = text(
    "INSERT INTO inbox_parked (source, subject, sequence, body) VALUES (:source, :subject, :sequence, :body)"
    " ON CONFLICT DO NOTHING"
)
_SAVE_CONFLICT = text(
    "INSERT INTO inbox_conflicts (source, subject, sequence) VALUES (:source, :subject, :sequence)"
    " ON CONFLICT DO NOTHING"
)
_READY = text(
    "SELECT parked.body FROM inbox_parked AS parked JOIN inbox_cursor AS cursor USING (source, subject)"
    " WHERE parked.sequence <= cursor.sequence + 1"
    " ORDER BY parked.parked_at, source, subject, parked.sequence LIMIT :limit"
)
_UNPARK = text("DELETE FROM inbox_parked WHERE source = :source AND subject = :subject AND sequence = :sequence")
_COUNT = text("SELECT count(*) FROM inbox_parked")


class FirstEvents:
    """The events of a transaction that were the first of their subject, and have made its cursor."""

    def __init__(self, begun: set[tuple[str, str, str]]) -> None:
        self._begun = begun

    def take(self, envelope: Envelope) -> bool:
        """Whether this event has made its cursor. It is true only once, because the event may have come twice."""
        key = (envelope.source, envelope.subject, envelope.id)
        if envelope.sequence != 1 or key not in self._begun:
            return False
        self._begun.remove(key)
        return True


def begin_subjects(session: Session, envelopes: Sequence[Envelope]) -> FirstEvents:
    """Make the cursors for all events that are the first of their subject, with one statement.

    The statement also locks the cursors of the other events. All are taken in one order, so that two transactions
    cannot deadlock. Each of the `envelopes` must then be passed to `receive` in this transaction.
    """
    first_ids = _find_first_ids(envelopes)
    if not any(first_ids.values()):
        return FirstEvents(set())
    values: dict[str, list[str | None]] = {"sources": [], "subjects": [], "first_ids": []}
    for source, subject in sorted(first_ids):
        values["sources"].append(source)
        values["subjects"].append(subject)
        values["first_ids"].append(first_ids[source, subject])
    rows = _BEGIN.execute(session, values)
    return FirstEvents({(row.source, row.subject, row.event_id) for row in rows})


def _find_first_ids(envelopes: Sequence[Envelope]) -> dict[tuple[str, str], str | None]:
    """Map each source and subject to the id of its event with the sequence 1, or to `None` if that is not here."""
    first_ids: dict[tuple[str, str], str | None] = {}
    for envelope in envelopes:
        key = (envelope.source, envelope.subject)
        if _has_no_cursor(envelope) or first_ids.get(key):
            continue
        if envelope.sequence == 1:
            first_ids[key] = envelope.id
        else:
            first_ids[key] = None
    return first_ids


def receive(session: Session, envelope: Envelope, handler: Handler, firsts: FirstEvents | None = None) -> Receipt:
    """Handle an event with `handler` if it is the next one of its subject. The handler's changes and the new cursor are
    committed together, or not at all.

    There is no cursor for an event that is the only one of its subject, or that may be handled in any order. Otherwise
    each such event would leave a row for ever. Its handler recognises a repeated event by its subject or its id.

    Events that share a transaction share `firsts`, and come in the order of their sequences.
    """
    if _has_no_cursor(envelope):
        handler(session, envelope)
        return Receipt(Outcome.DONE)
    if firsts is None:
        firsts = begin_subjects(session, [envelope])
    if firsts.take(envelope):
        # this event has just made the cursor. Whoever wants to park a successor waits for our commit, so none is parked
        # yet
        handler(session, envelope)
        return Receipt(Outcome.DONE)
    key = _key(envelope)
    done, done_id = session.execute(_LOCK, key).one()
    if envelope.sequence == done and done_id not in (None, envelope.id):
        session.execute(_SAVE_CONFLICT, key)
        return Receipt(Outcome.CONFLICT)
    if envelope.sequence <= done:
        return Receipt(Outcome.DUPLICATE)
    if envelope.sequence > done + 1:
        session.execute(_PARK, key | {"body": envelope.to_json()})
        return Receipt(Outcome.PARKED)
    handler(session, envelope)
    successor = session.execute(_ADVANCE, key).scalar_one()
    return Receipt(Outcome.DONE, None if successor is None else Envelope.from_json(successor))


class PredecessorMissing(Exception):
    """Raised when an event cannot be skipped, because an earlier event of its subject was not handled yet. The
    arguments are the subject, and the sequence of its last event that was handled."""


def skip(session: Session, envelope: Envelope) -> Envelope | None:
    """Skip an event that will never be handled, so that the next events of its subject need not wait for it. If the
    next one has arrived already, return it, because it can be handled now. Otherwise return None."""
    if _has_no_cursor(envelope):
        return None
    done = session.execute(_LOCK, {"source": envelope.source, "subject": envelope.subject}).scalar_one()
    if envelope.sequence <= done:
        return None
    if envelope.sequence > done + 1:
        raise PredecessorMissing(envelope.subject, done)
    successor = session.execute(_ADVANCE, _key(envelope)).scalar_one()
    return None if successor is None else Envelope.from_json(successor)


def ready(session: Session, limit: int) -> list[Envelope]:
    """Return saved events that need not wait any more, because the event before each of them was handled. Some are left
    if a process has died before it put them back into their queue."""
    return [Envelope.from_json(body) for body in session.execute(_READY, {"limit": limit}).scalars()]


def unpark(session: Session, envelope: Envelope) -> None:
    """Delete an event that was parked because it had to wait for an earlier one. It is in its queue at the broker
    again."""
    session.execute(_UNPARK, _key(envelope))


def count_parked(session: Session) -> int:
    return int(session.execute(_COUNT).scalar_one())


def _has_no_cursor(envelope: Envelope) -> bool:
    return envelope.data.is_alone or envelope.data.needs_no_turn


def _key(envelope: Envelope) -> dict[str, object]:
    return {"source": envelope.source, "subject": envelope.subject, "sequence": envelope.sequence, "id": envelope.id}
