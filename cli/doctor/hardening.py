"""Security hardening checks of a running platform, for `onehall doctor`."""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from urllib.parse import unquote, urlsplit

from sqlalchemy import text

from chassis.config import hardening_checks
from chassis.diagnostics import parallel_checks, process_status
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.process_status import ProcessesNotFound, ProcessStatus
from cli.doctor import network_policies
from cli.doctor.connections import Connections
from onehall.contracts import topology

_THIS = "onehall"
_NOTHING_FOUND = {"repeated": "weak.none-within", "plain": "weak.none-between"}
"""The texts for rules that never see everything."""

_RIGHTS = text(
    """
    SELECT
        (
            SELECT rolsuper OR rolcreaterole OR rolcreatedb OR rolreplication OR rolbypassrls
            FROM pg_roles WHERE rolname = current_user
        ),
        ARRAY(
            SELECT datname FROM pg_database
            WHERE datname = ANY (CAST(:others AS name[])) AND has_database_privilege(datname, 'CONNECT')
            ORDER BY 1
        ),
        -- also through other roles, and those whose rights it gets only with SET ROLE
        ARRAY(
            SELECT rolname FROM pg_roles
            WHERE pg_has_role(oid, 'MEMBER') AND rolname NOT IN (current_user, 'pg_database_owner')
            ORDER BY 1
        ),
        -- PostgreSQL logs a failed statement, and the failing row as a detail, which CSV and JSON logs always have
        current_setting('log_min_messages') NOT IN ('log', 'fatal', 'panic') AND (
            current_setting('log_min_error_statement') NOT IN ('log', 'fatal', 'panic')
            OR current_setting('log_error_verbosity') <> 'terse'
            OR current_setting('log_destination') ~ 'csvlog|jsonlog'
        )
    """
)


@dataclass(frozen=True, slots=True)
class _Role:
    administers: bool
    other_databases: list[str]
    member_of: list[str]
    logs_values: bool


def find(connections: Connections, network: bytes | None = None) -> list[Finding]:
    """Run these checks alone, and say which processes they could not see."""
    statuses: list[ProcessStatus] = []
    found = about_policies(network)
    try:
        statuses = process_status.poll_all()
    except ProcessesNotFound as unfound:
        found.append(Finding(State.UNSEEN, unfound.args[0]))
    found += [*about_processes(statuses), *about_roles(connections), *about_ports()]
    if silent := sorted({each.process for each in statuses if hardening_checks.ENTRY not in (each.status or {})}):
        found.append(Finding(State.UNSEEN, "weak-untold", {"processes": ", ".join(silent)}, next="onehall doctor"))
    return found


def about_processes(statuses: Sequence[ProcessStatus]) -> list[Finding]:
    return [*_about_settings(statuses), *_about_broker(statuses)]


def about_policies(network: bytes | None) -> list[Finding]:
    """`network` has the network policies of Kubernetes as YAML."""
    if network is not None:
        return [network_policies.check(network)]
    if "KUBERNETES_SERVICE_HOST" in os.environ:
        return [Finding(State.NOTE, "weak-policies", next=network_policies.COMMAND)]
    return []


def _about_settings(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding for each rule about safe settings. The settings of this command are checked, too, because it sees
    more secrets together than any process does."""
    names: defaultdict[str, set[str]] = defaultdict(set)
    where: defaultdict[str, set[str]] = defaultdict(set)
    weak = [(each.process, (each.status or {}).get(hardening_checks.ENTRY, {})) for each in statuses]
    for process, broken in [*weak, (_THIS, hardening_checks.find_violations(os.environ))]:
        for rule, found in broken.items():
            names[rule] |= set(found)
            where[rule].add(process)
    skipped = hardening_checks.skipped(os.environ)
    for rule in hardening_checks.RULES:
        if names[rule]:
            values = {"settings": ", ".join(sorted(names[rule])), "processes": ", ".join(sorted(where[rule]))}
            yield Finding(State.NOTE if rule == "left" else State.WRONG, f"weak-{rule}", values, hurt=f"weak.{rule}")
        elif rule in skipped:
            yield Finding(State.NOTE, f"weak-{rule}", {"is_checked": False}, says=(f"weak-skipped.{rule}",))
        else:
            yield Finding(State.WELL, f"weak-{rule}", says=(_NOTHING_FOUND.get(rule, "weak.none"),))


def _about_broker(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding for each of our accounts at the broker that may do more than it needs, or one about all."""
    accounts: defaultdict[str, set[str]] = defaultdict(set)
    for each in statuses:
        for account, rights in (each.status or {}).get(hardening_checks.BROKER_RIGHTS, {}).items():
            accounts[account] |= set(rights)
    if not accounts:
        yield Finding(State.NOTE, "broker-rights-unseen")
    elif not any(accounts.values()):
        yield Finding(State.WELL, "broker-rights-well", {"number": len(accounts)})
    for account, rights in sorted(accounts.items()):
        if rights:
            yield Finding(State.WRONG, "broker-rights-wide", {"account": account, "rights": ", ".join(sorted(rights))})


def about_roles(connections: Connections) -> Iterator[Finding]:
    """Yield a finding for each service's role in PostgreSQL: it needs its own database, and nothing else. Yield
    another if its failed statements reach the server's log."""
    urls = {name: os.environ.get(f"ONEHALL_{name.upper()}_DATABASE_URL") for name in topology.SERVICES}
    databases = {name: unquote(urlsplit(url).path.removeprefix("/")) for name, url in urls.items() if url}
    checks = {}
    for name, own in databases.items():
        checks[name] = partial(_rights, connections, name, sorted({*databases.values()} - {own}))
    for service in (name for name, url in urls.items() if not url):
        yield Finding(
            State.NOTE, "role-skipped", {"service": service, "setting": f"ONEHALL_{service.upper()}_DATABASE_URL"}
        )
    for service, found in parallel_checks.run_all(checks).items():
        if isinstance(found, Exception):
            yield Finding(State.UNSEEN, "role-unseen", {"service": service}, next="onehall doctor")
            continue
        if found.logs_values:
            yield Finding(State.WRONG, "database-logs-values", {"service": service})
        if found.administers:
            yield Finding(State.WRONG, "role-administers", {"service": service})
        elif found.member_of:
            yield Finding(State.WRONG, "role-member", {"service": service, "roles": ", ".join(found.member_of)})
        elif found.other_databases:
            yield Finding(
                State.WRONG, "role-reads-others", {"service": service, "others": ", ".join(found.other_databases)}
            )
        else:
            yield Finding(State.WELL, "role-well", {"service": service})


def _rights(connections: Connections, service: str, others: list[str]) -> _Role:
    with connections.transaction(service) as session:
        return _Role(*session.execute(_RIGHTS, {"others": others}).one())


def about_ports() -> Iterator[Finding]:
    """Yield a finding about the public URL: it must not expose the processes' status and metrics endpoints."""
    if os.environ.get("ONEHALL_ENVIRONMENT") != "production":
        yield Finding(State.NOTE, "ports-skipped")
        return
    # imported here, because only this check needs an HTTP client with TLS
    from cli.doctor import public_ports

    yield public_ports.check(os.environ.get("ONEHALL_BASE_URL", ""))
