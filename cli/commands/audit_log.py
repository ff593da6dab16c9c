"""The command `onehall audit`. It lists entries of the audit log (access log), and verifies by its hash chain that
nobody has changed or removed any."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from datetime import UTC, datetime

import click

from cli.common import existence_checks
from cli.common.dates import end_of_day
from cli.common.identity_context import cipher, identity_call
from cli.common.progress import Progress
from cli.common.settings_and_databases import identity_database
from cli.common.suggestions import Choice
from cli.common.tables import (
    Column,
    Record,
    print_list,
    time_column,
    wants_table,
    with_json_lines,
)
from onehall.contracts import access
from services.identity.core.audit_log import hash_chain, search
from services.identity.core.audit_log.domain import Cut, Link
from services.identity.people.staff import queries

BROKEN = 1


@click.group()
def audit() -> None:
    """The access log (audit log): who accessed citizens' data."""


class _Known(click.ParamType[Link]):
    name = "POSITION:HASH"

    def convert(self, value: object, param: click.Parameter | None, ctx: click.Context | None) -> Link:
        try:
            return Link.parse(str(value))
        except ValueError:
            self.fail("this is not an end that `onehall audit verify` has printed", param, ctx)


@audit.command()
@click.option("--known", type=_Known(), help="The end that an earlier run printed. The log must still contain it.")
def verify(known: Link | None) -> None:
    """Check that nobody has changed the access log.

    This prints the end of the log, or the first position where an entry was changed or removed (exit code 1). Keep the
    end outside the database, and give it to the next run with --known. Only this shows if somebody has replaced the
    whole log by an older copy.
    """
    with Progress("checking the access log") as progress:
        report = hash_chain.verify(identity_database(), cipher(hash_chain.PURPOSE), known, progress.count)
    if report.problem is not None:
        click.echo(f"onehall: the access log is broken: {report.problem}", err=True)
        sys.exit(BROKEN)
    kept = report.end.position - (report.cut.last.position if report.cut else 0)
    click.echo(f"{kept} entries are whole, {report.unchained} are not sealed yet")
    if report.cut is not None:
        _print_cut(report.cut, known)
    click.echo(f"end {report.end}")


def _print_cut(cut: Cut, known: Link | None) -> None:
    removed = f"{cut.last.position} entries from before {cut.before:%Y-%m-%d}"
    click.echo(f"{removed} are no longer kept (cut {cut.number}, {cut.cut_at:%Y-%m-%d})")
    if known is not None and known.position < cut.last.position:
        click.echo(f"the known end {known.position} was one of them, so it can no longer be checked")


_DATE = click.DateTime(["%Y-%m-%d"])


@audit.command("list")
@click.option("--account", help="Only looks at the data of this person: a user name or a subject.")
@click.option("--viewer", help="Only looks by this viewer: a user name, a subject, a client's id, or os:LOGIN.")
@click.option("--department", help="Only looks by people of this department.")
@click.option("--what", type=Choice(access.WHATS), help="Only looks at this kind of data.")
@click.option("--staff", is_flag=True, help="Only changes of staff accounts (the same as --what staff).")
@click.option("--since", type=_DATE, help="The first day (UTC).")
@click.option("--until", type=_DATE, help="The last day (UTC).")
@with_json_lines
def list_(
    account: str | None,
    viewer: str | None,
    department: str | None,
    what: str | None,
    staff: bool,
    since: datetime | None,
    until: datetime | None,
    as_json: bool,
) -> None:
    """List entries of the access log, oldest first.

    The log also records that you have read it. A pipe gets JSON lines, which have more details.
    """
    filters = search.Filters(
        account=account,
        viewer=viewer,
        department=department,
        what=access.STAFF if staff else what,
        since=since.replace(tzinfo=UTC) if since else None,
        before=end_of_day(until) if until else None,
    )
    columns = _make_columns() if wants_table(as_json) else ()
    print_list(_list_entries(filters), columns, as_json=as_json, empty="No entry matches.")


def _make_columns() -> tuple[Column, ...]:
    """Staff are shown by their user names, which `onehall user list` has, too. Citizens stay subjects."""
    with identity_database().transaction() as session:
        staff = {member["subject"]: member["username"] for member in queries.list_members(session) if member["roles"]}
    return (
        time_column("TIME", "at"),
        Column("VIEWER", lambda entry: staff.get(entry["viewer"], entry["viewer"])),
        Column("WHAT", "what"),
        Column("ACCOUNT", lambda entry: staff.get(entry["account"], entry["account"])),
        Column("CASE", "number"),
        Column("PURPOSE", "purpose", is_optional=True),
        Column("ROLE", "role", is_optional=True),
        Column("DETAIL", "detail", wraps=True),
    )


def _list_entries(filters: search.Filters) -> Iterator[Record]:
    is_any = False
    for entry in search.list_entries(identity_call(), filters):
        is_any = True
        yield entry
    if filters.department and not is_any:
        with identity_database().transaction() as session:
            existence_checks.require_department(session, filters.department)
