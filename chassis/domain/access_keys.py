"""What an access token rests on, as keys such as `account:<subject>`.

Triggers in the database of `identity` record such a key whenever access ends or narrows, and the gateways poll them.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final, TypedDict

KEPT_SECONDS: Final = 70 * 60
"""How long a change matters. No access token lasts longer than an hour, and clocks may differ."""

DELEGATION_CLAIM: Final = "delegation"
"""The claim with the id of the mandate or membership by which somebody acts for the token's subject."""

_FINAL_KINDS: Final = ("family:", "token:", "visit:")


class AccessChangePage(TypedDict):
    """The keys that have changed since a cursor. `after` is set if another page follows."""

    keys: list[str]
    cursor: str
    after: int | None


def is_final(key: str) -> bool:
    """Whether a change of this key ends all tokens with it. For other keys, `identity` must judge each token."""
    return key.startswith(_FINAL_KINDS)


def list_keys(claims: Mapping[str, Any]) -> frozenset[str]:
    """Return the keys of a token. Its claim `sub` must be the account's permanent id, and not a pairwise one."""
    keys = {f"account:{claims['sub']}", f"client:{claims['client_id']}", f"token:{claims.get('jti')}"}
    if family := find_family_id(claims):
        keys.add(f"family:{family}")
    if visit := find_visit_hash(claims):
        keys.add(f"visit:{visit}")
    if "act" in claims:
        keys.add(f"account:{claims['act']['sub']}")
    if DELEGATION_CLAIM in claims:
        keys.add(f"delegation:{claims[DELEGATION_CLAIM]}")
    return frozenset(keys)


def find_family_id(claims: Mapping[str, Any]) -> str | None:
    """Return the id of the sign-in that the token comes from, or None for a machine client's token."""
    family_id, dot, _ = str(claims.get("jti")).partition(".")
    return family_id if dot else None


def find_visit_hash(claims: Mapping[str, Any]) -> str | None:
    """Return the hash of the secret that belongs to a citizen's visit at a counter. Return None if the token does not
    belong to a visit."""
    parts = str(claims.get("jti")).split(".")
    return parts[1] if len(parts) > 2 else None
