"""Runs the checks that read a service's tables, and has those that every service makes.

A service runs its checks for the RPC `list_findings`. `onehall doctor` runs the same checks on the databases itself, so
that it works while the services are down.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from functools import partial
from typing import Final

from sqlalchemy import text

from chassis.db.database import Database, Session, set_timeouts
from chassis.diagnostics import next_steps, waiting_events
from chassis.diagnostics.finding_records import to_record
from chassis.diagnostics.findings import Finding, State, without_repeats
from chassis.domain.responses.diagnostics import FindingRecord
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted, ServiceUnavailable

log = logging.getLogger(__name__)


RPC_SECONDS: Final = 4.0
"""How long all checks of one RPC may take together. The gateway waits a second longer."""

STORED_UNSEEN: Final = Finding(State.UNSEEN, "stored-unseen")

_CONFLICTS: Final = text(
    "SELECT source, count(*), min(noticed_at) FROM inbox_conflicts GROUP BY source ORDER BY source"
)
# `onehall doctor` may have other settings than the services. An unset one has the fingerprint of the empty value
_HAS_PLACES_FILE: Final = text(
    "SELECT settings ->> 'ONEHALL_PLACES_FILE' <> settings ->> '' FROM process_starts WHERE process = :process"
)


@dataclass(frozen=True, slots=True)
class Check:
    """`unseen` is reported if `find` fails or takes too long."""

    find: Callable[[Session], list[Finding]]
    unseen: Finding = STORED_UNSEEN


def read[T](database: Database, query: Callable[[Session], T], timeout_seconds: float) -> T:
    """Run a query in a transaction of its own, in which PostgreSQL cancels each statement that takes too long."""
    with database.transaction() as session:
        # a locked table must leave time for the checks that do not read it
        set_timeouts(session, statement_seconds=timeout_seconds, lock_seconds=0.5)
        return query(session)


class Inspection:
    """One call of `list_findings`. It reads one thing after the other, so that it holds only one of the connections
    that citizens need, and starts nothing after `RPC_SECONDS`. Raise `NotPermitted` unless an operator calls."""

    def __init__(self, database: Database, actor: Actor) -> None:
        if not actor.is_operator:
            raise NotPermitted("list_findings")
        self._database = database
        self._deadline = time.monotonic() + RPC_SECONDS

    def read[T](self, query: Callable[[Session], T]) -> T | None:
        """Return None if the query fails, or if the time is over."""
        seconds_left = self._deadline - time.monotonic()
        if seconds_left <= 0:
            return None
        try:
            return read(self._database, query, seconds_left)
        except ServiceUnavailable as error:
            log.warning("a check could not be made, because this is not available: %s", error.args[0])
        except Exception:
            log.exception("a check has failed")
        return None

    def run(self, checks: Iterable[Check]) -> list[FindingRecord]:
        found = []
        for check in checks:
            findings = self.read(check.find)
            found += [check.unseen] if findings is None else findings
        return [to_record(finding) for finding in without_repeats(found)]


def list_common(service: str) -> list[Check]:
    """Return the checks of the tables that the chassis keeps in this service's database."""
    return [Check(partial(_check_events, service), Finding(State.UNSEEN, "events-unseen", {"service": service}))]


def _check_events(service: str, session: Session) -> list[Finding]:
    return [*_find_late_events(service, session), *_find_lost_commits(service, session)]


def _find_lost_commits(service: str, session: Session) -> list[Finding]:
    found = []
    for source, count, since in session.execute(_CONFLICTS):
        values = {"service": service, "source": source, "count": count}
        found.append(Finding(State.WRONG, "commits-lost", values, since))
    return found


def _find_late_events(service: str, session: Session) -> list[Finding]:
    late = []
    for finding in waiting_events.find(service, session):
        if finding.code == "outbox-late":
            # its own next step is `onehall doctor`, which has found no cause if this is shown
            late.append(replace(finding, next=next_steps.log_of(f"relay-{service}")))
        elif finding.state == State.WRONG:
            late.append(finding)
    return late


def has_places_file(process: str, session: Session) -> bool:
    """Return whether this process was last started with a places file."""
    return bool(session.execute(_HAS_PLACES_FILE, {"process": process}).scalar_one_or_none())
