"""Health checks of the services' databases for `onehall doctor`."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial

from sqlalchemy import text

from chassis.db import synchronous_standby
from chassis.db.postgres import NO_CONNECTION, error_code_of
from chassis.diagnostics import parallel_checks, status_checks
from chassis.diagnostics.dependency_reports import DependencyReport, current_failure
from chassis.diagnostics.findings import Finding, State
from chassis.observability import dependency_health
from cli.doctor.connections import Connections
from onehall.contracts import topology

_READ_ONLY = text(
    "SELECT current_setting('transaction_read_only')::boolean, pg_is_in_recovery(), source FROM pg_settings"
    " WHERE name = 'default_transaction_read_only'"
)
"""`source` says where the setting was made: `database`, `user`, `configuration file` and others."""

_STANDBY_NAMES = text("SELECT current_setting('synchronous_standby_names')")


def check(connections: Connections) -> dict[str, Finding | None]:
    """Map each service to the finding about its database's failure, or to None if the database works. This command
    connects to the databases itself."""
    named = [name for name in topology.SERVICES if os.environ.get(_setting(name))]
    results = parallel_checks.run_all(
        {name: partial(_check_database, connections, name) for name in named}, parallel_checks.TIMEOUT_SECONDS - 1
    )
    return {
        name: status_checks.failing_database(name, error_code_of(found)) if isinstance(found, Exception) else found
        for name, found in results.items()
    }


def findings_of(
    from_here: Mapping[str, Finding | None], dependency_reports: Mapping[str, list[DependencyReport]]
) -> Iterator[Finding]:
    """Yield a finding for each database. `from_here` is the result of `check`. `dependency_reports` are the reports of
    the processes."""
    for service in topology.SERVICES:
        reports = dependency_reports.get(f"{dependency_health.DATABASE} {service}", [])
        seen = current_failure(reports)
        finding = from_here.get(service) or (status_checks.failing_database(service, str(seen.error)) if seen else None)
        if finding and reports and not seen and finding.values.get("fault") == NO_CONNECTION:
            # the processes keep the connections that they have
            finding = replace(finding, hurt="full.connections")
        if finding:
            yield replace(finding, since=seen.since if seen else None)
        elif service in from_here:
            yield Finding(State.WELL, "database-works", {"service": service})
        else:
            yield Finding(State.UNSEEN, "database-unseen", {"service": service, "setting": _setting(service)})


def _check_database(connections: Connections, service: str) -> Finding | None:
    with connections.transaction(service) as session:
        if synchronous_standby.is_missing(session.connection.dbapi_connection):
            return _standby_missing(service, session.execute(_STANDBY_NAMES).scalar_one())
        is_read_only, is_standby, source = session.execute(_READ_ONLY).one()
    return read_only(service, is_standby=is_standby, source=source) if is_read_only else None


def _standby_missing(service: str, names: str) -> Finding:
    finding = status_checks.failing_database(service, dependency_health.STANDBY_MISSING)
    says = ("database-fails.says", "database-fails.standbys")
    return replace(finding, values={**finding.values, "standbys": names}, says=says)


def read_only(service: str, *, is_standby: bool, source: str) -> Finding:
    """Return the finding for a read-only database. `source` says where PostgreSQL's read-only setting comes from."""
    if is_standby:
        return status_checks.database_failure(service, "database-standby", can_read=True)
    return status_checks.database_failure(service, "database-read-only", can_read=True, source=source)


def _setting(service: str) -> str:
    return f"ONEHALL_{service.upper()}_DATABASE_URL"
