"""The command `onehall events`. It shows waiting events and dead letters, and redrives or replays events."""

from __future__ import annotations

import functools
import json
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from typing import Any

import click
from sqlalchemy import text

from chassis.config import settings
from chassis.db.database import Database
from chassis.messaging import dead_letter_discard, dead_letters, subscriptions
from chassis.messaging.dead_letters import DeadLetter, DeadLetters, Filter
from chassis.messaging.inbox import PredecessorMissing
from cli.commands import queues, replays, sequence_conflicts
from cli.common import existence_checks
from cli.common.settings_and_databases import broker_uri
from cli.common.suggestions import did_you_mean
from cli.common.tables import (
    Column,
    Record,
    print_list,
    time_column,
    with_json_lines,
)
from onehall.contracts import topology, typed
from onehall.contracts.errors import NotFound
from onehall.contracts.events import EVENTS

_TYPES = frozenset(event.type for event in EVENTS)
_TIME = click.DateTime(["%Y-%m-%d", "%Y-%m-%dT%H:%M", "%Y-%m-%dT%H:%M:%S"])
_DEAD_COLUMNS = (
    Column("QUEUE", "queue"),
    time_column("TIME", "time", is_optional=True),
    Column("TYPE", lambda letter: letter["type"] or f"unreadable ({letter['bytes']} bytes)"),
    Column("SUBJECT", "subject"),
    Column("SEQUENCE", "sequence", is_optional=True),
    Column("ERROR", "error"),
    Column("ID", "id"),
)
_PARKED_COLUMNS = (
    Column("SUBSCRIBER", "subscriber"),
    Column("SOURCE", "source"),
    Column("SUBJECT", "subject"),
    Column("SEQUENCE", "sequence"),
    time_column("SINCE", "parked_at"),
)


@click.group()
def events() -> None:
    """Events that wait or failed, and sending events again."""


def filter_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that select dead letters, which are events that a subscriber could not handle. The command gets
    them as `subscriber` and `filters`. Times are in UTC."""

    @click.option("--subscriber", help="A service (notify) or a queue (dept.civil-affairs.cases).")
    @click.option("--id", "event_id", help="The id of one event.")
    @click.option("--type", "type_", help="A type of event, such as case.submitted.")
    @click.option("--case", "subject", help="The case number (or the account).")
    @click.option("--since", type=_TIME, help="Events of this time or later.")
    @click.option("--until", type=_TIME, help="Events before this time.")
    @functools.wraps(command)
    def filtered(
        subscriber: str | None,
        event_id: str | None,
        type_: str | None,
        subject: str | None,
        since: datetime | None,
        until: datetime | None,
        **more: Any,
    ) -> None:
        if subscriber is not None and not _queues(subscriber):
            raise replays.unknown_subscriber(subscriber, _queues(None))
        if type_ is not None and type_ not in _TYPES:
            raise click.BadParameter(
                f"there is no event type {type_}{did_you_mean(type_, _TYPES)}", param_hint="--type"
            )
        filters = Filter(event_id, type_, subject and typed.case_number(subject, "/case"), _utc(since), _utc(until))
        command(subscriber=subscriber, filters=filters, **more)

    return filtered


@events.command("list-dead")
@filter_options
@with_json_lines
def list_dead(subscriber: str | None, filters: Filter, as_json: bool) -> None:
    """List dead letters: events that could not be handled.

    A pipe gets JSON lines.
    """
    letters = (_to_record(letter) for letter, _ in _take_matching(subscriber, filters))
    print_list(letters, _DEAD_COLUMNS, as_json=as_json, empty="No dead letters were found.")


@events.command()
@filter_options
def show(subscriber: str | None, filters: Filter) -> None:
    """Print complete dead letters as JSON. What is not a readable event is printed as it is."""
    for letter, _ in _take_matching(subscriber, filters):
        click.echo(letter.body.decode(errors="backslashreplace"))


@events.command()
@filter_options
@click.option("--all", "everything", is_flag=True, help="All dead letters. Needed if no other option selects them.")
def redrive(subscriber: str | None, filters: Filter, everything: bool) -> None:
    """Send dead letters to their subscriber again.

    They are sent in the order of each case. No event takes effect twice.
    """
    _require_choice(subscriber, filters, everything)
    _each(subscriber, filters, "redriven", lambda letter, letters: letters.redrive(letter))


@events.command()
@filter_options
@click.option("--all", "everything", is_flag=True, help="All dead letters. Needed if no other option selects them.")
def discard(subscriber: str | None, filters: Filter, everything: bool) -> None:
    """Delete dead letters for good. Cases that waited behind them continue."""
    _require_choice(subscriber, filters, everything)
    _each(
        subscriber,
        filters,
        "discarded",
        lambda letter, letters: dead_letter_discard.discard(letters, letter, _database_of(letter)),
    )


events.add_command(queues.queues)
events.add_command(replays.replay)
events.add_command(replays.list_replays)
events.add_command(sequence_conflicts.list_conflicts)
events.add_command(sequence_conflicts.clear_conflicts)


@events.command("list-parked")
@with_json_lines
def list_parked(as_json: bool) -> None:
    """List events that wait for an earlier event of their case.

    A pipe gets JSON lines.
    """
    empty = "No event waits for an earlier one."
    print_list(_list_parked(), _PARKED_COLUMNS, as_json=as_json, empty=empty)


def _list_parked() -> Iterator[Record]:
    settings.load_local_environment()
    for service in topology.SUBSCRIPTIONS:
        with Database(settings.database_url(service), pool_size=1).transaction() as session:
            rows = session.execute(
                text("SELECT source, subject, sequence, parked_at FROM inbox_parked ORDER BY source, subject, sequence")
            )
            for row in rows:
                yield {"subscriber": service, **row._asdict(), "parked_at": f"{row.parked_at:%Y-%m-%dT%H:%M:%SZ}"}


def _each(subscriber: str | None, filters: Filter, done: str, act: Callable[[DeadLetter, DeadLetters], None]) -> None:
    count = 0
    for letter, letters in _take_matching(subscriber, filters):
        try:
            act(letter, letters)
        except PredecessorMissing as error:
            subject, sequence = error.args
            raise click.ClickException(
                f"{subject} was handled only up to event {sequence}: deal with event {sequence + 1} before this one"
            ) from error
        count += 1
    click.echo(f"{count} {done}")


def _take_matching(subscriber: str | None, filters: Filter) -> Iterator[tuple[DeadLetter, DeadLetters]]:
    """Take the dead letters that match out of their queues, and yield each with its queue's `DeadLetters`.

    If none match, raise `NotFound` for an event id, or for a case or account that does not exist.
    """
    is_any = False
    for queue in _queues(subscriber):
        with dead_letters.open_channel(broker_uri()) as channel:
            letters = DeadLetters(channel, queue)
            for letter in letters.take(filters):
                is_any = True
                yield letter, letters
    if is_any:
        return
    if filters.event_id is not None:
        raise NotFound("dead letter", filters.event_id)
    if filters.subject is not None:
        existence_checks.require_subject(filters.subject)


def _queues(subscriber: str | None) -> list[topology.Queue]:
    settings.load_local_environment()
    with Database(settings.database_url(topology.SUBSCRIBABLE), pool_size=1).transaction() as session:
        return dead_letters.queues(subscriber, subscriptions.queues(session))


def _database_of(letter: DeadLetter) -> Database | None:
    """Return the database of the service that could not handle the event. Return None for a department's subscriber,
    which keeps its own record of handled events."""
    service = letter.queue.name.split(".")[0]
    return _database(service) if service in topology.SUBSCRIPTIONS else None


@functools.cache
def _database(service: str) -> Database:
    """Open the database of a service. It is opened only once, even for many dead letters."""
    return Database(settings.database_url(service), pool_size=1)


def _require_choice(subscriber: str | None, filters: Filter, everything: bool) -> None:
    if subscriber is None and filters == Filter() and not everything:
        raise click.UsageError("say which events: --subscriber, --type, --case, --id, --since, --until, or --all")


def _to_record(letter: DeadLetter) -> Record:
    envelope = letter.envelope
    if envelope is None:
        unknown = dict.fromkeys(("time", "type", "subject", "sequence", "id", "error"))
        return {"queue": letter.queue.name, **unknown, "bytes": len(letter.body)}
    return {
        "queue": letter.queue.name,
        "time": json.loads(letter.body)["time"],
        "type": envelope.type,
        "subject": envelope.subject,
        "sequence": envelope.sequence,
        "id": envelope.id,
        "error": letter.error,
    }


def _utc(time: datetime | None) -> datetime | None:
    return time and time.replace(tzinfo=UTC)
