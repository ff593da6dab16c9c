"""The in-memory search index: finds the items that match a query, ranks them, and suggests a correction if nothing
matches.

The search tries the written text first, then the pinyin, then similar spellings. It scans a thousand items in a few
milliseconds, so no index on disk is needed (docs/develop/reasons/service-items.md).

PostgreSQL's `pg_trgm` cannot find words of two characters, or match characters by their sound, and the PostgreSQL of
local runs lacks it. A search engine would be one more server, for a list that fits in memory.
"""

from __future__ import annotations

import math
import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import filterfalse
from typing import Final

from chassis.util.chinese_scripts import to_simplified, to_traditional
from chassis.util.search_tokenizer import ENOUGH, fold, fold_code, grams, is_chinese, without_question_words
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.search import fuzzy_match, query_coverage
from services.cases.catalogue.search.intents import acts_asked_for, variants_asked_for
from services.cases.catalogue.search.pinyin import INSIDE, Alike, match_pinyin
from services.cases.catalogue.search.query_synonyms import mentions_child, pieces, respelled
from services.cases.catalogue.search.searchable_texts import Entry, Text

EXACT, BEGINS, CONTAINS, SOME = 100.0, 80.0, 70.0, 50.0
FALLBACK_ENOUGH: Final = 0.3
"""The share of the query that an item must contain in the last search, which runs if nothing was found before.

It is lower than `ENOUGH`, because a question in a full sentence shares only a few words with the item that answers it.
"""
UNKNOWN_WORD: Final = 1 / 5
"""How much a word that is in no item counts in the last search, as a fraction of what the rarest word counts.

It counts less, because people write more words than they search for.
"""
NOT_DONE: Final = 0.5
"""The factor for an entry that is about the right thing, but does not offer the act that people want (`acts`)."""
NOT_ASKED: Final = 0.8
"""The factor for an imported variant that people did not ask for, such as ending what they want to get."""
_CODE: Final = re.compile("(?=.*[0-9])[A-Za-z0-9]+(?:-[A-Za-z0-9]+)+")
_VERB: Final = re.compile("^[办换补](?=..)")
"""A verb before the name of the thing that people want, such as 办.

It is removed only if no item matches with it, because in words such as 办学 it belongs to the name.
"""
_WHOLE_WORD: Final = 3
"""The number of letters from which a Latin word also matches the beginnings of longer words.

Shorter ones match whole words only.
"""


@dataclass(frozen=True, slots=True)
class Found:
    """The result of a search: the positions of the matching entries, the best first.

    `meant` is a suggestion if nothing matched the query as written. `answering` has the positions of entries
    that answer the whole query. The others only share words with it, and may be about something else.
    """

    positions: list[int]
    meant: dict[str, str] | None = None
    answering: Collection[int] = ()
    is_literal: bool = False
    """Whether the entries contain the query as it was written."""
    coverage: float = 0.0
    """The share of the query that the first entry covers."""
    scores: Mapping[int, int] = field(default_factory=dict)

    @property
    def is_answered(self) -> bool:
        return bool(self.positions) and self.positions[0] in self.answering


@dataclass(frozen=True, slots=True)
class _Read:
    """The interpretation of a query: the scores of the entries, the text that was finally searched for, and a suggested
    correction. The text is empty if the whole query sounds like a name."""

    scores: dict[int, float]
    text: str
    meant: dict[str, str] | None = None


class Index:
    """The search index of some entries, by their positions. It never changes after it was built."""

    def __init__(self, entries: Mapping[int, Entry]) -> None:
        self._entries = entries
        self._postings: dict[str, dict[int, float]] = defaultdict(dict)
        for position, entry in sliced(entries.items()):
            # the highest weight of a term comes last, and stays
            for weight, folded in sorted((text.weight, text.folded) for text in entry.texts):
                for gram in (*grams(folded), *filterfalse(str.isascii, folded), *_meanings_in(folded)):
                    self._postings[gram][position] = weight
        self._words = sorted(gram for gram in self._postings if gram.isascii())
        self._titles = fuzzy_match.Titles(entries)
        self._rarest = math.log(len(entries) + 2)

    def search(self, query: str, *, only_literal: bool = False) -> Found:
        """Find the entries that match. `only_literal` saves the time for pinyin, corrections and guesses."""
        if not self._entries:
            return Found([])
        folded = fold_code(query) if _CODE.fullmatch(query.strip()) else fold(query)
        core = without_question_words(folded)
        if not core:
            return Found([])
        literal = self._written(folded, core)
        if not literal and (without_verb := _VERB.sub("", core)) != core:
            literal = self._written(without_verb, without_verb)
        read = _Read(literal, folded) if literal or only_literal else self._guess(query, folded, core)
        acts = acts_asked_for(folded)
        shares = query_coverage.shares(read.text, self._of, read.scores)
        about = (position for position, share in shares.items() if share >= query_coverage.ENOUGH)
        answering = {position for position in about if acts <= self._entries[position].acts}
        scores = dict(self._weighted(read.scores, acts, variants_asked_for(folded)[0]))
        if literal and not mentions_child(folded):
            # 交医保 is in a service for newborns, but whoever means their child says so
            for position in scores:
                if self._entries[position].is_for_children:
                    scores[position] = round(scores[position] * NOT_DONE)
                    answering.discard(position)
        ranked = sorted(scores, key=lambda at: (-scores[at], self._entries[at].precedence, at))
        return Found(ranked, read.meant, answering, bool(literal), shares[ranked[0]] if ranked else 0.0, scores)

    def _guess(self, query: str, folded: str, core: str) -> _Read:
        if scores := self._titles.within(core):
            return _Read(_sum(scores, self._partly(core)), folded)
        alike = match_pinyin(self._titles, core)
        if alike.scores:
            return _Read(alike.scores, _typo_of(core, alike), _in_languages(query, alike.meant))
        right = "" if is_chinese(core) else fuzzy_match.corrected(core, self._words, lambda word: bool(self._of(word)))
        if right and (scores := self._written(right, right)):
            return _Read(scores, right, _in_languages(query, right))
        right = respelled(core)
        if right != core and (scores := self._written(right, right)):
            return _Read(scores, right, _in_languages(query, right if is_chinese(core) else ""))
        scores, meant = self._titles.alike(core)
        if scores and is_chinese(core):
            # 会计证 looks like 签证, but people who type it mean something else
            shares = query_coverage.shares(folded, self._of, scores)
            about = {*(at for at in scores if shares[at] >= query_coverage.ENOUGH), *self._nearly_called(core, scores)}
            meant = meant if max(scores, key=scores.__getitem__) in about else ""
            scores = {position: score for position, score in scores.items() if position in about}
        if scores:
            return _Read(scores, core if is_chinese(core) else "", _in_languages(query, meant))
        return _Read(self._partly(core), folded)

    def _nearly_called(self, core: str, positions: Iterable[int]) -> Iterator[int]:
        """Yield the entries with a name that has most characters of the query, such as 居住证 for 居证住."""
        for position in positions:
            if any(
                sum(each in text.folded for each in core) * 3 >= len(core) * 2
                for text in self._entries[position].texts[:1]
            ):
                yield position

    def _weighted(
        self, scores: dict[int, float], acts: frozenset[str], variants: frozenset[str]
    ) -> Iterator[tuple[int, int]]:
        for position, score in scores.items():
            entry = self._entries[position]
            factor = entry.use * (1.0 if acts <= entry.acts else NOT_DONE)
            if not entry.is_curated and entry.variants and entry.variants.isdisjoint(variants):
                factor *= NOT_ASKED
            yield position, round(score * factor)

    def _written(self, folded: str, core: str) -> dict[int, float]:
        scores = {}
        for position, share in self._shares(core, ENOUGH).items():
            # if two items contain the same share, the one with the shorter name is the closer match
            scores[position] = SOME * share * (0.8 + 0.2 * min(1.0, len(core) / self._entries[position].length))
            for text in self._entries[position].texts:
                if core in text.folded or folded in text.folded:
                    scores[position] = max(scores[position], _fit(text, folded, core))
        return scores

    def _partly(self, core: str) -> dict[int, float]:
        """Return the scores of entries that contain only some words of the query, for queries in whole sentences."""
        return {position: SOME * share for position, share in self._shares(core, FALLBACK_ENOUGH, UNKNOWN_WORD).items()}

    def _shares(self, core: str, enough: float, unknown_word: float = 1.0) -> dict[int, float]:
        """Return the weighted share of the query that each entry contains, if it is at least `enough`. Rare words count
        more than frequent ones."""
        shares: dict[int, float] = defaultdict(float)
        held: dict[int, float] = defaultdict(float)
        total = 0.0
        for gram in _parts(core):
            postings = self._of(gram)
            rarity = (self._rarest - math.log(len(postings) + 1)) * (1.0 if postings else unknown_word)
            total += rarity
            for position, weight in postings.items():
                shares[position] += rarity * weight
                held[position] += rarity
        return {position: shares[position] / total for position in shares if held[position] >= enough * total}

    def _of(self, gram: str) -> dict[int, float]:
        """Return the entries that contain this word or pair of Chinese characters, each with its weight.

        A Latin word also matches longer words, because it may still be incomplete.
        """
        exact = self._postings.get(gram, {})
        if not gram.isascii() or len(gram) < _WHOLE_WORD:
            return exact
        begun = dict(exact)
        for number in range(bisect_left(self._words, gram), len(self._words)):
            if not self._words[number].startswith(gram):
                break
            for position, weight in self._postings[self._words[number]].items():
                begun[position] = max(begun.get(position, 0.0), weight)
        return begun


def _fit(text: Text, folded: str, core: str) -> float:
    """Return how well one text matches the whole query.

    The value is highest if both are equal, lower if the text begins with the query or contains it, and otherwise 0.
    """
    # a card (身份证) is not a certificate (身份证明), although the one word contains the other
    haystack = text.folded.replace("证明", " ") if core.endswith("证") else text.folded
    for words in (folded, core):
        if haystack == words:
            return EXACT * text.weight
        if haystack.startswith(words):
            return BEGINS * text.weight
    return CONTAINS * text.weight if core in haystack else 0.0


def _typo_of(core: str, alike: Alike) -> str:
    """Return what was meant by a query that sounds like a name, or the query if it is probably another word. In a typo
    at least half of the characters are right."""
    if alike.meant:
        same = sum(one == other for one, other in zip(core.replace(" ", ""), alike.meant, strict=False))
        return alike.meant if same * 2 >= len(alike.meant) else core
    return core if max(alike.scores.values()) < INSIDE else ""


def _in_languages(query: str, text: str) -> dict[str, str] | None:
    """Return the suggested text for the pages in each language. English pages show it in the script of the query."""
    if not text:
        return None
    traditional = to_traditional(text) if is_chinese(text) else text
    is_traditional = to_simplified(query) != query
    return {"zh-Hans": text, "zh-Hant": traditional, "en": traditional if is_traditional else text}


def _sum(*found: dict[int, float]) -> dict[int, float]:
    return {
        position: sum(scores.get(position, 0.0) for scores in found)
        for position in {key for each in found for key in each}
    }


def _meanings_in(folded: str) -> Iterator[str]:
    """Yield the meanings of everyday words, written as the index has them: `=meaning=`, which no ordinary text looks
    like."""
    return (f"={piece.meaning}=" for piece in pieces(folded) if piece.meaning)


def _parts(core: str) -> list[str]:
    """Return the terms to look up for a query: the meanings of its everyday words, and the words or pairs of characters
    of the rest.

    A single character that remains between everyday words, such as 给, is left out, because it matches too much.
    """
    found: list[str] = []
    for piece in pieces(core):
        found += [f"={piece.meaning}="] if piece.meaning else grams(piece.text)
    return [part for part in dict.fromkeys(found) if len(part) > 1] or found
