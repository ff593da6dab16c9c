"""Knows how Chinese characters are read, in pinyin without tones.

The readings are those of pypinyin. Its own code would keep them in 57 MB for as long as the process runs, because it
also knows tones and other ways to write them. Here they take 4 MB.
"""

from __future__ import annotations

import re
import unicodedata
from array import array
from collections.abc import Iterator
from functools import cache
from importlib.metadata import distribution
from pathlib import Path

_CHINESE = re.compile("([\u3007\u3400-\u4dbf\u4e00-\u9fff\ue815-\ue864\uf900-\ufaff\U00020000-\U0003fffd]+)")
"""Written as numbers, because editors replace U+F900 with U+8C48, which looks the same. Older systems have some rare
characters of names from U+E815 on."""
_LAST_CHINESE = 0x3FFFD
_CHARACTER = re.compile(r'"(\d+)":\s*"([^",]*)')
_PHRASE = re.compile(r'"([^"]+)":\s*\[([^:]*)\]')
_FIRST = re.compile(r'\[\s*"([^"]*)"')
"""Where the first reading of a character begins, among those that it has in a phrase."""
_TONES = dict.fromkeys(map(ord, "\u0300\u0301\u0304\u030c"))


class _Readings:
    """The syllable of each character, and the syllables of each phrase, in which characters may be read otherwise.

    An object for each of 90,000 entries would take more memory than their text. So an array has each syllable's number
    by code point, and all phrases with the same first character share one string of lines `phrase=syllables`.
    """

    def __init__(self) -> None:
        # json would make a million small objects for the phrases, whose memory Python could not give back
        self._syllables = [""]
        numbers: dict[str, int] = {}
        self._characters = array("H", [0]) * (_LAST_CHINESE + 1)
        for found in _CHARACTER.finditer(_load("pinyin_dict")):
            syllable = _plain(found[2])
            if syllable not in numbers:
                numbers[syllable] = len(self._syllables)
                self._syllables.append(syllable)
            self._characters[int(found[1])] = numbers[syllable]
        self._phrases: dict[str, str] = {}
        self._longest = 0
        for found in _PHRASE.finditer(_load("phrases_dict")):
            phrase = found[1]
            reading = " ".join(map(_plain, _FIRST.findall(found[2])))
            self._phrases[phrase[0]] = self._phrases.get(phrase[0], "\n") + f"{phrase}={reading}\n"
            self._longest = max(self._longest, len(phrase))

    def read(self, text: str) -> Iterator[str]:
        """Yield the syllable of each character, for a text that is all Chinese. At each position, the longest phrase
        that begins there counts."""
        begin = 0
        while begin < len(text):
            phrase, reading = self._find_phrase(text[begin : begin + self._longest])
            if phrase:
                yield from reading.split(" ")
                begin += len(phrase)
            else:
                yield self._syllables[self._characters[ord(text[begin])]] or text[begin]
                begin += 1

    def _find_phrase(self, text: str) -> tuple[str, str]:
        """Return the longest phrase with which the text begins, and its syllables. Both are empty if there is none."""
        lines = self._phrases.get(text[0], "")
        if f"\n{text[:2]}" not in lines:
            return "", ""
        for length in range(len(text), 0, -1):
            _, key, rest = lines.partition(f"\n{text[:length]}=")
            if key:
                return text[:length], rest.partition("\n")[0]
        return "", ""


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
