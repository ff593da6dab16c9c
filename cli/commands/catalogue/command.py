"""The commands `onehall catalogue publish`, `withdraw`, `restore` and `check`."""

from __future__ import annotations

import sys
from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import click

from chassis.db.database import Database
from cli.commands.catalogue import (
    open_and_close,
)
from cli.common import city_context
from cli.common.catalogue_messages import print_errors, refuse
from cli.common.i18n import current_language
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import cases_database
from cli.common.suggestions import Choice
from onehall.contracts.errors import ServiceUnavailable
from services.cases.catalogue import (
    backward_compatibility,
    cache,
    directory_checks,
    publishing,
    store,
    withdrawal,
    yaml_loader,
)
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.in_memory import LANGUAGES, WITHDRAWN, Catalogue, ServiceItem
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.source import bundle_updates
from services.cases.catalogue.source.file_validation import Report, check_files
from services.cases.catalogue.source.publishing import apply, plan_files
from services.cases.catalogue.validation.error_messages import item_error, localize
from services.cases.catalogue.validation.item_rules import as_if_open, errors_of
from services.cases.city.store import count_bookings_of
from services.cases.filing.drafts.commands import notify_of_withdrawal
from services.cases.item_editing.linking import commands as linking

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)
_LANGUAGE = click.option(
    "--language", type=Choice(LANGUAGES), default=current_language, help="Of the errors; by default that of LANG."
)


@click.command()
@click.argument("paths", nargs=-1, required=True, type=_FILE)
@_LANGUAGE
def publish(paths: tuple[Path, ...], language: str) -> None:
    """Publish service items from YAML files: short sources, or descriptions in the long form.

    They are checked together with all items that are already published. Every process uses them within a second.
    """
    database = cases_database()
    live = cache.published(database)
    report = _check_with_published(paths, live)
    if report.errors:
        refuse(report.describe(report.errors, language))
    try:
        plan = plan_files(database, report.files)
        _confirm_new_arrays(database, report, [each.description for each in plan.versions.values()], language)
        with database.transaction() as session:
            done = apply(session, plan, datetime.now(UTC))
            for code in done.codes:
                note_change(session, "item", code, "published from a file")
    except BrokenCatalogue as broken:
        refuse(report.describe(broken.errors, language))
    report.warnings += [item_error(code, "", "stays-withdrawn", code=code) for code in plan.skipped]
    report.warnings += _warnings_of_directory(each.description for each in plan.versions.values())
    _print_warnings(report, language)
    items = [ServiceItem(each.description) for each in plan.versions.values()]
    open_and_close.warn_of_missing_officers(items)
    open_and_close.warn_of_incomplete_offices([item for item in items if item.is_online])
    _warn_of_old_files(database, (each.content for each in report.files if not each.is_source))
    for code in plan.bundles:
        click.echo(f"{code}: the bundle follows the changed questions of its parts")
    click.echo(f"{done.new:,} new, {done.changed:,} changed, {done.unchanged:,} unchanged")


@click.command()
@click.argument("codes", nargs=-1)
@click.option("--successor", metavar="CODE", help="The item that people use instead.")
@click.option("--demo", is_flag=True, help="Withdraw all items that have come with a release.")
@click.option("--dry-run", is_flag=True, help="Only count the bookings that would be cancelled.")
def withdraw(codes: tuple[str, ...], successor: str | None, demo: bool, dry_run: bool) -> None:
    """Withdraw service items: nobody finds or files them any more.

    Their cases and certificates go on. Owners of drafts are notified, and the page of each item names its successor.
    No bulletin is published. `restore` publishes them again.
    """
    if not codes and not demo:
        raise click.UsageError("name the codes of the items, or use --demo")
    database, now = cases_database(), datetime.now(UTC)
    published = cache.published(database)
    lines = []
    try:
        with database.transaction() as session:
            selected = [*codes, *(store.list_still_shipped(session) if demo else ())]
            items = withdrawal.require_items(published, selected)
            bookings = count_bookings_of(session, [item.code for item in items])
            if dry_run:
                for item in items:
                    click.echo(f"{item.code}: bookings that would be cancelled: {bookings[item.code]:,}")
                return
            for before, after in withdrawal.withdraw(session, selected, successor, now):
                instead = after.description[WITHDRAWN].get("successor")
                what = "withdrawn" + (f", successor {instead}" if instead else "")
                note_change(session, "item", after.code, what)
                owners = 0 if before.is_withdrawn else notify_of_withdrawal(session, after.code, instead, now)
                lines.append(f"{after.code}: {what}" + (f"; owners of drafts notified: {owners:,}" if owners else ""))
                if bookings[after.code]:
                    lines[-1] += f"; bookings being cancelled, with a notification: {bookings[after.code]:,}"
    except BrokenCatalogue as broken:
        refuse(map(str, broken.errors), "withdrawn")
    click.echo(
        "\n".join(lines) or "nothing changed: " + ("withdrawn already" if codes else "no item of the demo is open")
    )


@click.command()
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
    items = list(map(cache.published(cases_database()).get, restored))
    open_and_close.warn_of_incomplete_offices([item for item in items if item.is_online])
    # a link may have been taken back while they were withdrawn
    print_errors(linking.publish_all(cases_database())["refused"].values())


@click.command()
@click.argument("paths", nargs=-1, type=_FILE)
@click.option("--shipped", is_flag=True, help="Check the items that come with this release, without a database.")
@_LANGUAGE
def check(paths: tuple[Path, ...], shipped: bool, language: str) -> None:
    """Check service items for errors, without saving anything.

    This checks all published items, together with the items in YAML files if you name some. Publishing makes the same
    checks: texts that are not translated, steps that nobody reaches or that never end, circular proofs (to get a
    document, you need the document itself) and strange proofs (nobody issues the document, or the platform already has
    it). The exit code is 2 if there is an error. A department or a region that the directory lacks is a warning.

    Files need no running platform: without one, they are checked together with the shipped items.
    """
    live = None if shipped else _published_if_reachable(language) if paths else cache.published(cases_database())
    published = [item.description for item in (live or yaml_loader.shipped()).all()]
    report = _check_with_published(paths, live) if live else check_files(paths, published)
    codes, valid_parts = {code for file in report.files for code in file.items}, set[bytes]()
    others = [each for each in published if each["code"] not in codes and WITHDRAWN not in each]
    report.errors += [error for each in others for error in errors_of(as_if_open(each), valid_parts)]
    if live and not report.errors:
        # an import names what the directory lacks once for the whole list
        written = (each for each in others if each["online"] and "generated" not in each)
        report.warnings += _warnings_of_directory(report.descriptions or written)
        with cases_database().transaction() as session:
            report.warnings += bundle_updates.list_missed_changes(session)
            report.warnings += backward_compatibility.array_warnings(session, report.descriptions, datetime.now(UTC))
    _print_warnings(report, language)
    if errors := report.describe(report.errors, language):
        print_errors(errors)
        raise click.ClickException(f"{len(errors):,} faults")
    click.echo(f"{len(codes) + len(others):,} items, no faults")


def _check_with_published(paths: Iterable[Path], live: Catalogue) -> Report:
    with cases_database().transaction() as session:
        bundles = store.load_sources(session, [item.code for item in live.all() if item.is_joint and item.is_online])
        links = link_store.load(session, (item.code for item in live.all()))
    return check_files(paths, [item.description for item in live.all()], bundles, links)


def _published_if_reachable(language: str) -> Catalogue | None:
    try:
        return cache.published(cases_database())
    # missing settings end the process
    except SystemExit, ServiceUnavailable:
        click.echo(f"warning: {localize('no-platform')[language]}", err=True)
        return None


def _confirm_new_arrays(database: Database, report: Report, descriptions: list[dict[str, Any]], language: str) -> None:
    """Warn while the other systems can still be asked. A script is not stopped."""
    with database.transaction() as session:
        warnings = backward_compatibility.array_warnings(session, descriptions, datetime.now(UTC))
    print_errors(f"warning: {each}" for each in report.describe(warnings, language))
    if warnings and sys.stdin.isatty():
        click.confirm("Publish now?", abort=True)


def _warnings_of_directory(descriptions: Iterable[dict[str, Any]]) -> Iterable[ItemError]:
    directory, is_declared = city_context.read_directory(None)
    return directory_checks.warnings_of(descriptions, directory) if is_declared else ()


def _print_warnings(report: Report, language: str) -> None:
    print_errors(f"warning: {each}" for each in report.describe(report.warnings, language))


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
