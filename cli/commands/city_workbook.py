"""`onehall city template`, and what `onehall city import` does with a workbook. `/operator/city` does the same."""

from __future__ import annotations

import asyncio
import sys
from pathlib import Path

import click

from chassis.domain.responses.staff_import import StaffImportResult, StaffRow
from cli.common import city_context
from cli.common.i18n import current_language
from cli.common.identity_context import identity_call, note_change
from cli.common.progress import Progress
from cli.common.settings_and_databases import identity_database
from cli.common.sheet_review import print_review
from gateway.i18n import CATALOGUES, Catalogue
from gateway.pages.city.workbook import importer, sandbox_tasks
from gateway.pages.city.workbook.layout import MAX_BYTES
from gateway.pages.city.workbook.report import MAX_LISTED, Finding, Report, report_of
from onehall.contracts.city import ChangeResult, CitySource, DirectoryChange, InUse, empty_directory
from onehall.contracts.errors import TextChanged
from services.cases.city import commands, queries
from services.identity.people.staff import bulk_import
from services.identity.people.staff import queries as staff_queries


class Databases:
    """Does in the databases what the page asks of the services."""

    async def get_city_source(self) -> CitySource:
        with city_context.editing() as editing:
            return queries.get_source(editing)

    async def get_in_use(self) -> InUse:
        return city_context.in_use()

    async def change_directory(
        self, change: DirectoryChange, revision: int, in_use: InUse, dry_run: bool
    ) -> ChangeResult:
        with city_context.editing() as editing:
            return commands.change_directory(editing, change, revision, in_use, dry_run)

    async def import_staff(self, rows: list[StaffRow], dry_run: bool, disable_missing: bool) -> StaffImportResult:
        return bulk_import.import_staff(identity_call(), rows, dry_run=dry_run, disable_missing=disable_missing)


@click.command()
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.option("--filled", is_flag=True, help="With the present directory and staff in place of the examples.")
def template(file: Path, filled: bool) -> None:
    """Write the workbook FILE (.xlsx) with the sheets 区划, 部门, 大厅 and 人员, each with an example and notes."""
    translate = CATALOGUES[current_language()]
    if file.suffix.lower() != ".xlsx":
        raise click.ClickException(translate("workbook.cli-no-xlsx", file=file))
    if file.exists():
        # it may be the one that somebody has filled in
        raise click.ClickException(translate("workbook.cli-exists", file=file))
    content = asyncio.run(_filled() if filled else sandbox_tasks.workbook_of(empty_directory()))
    try:
        file.touch(0o600 if filled else 0o666)
        file.write_bytes(content)
    except OSError as error:
        raise click.ClickException(f"{file}: {error.strerror}") from error
    click.echo(translate("workbook.cli-written", file=file))


async def _filled() -> bytes:
    source = await Databases().get_city_source()
    with identity_database().transaction() as session:
        staff = staff_queries.list_for_sheet(session)
        note_change(session, "staff", "workbook", f"downloaded ({len(staff):,} people)")
    return await sandbox_tasks.workbook_of(source["directory"], staff)


def import_workbook(
    file: Path, *, dry_run: bool, disable_missing: bool, yes: bool, list_all: bool, skips_marked: bool
) -> None:
    """Print what a workbook changes, and import it. At a terminal, ask first."""
    translate, databases = CATALOGUES[current_language()], Databases()
    with file.open("rb") as stream:
        content = stream.read(MAX_BYTES + 1)
    with Progress(translate("workbook.cli-checking")):
        reviewed = asyncio.run(
            importer.review(content, databases, disable_missing=disable_missing, skips_marked=skips_marked)
        )
    for sheet in reviewed.plan["reviews"]:
        print_review(sheet["sheet"], sheet)
    report = report_of(reviewed, translate, None if list_all else MAX_LISTED)
    _print_findings(translate("workbook.notices"), report.notices)
    if report.errors:
        _print_findings(translate("workbook.refused"), report.errors)
        raise click.ClickException(translate("workbook.refused-about"))
    _print_differences(report, translate)
    if dry_run or not reviewed.has_changes:
        click.echo(translate("workbook.cli-dry-run" if reviewed.has_changes else "workbook.same-about"))
        return
    if sys.stdin.isatty() and not yes:
        click.confirm(translate("workbook.import"), abort=True)
    try:
        with Progress(translate("workbook.cli-saving")):
            asyncio.run(importer.save(reviewed, databases))
    except (importer.Refused, TextChanged) as error:
        raise click.ClickException(translate("workbook.cli-changed-meanwhile")) from error
    click.echo(translate("workbook.done"))
    if report.invitations:
        click.echo(translate("workbook.cli-invitations"))


def _print_findings(title: str, findings: list[Finding]) -> None:
    if findings:
        click.echo(title)
    for each in findings:
        _print(f"{each.where}: {each.text}" if each.where else each.text)


def _print_differences(report: Report, translate: Catalogue) -> None:
    for group in report.groups:
        click.echo(group.title)
        for name, fields in group.listed:
            shown = "; ".join(f"{label} {old} → {new}" if old else f"{label} {new}" for label, old, new in fields)
            _print(f"{name}: {shown}" if shown else name)
        if group.unlisted:
            _print(f"{translate('workbook.unlisted', count=f'{group.unlisted:,}')} (--list-all)")
    for sentence in report.invitations:
        click.echo(sentence)


def _print(line: str) -> None:
    # the name of a sheet could have control characters for the terminal
    click.echo("  " + "".join(char if char.isprintable() else " " for char in line))
