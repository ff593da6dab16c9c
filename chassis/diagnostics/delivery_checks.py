"""Checks the messages to people and the events for webhooks that wait to be delivered, as their senders report them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from chassis.diagnostics import next_steps
from chassis.diagnostics.backlogs import SENDER, WEBHOOKS, Backlogs, Measurement
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.process_status import ProcessStatus
from chassis.diagnostics.queue_checks import LATE
from chassis.util import clock


def find(statuses: Sequence[ProcessStatus]) -> Iterator[Finding]:
    backlogs = Backlogs(statuses)
    reporting = {process.process for process in statuses if process.status}
    for process in (SENDER, WEBHOOKS):
        if process in reporting and process not in backlogs.waiting:
            yield Finding(State.UNSEEN, "deliveries-unseen", {"process": process}, next=next_steps.log_of(process))
    messages = backlogs.waiting.get(SENDER)
    if messages and _is_late(messages):
        values = {"waiting": messages.waiting}
        yield Finding(State.WRONG, "messages-late", values, messages.since, next_steps.log_of(SENDER))
    yield from about_webhooks(statuses)


def about_webhooks(statuses: Sequence[ProcessStatus]) -> Iterator[Finding]:
    for queue, deliveries in Backlogs(statuses).deliveries.items():
        yield from _about_webhook(queue, deliveries)


def _about_webhook(queue: str, deliveries: Measurement) -> Iterator[Finding]:
    values = {"queue": queue, "reader": queue.split(".")[1], "waiting": deliveries.waiting, "failed": deliveries.failed}
    if deliveries.is_paused:
        yield Finding(State.NOTE, "webhook-paused", values, more={"is_theirs": True})
    elif deliveries.is_disabled:
        state = State.WRONG if _is_late(deliveries) else State.NOTE
        yield Finding(state, "webhook-disabled", values, deliveries.since, more={"is_theirs": True})
    elif _is_late(deliveries):
        yield Finding(State.WRONG, "webhook-late", values, deliveries.since, more={"is_theirs": True})
    elif deliveries.failed:
        yield Finding(State.NOTE, "webhook-failed", values, more={"is_theirs": True})


def _is_late(measured: Measurement) -> bool:
    return measured.since is not None and clock.now() - measured.since > LATE
