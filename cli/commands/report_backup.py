"""The command `onehall report-backup`, for backups that other tools make."""

from __future__ import annotations

from datetime import datetime

import click

from chassis.util import clock
from cli.common.dates import to_local_time
from cli.common.settings_and_databases import cases_database
from services.cases.diagnostics import backup_age


@click.command("report-backup")
@click.option(
    "--at",
    "moment",
    type=click.DateTime(["%Y-%m-%dT%H:%M:%S%z"]),
    callback=to_local_time,
    metavar="TIME",
    help="The time to which the backup restores, such as 2027-01-02T03:00:00+08:00. The default is now.",
)
def report_backup(moment: datetime | None) -> None:
    """Record that your own backup job has succeeded.

    Run it when both the databases and the files are copied. `onehall doctor` and the Platform page then show the
    backup's age, and an alert fires after 48 hours. OneHall's own backup commands report by themselves.
    """
    now = clock.now()
    moment = moment or now
    shown = moment.isoformat(timespec="seconds")
    if moment > now + clock.MAX_SKEW:
        raise click.BadParameter(f"{shown} is in the future: check the time and its offset", param_hint="--at")
    with cases_database().transaction() as session:
        session.exec_driver_sql(backup_age.RECORD, {"moment": moment})
    click.echo(f"The backup of {shown} is recorded.")
