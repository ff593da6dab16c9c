"""The ids by which databases, backups and the names of objects refer to an encryption key."""

from __future__ import annotations

import hashlib
import os
import sys
from collections.abc import Iterable, Mapping, Sequence
from typing import Final, Literal, NamedTuple, NoReturn, get_args

from pydantic import SecretStr

KeyKind = Literal["cookie", "cases", "webhook", "files", "rating"]
KINDS: Final[tuple[KeyKind, ...]] = get_args(KeyKind)

KeyService = Literal["cases", "rating"]
SERVICES: Final[tuple[KeyService, ...]] = get_args(KeyService)
"""The services whose databases record keys. Each has a key of its own name."""

CLAIM_SECONDS: Final = 10
"""How often a process tells the database with which key it encrypts."""


class KeyRef(NamedTuple):
    kind: KeyKind
    id: str


def key_id(key: str) -> str:
    """Return the fingerprint of a key, which is random and too long to be guessed from it. It is a plain hash so that
    `deploy/compose/key-ids.sh` can compute it, too."""
    canonical = key.strip().rstrip("=").replace("+", "-").replace("/", "_")
    return hashlib.sha256(f"onehall.key-id:{canonical}".encode()).hexdigest()[:12]


def ids_of(*keys: SecretStr | None) -> list[str]:
    return [key_id(key.get_secret_value()) for key in keys if key]


def variable_of(kind: KeyKind, *, is_other: bool = False) -> str:
    return f"ONEHALL_{'OTHER_' if is_other else ''}{kind.upper()}_KEY"


def service_of(kind: KeyKind) -> KeyService:
    """Return the service whose database records this kind of key."""
    return "rating" if kind == "rating" else "cases"


def read_keys(environment: Mapping[str, str], kind: KeyKind) -> tuple[str | None, str | None]:
    """Return the current key and the second one of a rotation."""
    key, other = environment.get(variable_of(kind)), environment.get(variable_of(kind, is_other=True))
    return key or None, other or None


def require_keys(environment: Mapping[str, str], kind: KeyKind) -> tuple[str, str | None]:
    """Like `read_keys`, for a caller that has checked the settings."""
    return environment[variable_of(kind)], environment.get(variable_of(kind, is_other=True)) or None


def find_configured(environment: Mapping[str, str]) -> set[KeyRef]:
    """Return the keys that these variables hold, including the second ones of a rotation."""
    return {KeyRef(kind, key_id(key)) for kind in KINDS for key in read_keys(environment, kind) if key}


def find_convertible(environment: Mapping[str, str]) -> set[KeyRef]:
    """Return the keys that a database may need before its upgrade, which moves ratings off the key of `cases`."""
    configured = find_configured(environment)
    return configured | {KeyRef("rating", key.id) for key in configured if key.kind == "cases"}


def describe(keys: Iterable[KeyRef]) -> str:
    return ", ".join(f"{variable_of(key.kind)} {key.id}" for key in sorted(keys))


def describe_missing(kind: KeyKind, ids: Sequence[str]) -> str:
    return (
        f"{variable_of(kind)}: stored data needs the key {' and '.join(ids)}, which is neither this setting nor"
        f" {variable_of(kind, is_other=True)}. Set it from your copy of the keys. Only if it is lost for good,"
        f" start `{service_of(kind)}` with ONEHALL_LOST_KEYS={','.join(ids)} (docs/operate/run/keys.md)"
    )


def refuse_to_start(kind: KeyKind, missing: Sequence[str]) -> NoReturn:
    """End the process like any wrong setting. `sys.exit` would end only the thread or task that has found out."""
    print(f"settings: {describe_missing(kind, missing)}", file=sys.stderr, flush=True)  # noqa: T201
    os._exit(1)
