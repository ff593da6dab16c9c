"""The table of encryption keys, in `cases` and in `rating`. It has their ids, and never a key.

Each process records the id of its key before it writes. This tells a starting process which keys it lacks, a backup
which keys it depends on, and `onehall key reseal` whether any process still writes with the previous key.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict, dataclass
from datetime import timedelta
from typing import Final

from sqlalchemy import text

from chassis.crypto.key_ids import KINDS, SERVICES, KeyKind, KeyRef
from chassis.db import feature_gates
from chassis.db.database import Session
from onehall.contracts.release import release_of

FORMS_RELEASE: Final = "0.8.0"
TEXTS_RELEASE: Final = "0.9.0"
"""The releases that began to encrypt forms and files, and free text."""

_READ_GATE: Final = text("""
    SELECT (SELECT min(version) FROM first_release) AS first_release,
        bool_or(used_since IS NOT NULL OR (id = :id AND verified_at IS NOT NULL)) AS allows_forms,
        bool_or(encrypts_texts OR (id = :id AND is_verified_for_texts)) AS allows_texts
    FROM encryption_keys WHERE kind = :kind
""")
_CLAIM: Final = text("""
    INSERT INTO encryption_keys AS known (kind, id, used_since, claimed_at, encrypts_texts)
    VALUES (:kind, :id, CASE WHEN :encrypts THEN now() END, now(), :encrypts_texts)
    ON CONFLICT (kind, id) DO UPDATE
    SET used_since = coalesce(known.used_since, excluded.used_since), claimed_at = now(), lost_at = NULL,
        encrypts_texts = known.encrypts_texts OR excluded.encrypts_texts
""")
_LIST: Final = text("""
    SELECT kind, id, now() - used_since, now() - claimed_at, verified_at IS NOT NULL, lost_at IS NOT NULL, files_left,
        is_verified_for_texts, encrypts_texts
    FROM encryption_keys ORDER BY claimed_at DESC NULLS LAST, kind, id
""")
_VERIFY: Final = text("""
    INSERT INTO encryption_keys AS known (kind, id, verified_at, is_verified_for_texts)
    VALUES (:kind, :id, now(), :for_texts)
    ON CONFLICT (kind, id) DO UPDATE
    SET verified_at = now(), is_verified_for_texts = known.is_verified_for_texts OR :for_texts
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
    is_verified_for_texts: bool
    """Whether the copy was also checked against the database of `rating`, which release 0.8 never did."""
    encrypts_texts: bool

    @property
    def is_needed(self) -> bool:
        return self.used_for is not None and not self.is_lost

    @property
    def waits_for_copy(self) -> bool:
        """Whether something stays plain until `onehall key verify` has run."""
        if self.ref.kind in SERVICES:
            return not (self.encrypts_texts or self.is_verified_for_texts)
        return self.used_for is None and not self.is_verified


@dataclass(frozen=True, slots=True)
class Claim:
    encrypts: bool = False
    """Whether the key is in use: for forms, for files, or in `rating` for free text."""
    encrypts_texts: bool = False


def claim(session: Session, kind: KeyKind, key_id: str) -> Claim:
    """Return what the caller may encrypt with this key, which is then recorded as in use. Commit before writing.

    A platform encrypts at once what its first release could encrypt. The rest begins when the upgrade is finished, and
    a separate copy of the keys is verified. A later key does not wait, so that a rotation never brings plaintext back.
    """
    key = {"kind": kind, "id": key_id}
    gate = session.execute(_READ_GATE, key).one()
    if kind in SERVICES and _has_begun(session, TEXTS_RELEASE, gate.first_release, gate.allows_texts):
        granted = Claim(encrypts=True, encrypts_texts=True)
    elif kind == "rating":
        # it has nothing but free text
        granted = Claim()
    else:
        granted = Claim(encrypts=_has_begun(session, FORMS_RELEASE, gate.first_release, gate.allows_forms))
    session.execute(_CLAIM, key | asdict(granted))
    return granted


def _has_begun(session: Session, release: str, first_release: str | None, is_verified_or_used: bool | None) -> bool:
    """Return whether the encryption that this release has brought is on."""
    is_new_platform = first_release is not None and release_of(first_release) >= release_of(release)
    if not (is_new_platform or is_verified_or_used):
        return False
    return feature_gates.is_finished(session, release)


def may_encrypt_texts(session: Session, key: KnownKey) -> bool:
    """Also true in the seconds between the operator's last command and the service's next claim."""
    return not key.waits_for_copy and feature_gates.is_finished(session, TEXTS_RELEASE)


def list_keys(session: Session) -> list[KnownKey]:
    """The key that was claimed last comes first."""
    return [KnownKey(KeyRef(kind, id_), *rest) for kind, id_, *rest in session.execute(_LIST)]


def list_missing(session: Session, kind: KeyKind, held: Collection[str]) -> list[str]:
    needed = (key.ref.id for key in list_keys(session) if key.ref.kind == kind and key.is_needed)
    return sorted(id_ for id_ in needed if id_ not in held)


def find_current(known: Sequence[KnownKey], kind: KeyKind) -> KnownKey | None:
    return next((key for key in known if key.ref.kind == kind and key.idle_for is not None and not key.is_lost), None)


def select_to_keep(known: Sequence[KnownKey]) -> set[KeyRef]:
    """Return the keys that stored data needs, or will need once encryption begins."""
    current = [find_current(known, kind) for kind in KINDS]
    return {key.ref for key in known if key.is_needed or key in current}


def save_verified(session: Session, keys: Iterable[KeyRef], *, for_texts: bool) -> None:
    for key in sorted(keys):
        session.execute(_VERIFY, key._asdict() | {"for_texts": for_texts})


def retire(session: Session, key: KeyRef, idle_for: timedelta) -> bool:
    """Record that nothing needs this key any more. Return False if a process has claimed it within this time."""
    return bool(session.execute(_RETIRE, key._asdict() | {"idle_for": idle_for}).rowcount)


def declare_lost(session: Session, ids: Sequence[str]) -> None:
    session.execute(_DECLARE_LOST, {"ids": list(ids)})


def save_files_left(session: Session, key_id: str, count: int) -> None:
    session.execute(_SAVE_LEFT, {"id": key_id, "count": count})
