"""The command `onehall catalogue import`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path

import click

from chassis.util.spreadsheets import table_reader
from cli.commands.catalogue.import_report import ImportPrinter, summary_of, translate
from cli.common import city_context
from cli.common.catalogue_messages import refuse
from cli.common.i18n import current_language
from cli.common.identity_context import note_change
from cli.common.key_value_options import pairs
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database
from services.cases.catalogue import cache
from services.cases.catalogue.data_import.columns import read_mapping
from services.cases.catalogue.data_import.importer import ListReader
from services.cases.catalogue.data_import.report import BrokenList, Report
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.source import publishing

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.command("import")
@click.argument("file", type=_FILE, nargs=-1, required=True)
@click.option("--dry-run", "is_dry", is_flag=True, help="Show how each column and word is read, and change nothing.")
@click.option("--columns", type=_FILE, help="A file that explains other headings, words and codes.")
@click.option(
    "--set",
    "always",
    multiple=True,
    callback=pairs,
    metavar="COLUMN=VALUE",
    help="A value that the list lacks, such as region=长春市, department=人社局, statutory_days=20 or day_unit=工作日.",
)
def import_list(file: tuple[Path, ...], is_dry: bool, columns: Path | None, always: dict[str, str]) -> None:
    """Import an official list of services with their guides.

    The files are Excel or WPS workbooks, or text with separators: with a row for each service or material, or as the
    national standard's joined tables. A service needs a name, a department and a region. Materials, time limits,
    conditions, fee, place and more are read if they are there (docs/editors/import-guides.md).

    A new service is a guide until it is opened with `onehall catalogue open`. A second import changes only what
    differs, and leaves alone what was edited or withdrawn here. If a row is broken, nothing is saved, and all broken
    rows are listed. A file may have 50 MB, and a table 100,000 rows.
    """
    database, report = cases_database(), Report(translate)
    printer, names = ImportPrinter(report, is_dry=is_dry), ", ".join(each.name for each in file)
    try:
        mapping = read_mapping(columns, always, report)
        with Progress(report.text("reading {files}", files=names)) as progress:

            def show(done: int, count: int) -> None:
                progress.text = report.text("checking service {done:,} of {count:,}", done=done, count=count)

            catalogue = cache.published(database)
            published = {item.code: item.description for item in catalogue.all()}
            directory, is_declared = city_context.read_directory(None)
            read = ListReader(mapping, report, directory if is_declared else None).read(
                _contents(file), published.values()
            )
            plan = publishing.plan_import(database, read.sources, show)
            if not is_dry:
                progress.text = report.text("saving {count:,} services", count=len(plan.versions))
                with database.transaction() as session:
                    done = publishing.apply(session, plan, datetime.now(UTC))
                    if done.codes:
                        note_change(
                            session, "item", file[0].name, f"imported: {done.new:,} new, {done.changed:,} changed"
                        )
    except BrokenList as broken:
        printer.print_readings()
        refuse(printer.grouped(broken.errors))
    except BrokenCatalogue as broken:
        refuse(f"{read.lines.get(each.item, names)}: {each.text_in(current_language())}" for each in broken.errors)
    else:
        printer.print_readings()
        if is_declared or is_dry:
            # until a city declares its directory, its departments are those of its items
            known = directory if is_declared else city_context.read_directory(catalogue)[0]
            printer.print_new_entries(read.sources, known, is_declared=is_declared)
        printer.print_outcome(read, plan, published)
        progress.end_log(summary_of(plan))


def _contents(paths: Sequence[Path]) -> Iterator[tuple[str, bytes]]:
    names = [path.name for path in paths]
    for path in dict.fromkeys(paths):
        if path.stat().st_size > table_reader.MAX_BYTES:
            raise click.ClickException(f"{path} is larger than {table_reader.MAX_BYTES:,} bytes")
        yield path.name if names.count(path.name) == 1 else str(path), path.read_bytes()
