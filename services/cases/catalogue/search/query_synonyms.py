"""Synonyms for queries, everyday words that mean the same: `娃` and `新生儿`, `公交卡` and `乘车优待`, `refund` and
`报销`.

The search compares meanings as well as words. So people find an item by words that its author did not think of, and
they find imported items, which have no keywords. The words are in `meanings.yaml`.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Final

from chassis.util import yaml_files
from chassis.util.search_tokenizer import is_chinese, syllables, without_stop_words

CHILD: Final = "child"
_OLD_AGE: Final = re.compile("(?:[6-9][0-9]|[六七八九]十[一二三四五六七八九多几]?) ?(?:周?岁|了)")
_UNIT: Final = re.compile("[0-9a-z]+|[^ 0-9a-z]")
_MAX_UNITS: Final = 8
"""The number of characters, or of English words, in the longest everyday word."""
_MIN_LETTERS: Final = 5
"""Pinyin with fewer letters is ignored, because it often is an English word or a part of one."""


@dataclass(frozen=True, slots=True)
class Piece:
    """A part of a text. Only everyday words have a `meaning`."""

    text: str
    meaning: str | None = None


def pieces(folded: str) -> list[Piece]:
    """Split a text at its everyday words. If two such words begin at the same position, the longer one counts."""
    text, known = _OLD_AGE.sub("老人", folded), _known()
    found: list[Piece] = []
    rest = 0
    for word in _any_known().finditer(text):
        found += [*_rest(text[rest : word.start()]), Piece(word[0], known[word[0]])]
        rest = word.end()
    return [*found, *_rest(text[rest:])]


def mentions_child(folded: str) -> bool:
    return any(piece.meaning in (CHILD, "birth") for piece in pieces(folded))


def without_child(folded: str) -> str:
    return " ".join(piece.text for piece in pieces(folded) if piece.meaning != CHILD)


def respelled(folded: str) -> str:
    """Replace pinyin and wrong characters by the everyday words that sound the same."""
    return " ".join(piece.text if piece.meaning else _by_sound(piece.text) for piece in pieces(folded))


def _rest(text: str) -> list[Piece]:
    return [Piece(text.strip())] if text.strip() else []


def _by_sound(text: str) -> str:
    units = _UNIT.findall(text)
    sounds = ["".join(syllables(unit)) for unit in units]
    found: list[str] = []
    position = 0
    while position < len(units):
        for after in range(min(position + _MAX_UNITS, len(units)), position, -1):
            words = _words_that_sound("".join(sounds[position:after]))
            if words:
                found.append(f" {words} ")
                break
        else:
            after = position + 1
            found.append(units[position] if is_chinese(units[position]) else f" {units[position]} ")
        position = after
    return " ".join("".join(found).split())


def _words_that_sound(letters: str) -> str:
    """Return the everyday words that these letters are the pinyin of, or an empty text."""
    if len(letters) < _MIN_LETTERS:
        return ""
    if letters in _sounds():
        return _sounds()[letters]
    for end in range(len(letters) - _MIN_LETTERS, _MIN_LETTERS - 1, -1):
        if letters[:end] in _sounds() and (others := _words_that_sound(letters[end:])):
            return f"{_sounds()[letters[:end]]} {others}"
    return ""


@cache
def _known() -> dict[str, str]:
    meanings: dict[str, list[str]] = yaml_files.read_shipped(Path(__file__).parent / "meanings.yaml")
    return {without_stop_words(word): meaning for meaning, words in meanings.items() for word in words}


@cache
def _any_known() -> re.Pattern[str]:
    """Match the longest everyday word. A Latin one must be a whole word."""
    words = sorted(filter(None, _known()), key=len, reverse=True)
    chinese, latin = ("|".join(word for word in words if word.isascii() == is_latin) for is_latin in (False, True))
    return re.compile(f"{chinese}|(?=[0-9a-z])(?<![0-9a-z])(?:{latin})(?![0-9a-z])")


@cache
def _sounds() -> dict[str, str]:
    """Map pinyin to everyday words. The map is built with the index, or at the first search that needs it."""
    return {"".join(syllables(word)): word for word in reversed(_known()) if is_chinese(word) and len(word) > 1}
