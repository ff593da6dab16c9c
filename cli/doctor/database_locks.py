"""Finds for `onehall doctor` the database locks that block the services. Somebody who works in a database by hand and
does not end the transaction can stop every filing."""

from __future__ import annotations

import os
import time
from collections.abc import Sequence
from functools import partial
from typing import Any

from sqlalchemy import text

from chassis.db import synchronous_standby
from chassis.db.database import Session
from chassis.diagnostics import next_steps, parallel_checks
from chassis.diagnostics.findings import Finding, State
from cli.doctor.connections import Connections
from onehall.contracts import topology

LASTS_SECONDS = 1.0
"""A lock that is still there after this time counts as a problem. Our own transactions are shorter."""

# `pg_blocking_pids` also names sessions that wait themselves, so only those are selected that wait for nobody. The text
# of a query is never read, because it may have personal data. PostgreSQL shows when a transaction has begun only to its
# own role and to monitors. Others see since when somebody waits for it. A commit that waits for a standby is left out,
# because ending its session would make it take effect without a copy.
_HOLDERS = text(
    """
    WITH here AS (
        SELECT pid, usename, application_name, client_addr, xact_start FROM pg_stat_activity
        WHERE datname = current_database() AND pid <> pg_backend_pid() AND wait_event IS DISTINCT FROM 'SyncRep'
    ), waiting AS (
        SELECT pid, waitstart, unnest(pg_blocking_pids(pid)) AS holder FROM pg_locks
        WHERE NOT granted AND pid IN (SELECT pid FROM here)
    ), tables AS (
        SELECT DISTINCT pid, relname FROM pg_locks JOIN pg_class ON pg_class.oid = relation
        WHERE granted AND locktype = 'relation' AND relkind IN ('r', 'p') AND relnamespace = 'public'::regnamespace
            AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
            AND mode IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')
    )
    SELECT here.pid, usename AS role, application_name AS program, host(client_addr) AS address,
        coalesce(xact_start, (SELECT min(waitstart) FROM waiting WHERE holder = here.pid)) AS since,
        (SELECT count(DISTINCT pid) FROM waiting WHERE holder = here.pid) AS waiting,
        (SELECT string_agg(relname, ', ' ORDER BY relname) FROM tables WHERE tables.pid = here.pid) AS tables
    FROM here
    WHERE pid NOT IN (SELECT pid FROM waiting)
        AND (pid IN (SELECT holder FROM waiting) OR pid IN (SELECT pid FROM tables))
    ORDER BY since NULLS LAST, here.pid
    """
)


def find(connections: Connections) -> list[Finding]:
    """Return a finding for each session that blocks others. A database whose locks cannot be read has one, too, since
    it may still respond to simpler queries."""
    named = [name for name in topology.SERVICES if os.environ.get(f"ONEHALL_{name.upper()}_DATABASE_URL")]
    results = parallel_checks.run_all(
        {name: partial(_check_database, connections, name) for name in named}, parallel_checks.TIMEOUT_SECONDS - 1
    )
    findings = []
    for service, found in results.items():
        if isinstance(found, Exception):
            findings.append(Finding(State.UNSEEN, "locks-unseen", {"service": service}))
        else:
            findings += found
    return findings


def _check_database(connections: Connections, service: str) -> list[Finding]:
    with connections.transaction(service) as session:
        if synchronous_standby.is_missing(session.connection.dbapi_connection):
            # sessions of other roles may wait for it, too, and PostgreSQL does not show us that
            return []
        before = {holder.pid for holder in _holders(session)}
    if not before:
        return []
    time.sleep(LASTS_SECONDS)
    with connections.transaction(service) as session:
        return [_finding(service, holder) for holder in _holders(session) if holder.pid in before]


def _holders(session: Session) -> Sequence[Any]:
    return session.execute(_HOLDERS).all()


def _finding(service: str, holder: Any) -> Finding:
    values = {
        "service": service,
        "pid": holder.pid,
        "role": holder.role,
        "program": holder.program,
        "address": holder.address,
        "tables": holder.tables,
        "waiting": holder.waiting,
    }
    says = ["database-locked.waiting" if holder.waiting else "database-locked.nobody-waits", "database-locked.holder"]
    says += ["database-locked.address"] if holder.address else []
    says += ["database-locked.tables"] if holder.tables else []
    # PostgreSQL lets a role end only its own sessions. Its background workers have no role
    says += ["database-locked.who-may"] if holder.role else []
    step = next_steps.execute(service, f"SELECT pg_terminate_backend({holder.pid})", holder.role or "postgres")
    return Finding(State.WRONG, "database-locked", values, holder.since, step, says=tuple(says))
