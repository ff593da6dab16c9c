"""The table of encryption keys, in `cases` and in `rating`. It has their ids, and never a key.

Each process records the id of its key before it writes. This tells a starting process which keys it lacks, a backup
which keys it depends on, and `onehall key reseal` whether any process still writes with the previous key.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from sqlalchemy import text

from chassis.crypto.key_ids import KINDS, KeyKind, KeyRef
from chassis.db.database import Session

_CLAIM: Final = text("""
    INSERT INTO encryption_keys AS known (kind, id, used_since, claimed_at) VALUES (:kind, :id, now(), now())
    ON CONFLICT (kind, id) DO UPDATE
    SET used_since = coalesce(known.used_since, now()), claimed_at = now(), lost_at = NULL
""")
_LIST: Final = text("""
    SELECT kind, id, now() - used_since, now() - claimed_at, verified_at IS NOT NULL, lost_at IS NOT NULL, files_left
    FROM encryption_keys ORDER BY claimed_at DESC NULLS LAST, kind, id
""")
_VERIFY: Final = text("""
    INSERT INTO encryption_keys (kind, id, verified_at) VALUES (:kind, :id, now())
    ON CONFLICT (kind, id) DO UPDATE SET verified_at = now()
""")
_RETIRE: Final = text("""
    UPDATE encryption_keys SET used_since = NULL, claimed_at = NULL, lost_at = NULL, files_left = NULL
    WHERE kind = :kind AND id = :id AND claimed_at < now() - :idle_for
""")
_DECLARE_LOST: Final = text("UPDATE encryption_keys SET lost_at = now() WHERE id = ANY (:ids) AND lost_at IS NULL")
_SAVE_LEFT: Final = text("UPDATE encryption_keys SET files_left = :count WHERE kind = 'files' AND id = :id")


@dataclass(frozen=True, slots=True)
class KnownKey:
    ref: KeyRef
    used_for: timedelta | None
    """For how long stored data has depended on it. None before its first use, and once it is retired."""
    idle_for: timedelta | None
    """How long ago a process last had it as its current key."""
    is_verified: bool
    is_lost: bool
    files_left: int | None
    """About how many files are not encrypted with this key yet."""

    @property
    def is_needed(self) -> bool:
        return self.used_for is not None and not self.is_lost


def claim(session: Session, kind: KeyKind, key_id: str) -> None:
    """Record that this key is in use. Commit before writing with it."""
    session.execute(_CLAIM, {"kind": kind, "id": key_id})


def list_keys(session: Session) -> list[KnownKey]:
    """The key that was claimed last comes first."""
    return [KnownKey(KeyRef(kind, id_), *rest) for kind, id_, *rest in session.execute(_LIST)]


def list_missing(session: Session, kind: KeyKind, held: Collection[str]) -> list[str]:
    needed = (key.ref.id for key in list_keys(session) if key.ref.kind == kind and key.is_needed)
    return sorted(id_ for id_ in needed if id_ not in held)


def find_current(known: Sequence[KnownKey], kind: KeyKind) -> KnownKey | None:
    return next((key for key in known if key.ref.kind == kind and key.idle_for is not None and not key.is_lost), None)


def select_to_keep(known: Sequence[KnownKey]) -> set[KeyRef]:
    """Return the keys that stored data needs, and the current ones."""
    current = [find_current(known, kind) for kind in KINDS]
    return {key.ref for key in known if key.is_needed or key in current}


def save_verified(session: Session, keys: Iterable[KeyRef]) -> None:
    for key in sorted(keys):
        session.execute(_VERIFY, key._asdict())


def retire(session: Session, key: KeyRef, idle_for: timedelta) -> bool:
    """Record that nothing needs this key any more. Return False if a process has claimed it within this time."""
    return bool(session.execute(_RETIRE, key._asdict() | {"idle_for": idle_for}).rowcount)


def declare_lost(session: Session, ids: Sequence[str]) -> None:
    session.execute(_DECLARE_LOST, {"ids": list(ids)})


def save_files_left(session: Session, key_id: str, count: int) -> None:
    session.execute(_SAVE_LEFT, {"id": key_id, "count": count})
