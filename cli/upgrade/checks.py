"""What must hold before an upgrade. The checks change nothing, and work on any schema while the old release runs."""

from __future__ import annotations

import click

from chassis.config.settings import database_url
from chassis.db.schema_check import read_schema
from onehall.contracts.release import VERSION
from onehall.contracts.topology import SERVICES


def require_upgradable() -> None:
    """Raise `ClickException` with what the operator must do first."""
    _require_no_later_release()


def _require_no_later_release() -> None:
    for service in SERVICES:
        if read_schema(service, database_url(service)).is_newer:
            raise click.ClickException(
                f"nothing changed: the database of {service} belongs to a later release than {VERSION}."
                " Install that release, or restore the backup from before its upgrade"
            )
