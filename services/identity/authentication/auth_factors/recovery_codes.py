"""Recovery codes, with which a person can sign in who has lost all other second factors. There are ten, and each works
once. Only their hashes are stored."""

from __future__ import annotations

from chassis.util import readable_codes
from onehall.contracts import typed
from services.identity.authentication.auth_factors.domain import RECOVERY_CODES
from services.identity.core.encryption import hash_secret


def new_codes() -> list[str]:
    return [readable_codes.new() for _ in range(RECOVERY_CODES)]


def hash_code(subject: str, code: str) -> str:
    """Return the hash under which a recovery code is stored. It also covers the account's id, so that the same code has
    another hash for another person.

    A recovery code is too long to be guessed. So a plain SHA-256 is enough (`encryption.hash_secret`), and wrong
    answers are not counted.
    """
    return hash_secret(f"{subject}:{typed.code(code)}")
