"""Finds people's names in a Chinese text.

Nobody can list all names. So a part of a text counts as a name unless it is made of common words. The characters after
a surname count as a name, too. It is better to find too much than too little.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final, Protocol

from chassis.domain.masking.name_cues import NAME_KINDS, find_by_cues
from chassis.domain.masking.word_lists import (
    ALSO_WORDS,
    BETWEEN,
    INTRODUCING,
    LATIN,
    NICKNAMES,
    NO_NAMES,
    OFTEN_SURNAMES,
    SURNAMES,
    SURNAMES_OF_TWO,
    TITLES,
    USUAL,
)

_CHINESE: Final = re.compile(r"[\u3400-\u9fff\uf900-\ufaff\U00020000-\U0003ffff]+\Z")
_LATIN: Final = re.compile(r"[^\W\d_][^\W_]*\Z")
_DOTS: Final = ("·", "•", "‧", "・", "．")
_LONGEST_PART: Final = 8


class Dictionary(Protocol):
    """What we use of `rjieba`."""

    def tag(self, text: str, hmm: bool = True) -> list[tuple[str, str]]: ...
    def cut(self, text: str, hmm: bool = True) -> list[str]: ...
    def has_word(self, word: str) -> bool: ...


def find_names(text: str, dictionary: Dictionary) -> Iterator[tuple[int, int]]:
    """Return where parts begin and end that may belong to names. The text has simplified characters."""
    words = _Words(dictionary.tag(text, hmm=False))
    for index in range(len(words.tagged)):
        for found in words.name_at(index):
            yield words.span(found)
    yield from find_by_cues(text, words.tagged)
    # the dictionary also guesses words that it does not have, and among these are most of the other names
    start = 0
    for word in dictionary.cut(text):
        end = start + len(word)
        if len(word) in (2, 3) and word[0] in SURNAMES and word not in NO_NAMES and not dictionary.has_word(word):
            yield start, end
        start = end


class _Words:
    """A text as the words of the dictionary, each with its kind. Characters that are in no word stand alone."""

    def __init__(self, tagged: list[tuple[str, str]]) -> None:
        self.tagged = tagged
        self._starts = [0]
        for word, _ in tagged:
            self._starts.append(self._starts[-1] + len(word))

    def span(self, index: int) -> tuple[int, int]:
        return self._starts[index], self._starts[index + 1]

    def name_at(self, index: int) -> tuple[int, ...]:
        """Return the indexes of the words that belong to a name, if one begins here."""
        word = self.tagged[index][0]
        if word in _DOTS:
            return (index, *self._part(index, -1), *self._part(index, 1))
        if not _CHINESE.match(word):
            return (index,) if _LATIN.match(word) and word.lower() not in LATIN else ()
        if self._is_surname(index):
            # nobody says a given name after 小王 and 老李
            is_whole = self._chinese(index - 1) in NICKNAMES and not self._is_rare(index + 1)
            return (index,) if is_whole else (index, *self._given_name(index + 1))
        if self._is_cut_wrongly(index) or (word in NICKNAMES and self._is_called_so(self._chinese(index + 1))):
            return (index, index + 1)
        return (index,) if len(word) > 1 and self._is_name(index) else ()

    def _is_name(self, index: int) -> bool:
        """Return whether a word of the dictionary is a name."""
        word, kind = self.tagged[index]
        if word in NO_NAMES:
            return False
        if word[0] in NICKNAMES and self._is_called_so(word[1:]):
            return True
        if kind in NAME_KINDS:
            # it also takes 太贵 for a name
            return word[0] in SURNAMES or not USUAL.issuperset(word)
        return word[0] in SURNAMES and len(word) < 4 and self._is_introduced(index)

    def _is_called_so(self, character: str) -> bool:
        """Return whether this character can form a nickname together with 小 or 老, as in 老王."""
        if character in SURNAMES:
            return character not in ALSO_WORDS or character in OFTEN_SURNAMES
        return len(character) == 1 and character not in USUAL

    def _chinese(self, index: int) -> str:
        word = self.tagged[index][0] if 0 <= index < len(self.tagged) else ""
        return word if _CHINESE.match(word) else ""

    def _is_single(self, index: int) -> bool:
        word = self._chinese(index)
        return len(word) == 1 and word not in BETWEEN

    def _is_rare(self, index: int) -> bool:
        """Return whether there is a character that is hardly ever a word of its own."""
        word = self._chinese(index)
        return len(word) == 1 and word not in USUAL

    def _is_surname(self, index: int) -> bool:
        word, near = self._chinese(index), self._chinese(index + 1)
        if word in SURNAMES_OF_TWO:
            return True
        if word not in SURNAMES:
            return False
        if word not in ALSO_WORDS or near in TITLES or self._is_rare(index + 1):
            return True
        return word in OFTEN_SURNAMES and 0 < len(near) < 3 and near not in BETWEEN

    def _given_name(self, index: int) -> tuple[int, ...]:
        """Return the indexes of the given name after a surname: one word of two characters, or two of one."""
        word = self._chinese(index)
        if not word or len(word) > 2 or word in TITLES:
            return ()
        if len(word) == 1 and self._is_single(index + 1):
            return (index, index + 1)
        return () if word in BETWEEN else (index,)

    def _is_cut_wrongly(self, index: int) -> bool:
        """Return whether this word and the next character may be a name, of which the dictionary has made other words:
        梓|涵, 黄海|雪, 孩子王|芳."""
        word = self._chinese(index)
        if len(word) < 2:
            return self._is_rare(index) and self._is_rare(index + 1)
        if word in NO_NAMES:
            return False
        if len(word) == 2 and word[0] in SURNAMES:
            if word[0] not in ALSO_WORDS:
                return self._is_single(index + 1)
            if word[0] in OFTEN_SURNAMES and self._is_rare(index + 1):
                return True
        return word[-1] in SURNAMES and word[-1] not in ALSO_WORDS and self._is_rare(index + 1)

    def _is_introduced(self, index: int) -> bool:
        return self._chinese(index - 1) in INTRODUCING or self._chinese(index + 1) in TITLES

    def _part(self, index: int, step: int) -> Iterator[int]:
        """Return the indexes of the words on one side of the dot in a name such as 阿依古丽·买买提."""
        near, length = index + step, 0
        while word := self._chinese(near):
            if (length > 1 and (word in BETWEEN or len(word) > 1)) or length + len(word) > _LONGEST_PART:
                return
            length += len(word)
            yield near
            near += step
