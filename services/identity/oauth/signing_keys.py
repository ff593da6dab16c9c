"""Generation, loading and rotation of the keys with which the provider signs tokens (JWKS). Each key is published
before it signs anything, and stays published until everything that it has signed has expired.

A key is made when it is first needed. Its private part is stored encrypted in the database. Most tokens are signed with
ES256 (RFC 7518, section 3.4), which is ten times faster than RS256. RS256 is only used for ID tokens of clients that
ask for it.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, fields
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from joserfc.jwk import ECKey, RSAKey
from sqlalchemy import delete, func, insert, select
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.authentication.sessions.domain import SESSION_ABSOLUTE
from services.identity.core import tables
from services.identity.core.clients.domain import SIGNING_ALGORITHMS
from services.identity.core.encryption import Cipher, DecryptionError

ALGORITHM = "ES256"
"""The algorithm that signs access tokens, and everything else for which no other one is chosen."""

PUBLISHED_BEFORE = timedelta(minutes=15)
"""How long a new key is published before it signs. This is longer than the five minutes for which the gateway and
caches keep the list of keys."""

PUBLISHED_AFTER = SESSION_ABSOLUTE
"""How long a key stays published after it has signed for the last time. An ID token can be used for a sign-out as long
as its session lives, and no other token is used longer than that."""

HINT_RETENTION = timedelta(days=400)
"""How long the public part of a key is kept after that, for ID tokens that clients send back to say whom they mean. A
client may have kept such a token since the last visit."""

CACHE_TTL_SECONDS = 1.0
"""For how many seconds a process caches the keys that it has read, before it reads them again. A revoked key may still
sign for this time."""

_LOCK = 7_251_001
"""The number of the advisory lock in PostgreSQL that a process needs to make keys. Without it, two replicas that start
at the same time would make two keys of each kind."""

PrivateKey = ECKey | RSAKey


@dataclass(frozen=True, slots=True)
class SigningKeys:
    """The keys of the provider. `signing` has the key for each algorithm that signs now. `public` are the published
    keys, with which everybody can check signatures."""

    signing: Mapping[str, PrivateKey]
    public: tuple[dict[str, Any], ...]

    def verifying(self, kid: str) -> ECKey | None:
        """Return the published key with this id, which checks the signature of an access token. Return None if there is
        none."""
        known = (key for key in self.public if key["kid"] == kid and key["alg"] == ALGORITHM)
        return next((ECKey.import_key(dict(key)) for key in known), None)


@dataclass(frozen=True, slots=True)
class StoredKey:
    """A signing key as the database has it. It signs from `current_from` on, until a newer key takes over."""

    kid: str
    alg: str
    public_jwk: dict[str, Any]
    private_key: bytes
    created_at: datetime
    current_from: datetime


_NEWEST_FIRST = select(*(tables.signing_keys.c[field.name] for field in fields(StoredKey))).order_by(
    tables.signing_keys.c.current_from.desc(), tables.signing_keys.c.alg, tables.signing_keys.c.kid
)


class KeyRing:
    """Caches the signing keys in memory, because a process needs them for every request."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._keys: SigningKeys | None = None
        self._read_at = float("-inf")

    def load(self, session: Session, cipher: Cipher, now: datetime) -> SigningKeys:
        """Return the signing keys, as `load_keys` does, but read them from the database at most once a second."""
        if self._keys is not None and self._clock() - self._read_at < CACHE_TTL_SECONDS:
            return self._keys
        read_at = self._clock()
        found = _find_keys(session, cipher, now)
        if found is None:
            # do not cache keys that were just made, because this transaction may still fail
            return load_keys(session, cipher, now)
        self._keys, self._read_at = found, read_at
        return found


def load_keys(session: Session, cipher: Cipher, now: datetime) -> SigningKeys:
    """Return the provider's keys. For each algorithm, the newest key signs that can be decrypted and whose time has
    begun. If there is none, a new key is made that signs at once."""
    found = _find_keys(session, cipher, now)
    if found is not None:
        return found
    _lock(session)
    signing = _signing(list_keys(session), cipher, now)
    for alg in SIGNING_ALGORITHMS:
        if alg not in signing:
            _add_key(session, cipher, alg, now, current_from=now)
    made = _find_keys(session, cipher, now)
    assert made is not None  # noqa: S101  they were made some lines above
    return made


def _find_keys(session: Session, cipher: Cipher, now: datetime) -> SigningKeys | None:
    """Return the provider's keys from the database. Return None if there is an algorithm without a key that can be
    decrypted."""
    stored = list_keys(session)
    signing = _signing(stored, cipher, now)
    if len(signing) < len(SIGNING_ALGORITHMS):
        return None
    return SigningKeys(signing, tuple(key.public_jwk for key in stored if not is_expired(key, stored, now)))


def rotate(session: Session, cipher: Cipher, now: datetime, *, older_than: timedelta = timedelta(0)) -> None:
    """Make and publish the next signing key for each algorithm. It begins to sign later, when everybody has read it.

    Do nothing if the next key is already published, or if the newest key is not older than `older_than`. Raise
    `DecryptionError` if no existing key can be decrypted. In that case the encryption key here is not that of the
    service, which could not decrypt the new key either.
    """
    _lock(session)
    stored = list_keys(session)
    for alg in SIGNING_ALGORITHMS:
        newest = next((key for key in stored if key.alg == alg and _private_key(key, cipher)), None)
        if newest is None:
            raise DecryptionError
        if newest.current_from <= now - older_than:
            _add_key(session, cipher, alg, now, current_from=now + PUBLISHED_BEFORE)


def remove_retired(session: Session, now: datetime) -> None:
    stored = list_keys(session)
    expired = [key for key in stored if is_expired(key, stored, now)]
    retired = tables.former_signing_keys
    if expired:
        rows = [{"kid": key.kid, "public_jwk": key.public_jwk, "removed_at": now} for key in expired]
        session.execute(upsert(retired).on_conflict_do_nothing(), rows)
        session.execute(delete(tables.signing_keys).where(tables.signing_keys.c.kid.in_([key.kid for key in expired])))
    session.execute(delete(retired).where(retired.c.removed_at < now - HINT_RETENTION))


def find_retired(session: Session, kid: str) -> dict[str, Any] | None:
    """Return the public part of a key that is no longer published, or None. Use it only to find out whom an old ID
    token names."""
    retired = tables.former_signing_keys.c
    return session.execute(select(retired.public_jwk).where(retired.kid == kid)).scalar()


def revoke(session: Session, kid: str) -> bool:
    """Delete a signing key, because somebody else may have it. Everything that it has signed becomes invalid. Return
    False if there is no such key. It may be one that is no longer published."""
    _lock(session)
    removed = [delete(table).where(table.c.kid == kid) for table in (tables.signing_keys, tables.former_signing_keys)]
    return any(session.execute(each).rowcount for each in removed)


def is_expired(key: StoredKey, stored: list[StoredKey], now: datetime) -> bool:
    """Return whether a key is no longer needed: a newer key has signed for so long that everything from this key has
    expired."""
    ends_at = retired_at(key, stored)
    return ends_at is not None and ends_at + PUBLISHED_AFTER <= now


def retired_at(key: StoredKey, stored: list[StoredKey]) -> datetime | None:
    """Return when the next key of the same algorithm begins to sign, or began. Return None if there is no next key."""
    later = [other.current_from for other in stored if other.alg == key.alg and other.current_from > key.current_from]
    return min(later, default=None)


def list_keys(session: Session) -> list[StoredKey]:
    """Return all signing keys in the database. The one that begins to sign last comes first."""
    return [StoredKey(**row._mapping) for row in session.execute(_NEWEST_FIRST)]


def _lock(session: Session) -> None:
    session.execute(select(func.pg_advisory_xact_lock(_LOCK)))


def _signing(stored: list[StoredKey], cipher: Cipher, now: datetime) -> dict[str, PrivateKey]:
    signing: dict[str, PrivateKey] = {}
    for key in stored:
        if key.current_from <= now and key.alg not in signing and (pem := _private_key(key, cipher)):
            signing[key.alg] = _import(pem, key.kid)
    return signing


def _private_key(key: StoredKey, cipher: Cipher) -> bytes | None:
    with suppress(DecryptionError):
        return cipher.decrypt(bytes(key.private_key))
    return None


@lru_cache(maxsize=16)
def _import(pem: bytes, kid: str) -> PrivateKey:
    # do not check the key's prime numbers again, which would take 0.2 s. We have stored the key ourselves
    key = load_pem_private_key(pem, None, unsafe_skip_rsa_key_validation=True)
    if isinstance(key, RSAPrivateKey):
        return RSAKey.import_key(key, {"kid": kid})
    return ECKey.import_key(pem, {"kid": kid})


def _generate(alg: str) -> PrivateKey:
    """Make a new signing key. Its id never begins with `-`, because a command would take such an id for an option.
    Without this rule, one id in 64 would begin so."""
    while True:
        key: PrivateKey = RSAKey.generate_key(2048) if alg == "RS256" else ECKey.generate_key("P-256")
        if not key.thumbprint().startswith("-"):
            return key


def _add_key(session: Session, cipher: Cipher, alg: str, now: datetime, current_from: datetime) -> None:
    key = _generate(alg)
    kid = key.thumbprint()
    row = {
        "kid": kid,
        "alg": alg,
        "public_jwk": key.as_dict(private=False) | {"kid": kid, "use": "sig", "alg": alg},
        "private_key": cipher.encrypt(key.as_pem(private=True)),
        "created_at": now,
        "current_from": current_from,
    }
    session.execute(insert(tables.signing_keys).values(row))
