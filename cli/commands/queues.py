"""The command `onehall events queues`. It shows the backlog: how many events wait in each queue, since when, and who
should read them."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any, NamedTuple

import click
from sqlalchemy import text

from chassis.config import settings
from chassis.db.database import Database
from chassis.relay.queue_depths import WINDOW
from cli.common import next_steps, parallel_checks, process_status
from cli.common.findings import Finding
from cli.common.i18n import ENGLISH, current_language
from cli.common.output import State, format_time, parse_time, print_and_exit, with_json
from cli.common.process_status import ProcessesNotFound, ProcessStatus
from onehall.contracts import topology

LATE = timedelta(minutes=15)
"""If a queue's oldest event waits longer than this, something is wrong with its consumer. The alert SubscriberLagging
uses the same time."""

LATE_TO_PUBLISH = timedelta(minutes=1)

_UNSENT = text("SELECT count(*), min(created_at) FROM outbox WHERE position IS NULL")
_PARKED = text("SELECT count(*), min(parked_at) FROM inbox_parked")


class Waiting(NamedTuple):
    """How many events wait in a database table, and since when the oldest one has been there."""

    number: int
    oldest: datetime | None


@click.command("queues")
@with_json
def queues(as_json: bool) -> None:
    """List the events that wait in each queue.

    You see how many wait, since when, if the number grows, and who should read them. Events go from a service's outbox
    through its relay into the queue of each subscriber. Events that cannot be handled become dead letters, and later
    events of the same case are parked behind them. Exit code: 0 if nothing is stuck, 1 if something is, 2 if not
    everything could be checked.
    """
    settings.load_local_environment()
    statuses: list[ProcessStatus] = []
    found: list[Finding] = []
    try:
        statuses = process_status.poll_all()
    except ProcessesNotFound as unfound:
        found.append(Finding(State.UNSEEN, unfound.args[0]))
    found += [*_outboxes(statuses), *_of_relays(statuses)]
    language = ENGLISH if as_json else current_language()
    lines = [finding.to_line(language) for finding in found]
    lines.sort(key=lambda line: list(State).index(line.state))
    print_and_exit(lines, as_json=as_json, language=language)


def findings_of(statuses: Iterable[ProcessStatus]) -> list[Finding]:
    """Return a finding for each queue that does not start or is not read in time, and one finding for all healthy
    queues."""
    statuses = list(statuses)
    found = [*_stuck(statuses), *_of_relays(statuses)]
    well = [each for each in found if each.state == State.WELL]
    values = {"number": len(well), "waiting": sum(each.values["waiting"] for each in well)}
    wrong = [each for each in found if each.state == State.WRONG]
    return wrong + ([Finding(State.WELL, "queues-well", values)] if well else [])


def _stuck(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding for each queue that does not start at the broker, and that the relays may not delete."""
    for each in statuses:
        for name in (each.status or {}).get("stuck", ()):
            yield Finding(State.WRONG, "queue-stuck", {"queue": name}, next=next_steps.inspect_server("broker"))


def waiting(statuses: Iterable[ProcessStatus]) -> Iterator[str]:
    """Yield a short text for each queue or table in which events or messages wait, with their number."""
    for each in statuses:
        status = each.status or {}
        for queue in status.get("queues", ()):
            if queue["waiting"]:
                since = parse_time(queue["since"])
                yield f"{queue['queue']} {queue['waiting']:,}{f' since {format_time(since)}' if since else ''}"
            if queue["dead"]:
                yield f"{queue['queue']} {queue['dead']:,} dead letters"
        for key, what in (("unsent", "events not published"), ("messages", "messages not sent")):
            if status.get(key):
                yield f"{each.process} {status[key]:,} {what}"


def _of_relays(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding for each queue, as the relays report it. A relay is the process that publishes a service's
    events. If a service has several replicas of it, only the one that publishes reports the queues."""
    known = list(statuses)
    running = {each.process for each in known if each.status}
    for each in known:
        for queue in (each.status or {}).get("queues", ()):
            yield _about_queue(queue, running)
    leaders = {each.process for each in known if each.status and "queues" in each.status}
    for source in topology.publishers():
        if f"relay-{source}" not in leaders:
            # the relay itself is seldom the cause, because it cannot publish without the broker or the database
            yield Finding(State.UNSEEN, "queues-unseen", {"source": source}, next="onehall doctor")


def _about_queue(queue: Mapping[str, Any], running: set[str]) -> Finding:
    name, count, dead = str(queue["queue"]), int(queue["waiting"]), int(queue["dead"])
    since = parse_time(queue["since"])
    service = name.split(".")[0]
    is_ours = service in topology.SERVICES
    reader = service if is_ours else name.split(".")[1]
    is_late = bool(count and since and datetime.now(UTC) - since > LATE)
    values = dict(queue) | {"reader": reader, "grown_in": WINDOW}
    more = dict(queue) | {"reader": reader, "is_theirs": not is_ours}
    says = [f"queue.{'waits-for' if count else 'read-by'}-{'service' if is_ours else 'program'}"]
    says += ["queue.grows"] if count and queue["grown"] else []
    says += ["queue.dead"] if dead else []
    if not is_late and not (dead and is_ours):
        return Finding(State.WELL, "queue-well", values, since, says=tuple(says), more=more)
    says += ["queue.untaken"] if count and not queue["in_hand"] else []
    if is_ours:
        code = "queue-late" if is_late else "queue-dead-letters"
        step = _step_for(name, reader, is_gone=is_late and reader not in running, has_dead=bool(dead))
    else:
        code, step = "program-late" if queue["in_hand"] else "program-stopped", None
    return Finding(State.WRONG, code, values, since, step, says=tuple(says), more=more)


def _step_for(queue: str, service: str, *, is_gone: bool, has_dead: bool) -> str:
    if is_gone:
        return next_steps.restart(service)
    return f"onehall events list-dead --subscriber {queue}" if has_dead else next_steps.log_of(service)


def _outboxes(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield findings about the events that wait in the services' databases. Some are not published yet, and others have
    arrived and wait for an earlier event of their case."""
    named = [name for name in topology.SERVICES if os.environ.get(f"ONEHALL_{name.upper()}_DATABASE_URL")]
    for service, found in parallel_checks.run_all({name: partial(_count_waiting, name) for name in named}).items():
        if isinstance(found, Exception):
            yield Finding(State.UNSEEN, "outbox-unseen", {"service": service}, next="onehall doctor")
            continue
        unsent, parked = found
        if unsent is not None:
            yield _about_outbox(service, unsent)
        if parked.oldest:
            yield _about_parked(service, parked)


def _count_waiting(service: str) -> tuple[Waiting | None, Waiting]:
    with Database(settings.database_url(service), pool_size=1).transaction() as session:
        unsent = Waiting(*session.execute(_UNSENT).one()) if service in topology.publishers() else None
        return unsent, Waiting(*session.execute(_PARKED).one())


def _about_outbox(service: str, unsent: Waiting) -> Finding:
    values, more = {"service": service, "waiting": unsent.number}, {"waiting": unsent.number}
    if unsent.oldest is None or datetime.now(UTC) - unsent.oldest < LATE_TO_PUBLISH:
        return Finding(State.WELL, "outbox-well", values, unsent.oldest, more=more)
    return Finding(State.WRONG, "outbox-late", values, unsent.oldest, "onehall doctor", more=more)


def _about_parked(service: str, parked: Waiting) -> Finding:
    values, more = {"service": service, "waiting": parked.number}, {"waiting": parked.number}
    if parked.oldest and datetime.now(UTC) - parked.oldest > LATE:
        step = f"onehall events list-dead --subscriber {service}"
        return Finding(State.WRONG, "parked-late", values, parked.oldest, step, more=more)
    return Finding(State.WELL, "parked", values, parked.oldest, more=more)
