"""Checks and records the operator's separate copy of the encryption keys."""

from __future__ import annotations

import re
from collections.abc import Collection
from pathlib import Path
from typing import Final

import click

from chassis.crypto.key_ids import SERVICES, KeyRef, describe, key_id, service_of
from chassis.keys import store
from chassis.util.state_folder import state_folder
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import database_of

MAX_BYTES: Final = 1024 * 1024
_KEY: Final = re.compile(rb"(?:sm4:)?[\w+/-]{43,}")


def require_in_copy(wanted: Collection[KeyRef], copy: Path) -> None:
    copied = _read_ids(copy)
    if missing := [key for key in wanted if key.id not in copied]:
        raise click.ClickException(f"nothing changed: this copy lacks {describe(missing)}")


def save_verified(keys: Collection[KeyRef]) -> None:
    for service in SERVICES:
        database = database_of(service)
        with database.transaction() as session:
            store.save_verified(session, [key for key in keys if service_of(key.kind) == service])
            if service == "cases":
                note_change(session, "key", "copy", "verified")
        database.dispose()


def _read_ids(copy: Path) -> set[str]:
    if str(copy) != "-" and copy.resolve().is_relative_to(state_folder().resolve()):
        raise click.ClickException(f"{copy} would be lost with the platform's data: name a copy that is kept elsewhere")
    with click.open_file(copy, "rb") as file:
        content = file.read(MAX_BYTES + 1)
    if len(content) > MAX_BYTES:
        raise click.ClickException("this is no file of keys: it has more than 1 MB")
    return {key_id(key.decode()) for key in _KEY.findall(content)}
