"""The transactional outbox, a table of events that are to be published.

A command adds an event in the same transaction as the change that the event reports. So both are committed, or neither.
The relay, a process of its own, publishes the event afterwards.
"""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.messaging import successor_routing
from chassis.observability import tracing
from chassis.util import clock, request_context
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import Event

_INSERT = Prepared(
    "add_to_outbox",
    "INSERT INTO outbox (event_id, subject, sequence, routing_key, other_keys, body)"
    " VALUES (:event_id, :subject, :sequence, :routing_key, CAST(:other_keys AS text[]), :body)",
)


def add(
    session: Session,
    event: Event,
    *,
    sequence: int,
    actor: Actor,
    other_keys: Sequence[str] = (),
    hall: str | None = None,
) -> None:
    """Add one event to the outbox. The row that counts `sequence` must be locked (or new) at this point.

    This lock ensures that the events of a subject, such as a case, get rising outbox ids.

    `other_keys` are more routing keys for the same message, such as one for each department that works on a delegated
    case. A queue that is bound to several of them gets the message once. With one message for each department it would
    get duplicates, and a temporary binding could come too late.
    """
    envelope = _envelope(event, sequence, actor, hall)
    other_keys = successor_routing.list_other_keys(session, event.routing_key, other_keys)
    _INSERT.execute_with_next(
        session,
        {
            "event_id": envelope.id,
            "subject": envelope.subject,
            "sequence": sequence,
            "routing_key": event.routing_key,
            "other_keys": other_keys or None,
            "body": envelope.to_json(),
        },
    )


def _envelope(event: Event, sequence: int, actor: Actor, hall: str | None = None) -> Envelope:
    # an event has a span of its own, so that its handlers have a parent even if a timer has caused it
    with tracing.start_span(f"create {event.type}", "PRODUCER", tracing.current()):
        traceparent = request_context.traceparent.get()
    return Envelope(
        id=str(uuid.uuid4()),
        sequence=sequence,
        time=clock.now(),
        channel=actor.channel,
        actor=actor.role,
        data=event,
        traceparent=traceparent,
        correlationid=request_context.correlation_id.get(),
        hall=hall,
        program=actor.program,
    )


_INSERT_ALL = Prepared(
    "add_all_to_outbox",
    """
    INSERT INTO outbox (event_id, subject, sequence, routing_key, body)
    SELECT CAST(event_id AS uuid), subject, sequence, routing_key, body
    FROM unnest(CAST(:event_ids AS text[]), CAST(:subjects AS text[]), CAST(:sequences AS bigint[]),
        CAST(:routing_keys AS text[]), CAST(:bodies AS text[]))
        AS added (event_id, subject, sequence, routing_key, body)
    """,
)


def add_all(session: Session, events: Sequence[Event], sequences: Sequence[int], actor: Actor) -> None:
    """Add events of different subjects to the outbox with one statement, each with its sequence, as in `add`."""
    if not events:
        return
    envelopes = [_envelope(event, sequence, actor) for event, sequence in zip(events, sequences, strict=True)]
    values = {
        "event_ids": [envelope.id for envelope in envelopes],
        "subjects": [envelope.subject for envelope in envelopes],
        "sequences": list(sequences),
        "routing_keys": [event.routing_key for event in events],
        "bodies": [envelope.to_json() for envelope in envelopes],
    }
    _INSERT_ALL.execute_with_next(session, values)


def add_alone(session: Session, events: Sequence[Event], actor: Actor) -> None:
    """Add several events to the outbox with one statement. Each must be the only event of its subject
    (`Event.is_alone`)."""
    add_all(session, events, [1] * len(events), actor)


_OWN = "created_at = now() AND position IS NULL AND subject = :subject AND sequence = :sequence"
_LOAD_OWN = Prepared("own_event", f"SELECT body FROM outbox WHERE {_OWN}")  # noqa: S608
_AMEND = Prepared("amend_event", f"UPDATE outbox SET body = :body WHERE {_OWN}")  # noqa: S608


def amend(session: Session, event: Event, *, sequence: int) -> None:
    """Replace the data of an event that this transaction has added, and that nobody else can have seen yet."""
    key = {"subject": event.subject, "sequence": sequence}
    envelope = Envelope.from_json(_LOAD_OWN.execute(session, key).scalar_one())
    _AMEND.execute(session, key | {"body": replace(envelope, data=event).to_json()})


_OLDEST = text("SELECT extract(epoch FROM now() - created_at) FROM outbox WHERE position IS NULL ORDER BY id LIMIT 1")


def oldest_seconds(session: Session) -> float:
    """Return for how many seconds the oldest unpublished event has waited for the relay, or 0 if none waits."""
    return float(session.execute(_OLDEST).scalar() or 0)
