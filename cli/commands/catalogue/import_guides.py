"""The command `onehall catalogue import`."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import click

from chassis.formats.spreadsheets import table_reader
from cli.commands.catalogue.import_report import ImportPrinter, summary_of, translate
from cli.commands.catalogue.open_and_close import warn_of_incomplete_offices
from cli.common.catalogue_messages import refuse
from cli.common.i18n import current_language
from cli.common.identity_context import operator_actor
from cli.common.key_value_options import pairs
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database
from cli.common.sheet_review import skip_hidden
from services.cases.catalogue import cache
from services.cases.catalogue.data_import.columns import read_mapping
from services.cases.catalogue.data_import.report import BrokenList, Report
from services.cases.item_editing.importing.checked_list import CheckedList, check_list
from services.cases.item_editing.importing.named_list import require_list_name
from services.cases.item_editing.importing.warnings import add_warnings

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.command("import")
@click.argument("file", type=_FILE, nargs=-1, required=True)
@click.option(
    "--dry-run", "is_dry", is_flag=True, help="Show how the list is read and what differs, and change nothing."
)
@click.option("--columns", type=_FILE, help="A file that explains other headings, words and codes.")
@click.option(
    "--set",
    "always",
    multiple=True,
    callback=pairs,
    metavar="COLUMN=VALUE",
    help="A value that the list lacks, such as region=长春市, department=人社局, statutory_days=20 or day_unit=工作日.",
)
@click.option(
    "--changes", type=click.Path(dir_okay=False, path_type=Path), help="Write every difference to this .xlsx workbook."
)
@click.option(
    "--list",
    "list_name",
    default="",
    metavar="NAME",
    help="The name of this list, if services come from several. Imports without a name are one list.",
)
@click.option(
    "--withdraw-missing",
    "withdraws",
    is_flag=True,
    help="Withdraw this list's unedited services that it cancels, or lacks for its departments and regions.",
)
@skip_hidden
def import_list(
    file: tuple[Path, ...],
    is_dry: bool,
    columns: Path | None,
    always: dict[str, str],
    changes: Path | None,
    list_name: str,
    withdraws: bool,
    skips_marked: bool,
) -> None:
    """Import an official list of services with their guides.

    The files are Excel or WPS workbooks, or text with separators: with a row for each service or material, or as the
    national standard's joined tables. A service needs a name, a department and a region. Materials, time limits,
    conditions, fee, place and more are read if they are there (docs/editors/import-guides.md).

    A new service is a guide until it is opened with `onehall catalogue open`. A second import changes only what
    differs, and leaves alone what was edited or withdrawn here. If a row is broken, nothing is saved, and all broken
    rows are listed. A file may have 50 MB, and a table 100,000 rows.
    """
    database, report = cases_database(), Report(current_language())
    printer, names = ImportPrinter(report, is_dry=is_dry), ", ".join(each.name for each in file)
    if changes and (changes.suffix.lower() != ".xlsx" or changes.resolve() in map(Path.resolve, file)):
        raise click.BadParameter(translate("name an .xlsx file that is not the list"), param_hint="--changes")
    list_name = require_list_name(list_name)
    try:
        mapping = replace(read_mapping(columns, always, report), skips_marked=skips_marked)
        with Progress(translate("reading {files}").format(files=names)) as progress:

            def show(done: int, count: int) -> None:
                progress.text = translate("checking service {done:,} of {count:,}").format(done=done, count=count)

            checked = check_list(database, cache.published(database), _contents(file), mapping, report, show, list_name)
    except BrokenList as broken:
        printer.print_readings()
        refuse(printer.grouped(broken.errors))
    printer.print_readings()
    printer.print_differences(checked, withdraws=withdraws)
    if changes:
        _write_changes(changes, checked)
    now = datetime.now(UTC)
    if not is_dry:
        saving = translate("saving {count:,} services").format(count=len(checked.plan.versions))
        try:
            with Progress(saving), database.transaction() as session:
                withdrawn = checked.save(session, file[0].name, operator_actor().subject, now, withdraws=withdraws)
        except BrokenList as broken:
            refuse(printer.grouped(broken.errors))
        if withdraws:
            click.echo(translate("{count:,} services were withdrawn.").format(count=withdrawn), err=True)
    add_warnings(database, checked, is_preview=is_dry)
    printer.print_notes()
    warn_of_incomplete_offices(checked.list_reopened())
    printer.print_outcome(checked.read, checked.plan, now)
    progress.end_log(summary_of(checked.plan))


def _write_changes(path: Path, checked: CheckedList) -> None:
    # imported here, because the other commands would wait for the pages' texts
    from gateway.i18n import CATALOGUES
    from gateway.pages.item_editor.import_differences import write_workbook

    try:
        path.write_bytes(asyncio.run(write_workbook(checked.list_services(), CATALOGUES[current_language()])))
    except OSError as error:
        raise click.FileError(str(path), error.strerror) from error


def _contents(paths: Sequence[Path]) -> Iterator[tuple[str, bytes]]:
    names = [path.name for path in paths]
    for path in dict.fromkeys(paths):
        if path.stat().st_size > table_reader.MAX_BYTES:
            raise click.ClickException(f"{path} is larger than {table_reader.MAX_BYTES:,} bytes")
        yield path.name if names.count(path.name) == 1 else str(path), path.read_bytes()
