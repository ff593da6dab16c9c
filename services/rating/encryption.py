"""Encryption at rest: the cipher for free text."""

from __future__ import annotations

import secrets
from dataclasses import dataclass
from functools import cache
from typing import Final

from chassis.crypto.encryption import DataCipher

TEXTS: Final = "onehall.rating.texts"


@dataclass(frozen=True, slots=True)
class Ciphers:
    texts: DataCipher


@cache
def ciphers_of(key: str, other_key: str | None = None) -> Ciphers:
    """`other_key` is the next or the previous key during a key rotation."""
    return Ciphers(texts=DataCipher(key, TEXTS, other_key))


WITHOUT_KEY: Final = ciphers_of(secrets.token_urlsafe(32))
"""The ciphers of a process that has no key. They decrypt nothing, and such a process never encrypts."""
