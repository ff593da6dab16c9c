"""Derives the platform's own Traditional Chinese texts from the Simplified ones.

Names and editors' texts must keep their words. Convert those with `to_traditional`, which has no glossary.
"""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path
from typing import Final

import opencc

from chassis.util import chinese_scripts

_GLOSSARY: Final = Path(__file__).with_name("traditional_glossary.txt")


def derive_traditional(simplified: str) -> str:
    glossary = _read_glossary()
    return _compile_words().sub(lambda found: glossary[found[0]], chinese_scripts.to_traditional(simplified))


@cache
def read_rules() -> bytes:
    """Return all that a derived text depends on besides its source, as the key of a cache."""
    files = (_GLOSSARY, Path(__file__), Path(chinese_scripts.__file__))
    return str(opencc.__version__).encode() + b"".join(file.read_bytes() for file in files)


@cache
def _read_glossary() -> dict[str, str]:
    glossary = {}
    for line in _GLOSSARY.read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            word, _, replacement = line.partition(" ")
            glossary[word] = replacement or word
    return glossary


@cache
def _compile_words() -> re.Pattern[str]:
    longest_first = sorted(_read_glossary(), key=len, reverse=True)
    return re.compile("|".join(map(re.escape, longest_first)))
