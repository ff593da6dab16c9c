"""The command `onehall upgrade`. Its steps are in `cli.upgrade`."""

from __future__ import annotations

import click

from chassis.config import settings
from cli.upgrade.checks import require_upgradable
from cli.upgrade.steps import Status, read_status, run_upgrade
from onehall.contracts.release import VERSION


@click.command()
@click.option("--check", "only_checks", is_flag=True, help="Check settings, keys and disk space, and change nothing.")
@click.option("--status", "only_status", is_flag=True, help="Print `current`, `due`, or `begun` after a crash.")
def upgrade(only_checks: bool, only_status: bool) -> None:
    """Convert the stopped platform's databases to this release.

    Stop all processes and back up first. After a crash, run it again: it continues where it was.
    """
    settings.load_local_environment()
    if only_status:
        click.echo(read_status())
        return
    require_upgradable()
    if only_checks:
        click.echo(f"Nothing stands in the way of the upgrade to {VERSION}.")
    elif read_status() is Status.CURRENT:
        click.echo(f"nothing changed: the databases are those of {VERSION} already")
    else:
        run_upgrade()
        click.echo(f"The databases are upgraded to {VERSION}. Start the platform.")
