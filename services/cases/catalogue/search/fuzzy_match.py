"""Fuzzy matching: finds similar spellings: words with one or two wrong letters, and titles with wrong, missing or moved
characters."""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import accumulate, chain, islice
from typing import Final

from rapidfuzz import fuzz, process
from rapidfuzz.distance import OSA

from chassis.util.search_tokenizer import is_chinese
from services.cases.catalogue.search.searchable_texts import Entry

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


class Column:
    """Texts that are scanned as one string, which is many times faster than a loop over thousands of them."""

    def __init__(self, texts: list[str]) -> None:
        self.texts = texts
        self._all = "\n".join(texts)
        self._ends = list(accumulate(len(text) + 1 for text in texts))

    def containing(self, piece: str) -> Iterator[int]:
        """Yield the numbers of the texts that contain the piece."""
        offset = self._all.find(piece)
        while offset >= 0:
            number = bisect_right(self._ends, offset)
            yield number
            offset = self._all.find(piece, self._ends[number])


class Titles:
    """Chinese names and keywords in characters and in pinyin, each with the position of its entry."""

    def __init__(self, entries: Mapping[int, Entry]) -> None:
        self.positions = [position for position, entry in entries.items() for _ in entry.spoken]
        self.spoken = [spoken for entry in entries.values() for spoken in entry.spoken]
        self.written = Column([spoken.text.folded.replace(" ", "") for spoken in self.spoken])
        self.joined = Column([spoken.joined for spoken in self.spoken])
        self.initials = Column([spoken.initials for spoken in self.spoken])
        self._by_first_letter: dict[str, list[int]] = {}
        for number, title in enumerate(self.written.texts):
            self._by_first_letter.setdefault(title[0], []).append(number)

    def within(self, core: str) -> dict[int, float]:
        """Return the scores of entries whose whole title is part of the query."""
        letters = core.replace(" ", "")
        scores: dict[int, float] = {}
        for number in (number for letter in set(letters) for number in self._by_first_letter.get(letter, ())):
            if (title := self.written.texts[number]) in letters:
                position, weight = self.positions[number], self.spoken[number].text.weight
                scores[position] = max(scores.get(position, 0.0), SIMILAR * weight * len(title) / len(letters))
        return scores

    def alike(self, core: str) -> tuple[dict[int, float], str]:
        """Return the entries whose titles are similar to the query, each with its score, and the most similar title."""
        letters = core.replace(" ", "")
        if is_chinese(letters):
            return self._alike(letters, self.written, _MIN_WRITTEN_SCORE) if len(letters) > 2 else ({}, "")
        return (
            self._alike(letters, self.joined, _MIN_SPOKEN_SCORE) if len(letters) > 4 and letters.isalpha() else ({}, "")
        )

    def _alike(self, letters: str, titles: Column, min_score: float) -> tuple[dict[int, float], str]:
        # aligning is slow, so only the titles with the most pieces of the query are compared
        size = 1 if is_chinese(letters) else min(max(2, len(letters) // 3), _PINYIN_PIECE)
        pieces = dict.fromkeys(letters[at : at + size] for at in range(0, len(letters) - size + 1, size))
        shared = Counter(chain.from_iterable(map(titles.containing, pieces)))
        # a title much shorter than the query matches only by chance
        fitting = (at for at, _ in shared.most_common() if len(titles.texts[at]) + 1 >= len(letters))
        candidates = {at: titles.texts[at] for at in sorted(islice(fitting, _MAX_MATCHES))}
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
