"""Fuzzy matching: finds similar spellings: words with one or two wrong letters, and titles with wrong, missing or moved
characters."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from rapidfuzz import fuzz, process
from rapidfuzz.distance import OSA

from services.cases.catalogue.search.entries import Entry, Spoken
from services.cases.catalogue.search.tokenizer import is_chinese

SIMILAR: Final = 30.0
_MAX_MATCHES: Final = 200
_PINYIN_PIECE: Final = 5
_MIN_WRITTEN_SCORE, _MIN_SPOKEN_SCORE = 66.0, 85.0
_SHORT_WORD, _LONG_WORD = 4, 8


def corrected(core: str, words: Sequence[str], is_known: Callable[[str], bool]) -> str:
    """Replace each unknown word by the nearest of `words`: one wrong letter, or two in a long word.

    Return an empty text if a word has no near match.
    """
    query_words, right = core.split(), []
    for word in query_words:
        if len(word) < _SHORT_WORD or is_known(word):
            right.append(word)
            continue
        max_distance = 1 if len(word) < _LONG_WORD else 2
        near = process.extractOne(word, words, scorer=OSA.distance, score_cutoff=max_distance, processor=None)
        if near is None:
            return ""
        right.append(near[0])
    return " ".join(right) if right != query_words else ""


@dataclass(frozen=True, slots=True)
class Titles:
    """Chinese names and keywords in characters and in pinyin, each with the position of its entry."""

    positions: list[int]
    spoken: list[Spoken]
    written: list[str]
    joined: list[str]

    @classmethod
    def of(cls, entries: Mapping[int, Entry]) -> Titles:
        titles = [(position, spoken) for position, entry in entries.items() for spoken in entry.spoken]
        every = [spoken for _, spoken in titles]
        return cls(
            [position for position, _ in titles],
            every,
            [spoken.text.folded.replace(" ", "") for spoken in every],
            [spoken.joined for spoken in every],
        )

    def within(self, core: str) -> dict[int, float]:
        """Return the scores of entries whose whole title is part of the query."""
        letters = core.replace(" ", "")
        scores: dict[int, float] = {}
        for position, title, spoken in zip(self.positions, self.written, self.spoken, strict=True):
            if title in letters:
                score = SIMILAR * spoken.text.weight * len(title) / len(letters)
                scores[position] = max(scores.get(position, 0.0), score)
        return scores

    def alike(self, core: str) -> tuple[dict[int, float], str]:
        """Return the entries whose titles are similar to the query, each with its score, and the most similar title."""
        letters = core.replace(" ", "")
        if is_chinese(letters):
            return self._alike(letters, self.written, _MIN_WRITTEN_SCORE) if len(letters) > 2 else ({}, "")
        return (
            self._alike(letters, self.joined, _MIN_SPOKEN_SCORE) if len(letters) > 4 and letters.isalpha() else ({}, "")
        )

    def _alike(self, letters: str, titles: list[str], min_score: float) -> tuple[dict[int, float], str]:
        # aligning is slow, and a similar title has a piece of the query: a character, or a third of the pinyin
        size = 1 if is_chinese(letters) else min(max(2, len(letters) // 3), _PINYIN_PIECE)
        has_piece = re.compile("|".join(letters[at : at + size] for at in range(0, len(letters) - size + 1, size)))
        # a title much shorter than the query matches only by chance
        shortest = len(letters) - 1
        candidates = {
            at: title for at, title in enumerate(titles) if len(title) >= shortest and has_piece.search(title)
        }
        found = process.extract(
            letters, candidates, scorer=fuzz.partial_ratio, score_cutoff=min_score, limit=_MAX_MATCHES, processor=None
        )
        scores: dict[int, float] = {}
        best, meant = 0.0, ""
        for _, likeness, number in found:
            position, text = self.positions[number], self.spoken[number].text
            score = SIMILAR * likeness / 100 * text.weight
            scores[position] = max(scores.get(position, 0.0), score)
            if score > best or (score == best and len(text.written) < len(meant)):
                best, meant = score, text.written
        return scores, meant
