"""The catalogue's way of reading and matching a query, as an SQL condition for texts that are in a database.

Chinese has no spaces, so 大厅关闭 must find 大厅周一关闭. Words that people separate themselves must all match.
The stored texts only have to be in lower case, because the query is looked up in both scripts.
"""

from __future__ import annotations

import json
import math
from dataclasses import asdict, dataclass
from typing import Final

from chassis.util.chinese_scripts import to_traditional
from chassis.util.search_tokenizer import ENOUGH, fold, grams, is_chinese, without_question_words

MAX_GRAMS: Final = 40
"""Each gram scans every text, so a query with more of them matches only as it was typed."""


@dataclass(frozen=True, slots=True)
class _Requirement:
    """A text must contain the word as it was `typed`, or `needed` of its grams, each in one of its spellings."""

    typed: str
    grams: list[list[str]]
    needed: int = 1


def matches_search(column: str) -> str:
    """Return the SQL condition that a column matches the parameter `:search`, which `encode_search` makes."""
    return f"""NOT EXISTS (
        SELECT FROM jsonb_to_recordset(CAST(:search AS jsonb)) AS word (typed text, grams jsonb, needed integer)
        WHERE strpos({column}, word.typed) = 0 AND word.needed > (
            SELECT count(*) FROM jsonb_array_elements(word.grams) AS gram
            WHERE strpos({column}, gram ->> 0) > 0 OR strpos({column}, gram ->> 1) > 0
        )
    )"""  # noqa: S608 - the column is our own


def encode_search(query: str | None) -> str:
    words = (query or "").casefold().split()
    content = without_question_words(fold(query or "")).split()
    requirements: list[_Requirement] = []
    for word in words:
        requirements += _read_word(word, content)
    if sum(len(requirement.grams) for requirement in requirements) > MAX_GRAMS:
        requirements = [_Requirement(word, []) for word in words]
    return json.dumps([asdict(requirement) for requirement in requirements])


def _read_word(word: str, content: list[str]) -> list[_Requirement]:
    """`content` has the pieces of the whole query that are no question words."""
    folded = fold(word)
    if not folded:
        # a sign, or a script that the tokenizer does not know
        return [_Requirement(word, [])]
    requirements = []
    pairs = []
    for piece in without_question_words(folded).split():
        if piece not in content:
            continue
        if is_chinese(piece):
            pairs += _spell_pairs(piece)
        else:
            requirements.append(_Requirement(word, [[piece]]))
    if pairs:
        requirements.append(_Requirement(word, pairs, math.ceil(ENOUGH * len(pairs))))
    return requirements


def _spell_pairs(piece: str) -> list[list[str]]:
    """The piece is converted as a whole, because the traditional form of a character depends on its neighbours."""
    traditional = to_traditional(piece)
    spellings = []
    for gram in grams(piece):
        start = piece.index(gram)
        spellings.append([gram, traditional[start : start + len(gram)] or gram])
    return spellings
