"""What must hold before an upgrade. The checks change nothing, and work on any schema while the old release runs."""

from __future__ import annotations

import shutil
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from typing import Final

import click
import psycopg2

from chassis.config import settings
from chassis.crypto.key_ids import KeyRef
from chassis.db import postgres
from chassis.db.schema_check import read_schema
from chassis.domain.place_settings import PlaceSettings
from chassis.util.state_folder import state_folder
from cli.common.cases_context import CaseworkSettings
from cli.common.settings_and_databases import operator_settings
from cli.upgrade import key_checks
from cli.upgrade.status import Status, read_status
from gateway.files.settings import FileSettings
from gateway.settings import WechatChatSettings

_GB: Final = 1e9


def require_upgradable(urls: Mapping[str, str], free_bytes: int | None, key_copy: Path | None) -> set[KeyRef]:
    """Raise `ClickException` with what the operator must do first. `free_bytes` is the free space on the database
    server's disk, if the operator has given it: PostgreSQL does not tell it. Return the keys that `key_copy`
    verifies."""
    key_checks.require_usable()
    _require_settings()
    for service, url in urls.items():
        _require_database(service, url)
    verified = key_checks.require_right(urls, key_copy)
    # an upgrade that has begun has used a part of the space already
    if read_status(urls) is Status.DUE:
        _require_space(urls, free_bytes)
    return verified


def _require_settings() -> None:
    """Load what the conversions need, and what earlier releases started without. A wrong setting then shows while the
    old release still runs."""
    operator_settings()
    settings.load(CaseworkSettings)
    settings.load(PlaceSettings)
    settings.load(FileSettings)
    settings.load(WechatChatSettings)


def _require_database(service: str, url: str) -> None:
    variable = f"ONEHALL_{service.upper()}_DATABASE_URL"
    try:
        postgres.connect(url, "upgrade-check").close()
    except psycopg2.Error as error:
        cause = str(error).strip().partition("\n")[0]
        raise click.ClickException(f"nothing changed: the database in {variable} cannot be written: {cause}") from None
    schema = read_schema(service, url)
    if schema.is_empty:
        raise click.ClickException(
            f"nothing changed: the database in {variable} is empty. Check that setting. A new platform needs no upgrade"
        )
    if schema.is_newer:
        raise click.ClickException(f"nothing changed: {schema.describe_mismatch()}")


def _require_space(urls: Mapping[str, str], free_bytes: int | None) -> None:
    """A converted table holds its old and its new rows, and `VACUUM FULL` then writes it once more. Only some tables
    are converted, so the size of all databases is enough."""
    needed = sum(map(_measure_database, urls.values()))
    if free_bytes is None and operator_settings().environment == "local":
        # `onehall up` keeps a copy on the same disk
        needed *= 2
        free_bytes = shutil.disk_usage(state_folder()).free
    if free_bytes is None:
        click.echo(f"Make sure that {needed / _GB:.1f} GB are free on the database server's disk.")
    elif free_bytes < needed:
        raise click.ClickException(
            f"nothing changed: the upgrade needs {needed / _GB:.2f} GB on the database server's disk, but only"
            f" {free_bytes / _GB:.2f} GB are free. Free some space, and run this again"
        )


def _measure_database(url: str) -> int:
    with closing(psycopg2.connect(url, **postgres.TCP_TIMEOUTS)) as connection, connection.cursor() as cursor:
        cursor.execute("SELECT pg_database_size(current_database())")
        ((size,),) = cursor.fetchall()
    return int(size)
