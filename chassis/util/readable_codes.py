"""Generates and parses human-readable codes that people write down and type in: `abcd-efgh-jkmn`, or `abcde-fghjk`."""

from __future__ import annotations

import re
import secrets
import unicodedata
from functools import cache

from onehall.contracts import typed

# without letters and digits that people confuse with each other
ALPHABET = "23456789abcdefghjkmnpqrstuvwxyz"
LENGTH = 12
"""How many characters a code has. This gives 59 bits, which nobody can guess."""


def new(length: int = LENGTH) -> str:
    """Return a new random code, in the form that people see."""
    return formatted("".join(secrets.choice(ALPHABET) for _ in range(length)))


def from_digest(digest: bytes) -> str:
    """Return the code for a keyed hash of at least 16 bytes. The same hash always gives the same code."""
    number = int.from_bytes(digest, "big")
    characters = ""
    for _ in range(LENGTH):
        number, index = divmod(number, len(ALPHABET))
        characters += ALPHABET[index]
    return formatted(characters)


def read(written: str, length: int = LENGTH) -> str:
    """Return the letters and digits of a code that somebody has typed or copied. It may have a word before it, or be in
    a whole link.

    If the text does not have exactly one such code, the whole text counts as the code.
    """
    plain = unicodedata.normalize("NFKC", written).lower() if len(written) <= typed.LONGEST_COPY else ""
    found = {typed.code(each) for each in _pattern_of(length).findall(plain)}
    return found.pop() if len(found) == 1 else typed.code(written)


def has_code(written: str) -> bool:
    return _pattern_of(LENGTH).fullmatch(read(written).lower()) is not None


@cache
def _pattern_of(length: int) -> re.Pattern[str]:
    size = _group_size(length)
    part = f"[{ALPHABET}]{{{size}}}"
    return re.compile(rf"(?<![0-9a-z-]){part}(?:-?{part}){{{length // size - 1}}}(?![0-9a-z-])")


def formatted(characters: str) -> str:
    size = _group_size(len(characters))
    return "-".join(characters[at : at + size] for at in range(0, len(characters), size))


def _group_size(length: int) -> int:
    """Return how many characters a code has between two hyphens. `length` is that of the whole code."""
    return 4 if length % 4 == 0 else 5
