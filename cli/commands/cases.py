"""The command `onehall case show`. It shows for one case who has handled each event, and what became of each message.
It shows no personal data."""

from __future__ import annotations

import os
from collections.abc import Callable
from datetime import datetime
from functools import partial
from typing import Any

import click

from chassis.config import settings
from chassis.db.database import Database
from chassis.diagnostics import parallel_checks, process_status
from chassis.diagnostics.findings import Line, State
from chassis.diagnostics.waiting_events import LATE_TO_PUBLISH
from chassis.domain import case_trace
from chassis.domain.case_trace import SOURCE, Observations, Progress, QueueCount
from chassis.domain.inbox_progress import load_progress
from chassis.domain.responses.case_trace import CaseEvents, InboxProgress, TracedEvent, TracedMessage
from chassis.messaging import dead_letters
from chassis.messaging.dead_letters import DeadLetters, Filter
from chassis.util import clock
from cli.common.lazy_group import LazyGroup
from cli.common.output import print_and_exit, with_json
from cli.common.settings_and_databases import cases_database
from onehall.contracts import topology, typed
from onehall.contracts.errors import NotFound
from services.cases.integrations.case_trace import load_case_events
from services.notify.delivery_tracking import load_case_messages

DONE, WAITING, PARKED, DEAD, UNKNOWN = "done", "waiting", "parked", "dead", "not known"
WORDS = {
    Progress.WAITING: WAITING,
    Progress.KEPT: WAITING,
    Progress.UNCOUNTED: WAITING,
    Progress.REPLAYING: WAITING,
    Progress.RETRYING: WAITING,
    Progress.DISABLED: WAITING,
    Progress.HANDLED: DONE,
    Progress.DELIVERED: DONE,
    Progress.TAKEN: DONE,
    Progress.PARKED: PARKED,
    Progress.DEAD: DEAD,
    Progress.FAILED: DEAD,
    Progress.NOT_KEPT: UNKNOWN,
    Progress.MAYBE_DEAD: UNKNOWN,
    Progress.UNKNOWN: UNKNOWN,
}
"""Scripts read these five words in the JSON output, so the command has no others."""


_LAZY = {
    "take-over": "cli.commands.legacy_import:take_over",
}


@click.group(cls=LazyGroup, lazy=_LAZY)
def case() -> None:
    """One case: its events and its messages. Also the takeover of cases from another system."""


@case.command()
@click.argument("number")
@with_json
def show(number: str, as_json: bool) -> None:
    """Show each event of the case NUMBER, who has handled it, and each message about it.

    The output has no names, addresses or answers of citizens. Exit code: 0 if nothing is stuck, 1 if something
    has failed or waits for something that has failed, 2 if not everything could be checked.
    """
    number = typed.case_number(number, "/number")
    settings.load_local_environment()
    services = [name for name in topology.SERVICES if topology.heard_by(name, SOURCE) and name != topology.ACCESS_LOG]
    services.remove(SOURCE)
    checks: dict[str, Callable[[], object]] = {
        SOURCE: partial(_load_events, number),
        "messages": partial(_load_messages, number),
        "counts": _poll_counts,
        **{name: partial(_load_progress, name, number) for name in services},
    }
    results = parallel_checks.run_all(checks)
    if isinstance(error := results[SOURCE], NotFound):
        raise error
    found: dict[str, Any] = {name: result for name, result in results.items() if not isinstance(result, Exception)}
    lines: list[Line] = []
    if SOURCE in found:
        inboxes = {name: found.get(name) for name in services}
        seen = Observations(found[SOURCE], inboxes, found.get("counts", {}), _read_dead(number, found[SOURCE]))
        lines += [_event_line(event, seen) for event in seen.case["events"]]
        if not lines:
            lines.append(
                Line(State.NOTE, "events", "are no longer kept (docs/operate/run/events.md#the-event-history)")
            )
    else:
        lines.append(Line(State.UNSEEN, "events", "the database of cases does not answer", next="onehall doctor"))
    if "messages" in found:
        lines += map(_message_line, found["messages"])
    else:
        lines.append(Line(State.UNSEEN, "messages", "the database of notify does not answer", next="onehall doctor"))
    print_and_exit(lines, as_json=as_json)


# Functions that read the databases and the broker


def _load_events(number: str) -> CaseEvents:
    with cases_database().transaction() as session:
        found = load_case_events(session, number)
    if found["parts"]:
        raise NotFound("case", number)
    return found


def _load_progress(service: str, number: str) -> InboxProgress:
    with Database(settings.database_url(service), pool_size=1).transaction() as session:
        return load_progress(session, number)


def _load_messages(number: str) -> list[TracedMessage]:
    with Database(settings.database_url("notify"), pool_size=1).transaction() as session:
        return load_case_messages(session, number)


def _poll_counts() -> dict[str, QueueCount]:
    return case_trace.read_counts(report.status for report in process_status.poll_all())


def _read_dead(number: str, found: CaseEvents) -> dict[str, set[str]] | None:
    """Map the name of each queue to the ids of this case's events that could not be handled and are in its dead-letter
    queue. Return None if the broker does not respond."""
    subscribed = {name for event in found["events"] for name in event["subscribers"]}
    queues = [*topology.service_queues(SOURCE), *(topology.Queue(name, SOURCE, ()) for name in subscribed)]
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

    result = parallel_checks.run_all({"dead": take})["dead"]
    return None if isinstance(result, Exception) else result


# Functions that make the lines of the output


def _event_line(event: TracedEvent, seen: Observations) -> Line:
    what = f"{event['sequence']} {event['type']}"
    at = datetime.fromisoformat(event["at"])
    is_published = event["position"] is not None
    more = {"event": event["id"], "sequence": event["sequence"], "type": event["type"], "is_published": is_published}
    more |= {"request": event["request"], "trace": event["trace"]}
    cause = f" (request {event['request']})" if event["request"] else ""
    if not is_published:
        state = State.WRONG if clock.now() - at > LATE_TO_PUBLISH else State.WELL
        return Line(state, what, f"not published yet{cause}", next="onehall events queues", more=more, at=at)
    located = case_trace.locate(event, seen)
    words = {name: WORDS[progress] for name, progress in located.items()}
    state = State.WELL
    if {DEAD, PARKED} & set(words.values()) or Progress.DISABLED in located.values():
        state = State.WRONG
    elif UNKNOWN in words.values():
        state = State.UNSEEN
    message = "; ".join(f"{name}: {word}" for name, word in words.items())
    step = f"onehall events show --id {event['id']}" if Progress.DEAD in located.values() else None
    return Line(state, what, message + cause, next=step, more=more | {"subscribers": words}, at=at)


def _message_line(message: TracedMessage) -> Line:
    reason = message["reason"]
    says = f"{message['event']}: {message['status']}{f' ({reason})' if reason else ''}"
    says += f", {message['attempts']} tries" if message["attempts"] > 1 else ""
    more = {"message": message["id"], "event": message["event"], "status": message["status"], "reason": reason}
    has_failed = case_trace.has_failed(message)
    step = f"onehall delivery retry {message['id']}" if has_failed else None
    state = State.WRONG if has_failed else State.WELL
    return Line(state, f"by {message['channel']}", says, next=step, more=more, at=datetime.fromisoformat(message["at"]))
