"""Knows how Chinese characters are read, in pinyin without tones.

The readings are those of pypinyin. Its own code would keep them in 57 MB for as long as the process runs, because it
also knows tones and other ways to write them. Here they take a third of that.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator
from functools import cache
from importlib.metadata import distribution
from pathlib import Path

_CHINESE = re.compile("([\u3007\u3400-\u4dbf\u4e00-\u9fff\ue815-\ue864\uf900-\ufaff\U00020000-\U0003fffd]+)")
"""Written as numbers, because editors replace U+F900 with U+8C48, which looks the same. Older systems have some rare
characters of names from U+E815 on."""
_CHARACTER = re.compile(r'"(\d+)":\s*"([^",]*)')
_PHRASE = re.compile(r'"([^"]+)":\s*\[([^:]*)\]')
_FIRST = re.compile(r'\[\s*"([^"]*)"')
"""Where the first reading of a character begins, among those that it has in a phrase."""
_TONES = dict.fromkeys(map(ord, "\u0300\u0301\u0304\u030c"))


class _Readings:
    """The syllable of each character, and the syllables of each phrase, in which characters may be read otherwise."""

    def __init__(self) -> None:
        # json would make a million small objects for the phrases, whose memory Python could not give back
        characters = _CHARACTER.finditer(_load("pinyin_dict"))
        self._characters = {int(found[1]): _plain(found[2]) for found in characters}
        phrases = _PHRASE.finditer(_load("phrases_dict"))
        self._phrases = {found[1]: " ".join(map(_plain, _FIRST.findall(found[2]))) for found in phrases}
        self._longest = max(map(len, self._phrases))

    def read(self, text: str) -> Iterator[str]:
        """Yield the syllable of each character, for a text that is all Chinese. At each position, the longest phrase
        that begins there counts."""
        begin = 0
        while begin < len(text):
            for end in range(min(begin + self._longest, len(text)), begin, -1):
                reading = self._phrases.get(text[begin:end])
                if reading is not None:
                    yield from reading.split(" ")
                    break
            else:
                end = begin + 1
                yield self._characters.get(ord(text[begin]), text[begin])
            begin = end


def read(text: str) -> list[str]:
    """Return one syllable for each Chinese character. What is between Chinese characters stays as one piece."""
    pieces = list[str]()
    for piece in filter(None, _CHINESE.split(text)):
        pieces += _readings().read(piece) if _CHINESE.match(piece) else [piece]
    return pieces


@cache
def _readings() -> _Readings:
    return _Readings()


def _load(name: str) -> str:
    """Return the text of a JSON file of pypinyin."""
    # find the file without importing the package, because the import would load everything
    file = distribution("pypinyin").locate_file(f"pypinyin/{name}.json")
    return Path(str(file)).read_text(encoding="utf-8")


@cache
def _plain(syllable: str) -> str:
    """Return the syllable without its tone. `ü` becomes `v`, as people type it."""
    bare = unicodedata.normalize("NFD", syllable).translate(_TONES)
    return unicodedata.normalize("NFC", bare).replace("ü", "v")
