"""The transactional outbox, a table of events that are to be published. A command adds an event in the same transaction
as the change that the event reports. The relay, a process of its own, publishes it.

The event of a delegated case has a further routing key (`other_keys`) for each department that works on it. With one
message for each department, a subscriber to both would get duplicates. A temporary binding could come too late.
"""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from dataclasses import replace

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.observability import tracing
from chassis.util import clock, request_context
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import Event
from onehall.contracts.successors import NO_SUCCESSORS, Successors

_INSERT = Prepared(
    "add_to_outbox",
    "INSERT INTO outbox (event_id, subject, sequence, routing_key, other_keys, body)"
    " VALUES (:event_id, :subject, :sequence, :routing_key, CAST(:other_keys AS text[]), :body)",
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

_OWN = "created_at = now() AND position IS NULL AND subject = :subject AND sequence = :sequence"
_LOAD_OWN = Prepared("own_event", f"SELECT body FROM outbox WHERE {_OWN}")  # noqa: S608
_AMEND = Prepared("amend_event", f"UPDATE outbox SET body = :body WHERE {_OWN}")  # noqa: S608

_SUCCESSORS = "successors"
_OLDEST = text("SELECT extract(epoch FROM now() - created_at) FROM outbox WHERE position IS NULL ORDER BY id LIMIT 1")


def route_to_successors(session: Session, successors: Successors) -> None:
    """Send the events that this connection adds from now on also under the codes of their departments' successors."""
    session.info[_SUCCESSORS] = successors


def get_successors(session: Session) -> Successors:
    successors: Successors = session.info.get(_SUCCESSORS, NO_SUCCESSORS)
    return successors


def _with_successors(session: Session, routing_key: str, other_keys: Sequence[str]) -> list[str]:
    successors = get_successors(session)
    if not successors:
        return list(other_keys)
    keys = [routing_key, *other_keys]
    for key in tuple(keys):
        event_type, department, region, kind, item = key.rsplit(".", 4)
        # a request for evidence has no region, and is encrypted for the one who is asked
        if region != "-":
            competent = successors.list_competent(department, region, item)
            keys += [f"{event_type}.{code}.{region}.{kind}.{item}" for code in competent]
    return list(dict.fromkeys(keys))[1:]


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

    This lock ensures that the events of a subject, such as a case, get rising outbox ids. `other_keys` are more routing
    keys for the same message. A queue that is bound to several of its keys gets the message once.
    """
    envelope = _envelope(event, sequence, actor, hall)
    _INSERT.execute_with_next(
        session,
        {
            "event_id": envelope.id,
            "subject": envelope.subject,
            "sequence": sequence,
            "routing_key": event.routing_key,
            "other_keys": _with_successors(session, event.routing_key, other_keys) or None,
            "body": envelope.to_json(),
        },
    )


def amend(session: Session, event: Event, *, sequence: int) -> None:
    """Replace the data of an event that this transaction has added, and that nobody else can have seen yet."""
    key = {"subject": event.subject, "sequence": sequence}
    envelope = Envelope.from_json(_LOAD_OWN.execute(session, key).scalar_one())
    _AMEND.execute(session, key | {"body": replace(envelope, data=event).to_json()})


def add_alone(session: Session, events: Sequence[Event], actor: Actor) -> None:
    """Add several events to the outbox with one statement. Each must be the only event of its subject
    (`Event.is_alone`)."""
    add_all(session, events, [1] * len(events), actor)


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


def oldest_seconds(session: Session) -> float:
    """Return for how many seconds the oldest unpublished event has waited for the relay, or 0 if none waits."""
    return float(session.execute(_OLDEST).scalar() or 0)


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
