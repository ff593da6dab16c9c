"""The command `onehall upgrade finish`. It turns on the features that the previous release cannot handle."""

from __future__ import annotations

import sys

import click

from chassis.db import feature_gates, job_scheduler
from chassis.diagnostics import process_status
from chassis.util import clock
from cli.commands.catalogue import document_links
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import database_of, has_rating_database
from cli.common.unfinished_upgrade import list_unfinished_services
from onehall.contracts.release import VERSION
from services.cases.catalogue import cache


@click.group()
def upgrade() -> None:
    """Finish an upgrade."""


@upgrade.command()
@click.option("--yes", is_flag=True, help="Do not ask at a terminal.")
def finish(yes: bool) -> None:
    """Turn on the features that the previous release cannot handle.

    All processes must run this release. Afterwards you cannot roll back any more, so wait until you trust it.
    """
    services = list_unfinished_services()
    if not has_rating_database():
        click.echo(
            "`rating` is left out, because ONEHALL_RATING_DATABASE_URL is not set."
            " Ratings and messages are encrypted only after this command has run with that setting.",
            err=True,
        )
    if not services:
        click.echo(f"nothing changed: the upgrade to {VERSION} is finished already")
        return
    _require_only_this_release()
    click.echo(f"All processes run {VERSION}. Once the upgrade is finished, you cannot roll back.")
    if not yes and sys.stdin.isatty():
        click.confirm("Finish it?", abort=True)
        # the question may have been open for a long time
        _require_only_this_release()
    for service in services:
        with database_of(service).transaction() as session:
            feature_gates.add(session, VERSION)
            job_scheduler.at(session, clock.now(), feature_gates.FINISHED, VERSION, {})
            note_change(session, "upgrade", service, f"to {VERSION} finished")
    click.echo(f"The upgrade to {VERSION} is finished. No restart is needed.")
    click.echo("`onehall doctor` says whether anything is left to do.")
    if "cases" in services:
        # shipped items with keys of this release have waited
        with database_of("cases").transaction() as session:
            cache.seed_shipped(session)
        # releases up to 0.6 have waived the ID card of whoever files also where it means other people's
        document_links.publish_links()


def _require_only_this_release() -> None:
    try:
        statuses = process_status.poll_all()
    except process_status.ProcessesNotFound:
        raise click.ClickException(
            "nothing changed: the processes cannot be found from here. Run this where `onehall doctor` shows them"
        ) from None
    if others := sorted({each.process for each in statuses if each.status and each.status.get("version") != VERSION}):
        raise click.ClickException(
            f"nothing changed: these processes do not run {VERSION}: {', '.join(others)}. Upgrade them, and try again"
        )
    # a frozen process of the previous release may wake up, and releases 0.1 and 0.2 report no status at all
    if silent := sorted(each.name for each in statuses if each.status is None):
        raise click.ClickException(
            f"nothing changed: these processes do not respond, so their release is unknown: {', '.join(silent)}."
            " Start or replace them (`onehall doctor` says how), and try again"
        )
