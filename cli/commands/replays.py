"""The commands `onehall events replay`, which sends past events to a subscriber again, and `onehall events
list-replays`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import UTC, datetime

import click
from sqlalchemy import text

from chassis.config import settings
from chassis.db.database import Database, Session
from chassis.messaging import replays, subscriptions
from cli.common.suggestions import did_you_mean
from cli.common.tables import (
    Column,
    Record,
    print_list,
    time_column,
    with_json_lines,
)
from onehall.contracts import topology

BEGINNING = "beginning"
_DIGITS = 18
_LIST = text(
    "SELECT id::text, queue, is_repeat, position, coalesce(until, :last), requested_at, reason FROM replays"
    " WHERE finished_at IS NULL ORDER BY requested_at, id"
)
_REQUESTED_COLUMNS = (Column("QUEUE", "queue"), Column("FROM", "from"), Column("UNTIL", "until"), Column("ID", "id"))
_RUNNING_COLUMNS = (
    Column("SOURCE", "source", is_optional=True),
    Column("QUEUE", "queue"),
    Column("KIND", "kind"),
    Column("POSITION", "position"),
    Column("UNTIL", "until"),
    time_column("SINCE", "requested_at", is_optional=True),
    Column("REASON", "reason", wraps=True, is_optional=True),
    Column("ID", "id", is_optional=True),
)


def parse_position(_: click.Context, parameter: click.Parameter, value: str | None) -> int | datetime | None:
    """Parse the value of `--from` or `--until`, which names a point in the history of events: `beginning`, a position,
    or a time in UTC."""
    if value is None or value == BEGINNING:
        return 0 if value else None
    if value.isascii() and value.isdigit() and len(value) <= _DIGITS:
        return int(value)
    try:
        return datetime.fromisoformat(value).replace(tzinfo=UTC)
    except ValueError as error:
        message = f"{value} is not a position, a time such as 2026-11-24T08:00, or {BEGINNING}"
        raise click.BadParameter(message, param=parameter) from error


@click.command()
@click.option(
    "--subscriber",
    required=True,
    help="A queue (dept.civil-affairs.cases, notify.cases) or a service (notify: all its queues).",
)
@click.option("--from", "first", callback=parse_position, default=BEGINNING, show_default=True, help="The first event.")
@click.option("--until", "last", callback=parse_position, help="The last event. Without it, the newest.")
@with_json_lines
def replay(subscriber: str, first: int | datetime, last: int | datetime | None, as_json: bool) -> None:
    """Send past events to a subscriber again. New events arrive as usual.

    --from and --until take a position (list-replays shows some), a time (UTC), or `beginning`. The event at the
    position --until is sent, too. If --until is a time, only events before it are sent. Each event has the header
    `onehall-replay`, so a department's subscriber knows that somebody asked for it. The platform's own services drop
    events that they have handled already. For them, this does nothing unless an operator has deleted rows of their
    inbox.
    """
    requested = _request_replays(subscriber, first, last)
    print_list(requested, _REQUESTED_COLUMNS, as_json=as_json, empty="")


def unknown_subscriber(subscriber: str, queues: Iterable[topology.Queue]) -> click.BadParameter:
    known = [name for queue in queues for name in (queue.name, queue.name.split(".")[0])]
    advice = did_you_mean(subscriber, known, "`onehall events queues` lists the queues")
    return click.BadParameter(f"there is no subscriber {subscriber}{advice}", param_hint="--subscriber")


def _request_replays(subscriber: str, first: int | datetime, last: int | datetime | None) -> Iterator[Record]:
    settings.load_local_environment()
    found, empty, known = 0, [], []
    for source in topology.publishers():
        of_source = []
        with Database(settings.database_url(source), pool_size=1).transaction() as session:
            for queue in _queues(source, session):
                known.append(queue)
                if subscriber in (queue.name, queue.name.split(".")[0]):
                    found += 1
                    if requested := _request_replay(session, queue, first, last):
                        of_source.append(requested)
                    else:
                        empty.append(f"{source} ends at position {replays.last_position(session)}")
        # only now are they committed
        yield from of_source
    if not found:
        raise unknown_subscriber(subscriber, known)
    if len(empty) == found:
        raise click.ClickException(f"there are no events in this range: the history of {', that of '.join(empty)}")


@click.command("list-replays")
@with_json_lines
def list_replays(as_json: bool) -> None:
    """List replays that are not finished.

    The kind `live` sends past events, and then the queue gets all new ones. The kind `again` sends a range of events
    that somebody asked for. A pipe gets JSON lines.
    """
    empty = "No replay is running."
    print_list(_list_running(), _RUNNING_COLUMNS, as_json=as_json, empty=empty)


def _list_running() -> Iterator[Record]:
    settings.load_local_environment()
    for source in topology.publishers():
        with Database(settings.database_url(source), pool_size=1).transaction() as session:
            last = replays.last_position(session)
            for id_, queue, is_repeat, position, until, requested_at, reason in session.execute(_LIST, {"last": last}):
                yield {
                    "source": source,
                    "queue": queue,
                    "kind": "again" if is_repeat else "live",
                    "position": position,
                    "until": until,
                    "requested_at": f"{requested_at:%Y-%m-%dT%H:%M:%SZ}",
                    "reason": reason,
                    "id": id_,
                }


def _queues(source: str, session: Session) -> list[topology.Queue]:
    subscribed = subscriptions.queues(session) if source == topology.SUBSCRIBABLE else []
    return [*topology.service_queues(source), *subscribed]


def _request_replay(
    session: Session, queue: topology.Queue, first: int | datetime, last: int | datetime | None
) -> Record | None:
    """Request that past events are sent to the queue again. Return None if the service that publishes to this queue
    has no events in the range.

    A subscriber may have queues from several services, and each service numbers its events itself. So a range can have
    events of one service and none of another.
    """
    newest = replays.last_position(session)
    after = first - 1 if isinstance(first, int) else replays.position_before(session, first)
    until = newest if last is None else last if isinstance(last, int) else replays.position_before(session, last)
    after, until = max(after, 0), min(until, newest)
    if until <= after:
        return None
    retained_from = replays.retained_from(session)
    if after < retained_from:
        click.echo(
            f"the history of {queue.source} begins after position {retained_from}: older events are not kept", err=True
        )
    id_ = replays.repeat(session, queue, after, until, "asked for by an operator")
    return {"queue": queue.name, "from": after + 1, "until": until, "id": str(id_)}
