"""The command `onehall catalogue import`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import click

from chassis.domain.department_codes import department_of
from chassis.util.spreadsheets import table_reader
from cli.common import city_context
from cli.common.catalogue_messages import print_errors, refuse
from cli.common.identity_context import note_change
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database
from contracts.city import Directory
from contracts.near_miss import Spellings
from services.cases.catalogue import cache, directory_checks, publishing
from services.cases.catalogue.data_import import item_lists
from services.cases.catalogue.data_import.item_lists import BrokenList
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.model import ServiceItem

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.command("import")
@click.argument("file", type=_FILE)
def import_list(file: Path) -> None:
    """Import an official list of service items.

    The file is an Excel or WPS workbook, or text with separators. Columns: item_code, name, department, region,
    main_item, kind, or their official Chinese names. A row that has changed since the last import becomes a new version
    of its item. An unchanged row changes nothing, and neither does a row for an item that has its own form here or is
    withdrawn. If a row is broken, nothing is saved, and all broken rows are listed. Departments are found in the
    directory by their names and other spellings, and those that it lacks are named.

    A list may have 100,000 rows and 50 MB. Totals and signatures below it are skipped.
    """
    if file.stat().st_size > table_reader.MAX_BYTES:
        raise click.ClickException(f"{file} is larger than {table_reader.MAX_BYTES:,} bytes")
    database = cases_database()
    items = cache.published(database).all()
    own = _codes_of(item for item in items if item.is_online)
    withdrawn = _codes_of(item for item in items if item.is_withdrawn)
    found, is_declared = city_context.read_directory(None)
    directory = found if is_declared else None
    find_department = directory_checks.Departments(directory).code_and_name if directory else department_of
    imported = {item.code: (item.department, item.region) for item in items if not item.is_online}
    try:
        with Progress(f"reading {file.name}") as progress:
            read = item_lists.read_list(file.read_bytes(), own, imported, withdrawn, find_department)
            progress.text = f"checking {len(read.items):,} items"
            checked = publishing.check_before(database, publishing.new_versions_of_import, read.items)
            progress.text = f"saving {len(read.items):,} items"
            with database.transaction() as session:
                done = publishing.publish_import(session, read.items, datetime.now(UTC), checked)
                if done.codes:
                    note_change(session, "item", file.name, f"imported: {done.new:,} new, {done.changed:,} changed")
    except BrokenList as broken:
        refuse(f"{file.name}:{line}: {reason}" for line, reason in broken.errors)
    except BrokenCatalogue as broken:
        refuse(f"{file.name}:{line}: {reason}" for line, reason in read.rows_of(broken.errors))
    else:
        for line, reason in read.skipped:
            click.echo(f"{file.name}:{line}: skipped: {reason}")
        if directory:
            _warn_of_new_entries(read.items, directory)
        summary = (
            f"{done.new:,} new, {done.changed:,} changed, {done.unchanged:,} unchanged, {read.known:,} with a form here"
        ) + (f", {read.withdrawn:,} withdrawn" if read.withdrawn else "")
        click.echo(summary)
        progress.end_log(summary)


def _warn_of_new_entries(items: Sequence[dict[str, Any]], directory: Directory) -> None:
    """Name each department and region of a list once that the directory lacks."""
    departments, regions = Spellings(directory["departments"]), Spellings(directory["regions"])
    named = Counter((each["department"], each["department_name"]["zh-Hans"]) for each in items)
    warnings = []
    for (code, name), count in named.items():
        found = departments.find(code)
        if found is None:
            near = departments.nearest(name)
            hint = f"if it is {near['name']['zh-Hans']} ({near['code']})" if near else "if the directory has it"
            warnings.append(
                f"new department {name} ({code}) in {count:,} rows: add it to the directory with this code, or,"
                f" {hint}, add this spelling there and import again"
            )
        elif found.get("closed"):
            warnings.append(f"{name} ({code}) of {count:,} rows is closed in the directory")
    unknown = Counter(each["region"][:6] for each in items if regions.find(each["region"][:6]) is None)
    warnings += [f"the directory has no region {code} of {count:,} rows" for code, count in unknown.items()]
    print_errors(f"warning: {each}" for each in warnings)


def _codes_of(items: Iterable[ServiceItem]) -> set[str]:
    return {code for item in items for code in (item.code, item.description.get("official_code")) if code}
