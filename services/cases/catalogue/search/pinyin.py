"""Finds names by sound: by pinyin, by its initials, and by other characters with the same sound, a common typing
error."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from chassis.util.search_tokenizer import is_chinese, syllables
from services.cases.catalogue.search.fuzzy_match import Titles
from services.cases.catalogue.search.searchable_texts import Spoken

SPOKEN: Final = 40.0
INSIDE: Final = 0.6 * SPOKEN
"""Initials in the middle of a name score less than this. They match by chance more often than other pinyin."""


@dataclass(frozen=True, slots=True)
class Alike:
    """The result of a search by sound: the scores of the matching entries, by their positions.

    `meant` is the part of the best match's text that sounds like the query.
    """

    scores: dict[int, float]
    meant: str = ""


def match_pinyin(titles: Titles, core: str) -> Alike:
    letters = core.replace(" ", "")
    is_whole = is_chinese(letters)
    if len(letters) < 2 or letters.isdecimal():
        return Alike({})
    sought = "".join(syllables(letters)) if is_whole else letters
    scores: dict[int, float] = {}
    best, meant = 0.0, ""
    for number in sorted({*titles.joined.containing(sought), *titles.initials.containing(sought)}):
        position, spoken = titles.positions[number], titles.spoken[number]
        score, at = _sounds(spoken, sought, is_whole)
        if score > scores.get(position, 0.0):
            scores[position] = score
            if score > best:
                best, meant = score, _same_sound(spoken, at, len(letters))
    return Alike(scores, meant if is_whole else "")


def _sounds(spoken: Spoken, sought: str, is_whole: bool) -> tuple[float, int]:
    """Return how well a text sounds like the query, and the number of the syllable where the match begins.

    The score is 0 if it does not match. `is_whole` says that the query was in Chinese characters, so its last syllable
    is complete.
    """
    weight = SPOKEN * spoken.text.weight
    offset = spoken.joined.find(sought)
    while offset >= 0:
        end = offset + len(sought)
        if offset in spoken.starts and (not is_whole or end in spoken.starts or end == len(spoken.joined)):
            return weight * (1.0 if offset == 0 else 0.9), spoken.starts.index(offset)
        offset = spoken.joined.find(sought, offset + 1)
    return (0.0 if is_whole else weight * _begins(spoken.initials, sought)), 0


def _begins(initials: str, sought: str) -> float:
    if initials.startswith(sought):
        return 0.8 if initials == sought else 0.7
    return 0.5 if len(sought) > 2 and sought in initials else 0.0


def _same_sound(spoken: Spoken, at: int, count: int) -> str:
    letters = spoken.text.folded.replace(" ", "")
    return letters[at : at + count] if len(letters) == len(spoken.starts) else spoken.text.written
