"""Claims and retires the keys of forms, texts and files for commands that write them."""

from __future__ import annotations

import time
from collections.abc import Sequence
from datetime import timedelta
from typing import Final

import click

from chassis.config import settings
from chassis.crypto.key_ids import CLAIM_SECONDS, KeyKind, KeyRef, describe, describe_missing, variable_of
from chassis.db.database import Database
from chassis.keys import store
from chassis.keys.store import KnownKey
from chassis.util.poll_intervals import scaled
from cli.common.identity_context import note_change
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database
from gateway.files.settings import FileSettings
from gateway.files.store import FileStore
from services.cases.documents import files_key

LEASE: Final = timedelta(seconds=scaled(3 * CLAIM_SECONDS))
"""Every running process renews its claim within this time."""


def claim(database: Database, kind: KeyKind, held: Sequence[str]) -> None:
    """Record that the first of these key ids is in use. Fail if stored data needs a key that is not among them."""
    with database.transaction() as session:
        if missing := store.list_missing(session, kind, held):
            raise click.ClickException(describe_missing(kind, missing))
        if kind == "files":
            files_key.claim(session, held[0])
        else:
            store.claim(session, kind, held[0])


def open_file_store() -> FileStore:
    files, database = FileStore.of(settings.load(FileSettings)), cases_database()
    try:
        claim(database, "files", files.keys.ids)
    finally:
        database.dispose()
    return files


def list_known(database: Database, kind: KeyKind) -> dict[str, KnownKey]:
    with database.transaction() as session:
        return {key.ref.id: key for key in store.list_keys(session) if key.ref.kind == kind}


def require_idle(database: Database, key: KeyRef) -> None:
    """Fail if a process still encrypts with this key. A recent claim may be of one that has just ended."""
    idle_for = _find_idle_time(database, key)
    if idle_for < LEASE:
        wait_for_processes(idle_for)
        if _find_idle_time(database, key) < LEASE:
            raise _still_claimed(key)


def wait_for_processes(passed: timedelta) -> None:
    with Progress("waiting until every process has reported its key"):
        time.sleep(max(0, (LEASE - passed).total_seconds() + 0.1))


def retire(database: Database, key: KeyRef, began: float) -> None:
    """Retire a key whose data a run has re-encrypted since the monotonic time `began`."""
    known = list_known(database, key.kind).get(key.id)
    if known is None or known.used_for is None:
        return
    with database.transaction() as session:
        if not store.retire(session, key, timedelta(seconds=time.monotonic() - began)):
            raise _still_claimed(key)
        note_change(session, "key", key.id, "retired")
    click.echo(
        f"{describe([key])} is retired. Keep {variable_of(key.kind, is_other=True)} in the settings until nothing is"
        " left for this command to do. Then remove it, but keep a copy as long as any backup from before now"
    )


def _find_idle_time(database: Database, key: KeyRef) -> timedelta:
    known = list_known(database, key.kind).get(key.id)
    return LEASE if known is None or known.idle_for is None else known.idle_for


def _still_claimed(key: KeyRef) -> click.ClickException:
    return click.ClickException(
        f"a process still encrypts with {describe([key])}. Restart all with the new key, and run this again"
    )
