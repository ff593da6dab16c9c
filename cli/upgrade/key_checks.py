"""Checks the encryption keys before an upgrade writes anything: with a wrong key it would encrypt all data unreadably.

The checks work on the schema of every release. Where a database records no key ids, they decrypt stored values.
"""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Final

import click
from sqlalchemy import select, text

from chassis.config import settings
from chassis.crypto import key_ids
from chassis.crypto.encryption import DataCipher, DecryptionError, InvalidEncryptionKey
from chassis.crypto.key_ids import KINDS, SERVICES, KeyKind, KeyRef, variable_of
from chassis.db.database import Database, Session
from chassis.db.key_rotation import EncryptedColumn
from chassis.keys import store
from chassis.keys.settings import LostKeySettings
from chassis.keys.store import KnownKey
from cli.common import key_copies
from cli.common.settings_and_databases import operator_settings
from cli.upgrade.status import Status, read_status
from services.cases.encrypted_columns import OF_CASES_KEY, OF_WEBHOOK_KEY
from services.identity.core.encryption import Cipher as IdentityCipher
from services.identity.encrypted_columns import ENCRYPTED_COLUMNS

_SAMPLE_SIZE: Final = 20
_SAMPLED: Final[Sequence[tuple[KeyKind, str, Sequence[EncryptedColumn]]]] = (
    ("cookie", "identity", ENCRYPTED_COLUMNS),
    ("cases", "cases", OF_CASES_KEY),
    ("webhook", "cases", OF_WEBHOOK_KEY),
)
"""The keys that were used before their ids were recorded, with the service and the columns that depend on each."""

_LIST_COLUMNS: Final = text(
    "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(:table) AND NOT attisdropped"
)


def require_right(urls: Mapping[str, str], copy: Path | None) -> set[KeyRef]:
    """Raise `ClickException` if a key is wrong, or has no copy. Return the keys that `copy` verifies."""
    lost = _list_lost()
    known = _list_known(urls)
    _require_recorded(known, lost)
    for kind, service, columns in _SAMPLED:
        if not any(key.ref.kind == kind and key.used_for is not None for key in known):
            _require_decrypting(kind, urls[service], columns, lost)
    # these include all keys that the data needs, or the checks above would have failed
    configured = key_ids.find_configured(os.environ)
    if copy:
        key_copies.require_in_copy(configured, copy)
        return configured
    # `onehall up` asks nothing, and says where the keys of a local platform are
    if operator_settings().environment != "local" and read_status(urls) is not Status.CURRENT:
        _require_verified(configured, known)
    return set()


def record_keys(databases: Mapping[str, Database], verified: set[KeyRef]) -> None:
    """Save which keys are lost, verified and in use, before any conversion. A second run then needs the same keys."""
    for service in SERVICES:
        with databases[service].transaction() as session:
            store.declare_lost(session, _list_lost())
            store.claim(session, service, key_ids.key_id(os.environ[variable_of(service)]))
    if verified:
        key_copies.save_verified(verified)


def _list_lost() -> list[str]:
    return settings.load(LostKeySettings).lost_keys.split(",")


def require_usable() -> None:
    """Raise `ClickException` if a key is not set, or is malformed."""
    if missing := [variable_of(kind) for kind in KINDS if not os.environ.get(variable_of(kind))]:
        raise click.ClickException(
            f"nothing changed: set {' and '.join(missing)}. Take a key from your copy if the platform has used it, and"
            " generate it otherwise (docs/operate/run/keys.md)"
        )
    for kind in KINDS:
        try:
            _make_cipher(kind, "check")
        except InvalidEncryptionKey as error:
            raise click.ClickException(
                f"nothing changed: {variable_of(kind)} or {variable_of(kind, is_other=True)} cannot be used: {error}"
            ) from None


def _make_cipher(kind: KeyKind, purpose: str) -> DataCipher:
    key, other_key = key_ids.require_keys(os.environ, kind)
    if kind == "cookie":
        return IdentityCipher(key, purpose, other_key)
    return DataCipher(key, purpose, other_key)


def _list_known(urls: Mapping[str, str]) -> list[KnownKey]:
    known = []
    for service in SERVICES:
        with _connect(urls[service]) as session:
            if _list_columns(session, "encryption_keys"):
                known += store.list_keys(session)
    return known


@contextmanager
def _connect(url: str) -> Iterator[Session]:
    database = Database(url, pool_size=1)
    try:
        with database.transaction() as session:
            yield session
    finally:
        database.dispose()


def _list_columns(session: Session, table: str) -> set[str]:
    return set(session.execute(_LIST_COLUMNS, {"table": table}).scalars())


def _require_recorded(known: Sequence[KnownKey], lost: Sequence[str]) -> None:
    held = key_ids.find_convertible(os.environ)
    for key in known:
        if key.is_needed and key.ref not in held and key.ref.id not in lost:
            raise _describe_wrong(key.ref.kind, f"stored data needs the key {key.ref.id}", key.ref.id)


def _require_decrypting(kind: KeyKind, url: str, columns: Sequence[EncryptedColumn], lost: Sequence[str]) -> None:
    """One value is enough, because others may be damaged, or have a key that was lost long ago."""
    with _connect(url) as session:
        outcomes = set(_try_samples(session, kind, columns))
    # nobody knows the id of that key, so a stand-in lets the operator declare it lost like any other
    stand_in = key_ids.key_id(f"unrecorded {kind}")
    if outcomes == {False} and stand_in not in lost:
        raise _describe_wrong(kind, "stored data was encrypted with another key", stand_in)


def _try_samples(session: Session, kind: KeyKind, columns: Sequence[EncryptedColumn]) -> Iterator[bool]:
    for encrypted in columns:
        selected = [*encrypted.key_columns, encrypted.table.c[encrypted.column]]
        if not {column.name for column in selected} <= _list_columns(session, encrypted.table.name):
            continue
        cipher = _make_cipher(kind, encrypted.purpose)
        # a limited number of rows, because a search for the few that have a value could scan a large table
        for *key, value in session.execute(select(*selected).limit(_SAMPLE_SIZE)):
            if value is not None:
                yield _can_decrypt(cipher, bytes(value), encrypted.associated_data_of(tuple(key)))


def _can_decrypt(cipher: DataCipher, ciphertext: bytes, associated_data: bytes | None) -> bool:
    try:
        cipher.decrypt(ciphertext, associated_data)
    except DecryptionError:
        return False
    return True


def _describe_wrong(kind: KeyKind, problem: str, lost_id: str) -> click.ClickException:
    return click.ClickException(
        f"nothing changed: {variable_of(kind)} is wrong: {problem}. Set the right one from your copy of the keys."
        f" Only if it is lost for good, add {lost_id} to ONEHALL_LOST_KEYS (docs/operate/run/keys.md)"
    )


def _require_verified(configured: set[KeyRef], known: Sequence[KnownKey]) -> None:
    if unverified := configured - {key.ref for key in known if key.is_verified}:
        raise click.ClickException(
            f"nothing changed: these keys have no verified separate copy: {key_ids.describe(unverified)}. Without them"
            " nobody could read the data any more. Name your copy with --keys (docs/operate/run/keys.md)"
        )
