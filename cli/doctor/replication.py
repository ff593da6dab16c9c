"""Finds for `onehall doctor` the databases in which a failover can lose commits."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial

from sqlalchemy import text

from chassis.db import synchronous_standby
from chassis.diagnostics import next_steps, parallel_checks
from chassis.diagnostics.findings import Finding, State
from cli.doctor.connections import Connections

# backups and logical subscribers have a WAL sender, too. Only the latter are connected to a database
_HAS_STANDBY = text(
    """
    SELECT EXISTS (
        SELECT FROM pg_stat_replication AS sender JOIN pg_stat_activity USING (pid)
        WHERE datname IS NULL AND sender.application_name !~ 'backup|receive_?wal'
    )
    """
)
# the name of a WAL file begins with the timeline, and each promotion starts a new one
_WAS_PROMOTED = text("SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8) <> '00000001'")


def find(connections: Connections, services: Iterable[str], seconds: float) -> list[Finding]:
    """Check the databases of these services. They share a finding, because they usually share a server."""
    results = parallel_checks.run_all({name: partial(_check_database, connections, name) for name in services}, seconds)
    findings = []
    for state in (State.WRONG, State.NOTE):
        names = [name for name, result in results.items() if result is state]
        if names:
            findings.append(Finding(state, "replication-asynchronous", {"services": ", ".join(names)}))
    if names := [name for name, result in results.items() if isinstance(result, Exception)]:
        findings.append(Finding(State.UNSEEN, "replication-unseen", {"services": ", ".join(names)}))
    return findings


def _check_database(connections: Connections, service: str) -> State:
    with connections.transaction(service) as session:
        if synchronous_standby.is_required(session.connection.dbapi_connection):
            return State.WELL
        if next_steps.is_kubernetes() or session.execute(_HAS_STANDBY).scalar_one():
            return State.WRONG
        # this is what is left of a cluster, or a single server after a point-in-time recovery
        return State.NOTE if session.execute(_WAS_PROMOTED).scalar_one() else State.WELL
