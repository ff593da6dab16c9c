"""The command `onehall upgrade`."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

import click
import psycopg2
import sqlalchemy.exc

from chassis.config import settings
from chassis.crypto.key_ids import KeyRef
from cli.upgrade.exclusive_access import exclusive_access
from cli.upgrade.status import Status, read_status
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.release import VERSION
from onehall.contracts.topology import SERVICES


@click.command()
@click.option("--check", "only_checks", is_flag=True, help="Check settings, keys and disk space, and change nothing.")
@click.option("--status", "only_status", is_flag=True, help="Print `current`, `due`, or `begun` after a crash.")
@click.option("--free-bytes", type=click.IntRange(0), help="The free space on the database server's disk.")
@click.option(
    "--keys",
    "key_copy",
    metavar="COPY",
    type=click.Path(exists=True, dir_okay=False, allow_dash=True, path_type=Path),
    help="Your separate copy of the keys, as for `onehall key verify`. It is needed if a key is new or unverified.",
)
def upgrade(only_checks: bool, only_status: bool, free_bytes: int | None, key_copy: Path | None) -> None:
    """Convert the stopped platform's databases to this release.

    Stop all processes and back up first. After a crash, run it again: it continues where it was.
    """
    settings.load_local_environment()
    urls = {service: settings.database_url(service) for service in SERVICES}
    try:
        if only_status:
            click.echo(read_status(urls))
            return
        # imported here, because it loads all services, which `--status` does not need
        from cli.upgrade.checks import require_upgradable

        verified = require_upgradable(urls, free_bytes, key_copy)
        if only_checks:
            click.echo(f"Nothing stands in the way of the upgrade to {VERSION}.")
        else:
            _upgrade(urls, verified)
    except (psycopg2.OperationalError, sqlalchemy.exc.OperationalError) as error:
        raise ServiceUnavailable("database") from error


def _upgrade(urls: Mapping[str, str], verified: set[KeyRef]) -> None:
    from cli.upgrade.steps import run_upgrade

    if read_status(urls) is Status.CURRENT:
        click.echo(f"nothing changed: the databases are those of {VERSION} already")
        return
    with exclusive_access(urls):
        run_upgrade(urls, verified)
    click.echo(f"The databases are upgraded to {VERSION}.")
