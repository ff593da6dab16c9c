"""The command `onehall catalogue`. It copies, imports, publishes, checks and withdraws service items."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import click

from chassis.db.database import Database
from cli.commands import catalogue_import, catalogue_opening, catalogue_templates
from cli.common import city_context
from cli.common.catalogue_messages import print_errors, refuse
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import cases_database
from contracts.city import Directory
from services.cases.catalogue import cache, directory_checks, publishing, store, withdrawal, yaml_loader
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.model import LANGUAGES, WITHDRAWN, Catalogue
from services.cases.catalogue.validation import rules as validation_rules
from services.cases.drafts.commands import notify_of_withdrawal

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)


@click.group()
def catalogue() -> None:
    """Copy, import, publish, check and withdraw service items."""


catalogue.add_command(catalogue_templates.list_templates)
catalogue.add_command(catalogue_templates.copy_template)
catalogue.add_command(catalogue_opening.open_items)
catalogue.add_command(catalogue_opening.close_items)
catalogue.add_command(catalogue_import.import_list)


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
            for code in done.codes:
                note_change(session, "item", code, "published from a file")
    except BrokenCatalogue as broken:
        refuse(map(str, broken.errors))
    else:
        _warn_of_directory(each for each in descriptions if each["code"] in done.codes)
        _warn_of_old_files(database, descriptions)
        click.echo(f"{done.new:,} new, {done.changed:,} changed, {done.unchanged:,} unchanged")


@catalogue.command()
@click.argument("codes", nargs=-1)
@click.option("--successor", metavar="CODE", help="The item that people use instead.")
@click.option("--demo", is_flag=True, help="Withdraw all items that have come with a release.")
def withdraw(codes: tuple[str, ...], successor: str | None, demo: bool) -> None:
    """Withdraw service items: nobody finds or files them any more.

    Their cases and certificates go on. Owners of drafts are notified, and the page of each item names its successor.
    No bulletin is published. `restore` publishes them again.
    """
    if not codes and not demo:
        raise click.UsageError("name the codes of the items, or use --demo")
    database, now = cases_database(), datetime.now(UTC)
    cache.published(database)
    lines = []
    try:
        with database.transaction() as session:
            wanted = [*codes, *(store.list_still_shipped(session) if demo else ())]
            for before, after in withdrawal.withdraw(session, wanted, successor, now):
                instead = after.description[WITHDRAWN].get("successor")
                what = "withdrawn" + (f", successor {instead}" if instead else "")
                note_change(session, "item", after.code, what)
                owners = 0 if before.is_withdrawn else notify_of_withdrawal(session, after.code, instead, now)
                lines.append(f"{after.code}: {what}" + (f"; owners of drafts notified: {owners:,}" if owners else ""))
    except BrokenCatalogue as broken:
        refuse(map(str, broken.errors), "withdrawn")
    click.echo(
        "\n".join(lines) or "nothing changed: " + ("withdrawn already" if codes else "no item of the demo is open")
    )


@catalogue.command()
@click.argument("codes", nargs=-1, required=True)
def restore(codes: tuple[str, ...]) -> None:
    """Publish withdrawn service items again, as they were. Their drafts can be filed again."""
    try:
        with cases_database().transaction() as session:
            restored = withdrawal.restore(session, codes, datetime.now(UTC))
            for code in restored:
                note_change(session, "item", code, "restored")
    except BrokenCatalogue as broken:
        refuse(map(str, broken.errors))
    click.echo("\n".join(f"{code}: published again" for code in restored) or "nothing changed: not withdrawn")


@catalogue.command()
@click.argument("paths", nargs=-1, type=_FILE)
@click.option("--shipped", is_flag=True, help="Check the items that come with this release, without a database.")
@click.option("--language", type=click.Choice(LANGUAGES), default="en", show_default=True, help="Of the faults.")
def check(paths: tuple[Path, ...], shipped: bool, language: str) -> None:
    """Check service items for errors, without saving anything.

    This checks all published items, together with the items in YAML files if you name some. Publishing makes the same
    checks: texts that are not translated, steps that nobody reaches or that never end, circular proofs (to get a
    document, you need the document itself) and strange proofs (nobody issues the document, or the platform already has
    it). The exit code is 2 if there is an error. A department or a region that the directory lacks is a warning.
    """
    try:
        descriptions = yaml_loader.read_files(paths)
        codes = {each["code"] for each in descriptions}
        others = [item.description for item in _published(shipped).all() if item.code not in codes]
        withdrawn = [each for each in others if WITHDRAWN in each]
        checked = [*descriptions, *(each for each in others if WITHDRAWN not in each)]
        errors = validation_rules.errors_of(checked, withdrawn)
    except BrokenCatalogue as broken:
        errors = broken.errors
    if errors:
        print_errors(error.text_in(language) for error in errors)
        raise click.ClickException(f"{len(errors):,} faults")
    if not shipped:
        # an import names what the directory lacks once for the whole list
        _warn_of_directory(descriptions or [each for each in checked if each["online"]], language)
    click.echo(f"{len(checked):,} items, no faults")


def _published(shipped: bool) -> Catalogue:
    return yaml_loader.shipped() if shipped else cache.published(cases_database())


def _declared_directory() -> Directory | None:
    directory, is_declared = city_context.read_directory(None)
    return directory if is_declared else None


def _warn_of_directory(descriptions: Iterable[dict[str, Any]], language: str = "en") -> None:
    if directory := _declared_directory():
        warnings = directory_checks.warnings_of(descriptions, directory)
        print_errors(f"warning: {each.text_in(language)}" for each in warnings)


def _warn_of_old_files(database: Database, descriptions: Iterable[dict[str, Any]]) -> None:
    """Name the files that were not published because a higher version is. Withdrawing and restoring add versions that
    no file has."""
    with database.transaction() as session:
        current = store.load_published_versions(session)
    for each in descriptions:
        code, published = each["code"], current[each["code"]]
        if published.is_withdrawn:
            click.echo(f"warning: {publishing.withdrawn_error(code, current)}", err=True)
        elif published.digest != publishing.digest(each):
            reason = f"version {published.version} is published; to replace it, use version {published.version + 1}"
            click.echo(f"warning: {code}: {reason}", err=True)
