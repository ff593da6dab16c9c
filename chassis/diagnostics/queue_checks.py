"""Checks the backlog of each queue, as the relays report it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any

from chassis.diagnostics import next_steps
from chassis.diagnostics.backlogs import find_age
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.process_status import ProcessStatus, parse_time
from chassis.relay.queue_depths import WINDOW
from chassis.util import clock
from onehall.contracts import topology

LATE = timedelta(minutes=15)
"""If a queue's oldest event waits longer than this, something is wrong with its consumer. The alert SubscriberLagging
uses the same time."""


def find(statuses: Iterable[ProcessStatus]) -> list[Finding]:
    """Return a finding for each queue that has a fault or is not counted, and one finding for all healthy queues."""
    statuses = list(statuses)
    found = [*find_stuck(statuses), *about_each_queue(statuses)]
    well = [each for each in found if each.state == State.WELL]
    values = {"number": len(well), "waiting": sum(each.values["waiting"] for each in well)}
    others = [_with_own_step(finding) for finding in found if finding.state != State.WELL]
    # a department's dead letters are its own business, so they are no fault
    others += [
        replace(finding, state=State.NOTE, code="program-dead-letters") for finding in well if finding.values["dead"]
    ]
    return others + ([Finding(State.WELL, "queues-well", values)] if well else [])


def _with_own_step(finding: Finding) -> Finding:
    """`onehall doctor` is no next step for a finding that it shows itself, because it has found no cause."""
    if finding.code != "queues-unseen":
        return finding
    return replace(finding, next=next_steps.log_of(f"relay-{finding.values['source']}"))


def find_stuck(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding for each queue that does not start at the broker, and that the relays may not delete."""
    for each in statuses:
        for name in (each.status or {}).get("stuck", ()):
            yield Finding(State.WRONG, "queue-stuck", {"queue": name}, next=next_steps.inspect_server("broker"))


def about_each_queue(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding for each queue, as the relays report it. A relay is the process that publishes a service's
    events. If a service has several replicas of it, only the one that publishes reports the queues."""
    known = list(statuses)
    running = {each.process for each in known if each.status}
    for each in known:
        status = each.status or {}
        for queue in status.get("queues", ()):
            if find_age(status, queue["at"]) is None:
                step = next_steps.inspect_server("broker")
                yield Finding(State.UNSEEN, "queue-uncounted", {"queue": queue["queue"]}, parse_time(queue["at"]), step)
            else:
                yield _about_queue(queue, running)
    leaders = {each.process for each in known if each.status and "queues" in each.status}
    for source in topology.publishers():
        if f"relay-{source}" not in leaders:
            # the relay itself is seldom the cause, because it cannot publish without the broker or the database
            yield Finding(State.UNSEEN, "queues-unseen", {"source": source}, next="onehall doctor")


def _about_queue(queue: Mapping[str, Any], running: set[str]) -> Finding:
    name, count, dead = str(queue["queue"]), int(queue["waiting"]), int(queue["dead"])
    since = parse_time(queue["since"])
    if since and (empty_at := parse_time(queue.get("empty_at"))):
        # replayed events are old, but have waited only since they entered the queue
        since = max(since, empty_at)
    service = name.split(".")[0]
    is_ours = service in topology.SERVICES
    reader = service if is_ours else name.split(".")[1]
    is_late = bool(count and since and clock.now() - since > LATE) and not queue.get("is_lag_exempt")
    values = dict(queue) | {"reader": reader, "grown_in": WINDOW, "change": abs(queue["grown"])}
    more = dict(queue) | {"reader": reader, "is_theirs": not is_ours}
    says = _describe_backlog(queue, is_ours=is_ours)
    if not is_late and not (dead and is_ours):
        return Finding(State.WELL, "queue-well", values, since, says=tuple(says), more=more)
    says += ["queue.untaken"] if count and not queue["in_hand"] else []
    if is_ours:
        code = "queue-late" if is_late else "queue-dead-letters"
        step = _step_for(name, reader, is_gone=is_late and reader not in running, has_dead=bool(dead))
    else:
        code, step = "program-late" if queue["in_hand"] else "program-stopped", None
    return Finding(State.WRONG, code, values, since, step, says=tuple(says), more=more)


def _describe_backlog(queue: Mapping[str, Any], *, is_ours: bool) -> list[str]:
    """Return the keys of the sentences about a queue."""
    reader = "service" if is_ours else "program"
    if not queue["waiting"]:
        return ["queue.only-dead" if queue["dead"] else f"queue.read-by-{reader}"]
    says = ["queue.kept-for-user" if queue.get("is_lag_exempt") else f"queue.waits-for-{reader}"]
    if queue["grown"]:
        says.append("queue.grows" if queue["grown"] > 0 else "queue.shrinks")
    if queue["dead"]:
        says.append("queue.dead")
    return says


def _step_for(queue: str, service: str, *, is_gone: bool, has_dead: bool) -> str:
    if is_gone:
        return next_steps.restart(service)
    return f"onehall events list-dead --subscriber {queue}" if has_dead else next_steps.log_of(service)
