"""Internationalisation (i18n) of the command line: translates its texts into the language of the environment's
locale."""

from __future__ import annotations

import os
import unicodedata
from collections.abc import Mapping
from functools import cache
from pathlib import Path

from chassis.util.po_files import read_catalogue

ENGLISH = "en"
_FOLDER = Path(__file__).parents[1] / "locales"
_TRADITIONAL = ("hant", "tw", "hk", "mo")


def current_language(environment: Mapping[str, str] = os.environ) -> str:
    """Return the language that `LC_ALL`, `LC_MESSAGES` or `LANG` names, or else English (POSIX, section 8.2: the first
    one that is set counts)."""
    names = ("LC_ALL", "LC_MESSAGES", "LANG")
    locale = next((environment[name] for name in names if environment.get(name)), "").lower()
    if not locale.startswith("zh"):
        return ENGLISH
    return "zh-Hant" if any(part in locale for part in _TRADITIONAL) else "zh-Hans"


@cache
def catalogue(language: str) -> Mapping[str, str]:
    """Return the translations by their English texts."""
    return read_catalogue(_FOLDER, language)


def translate(text: str, language: str | None = None) -> str:
    """Translate an English text into this language, or into that of the environment.

    The English text is the key in the catalogue, so no file is read for English. A text without a translation stays
    English.
    """
    language = language or current_language()
    return text if language == ENGLISH else catalogue(language).get(text, text)


def display_width(text: str) -> int:
    """Return how many columns of a terminal a text takes. Chinese characters take two."""
    return len(text) + sum(unicodedata.east_asian_width(each) in "WF" for each in text)
