"""Fault injection: a service with a guard switched off or a fault built in: `python -m
tests.chaos.support.fault_injected_service <service> <change>...`.

What a guard is for shows in what goes wrong without it.
"""

from __future__ import annotations

if __name__ == "__main__":
    # before the imports below: they load socketserver, which would keep a selector that blocks all greenlets
    import eventlet

    eventlet.monkey_patch()

import os
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from chassis.messaging import inbox, outbox
from chassis.runtime import run
from chassis.util import failpoints
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseSubmitted, Event

POISONED = "ONEHALL_POISONED"
"""A file with the numbers of the cases whose acceptance no handler survives."""

type Firsts = inbox.FirstEvents | None


class Poisoned(Exception):
    """What a faulty handler raises, each time."""


def without_inbox() -> None:
    """Every delivery takes effect."""
    inbox.receive = _always_handle


def without_parking() -> None:
    """An event is handled when it comes, and not again; its predecessor may not have been."""
    receive = inbox.receive

    def receive_at_once(
        session: Session, envelope: Envelope, handler: inbox.Handler, firsts: Firsts = None
    ) -> inbox.Receipt:
        receipt = receive(session, envelope, handler, firsts)
        if receipt.outcome is inbox.Outcome.PARKED:
            inbox.unpark(session, envelope)
            return _always_handle(session, envelope, handler)
        return receipt

    inbox.receive = receive_at_once


def poisoned() -> None:
    """The handler raises for the acceptance of some cases, and its retries end after one second."""
    topology.RETRY_DELAYS = (1,)
    receive = inbox.receive

    def receive_unless_poisoned(
        session: Session, envelope: Envelope, handler: inbox.Handler, firsts: Firsts = None
    ) -> inbox.Receipt:
        def handle(session: Session, envelope: Envelope) -> None:
            if envelope.type == "case.accepted" and envelope.subject in Path(os.environ[POISONED]).read_text().split():
                raise Poisoned(envelope.subject)
            handler(session, envelope)

        return receive(session, envelope, handle, firsts)

    inbox.receive = receive_unless_poisoned


def slow_to_commit() -> None:
    """Stop between the row of a filing's event and the commit: it has its id, and nobody sees it yet. Other events
    pass, because the service announces the city when it starts."""
    add = outbox.add

    def add_and_stop(session: Session, event: Event, **kwargs: Any) -> None:
        add(session, event, **kwargs)
        if isinstance(event, CaseSubmitted):
            # the row goes to the server with the next statement. The frozen process still gets RPCs, and a few of
            # their timeouts outlast the limit for an idle transaction
            session.execute(text("SET LOCAL idle_in_transaction_session_timeout = 0"))
            failpoints.reach("outbox.added")

    outbox.add = add_and_stop


def _always_handle(
    session: Session, envelope: Envelope, handler: inbox.Handler, firsts: Firsts = None
) -> inbox.Receipt:
    handler(session, envelope)
    return inbox.Receipt(inbox.Outcome.DONE)


CHANGES: dict[str, Callable[[], None]] = {
    "without-inbox": without_inbox,
    "without-parking": without_parking,
    "poisoned": poisoned,
    "slow-to-commit": slow_to_commit,
}

if __name__ == "__main__":
    service, *changes = sys.argv[1:]
    for change in changes:
        CHANGES[change]()
    run.run(f"services.{service}.service:{service.capitalize()}Service")
