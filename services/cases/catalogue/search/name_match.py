"""Finds the services that a query names: nothing of the query is missing in the name, and little of the name in the
query.

Among thousands of official names, many contain any everyday word. 身份证丢了 is in 补发外国人永久居留身份证, but does
not name it. Single characters are compared, because that is how Chinese abbreviates: 残疾证 for 残疾人证.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from chassis.util.search_tokenizer import without_question_words
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.search.intents import variants_asked_for, variants_in, without_variants
from services.cases.catalogue.search.query_coverage import content_of
from services.cases.catalogue.search.query_synonyms import Piece, pieces
from services.cases.catalogue.search.searchable_texts import Entry

NAMED: Final = 0.65
"""The closeness from which a query names a service."""
_OTHER_VARIANT: Final = 0.6
"""The factor for a variant that nobody asked for. It is below `NAMED`: 残疾证 does not name 残疾人证注销."""
_PHRASE: Final = 4
"""A query of this many characters is not in a name by chance."""
_FORMULA: Final = re.compile(
    "中华人民共和国|中国|内地|公民|内资|有限责任|普通|基本|往来|城乡|居民|机动车|人员|业务|服务|费用|待遇|[初首]次|新办|开具"
    "|办理|申[请领报]|[核签]发|发放|[支给]付|登记|审[批核]|许可|核准|认定"
    "|确认|资格|关系|企业职工|预约|备案|[的对及和与 ]"
)
"""Words of official names that people leave out."""


@dataclass(frozen=True, slots=True)
class _Name:
    position: int
    folded: str
    subject: tuple[Piece, ...]
    length: int
    variants: frozenset[str]


class OfficialNames:
    def __init__(self, entries: Sequence[Entry]) -> None:
        self._names: list[_Name] = []
        self._postings: dict[str, list[int]] = defaultdict(list)
        for position, entry in sliced(enumerate(entries)):
            for folded in entry.names:
                subject = tuple(_subject_of(folded))
                for term in {*folded, *(piece.meaning for piece in subject if piece.meaning)}:
                    self._postings[term].append(len(self._names))
                length = sum(len(piece.text) for piece in subject)
                self._names.append(_Name(position, folded, subject, length, entry.variants or variants_in(folded)))

    def closeness(self, folded: str) -> dict[int, float]:
        """Return how close entries' names are to the query, up to 1. Names that lack a part of it are left out."""
        if folded.isascii():
            return {}
        variants, rest = variants_asked_for(folded)
        asked = pieces(rest := without_question_words(rest))
        characters = set("".join(piece.text for piece in asked)) - {" "}
        meanings = {piece.meaning for piece in asked if piece.meaning}
        required = list(self._required(asked))
        found: dict[int, float] = {}
        for number in set.intersection(*required) if required else ():
            name = self._names[number]
            if 0 < name.length <= 3 * len(folded) and variants <= name.variants:
                score = sum(_covered(piece, characters, meanings) for piece in name.subject) / name.length
                score *= 0.8 + 0.2 * len(characters.intersection(name.folded)) / len(characters)
                if len(rest) >= _PHRASE and rest in name.folded:
                    score = (1 + score) / 2
                if unasked := name.variants - variants:
                    # one service often replaces and renews a card, but looking something up is always another one
                    score *= 0.9 if variants and "look-up" not in unasked else _OTHER_VARIANT
                found[name.position] = max(score, found.get(name.position, 0.0))
        return found

    def _required(self, asked: Iterable[Piece]) -> Iterator[set[int]]:
        """Yield for each part of the query with content the names that have it."""
        for piece in asked:
            if piece.meaning in (None, "registration"):
                yield from map(self._having, content_of(piece.text))
            else:
                yield self._having(str(piece.meaning)) | set.intersection(*map(self._having, piece.text))

    def _having(self, term: str) -> set[int]:
        return set(self._postings.get(term, ()))


def _subject_of(folded: str) -> Iterator[Piece]:
    for piece in pieces(without_variants(folded)):
        if text := _FORMULA.sub("", piece.text):
            yield Piece(text, piece.meaning)


def _covered(piece: Piece, characters: set[str], meanings: set[str]) -> float:
    """Return how many characters of a part of a name the query has. Those of a word with the same meaning count half,
    because meanings are broad."""
    same = sum(each in characters for each in piece.text)
    return (same + len(piece.text)) / 2 if piece.meaning in meanings else same
