"""The part of `onehall key reseal` that moves stored files to the current key. Their names are its checkpoint."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Final

import click
import psycopg2
from sqlalchemy import text

from chassis.crypto.key_ids import KeyRef
from chassis.db.database import Database
from chassis.keys import store as keys
from cli.common import key_claims
from cli.common.backup_lock import BackupLock, open_lock
from cli.common.progress import Progress
from cli.common.settings_and_databases import database_of
from gateway.files.encryption import ObjectDamaged, StoredObject
from gateway.files.reencryption import reencrypt
from gateway.files.store import STORE_ERRORS, FileStore

_MAX_NAMED: Final = 20
_SAVE_EVERY: Final = 100

_PUBLIC: Final = {
    "cases": "SELECT coalesce(copy_of, id)::text FROM blank_forms",
    "notify": "SELECT id::text FROM bulletin_files",
}
_SAMPLE: Final = {
    "cases": """
        (SELECT id::text FROM attachments WHERE status = 'clean' LIMIT 20)
        UNION ALL (SELECT id::text FROM result_seals WHERE sha256 IS NOT NULL LIMIT 20)
        UNION ALL (SELECT id::text FROM proof_seals WHERE sha256 IS NOT NULL LIMIT 20)
    """,
    "rating": "SELECT id::text FROM pictures WHERE part IS NOT NULL AND NOT is_unwanted LIMIT 20",
}


def begin(database: Database, held: Sequence[str]) -> str | None:
    """Check the keys. Return why files stay as they are, or None if they can be re-encrypted."""
    known = key_claims.list_known(database, "files")
    current = known.get(held[0])
    is_claimed = current is not None and current.idle_for is not None
    if not is_claimed and not any(key.is_needed for key in known.values()):
        # the gateway could not read what only this command has the key for
        reason = "the gateway has not started with this ONEHALL_FILES_KEY"
        click.echo(f"files are left as they are: {reason}")
        return reason
    key_claims.claim(database, "files", held)
    return None


def reseal(database: Database, began: float) -> None:
    """Raise `ClickException` unless nothing needs the previous key afterwards."""
    try:
        store = key_claims.open_file_store()
        with open_lock(database.url) as lock:
            _Run(database, store, lock).finish()
            # a running backup may still have objects of the previous key, and must name it
            with lock.held():
                for previous in store.keys.ids[1:]:
                    key_claims.retire(database, KeyRef("files", previous), began)
    except (*STORE_ERRORS, psycopg2.Error) as error:
        part = "database of cases" if isinstance(error, psycopg2.Error) else "store for files (ONEHALL_FILES_URL)"
        raise click.ClickException(
            f"the {part} has failed ({type(error).__name__}). Keep all keys, and run this again"
        ) from error


class _Run:
    def __init__(self, database: Database, store: FileStore, lock: BackupLock) -> None:
        self._database = database
        self._store = store
        self._lock = lock
        self._lost = {id_ for id_, key in key_claims.list_known(database, "files").items() if key.is_lost}

    def finish(self) -> None:
        self._require_right_store()
        self._store.remove_abandoned()
        done = 0
        with Progress("counting files") as progress:
            total, named = self._count()
            for stored in self._list_pending() if total else ():
                progress.text = f"{done} of {total} files are encrypted. This pauses during a backup"
                if self._convert(stored):
                    done += 1
                    if done % _SAVE_EVERY == 0:
                        self._save_left(max(1, total - done))
            left, named = self._count() if total else (0, named)
        click.echo(f"{done} stored files were encrypted again")
        if left:
            raise click.ClickException(
                f"{left} stored files are damaged, have a key that is not set (its id ends their name), or have just"
                f" arrived: {', '.join(named)}. Keep all keys, and run this again (docs/operate/run/keys.md)"
            )

    def _convert(self, stored: StoredObject) -> bool:
        if stored.key_id not in (None, *self._store.keys.ids):
            return False
        with self._lock.held():
            try:
                return reencrypt(self._store, stored, self._lock.require_held)
            except ObjectDamaged:
                return False

    def _count(self) -> tuple[int, list[str]]:
        """Save and return how many objects are left, with the names of the first."""
        count, named = 0, []
        for count, stored in enumerate(self._list_pending(), start=1):
            if count <= _MAX_NAMED:
                named.append(stored.name)
        # a disk that was unmounted meanwhile has nothing left, either
        self._require_right_store()
        self._save_left(count)
        return count, named

    def _list_pending(self) -> Iterator[StoredObject]:
        public = _select_ids(_PUBLIC)
        return (stored for stored in self._store.list_objects() if self._is_pending(stored, public))

    def _is_pending(self, stored: StoredObject, public: Collection[str]) -> bool:
        current, *previous = self._store.keys.ids
        if stored.key_id is None:
            return stored.file_id not in public
        if stored.key_id in previous:
            return True
        if stored.key_id == current or stored.key_id in self._lost:
            return False
        # a restore puts objects beside those of a later key, which nothing needs then
        return self._store.size_of(stored._replace(key_id=current)) is None

    def _require_right_store(self) -> None:
        sample = _select_ids(_SAMPLE)
        if sample and not any(map(self._store.has_file, sample)):
            raise click.ClickException(
                "the store for files is empty, or not that of this platform. Keep all keys, check ONEHALL_FILES_URL and"
                " its mount, and run this again"
            )

    def _save_left(self, count: int) -> None:
        with self._database.transaction() as session:
            keys.save_files_left(session, self._store.keys.ids[0], count)


def _select_ids(statements: dict[str, str]) -> set[str]:
    ids: set[str] = set()
    for service, statement in statements.items():
        database = database_of(service)
        with database.transaction() as session:
            ids.update(session.execute(text(statement)).scalars())
        database.dispose()
    return ids
