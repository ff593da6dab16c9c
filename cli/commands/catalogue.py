"""The command `onehall catalogue`. It imports, publishes and checks service items."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path

import click

from chassis.util.spreadsheets import table_reader
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database
from services.cases.catalogue import cache, publishing, yaml_loader
from services.cases.catalogue.data_import import item_lists
from services.cases.catalogue.data_import.item_lists import BrokenList
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.model import LANGUAGES, Catalogue
from services.cases.catalogue.validation import rules as validation_rules

MAX_SHOWN = 50
_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.group()
def catalogue() -> None:
    """Import, publish and check service items."""


@catalogue.command("import")
@click.argument("file", type=_FILE)
def import_list(file: Path) -> None:
    """Import an official list of service items.

    The file is an Excel or WPS workbook, or text with separators. Columns: item_code, name, department, region,
    main_item, kind, or their official Chinese names. A row that has changed since the last import becomes a new version
    of its item. An unchanged row changes nothing, and neither does a row for an item that has its own form here. If a
    row is broken, nothing is saved, and all broken rows are listed.

    A list may have 100,000 rows and 50 MB. Totals and signatures below it are skipped.
    """
    if file.stat().st_size > table_reader.MAX_BYTES:
        raise click.ClickException(f"{file} is larger than {table_reader.MAX_BYTES:,} bytes")
    database = cases_database()
    items = cache.published(database).all()
    own = {str(each) for item in items if item.is_online for each in (item.code, item.description.get("official_code"))}
    imported = {item.code: (item.department, item.region) for item in items if not item.is_online}
    try:
        with Progress(f"reading {file.name}") as progress:
            read = item_lists.read_list(file.read_bytes(), own, imported)
            progress.text = f"checking {len(read.items):,} items"
            checked = publishing.check_before(database, publishing.new_versions_of_import, read.items)
            progress.text = f"saving {len(read.items):,} items"
            with database.transaction() as session:
                done = publishing.publish_import(session, read.items, datetime.now(UTC), checked)
    except BrokenList as broken:
        _refuse(f"{file.name}:{line}: {reason}" for line, reason in broken.errors)
    except BrokenCatalogue as broken:
        _refuse(f"{file.name}:{line}: {reason}" for line, reason in read.rows_of(broken.errors))
    else:
        for line, reason in read.skipped:
            click.echo(f"{file.name}:{line}: skipped: {reason}")
        summary = (
            f"{done.new:,} new, {done.changed:,} changed, {done.unchanged:,} unchanged, {read.known:,} with a form here"
        )
        click.echo(summary)
        progress.end_log(summary)


@catalogue.command()
@click.argument("paths", nargs=-1, required=True, type=_FILE)
def publish(paths: tuple[Path, ...]) -> None:
    """Publish service items from YAML files.

    They are checked together with all items that are already published. Every process uses them within a second.
    """
    database = cases_database()
    cache.published(database)
    try:
        descriptions = yaml_loader.read_files(paths)
        checked = publishing.check_before(database, publishing.new_versions_of_files, descriptions)
        with database.transaction() as session:
            done = publishing.publish_files(session, descriptions, datetime.now(UTC), checked)
    except BrokenCatalogue as broken:
        _refuse(map(str, broken.errors))
    else:
        click.echo(f"{done.new:,} new, {done.changed:,} changed, {done.unchanged:,} unchanged")


@catalogue.command()
@click.argument("paths", nargs=-1, type=_FILE)
@click.option("--shipped", is_flag=True, help="Check the items that come with this release, without a database.")
@click.option("--language", type=click.Choice(LANGUAGES), default="en", show_default=True, help="Of the faults.")
def check(paths: tuple[Path, ...], shipped: bool, language: str) -> None:
    """Check service items for errors, without saving anything.

    This checks all published items, together with the items in YAML files if you name some. Publishing makes the same
    checks: texts that are not translated, steps that nobody reaches or that never end, circular proofs (to get a
    document, you need the document itself) and strange proofs (nobody issues the document, or the platform already has
    it). The exit code is 2 if there is an error.
    """
    try:
        descriptions = yaml_loader.read_files(paths)
        codes = {each["code"] for each in descriptions}
        others = [item.description for item in _published(shipped).all() if item.code not in codes]
        all_items = [*descriptions, *others]
        errors = validation_rules.errors_of(all_items)
    except BrokenCatalogue as broken:
        errors = broken.errors
    if errors:
        _print_errors(error.text_in(language) for error in errors)
        raise click.ClickException(f"{len(errors):,} faults")
    click.echo(f"{len(all_items):,} items, no faults")


def _published(shipped: bool) -> Catalogue:
    return yaml_loader.shipped() if shipped else cache.published(cases_database())


def _refuse(errors: Iterable[str]) -> None:
    lines = list(errors)
    _print_errors(lines)
    raise click.ClickException(f"nothing was published: {len(lines):,} faults")


def _print_errors(errors: Iterable[str]) -> None:
    lines = list(errors)
    for line in lines[:MAX_SHOWN]:
        click.echo(line, err=True)
    if len(lines) > MAX_SHOWN:
        click.echo(f"... and {len(lines) - MAX_SHOWN:,} more", err=True)
