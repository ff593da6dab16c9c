"""The command `onehall case show`. It shows for one case who has handled each event, and what became of each message.
It shows no personal data."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any

import click
from sqlalchemy import text

from chassis.config import settings
from chassis.db.database import Database
from chassis.diagnostics import parallel_checks, process_status
from chassis.diagnostics.findings import Line, State
from chassis.diagnostics.process_status import parse_time
from chassis.messaging import dead_letters, subscriptions
from chassis.messaging.dead_letters import DeadLetters, Filter
from cli.commands.legacy_import import take_over
from cli.common.output import print_and_exit, with_json
from cli.common.settings_and_databases import cases_database
from onehall.contracts import topology, typed
from onehall.contracts.errors import NotFound
from services.notify import delivery_tracking
from services.notify.delivery_tracking import Filters

SOURCE = topology.SUBSCRIBABLE
DONE, WAITING, PARKED, DEAD, UNKNOWN = "done", "waiting", "parked", "dead", "not known"

_EVENTS = text(
    "SELECT event_id::text, sequence, routing_key, other_keys, body, created_at, position IS NOT NULL AS is_published"
    " FROM outbox WHERE subject = :number ORDER BY sequence"
)
_IS_THERE = text("SELECT EXISTS (SELECT FROM cases WHERE number = :number)")
_SENT = text(
    """
    SELECT delivery.event_id, 'dept.' || owner || '.' || name AS queue, delivery.status
    FROM webhook_deliveries AS delivery JOIN subscriptions ON subscriptions.id = delivery.subscription
    WHERE subject = :number AND subscription IN (SELECT id FROM subscriptions WHERE removed_at IS NULL)
    """
)
_CURSOR = text("SELECT sequence FROM inbox_cursor WHERE source = :source AND subject = :number")
_PARKED = text("SELECT sequence FROM inbox_parked WHERE source = :source AND subject = :number")
_OF_WEBHOOK = {"delivered": DONE, "failed": DEAD}


@dataclass(frozen=True, slots=True)
class Event:
    """An event of the case. `request` is the id of the request that has caused it, as the log lines have it."""

    id: str
    sequence: int
    type: str
    keys: tuple[str, ...]
    at: datetime
    is_published: bool
    request: str | None


@dataclass(frozen=True, slots=True)
class Published:
    """What the database of `cases` says about one case. `events` are its events, and `queues` are those of the
    subscribers. `webhooks` maps an event's id and a queue's name to the state of the delivery by webhook."""

    events: Sequence[Event]
    queues: Sequence[topology.Queue]
    webhooks: Mapping[tuple[str, str], str]


@dataclass(frozen=True, slots=True)
class ConsumerProgress:
    """How far a service has handled the events of one case. All events up to the sequence number `done` are handled.
    `parked` are the numbers of later events that have arrived and wait for an earlier one."""

    done: int
    parked: frozenset[int]


@click.group()
def case() -> None:
    """One case: its events and its messages. Also the takeover of cases from another system."""


case.add_command(take_over)


@case.command()
@click.argument("number")
@with_json
def show(number: str, as_json: bool) -> None:
    """Show each event of the case NUMBER, who has handled it, and each message about it.

    The output has no names, addresses or answers of citizens. Exit code: 0 if everything has arrived, 1 if something
    has failed or waits for something that has failed, 2 if not everything could be checked.
    """
    number = typed.case_number(number, "/number")
    settings.load_local_environment()
    services = [name for name in topology.SERVICES if topology.heard_by(name, SOURCE) and name != topology.ACCESS_LOG]
    checks: dict[str, Callable[[], object]] = {
        SOURCE: partial(_published, number),
        "messages": partial(_messages, number),
        "queues": _queues,
        **{f"heard by {name}": partial(_consumer_progress, name, number) for name in services if name != SOURCE},
    }
    found = parallel_checks.run_all(checks)
    published = found[SOURCE]
    if isinstance(published, NotFound):
        raise published
    lines: list[Line] = []
    if isinstance(published, Published):
        progress = {name: found.get(f"heard by {name}") for name in services if name != SOURCE}
        dead = _dead(number, published.queues)
        lines += [_event_line(event, published, progress, dead, found["queues"]) for event in published.events]
        if not published.events:
            lines.append(
                Line(State.NOTE, "events", "are no longer kept (docs/operate/run/events.md#the-event-history)")
            )
    else:
        lines.append(Line(State.UNSEEN, "events", "the database of cases does not answer", next="onehall doctor"))
    messages = found["messages"]
    if isinstance(messages, list):
        lines += messages
    else:
        lines.append(Line(State.UNSEEN, "messages", "the database of notify does not answer", next="onehall doctor"))
    print_and_exit(lines, as_json=as_json)


# Functions that read the databases and the broker


def _published(number: str) -> Published:
    """Return what the database of `cases` says about the case with this number. Raise `NotFound` if there is no such
    case."""
    with cases_database().transaction() as session:
        rows = session.execute(_EVENTS, {"number": number}).all()
        if not rows and not session.execute(_IS_THERE, {"number": number}).scalar():
            raise NotFound("case", number)
        sent = {(row.event_id, row.queue): row.status for row in session.execute(_SENT, {"number": number})}
        queues = subscriptions.queues(session)
    return Published([_event(row, json.loads(row.body)) for row in rows], queues, sent)


def _event(row: Any, body: Mapping[str, Any]) -> Event:
    keys = (row.routing_key, *(row.other_keys or ()))
    request = body.get("correlationid")
    return Event(row.event_id, row.sequence, str(body["type"]), keys, row.created_at, row.is_published, request)


def _consumer_progress(service: str, number: str) -> ConsumerProgress:
    values = {"source": SOURCE, "number": number}
    with Database(settings.database_url(service), pool_size=1).transaction() as session:
        done = session.execute(_CURSOR, values).scalar() or 0
        return ConsumerProgress(int(done), frozenset(session.execute(_PARKED, values).scalars()))


def _queues() -> dict[str, datetime | None]:
    """Map the name of each queue to the time of its oldest event, or to None if it is empty. The relays report this. A
    relay is the process that publishes a service's events from its outbox."""
    reports = process_status.poll_all()
    return {
        queue["queue"]: parse_time(queue["since"])
        for each in reports
        for queue in (each.status or {}).get("queues", ())
    }


def _dead(number: str, others: Iterable[topology.Queue]) -> dict[str, set[str]] | None:
    """Map the name of each queue to the ids of this case's events that could not be handled and are in its dead-letter
    queue. Return None if the broker does not respond."""
    queues = [*topology.service_queues(SOURCE), *others]
    uri = os.environ.get("AMQP_URI")
    if not uri:
        return None

    def take() -> dict[str, set[str]]:
        dead = {}
        for queue in queues:
            with dead_letters.open_channel(uri) as channel:
                letters = DeadLetters(channel, queue).take(Filter(subject=number))
                dead[queue.name] = {letter.event_id for letter in letters}
        return dead

    found = parallel_checks.run_all({"dead": take})["dead"]
    return None if isinstance(found, Exception) else found


def _messages(number: str) -> list[Line]:
    with Database(settings.database_url("notify"), pool_size=1).transaction() as session:
        rows = delivery_tracking.find(session, Filters(number))
    return [_message_line(row) for row in reversed(rows)]


# Functions that make the lines of the output


def _event_line(
    event: Event,
    published: Published,
    progress: Mapping[str, object],
    dead: Mapping[str, set[str]] | None,
    queues: object,
) -> Line:
    what = f"{event.sequence} {event.type}"
    more = {"event": event.id, "sequence": event.sequence, "type": event.type, "is_published": event.is_published}
    more |= {"request": event.request}
    cause = f" (request {event.request})" if event.request else ""
    if not event.is_published:
        return Line(State.WELL, what, f"not published yet{cause}", next="onehall events queues", more=more, at=event.at)
    subscriber_states = {
        name: _at_service(event, name, progress[name], dead)
        for name in progress
        if any(event.type == each.type for each in topology.heard_by(name, SOURCE))
    }
    waits_since = queues if isinstance(queues, dict) else {}
    for queue in published.queues:
        if _reaches(event, queue):
            subscriber_states[queue.name] = _at_subscriber(event, queue, published, dead, waits_since)
    is_stuck = {DEAD, PARKED} & set(subscriber_states.values())
    state = State.WRONG if is_stuck else State.UNSEEN if UNKNOWN in subscriber_states.values() else State.WELL
    message = "; ".join(f"{name}: {how}" for name, how in subscriber_states.items()) or "nobody subscribes to it"
    step = f"onehall events show --id {event.id}" if DEAD in subscriber_states.values() else None
    return Line(state, what, message + cause, next=step, more=more | {"subscribers": subscriber_states}, at=event.at)


def _at_service(event: Event, service: str, progress: object, dead: Mapping[str, set[str]] | None) -> str:
    if dead and event.id in dead.get(f"{service}.{SOURCE}", ()):
        return DEAD
    if not isinstance(progress, ConsumerProgress):
        return UNKNOWN
    if event.sequence <= progress.done:
        return DONE
    return PARKED if event.sequence in progress.parked else WAITING


def _at_subscriber(
    event: Event,
    queue: topology.Queue,
    published: Published,
    dead: Mapping[str, set[str]] | None,
    waits_since: Mapping[str, datetime | None],
) -> str:
    """Return how far a department's subscriber, or its webhook, has come with an event.

    A subscriber does not report which events it has handled. So an event counts as handled if it is older than
    everything that still waits in the subscriber's queue.
    """
    if dead and event.id in dead.get(queue.name, ()):
        return DEAD
    if (event.id, queue.name) in published.webhooks:
        return _OF_WEBHOOK.get(published.webhooks[event.id, queue.name], WAITING)
    if queue.name not in waits_since:
        return UNKNOWN
    oldest = waits_since[queue.name]
    if oldest and event.at >= oldest.replace(microsecond=0):
        return WAITING
    # an event that has left the queue may be a dead letter
    return UNKNOWN if dead is None else DONE


def _reaches(event: Event, queue: topology.Queue) -> bool:
    return any(_matches(pattern, key) for pattern in queue.patterns for key in event.keys)


def _matches(pattern: str, key: str) -> bool:
    """Return whether an event's routing key matches a pattern, by the rules of the broker's topic exchange: `*` stands
    for one word, and `#` for any number of words."""
    words = [{"*": r"[^.]*", "#": r".*"}.get(word, re.escape(word)) for word in pattern.split(".")]
    expression = r"\.".join(words).replace(r"\..*", r"(\..*)?").replace(r".*\.", r"(.*\.)?")
    return re.fullmatch(expression, key) is not None


def _message_line(row: Any) -> Line:
    reason = delivery_tracking.reason_of(row.last_error)
    has_failed = row.status == "failed" and reason not in ("expired", "no-address")
    message = f"{row.event}: {row.status}{f' ({reason})' if reason else ''}"
    message += f", {row.attempts} tries" if row.attempts > 1 else ""
    more = {"message": row.id, "event": row.event, "status": row.status, "reason": reason}
    step = f"onehall delivery retry {row.id}" if has_failed else None
    state = State.WRONG if has_failed else State.WELL
    return Line(state, f"by {row.channel}", message, next=step, more=more, at=row.created_at)
