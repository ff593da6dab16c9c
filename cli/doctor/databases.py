"""Health checks of the services' databases for `onehall doctor`."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial

from sqlalchemy import text

from chassis.config import settings
from chassis.db.database import Database
from chassis.db.postgres import FAULTS, FULL, NO_CONNECTION, READ_ONLY, fault_of
from chassis.observability import dependency_health
from cli.common import next_steps, parallel
from cli.common.findings import Finding
from cli.common.output import State
from cli.doctor import impact
from cli.doctor.dependency_reports import Sight, standing_fault
from contracts import topology

READING_GOES_ON = (FAULTS[READ_ONLY], FAULTS[FULL])

_READ_ONLY = text(
    "SELECT current_setting('transaction_read_only')::boolean, pg_is_in_recovery(), source FROM pg_settings"
    " WHERE name = 'default_transaction_read_only'"
)
"""`source` says where the setting was made: `database`, `user`, `configuration file` and others."""


def look() -> dict[str, Finding | None]:
    """Map each service to the finding about its database's failure, or to None if the database works. This command
    connects to the databases itself."""
    named = [name for name in topology.SERVICES if os.environ.get(_setting(name))]
    answers = parallel.look({name: partial(_look_at, name) for name in named}, parallel.LIMIT_SECONDS - 1)
    return {
        name: _failing(name, fault_of(found)) if isinstance(found, Exception) else found
        for name, found in answers.items()
    }


def faults(from_here: Mapping[str, Finding | None], sights: dict[str, list[Sight]]) -> Iterator[Finding]:
    """Yield a finding for each database. `from_here` is the result of `check`. `dependency_reports` are the reports of
    the processes, and this function removes the reports about databases from them."""
    for service in topology.SERVICES:
        reports = sights.pop(f"{dependency_health.DATABASE} {service}", [])
        seen = standing_fault(reports)
        fault = from_here.get(service) or (_failing(service, str(seen.fault)) if seen else None)
        if fault and reports and not seen and fault.values.get("fault") == NO_CONNECTION:
            # the processes keep the connections that they have
            fault = replace(fault, hurt="full.connections")
        if fault:
            yield replace(fault, since=seen.since if seen else None)
        elif service in from_here:
            yield Finding(State.WELL, "database-works", {"service": service})
        else:
            yield Finding(State.UNSEEN, "database-unseen", {"service": service, "setting": _setting(service)})


def _look_at(service: str) -> Finding | None:
    with Database(settings.database_url(service), pool_size=1).transaction() as session:
        is_read_only, is_standby, source = session.execute(_READ_ONLY).one()
    return read_only(service, is_standby=is_standby, source=source) if is_read_only else None


def read_only(service: str, *, is_standby: bool, source: str) -> Finding:
    """Return the finding for a read-only database. `source` says where PostgreSQL's read-only setting comes from."""
    if is_standby:
        return _fault(service, "database-standby", can_read=True)
    return _fault(service, "database-read-only", can_read=True, source=source)


def _failing(service: str, fault: str) -> Finding:
    return _fault(service, "database-fails", can_read=fault in READING_GOES_ON, fault=fault)


def _fault(service: str, code: str, *, can_read: bool, **values: str) -> Finding:
    return Finding(
        State.WRONG,
        code,
        {"service": service, **values},
        next=next_steps.look_at_server("database"),
        hurt=impact.without_database(service, can_read=can_read),
    )


def _setting(service: str) -> str:
    return f"ONEHALL_{service.upper()}_DATABASE_URL"
