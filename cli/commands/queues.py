"""The command `onehall events queues`. It shows the backlog: how many events wait in each queue, since when, and who
should read them."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator
from functools import partial

import click

from chassis.config import settings
from chassis.db.database import Database
from chassis.diagnostics import delivery_checks, parallel_checks, process_status, queue_checks, waiting_events
from chassis.diagnostics.findings import Finding, Line, State
from chassis.diagnostics.process_status import ProcessesNotFound, ProcessStatus, parse_time
from cli.common.i18n import ENGLISH, current_language, translate
from cli.common.output import format_state, format_time, print_and_exit, with_json
from cli.common.tables import Column, Record, print_table, time_column, wants_table
from onehall.contracts import topology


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
    found += [*_outboxes(), *queue_checks.about_each_queue(statuses)]
    found += [*queue_checks.find_stuck(statuses), *delivery_checks.about_webhooks(statuses)]
    language = ENGLISH if as_json else current_language()
    lines = [finding.to_line(language) for finding in found]
    lines.sort(key=lambda line: list(State).index(line.state))
    if wants_table(as_json):
        counted = [_to_record(line, language) for line in lines if "waiting" in line.values]
        print_table(counted, _make_columns(), empty=translate("Nothing could be counted."))
        # these have an effect and a next step, for which a table has no room
        lines = [line for line in lines if line.state != State.WELL]
        if lines:
            click.echo()
    print_and_exit(lines, as_json=as_json, language=language)


def _make_columns() -> tuple[Column, ...]:
    return (
        Column(translate("STATE"), "state"),
        Column(translate("QUEUE"), "what"),
        Column(translate("WAITING"), "waiting"),
        Column(translate("DEAD LETTERS"), "dead"),
        time_column(translate("SINCE"), "since"),
        Column(translate("GROWTH"), lambda row: f"{row['grown']:+}" if row.get("grown") else None, is_optional=True),
        Column(translate("READER"), "reader", is_optional=True),
    )


def _to_record(line: Line, language: str) -> Record:
    since = line.since and line.since.isoformat()
    return line.values | {"state": format_state(line.state, language), "what": line.what, "since": since}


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


def _outboxes() -> Iterator[Finding]:
    """Yield findings about the events that wait in the services' databases."""
    named = [name for name in topology.SERVICES if os.environ.get(f"ONEHALL_{name.upper()}_DATABASE_URL")]
    for service, found in parallel_checks.run_all({name: partial(_find_waiting, name) for name in named}).items():
        if isinstance(found, Exception):
            yield Finding(State.UNSEEN, "outbox-unseen", {"service": service}, next="onehall doctor")
        else:
            yield from found


def _find_waiting(service: str) -> list[Finding]:
    with Database(settings.database_url(service), pool_size=1).transaction() as session:
        return waiting_events.find(service, session)
