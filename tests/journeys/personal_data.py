"""Compares the databases that the journeys leave with each table's declaration (`chassis.db.personal_data`).

Each check returns its violations. None can see into encrypted columns.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from typing import Any

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Database
from chassis.db.personal_data import MOVE, Keep, NotPersonal, PartOf, Personal
from onehall.contracts.actors import SYSTEM
from onehall.contracts.topology import SERVICES
from services.cases.core.encryption import ciphers_of
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts import commands as drafts
from services.cases.hall_queue import retention as tickets
from services.cases.hall_queue.store import DAY_END
from services.identity.authentication.sessions.commands import end_expired
from services.identity.commands import remove_expired
from tests.journeys.city import City
from tests.support.cases.transactions import SHIPPED
from tests.support.checks.personal_data import ENTRIES, OWNED, Entry

_COLUMNS = """
    SELECT table_name, column_name FROM information_schema.columns
    JOIN pg_class ON pg_class.oid = to_regclass(quote_ident(table_name))
    WHERE table_schema = current_schema() AND relkind IN ('r', 'p') AND NOT relispartition
        AND data_type IN ('text', 'character varying', 'json', 'jsonb', 'uuid', 'ARRAY')
"""
_UUID = "[0-9a-f]{8}-[0-9a-f-]{27}"
_BOOKED_AHEAD = timedelta(days=3)

Counts = dict[Entry, int]


def _names(column: str) -> str:
    """Return the SQL condition that the column has one of `:accounts` anywhere in its value."""
    return f"""EXISTS (
        SELECT FROM regexp_matches(CAST("{column}" AS text), '{_UUID}', 'g') AS found WHERE found[1] = ANY (:accounts)
    )"""


def _rows_of_accounts(entry: Entry) -> str:
    declared = entry.declared
    if isinstance(declared, Personal):
        return f"{entry.table} WHERE ({declared.rows}) AND ({' OR '.join(map(_names, declared.owner.split()))})"
    table, column = declared.parent.split(".")
    parent = next(other for other in OWNED if (other.service, other.table) == (entry.service, table))
    return f"{entry.table} WHERE {declared.key} IN (SELECT {column} FROM {_rows_of_accounts(parent)})"


def _find_values(data: Any, keys: Sequence[str]) -> list[Any]:
    if isinstance(data, list):
        return [value for element in data for value in _find_values(element, keys)]
    if not data:
        return []
    return _find_values(data.get(keys[0]), keys[1:]) if keys else [data]


class Audit(ExitStack):
    def __init__(self, city: City) -> None:
        super().__init__()
        self._city = city
        self._databases = {}
        for service in SERVICES:
            self._databases[service] = Database(city.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"], 1)
            self.callback(self._databases[service].dispose)

    def _query(self, service: str, statement: str, **values: object) -> list[Any]:
        with self._databases[service].transaction() as session:
            return list(session.execute(text(statement), values))

    def list_citizens(self, condition: str = "true") -> list[str]:
        people = "SELECT subject FROM accounts WHERE roles = '{}' AND NOT starts_with(subject, 'company:')"
        return [row.subject for row in self._query("identity", f"{people} AND {condition}")]

    def count(self, accounts: list[str], entries: Sequence[Entry] = OWNED) -> Counts:
        """Count the rows of these accounts. Entries without any are left out."""
        counts = {}
        for entry in entries:
            [(rows,)] = self._query(
                entry.service, f"SELECT count(*) FROM {_rows_of_accounts(entry)}", accounts=accounts
            )
            if rows:
                counts[entry] = rows
        return counts

    def check_columns(self) -> Iterator[str]:
        citizens = self.list_citizens()
        personal = [entry for entry in ENTRIES if not isinstance(entry.declared, NotPersonal)]
        declared = {(entry.service, entry.table, column) for entry in personal for column in entry.columns}
        for service in SERVICES:
            for table, column in self._query(service, _COLUMNS):
                search = f"SELECT FROM {table} WHERE {_names(column)} LIMIT 1"
                if (service, table, column) not in declared and self._query(service, search, accounts=citizens):
                    yield f"{service}.{table}.{column} names a citizen, and is not declared"

    def check_export(self, account: str, export: dict[str, Any]) -> Iterator[str]:
        linked = [entry for entry in ENTRIES if isinstance(entry.declared, Personal | PartOf)]
        exported = [entry for entry in linked if isinstance(entry.declared.export, str)]
        counts = self.count([account], exported)
        for entry in exported:
            paths = [path.split(".") for path in entry.declared.export.split()]
            if any(path[0] not in export for path in paths):
                yield f"the export has no part {entry.declared.export}"
            elif entry in counts and not any(_find_values(export, path) for path in paths):
                yield f"{entry.name} is not exported as {entry.declared.export}"

    def check_merge(self, before: Counts, account: str) -> Iterator[str]:
        """`before` are the rows of the account that has just been merged into `account`."""
        after = self.count([account])
        for entry in before:
            if entry.declared.merge is MOVE and entry not in after:
                yield f"the merge has not moved {entry.name}"

    def check_closing(self, before: Counts, account: str) -> Iterator[str]:
        """`before` are the rows of the account that has just been closed."""
        after = self.count([account])
        for entry, rows in before.items():
            if not isinstance(entry.declared.closing, Keep):
                if entry in after:
                    yield f"the closing has left {entry.name} ({entry.declared.rows})"
            elif after.get(entry, 0) < rows:
                yield f"the closing has not kept {entry.name}"

    def check_ended_accounts(self) -> Iterator[str]:
        for entry in self.count(self.list_citizens("joined_to IS NOT NULL")):
            if not isinstance(entry.declared.merge, Keep):
                yield f"{entry.name} names a merged account"
        for entry in self.count(self.list_citizens("closed_at IS NOT NULL AND joined_to IS NULL")):
            if not isinstance(entry.declared.closing, Keep) and not entry.declared.refilled:
                yield f"{entry.name} names a closed account"

    def check_retention(self) -> Iterator[str]:
        """Let each declared period pass. This ends all sessions, so nothing can follow it."""
        due: dict[timedelta, list[Entry]] = {}
        for entry in OWNED:
            period = entry.declared.retention
            if isinstance(period, timedelta):
                if entry.name == "cases.tickets":
                    period += _BOOKED_AHEAD
                due.setdefault(period, []).append(entry)
        for period in sorted(due):
            self._run_jobs(datetime.now(UTC) + period + timedelta(hours=2))
            for entry in self.count(self.list_citizens(), due[period]):
                yield f"{entry.name} is still there after {period}"

    def _run_jobs(self, now: datetime) -> None:
        is_ending = True
        while is_ending:
            with self._city.call(now).transaction() as tx:
                is_ending = end_expired(tx) > 0
        remove_expired(self._databases["identity"], now)
        ciphers = ciphers_of(self._city.environment["ONEHALL_CASES_KEY"], None)

        def expire_draft(session: Any, due: job_scheduler.Due) -> None:
            drafts.check_expiry(Transaction(session, SYSTEM, now, ciphers, lambda: SHIPPED), due)

        jobs = {drafts.EXPIRY_CHECK: expire_draft, DAY_END: tickets.end_day, tickets.ANONYMIZE: tickets.anonymize_day}
        for name, handler in jobs.items():
            while job_scheduler.run_due(self._databases["cases"], "cases", name, handler, now):
                pass
