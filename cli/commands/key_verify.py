"""The command `onehall key verify`. It checks the operator's separate copy of the encryption keys."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final

import click

from chassis.crypto.key_ids import SERVICES, KeyKind, describe, find_configured, key_id, service_of
from chassis.db import feature_gates
from chassis.db.database import Database
from chassis.keys import store
from chassis.util.state_folder import state_folder
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import database_of, has_rating_database

MAX_BYTES: Final = 1024 * 1024
_DATA: Final[dict[KeyKind, str]] = {"cases": "forms", "files": "files"}
_KEY: Final = re.compile(rb"(?:sm4:)?[\w+/-]{43,}")


@click.command()
@click.argument("copy", type=click.Path(exists=True, dir_okay=False, allow_dash=True, path_type=Path))
def verify(copy: Path) -> None:
    """Check that your separate copy of the encryption keys is complete.

    COPY is a text file that has the keys, in any layout, or - for standard input. Fetch it from where you keep it for
    the day when this machine is gone: forms, free text and files cannot be read without these keys.

    An upgraded platform begins to encrypt them after this and `onehall upgrade finish`.
    """
    knows_all_keys = has_rating_database()
    databases = {"cases": database_of("cases")}
    if knows_all_keys:
        databases["rating"] = database_of("rating")
    copied = _read_ids(copy)
    known = []
    for database in databases.values():
        with database.transaction() as session:
            known += store.list_keys(session)
    wanted = store.select_to_keep(known) | find_configured(os.environ)
    if not wanted:
        raise click.ClickException("no key is known: run this with the platform's settings")
    if missing := [key for key in wanted if key.id not in copied]:
        raise click.ClickException(f"nothing changed: this copy lacks {describe(missing)}")
    for service, database in databases.items():
        keys = [key for key in wanted if service_of(key.kind) == service]
        with database.transaction() as session:
            store.save_verified(session, keys, for_texts=knows_all_keys)
            if service == "cases":
                note_change(session, "key", "copy", "verified")

    click.echo(f"This copy has all keys: {describe(wanted)}.")
    if waiting := _list_waiting(known):
        start = _describe_start([databases["cases"]], store.FORMS_RELEASE)
        click.echo(f"New {' and '.join(waiting)} are encrypted {start}.")
    if not knows_all_keys:
        click.echo(
            "`rating` may need a further key, which is not checked because ONEHALL_RATING_DATABASE_URL is not set."
            " The encryption of free text begins only after this command has run with that setting.",
            err=True,
        )
    elif _are_texts_waiting(known):
        click.echo(f"Free text is encrypted {_describe_start(databases.values(), store.TEXTS_RELEASE)}.")
    click.echo("`onehall doctor` says whether anything is left to do.")


def _describe_start(databases: Iterable[Database], release: str) -> str:
    for database in databases:
        with database.transaction() as session:
            if not feature_gates.is_finished(session, release):
                return "after `onehall upgrade finish`"
    return "from now on"


def _are_texts_waiting(known: Sequence[store.KnownKey]) -> bool:
    current = [store.find_current(known, service) for service in SERVICES]
    return any(key and not key.encrypts_texts for key in current)


def _list_waiting(known: Sequence[store.KnownKey]) -> list[str]:
    """Return the kinds of data whose processes have a key, but do not encrypt with it yet."""
    waiting = []
    for kind, data in _DATA.items():
        key = store.find_current(known, kind)
        if key and key.used_for is None:
            waiting.append(data)
    return waiting


def _read_ids(copy: Path) -> set[str]:
    if str(copy) != "-" and copy.resolve().is_relative_to(state_folder().resolve()):
        raise click.ClickException(f"{copy} would be lost with the platform's data: name a copy that is kept elsewhere")
    with click.open_file(copy, "rb") as file:
        content = file.read(MAX_BYTES + 1)
    if len(content) > MAX_BYTES:
        raise click.ClickException("this is no file of keys: it has more than 1 MB")
    return {key_id(key.decode()) for key in _KEY.findall(content)}
