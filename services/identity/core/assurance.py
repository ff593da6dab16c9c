"""The levels of assurance, which say how well a person's identity was checked. Tokens contain the level as `acr`."""

from __future__ import annotations

from collections.abc import Collection

from onehall.contracts.actors import SILENT

SELF_DECLARED, CHECKED, IN_PERSON = 1, 2, 3
LEVELS = (SELF_DECLARED, CHECKED, IN_PERSON)

REGISTRY, COUNTER, PARTNER, TAKE_OVER = "registry", "counter", "partner", "take-over"
"""The values for who has verified the identity of a person: the population register, a clerk who saw the person's card,
a partner, or the department from whose legacy system their cases were imported."""
AUTHORITY = "written-authority"
"""The value for a clerk who has seen only the written authority of a person, brought by somebody else."""

PASSWORD = "pwd"  # noqa: S105  (the name of a method)
TWO_FACTORS = "mfa"
"""The names that tokens use for two ways to sign in: with a password, and with two factors (`amr`, RFC 8176, section
2)."""


def level_of(account_level: int, amr: Collection[str]) -> int:
    """Return the level of assurance of a sign-in. This is the level of the account. If the person has signed in with
    two factors, it is at least `CHECKED`. After a silent sign-in it is never higher than that."""
    level = max(account_level, CHECKED) if TWO_FACTORS in amr else account_level
    return min(level, CHECKED) if SILENT in amr else level


def rank(acr: str) -> int:
    """Return the level of assurance that a client asks for (`acr`) as a number. For an unknown value this is higher
    than all levels, so nobody can reach it."""
    return int(acr) if acr in ACR_VALUES else IN_PERSON + 1


ACR_VALUES = tuple(map(str, LEVELS))
