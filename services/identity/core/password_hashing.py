"""Password hashing and verification with argon2id (RFC 9106).

Call these functions through `offload` and never inside a transaction, because each takes about 25 ms.
"""

from __future__ import annotations

from argon2 import PasswordHasher
from argon2.exceptions import VerificationError

from onehall.contracts.typed import without_blanks_around
from services.identity.core.accounts.domain import MAX_PASSWORD

# The minimum that OWASP recommends (Password Storage Cheat Sheet). The 64 MiB of RFC 9106 would take three times as
# long. On larger machines, these values can be raised: each password gets a new hash at its next sign-in
hasher = PasswordHasher(memory_cost=19_456, time_cost=2, parallelism=1)

# if a user name is unknown, the password is checked against this hash. Against timing attacks: the response takes the
# same time as for a known one
DUMMY_HASH = "$argon2id$v=19$m=19456,t=2,p=1$ifY5t4p12n4DzyfVYQBULA$g6uKZFwVbSuRLw2f3vK9lwyOyr74YmZfYeyvFBNkEJU"

INVITED_HASH = "$argon2id$v=19$m=19456,t=2,p=1$kzfoM8j4WIZDFEXqS43x7w$f2jCsMCNhAPS6QeJRZ1mj16IEJViLpKTMnT2RFjr2cI"
"""Marks staff who have not chosen a password yet. No password fits it. It is stored, so it must never change."""


def hash_password(password: str) -> str:
    return hasher.hash(without_blanks_around(password).encode("utf-8", "surrogatepass"))


def verify_password(password_hash: str | None, password: str) -> bool:
    """Return whether the password is right. Spaces before and after it are ignored, unless they belong to the password.

    `password_hash` is None if the user name is unknown. The check then takes the same time, and the result is always
    False.
    """
    return any(_verify(password_hash, each) for each in dict.fromkeys((password, without_blanks_around(password))))


def _verify(password_hash: str | None, password: str) -> bool:
    try:
        hasher.verify(password_hash or DUMMY_HASH, password[:MAX_PASSWORD].encode("utf-8", "surrogatepass"))
    except VerificationError:
        return False
    return password_hash is not None and len(password) <= MAX_PASSWORD


def needs_rehash(password_hash: str) -> bool:
    """Return whether the hash of a password was made with weaker settings than the present ones."""
    return hasher.check_needs_rehash(password_hash)
