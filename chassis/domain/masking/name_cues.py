"""Finds names by context cues, the words beside them: a relative, an introduction, a title, or another name of a list.

The dictionary misses names that are also words, or are made of words: 于洋, 付强, 高峰.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Final

from chassis.domain.masking.word_lists import (
    AFTER_PEOPLE,
    ALSO_WORDS,
    FREQUENT_SURNAMES,
    IN_GIVEN_NAMES,
    INTRODUCING,
    NO_GIVEN_NAMES,
    NO_NAMES,
    OFTEN_SURNAMES,
    RELATIONS,
    SURNAMES,
    TITLES,
)


def _any_of(words: Iterable[str]) -> str:
    return "|".join(sorted(words, key=lambda word: (-len(word), word)))


_SURNAME: Final = f"[{''.join(sorted(FREQUENT_SURNAMES | OFTEN_SURNAMES | (SURNAMES - ALSO_WORDS)))}]"
_GIVEN: Final = f"(?![{''.join(sorted(NO_GIVEN_NAMES))}])[\u3400-\u9fff]"
_NAME: Final = f"{_SURNAME}(?:{_GIVEN}){{1,2}}"
# a lookahead, so that a match which turns out to be no name does not use up the next cue
_AFTER_CUE: Final = re.compile(
    f"(?=(?:{_any_of({*RELATIONS, *INTRODUCING, *TITLES} - {'叫', '某'})})[叫是]?[:： ]*({_NAME}))"
)
_BEFORE_TITLE: Final = re.compile(f"(?=({_SURNAME}(?:{_GIVEN}){{0,2}}?)(?:{_any_of(TITLES - {'某'})}))")
_LIST: Final = re.compile(f"(?<![\u3400-\u9fff]){_NAME}(?:[、，, ]+{_NAME}(?![\u3400-\u9fff]))+")
NAME_KINDS: Final = ("nr", "nrt", "nrfg")
_PARTICLES: Final = "于向"
"""Surnames that are far more often the beginning of a time or a place: 于去年, 向社区."""


def find_by_cues(text: str, tagged: list[tuple[str, str]]) -> Iterator[tuple[int, int]]:
    """Return where names begin and end. `tagged` is the text as words of the dictionary, each with its kind."""
    words, start = {}, 0
    for word, kind in tagged:
        words[start] = word, kind
        start += len(word)
    for match in _AFTER_CUE.finditer(text):
        start, end = match.span(1)
        if not _is_ordinary(text, start, words):
            # the third character may begin the next word: 于洋|患有
            third = words.get(start + 2, ("", ""))[0]
            is_short = end - start == 3 and (len(third) > 1 or third in ("有", "和"))
            yield start, end - is_short
    titled = [match.span(1) for match in _BEFORE_TITLE.finditer(text)]
    listed = [name.span() for match in _LIST.finditer(text) for name in re.compile(_NAME).finditer(text, *match.span())]
    for start, end in (*titled, *listed):
        # not the end of another word, as in 由于医生
        if start in words and not _is_ordinary(text, start, words):
            yield start, end


def _is_ordinary(text: str, start: int, words: dict[int, tuple[str, str]]) -> bool:
    """Return whether the surname at `start` begins ordinary words here."""
    if text[start : start + 2] in AFTER_PEOPLE:
        return True
    word, kind = words.get(start, ("", ""))
    if word in NO_NAMES or (len(word) > 2 and kind not in NAME_KINDS):
        return True
    following, kind = words.get(start + 1, ("", ""))
    is_phrase = text[start] in _PARTICLES and len(following) > 1 and kind not in NAME_KINDS
    return is_phrase and not IN_GIVEN_NAMES.issuperset(following)
