"""The command `onehall changes`. It prints the change log: recent changes to the platform, because one of them may be
the cause of a problem."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from functools import partial

import click
from sqlalchemy import text

from chassis.config import settings
from chassis.db import change_log as change_log_store
from chassis.diagnostics import parallel_checks
from chassis.diagnostics.findings import Line, State
from cli.common.output import print_and_exit, with_json
from cli.common.settings_and_databases import cases_database, database_of, identity_database
from cli.common.tables import (
    Column,
    Record,
    print_table,
    time_column,
    wants_table,
)
from onehall.contracts import topology
from onehall.contracts.errors import ServiceUnavailable

_SPANS = {"m": "minutes", "h": "hours", "d": "days"}
_COLUMNS = (time_column("TIME", "at"), Column("BY", "by"), Column("CHANGE", "change", wraps=True))

# changes of staff accounts come from the access log, which has each person's current and previous roles
_STAFF = text(
    """
    SELECT entry.at, coalesce(account.username, entry.account) AS name, coalesce(entry.detail, 'changed') AS detail,
        coalesce(viewer.username, entry.viewer) AS viewer
    FROM access_log AS entry
    LEFT JOIN accounts AS account ON account.subject = entry.account
    LEFT JOIN accounts AS viewer ON viewer.subject = entry.viewer
    WHERE entry.what = 'staff' AND entry.at >= :since ORDER BY entry.at, entry.id
    """
)
_USER_NAMES = text("SELECT subject, username FROM accounts WHERE subject = ANY (:subjects)")
_KEYS = text("SELECT created_at AS at, kid, alg, current_from FROM signing_keys WHERE created_at >= :since")
_ITEMS = text(
    "SELECT published_at AS at, code, version FROM item_versions"
    " WHERE published_at >= :since AND content -> 'withdrawn' IS NULL"
)


class Since(click.ParamType[datetime]):
    """The type of the option `--since`. Its value is a time in UTC, or how long ago that was, such as `30m`, `12h` or
    `2d`."""

    name = "TIME"

    def convert(self, value: object, param: click.Parameter | None, ctx: click.Context | None) -> datetime:
        if isinstance(value, datetime):
            return value
        if ago := re.fullmatch(r"([0-9]{1,4})([mhd])", str(value)):
            return datetime.now(UTC) - timedelta(**{_SPANS[ago[2]]: int(ago[1])})
        try:
            return datetime.fromisoformat(str(value)).replace(tzinfo=UTC)
        except ValueError:
            self.fail(f"{value} is not a time: write 30m, 12h, 2d or 2026-11-24T08:00", param, ctx)


@click.command()
@click.option("--since", type=Since(), default="1d", show_default=True, help="30m, 12h, 2d, or a time (UTC).")
@with_json
def changes(since: datetime, as_json: bool) -> None:
    """List recent changes, newest first.

    These are changes of staff, clients, agreements, keys, service items, the city's directory and site, releases
    (commits) and settings.

    For settings you see only the names of those that have changed since the last start, never the values. Exit code: 0,
    or 2 if not everything could be checked.
    """
    settings.load_local_environment()
    checks: dict[str, Callable[[], list[Line]]] = {
        "staff": partial(_staff, since),
        "signing keys": partial(_keys, since),
        "service items": partial(_items, since),
        **{f"changes at {service}": partial(_logged_changes, service, since) for service in topology.SERVICES},
    }
    lines, unseen = [], []
    for what, found in parallel_checks.run_all(checks).items():
        if isinstance(found, list):
            lines += found
        else:
            unseen.append(Line(State.UNSEEN, what, "could not be checked", next="onehall doctor"))
    lines.sort(key=lambda line: line.at or since, reverse=True)
    if lines and wants_table(as_json):
        print_table(map(_to_record, lines), _COLUMNS, empty="")
        print_and_exit(unseen, as_json=False)
    nothing = [] if lines or unseen else [Line(State.WELL, "nothing", f"was changed since {since:%Y-%m-%d %H:%M} UTC")]
    print_and_exit([*unseen, *lines, *nothing], as_json=as_json)


def _to_record(line: Line) -> Record:
    change = line.says.removesuffix(f" by {line.more['by']}")
    return {"at": line.at and line.at.isoformat(), "by": line.more["by"], "change": f"{line.what}: {change}"}


def _staff(since: datetime) -> list[Line]:
    with identity_database().transaction() as session:
        rows = session.execute(_STAFF, {"since": since}).all()
    return [_line("staff", row.name, row.detail, row.viewer, row.at) for row in rows]


def _keys(since: datetime) -> list[Line]:
    with identity_database().transaction() as session:
        rows = session.execute(_KEYS, {"since": since}).all()
    return [_line("key", row.kid, f"created for {row.alg}", None, row.at) for row in rows]


def _items(since: datetime) -> list[Line]:
    with cases_database().transaction() as session:
        rows = session.execute(_ITEMS, {"since": since}).all()
    return [_line("item", row.code, f"version {row.version} published", None, row.at) for row in rows]


def _logged_changes(service: str, since: datetime) -> list[Line]:
    with database_of(service).transaction() as session:
        rows = change_log_store.list_since(session, since)
    names = _user_names({row.changed_by for row in rows if row.changed_by and not row.changed_by.startswith("os:")})
    return [_line(row.kind, row.name, row.what, names.get(row.changed_by, row.changed_by), row.at) for row in rows]


def _user_names(subjects: set[str]) -> dict[str, str]:
    """Return the user names of the operators who have changed something on a page. Services know only subjects."""
    if subjects:
        with suppress(ServiceUnavailable), identity_database().transaction() as session:
            return {row.subject: row.username for row in session.execute(_USER_NAMES, {"subjects": list(subjects)})}
    return {}


def _line(kind: str, name: str, what: str, by: str | None, at: datetime) -> Line:
    more = {"kind": kind, "name": name, "by": by}
    return Line(State.NOTE, f"{kind} {name}", f"{what}{f' by {by}' if by else ''}", more=more, at=at)
