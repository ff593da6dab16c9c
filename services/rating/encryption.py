"""Encryption at rest: the cipher for free text."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from typing import Final

from chassis.crypto.encryption import DataCipher
from services.rating.settings import RatingSettings

TEXTS: Final = "onehall.rating.texts"


@dataclass(frozen=True, slots=True)
class Ciphers:
    texts: DataCipher


@cache
def ciphers_of(key: str, other_key: str | None = None) -> Ciphers:
    """`other_key` is the next or the previous key during a key rotation."""
    return Ciphers(texts=DataCipher(key, TEXTS, other_key))


def ciphers_in(settings: RatingSettings) -> Ciphers:
    other = settings.other_rating_key
    return ciphers_of(settings.rating_key.get_secret_value(), other.get_secret_value() if other else None)
