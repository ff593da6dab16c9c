"""Recognises searches for one's own record, such as 公积金余额.

Records are not in the index, because they share their subject with many services. A search is about a record only if
the record type's own texts explain all of it: 公积金提取 asks for a service.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Final

from chassis.util.search_tokenizer import fold, grams, is_chinese, without_question_words
from onehall.contracts.records.record_type import RecordType

_LOOK_UP: Final = re.compile(
    "查询|查看|打印|下载|开具|出具|证明|凭证|记录单?|明细|清单|流水|余额|账户|信息|情况|状态|权益|个人|本人|自己|缴[费纳存]|交了|多少年?|多久"
    "|几[年个]月?|年限|还[有剩]|一下|[查看打开我的里有钱了单]"
    r"|\b(?:check|see|view|look|up|print|download|proof|records?|statement|history|balance|account|status|payments?"
    r"|contributions?|much)\b"
)
_MONEY_ON_CARD: Final = re.compile("(?:医保|社保|社会保障)卡(?=.*余额|(?:里|还[有剩]).*钱)")
"""People name the account of their medical insurance after the card with which they pay from it."""


def has_look_up_words(query: str) -> bool:
    """Whether a search says more than the subject: 公积金 alone may also ask for a withdrawal."""
    return bool(_LOOK_UP.search(fold(query)))


def find_record_types(query: str, record_types: Iterable[RecordType]) -> list[str]:
    """Return the codes of the types that a search asks for."""
    words = _MONEY_ON_CARD.sub("医保", fold(query))
    subject = _LOOK_UP.sub(" ", without_question_words(words))
    asked = set(grams(subject))
    found = []
    for record_type in record_types:
        names = _collect_terms(_list_names(record_type))
        terms = names | _collect_terms(_list_contents(record_type))
        if asked & names and all(_is_covered(word, terms) for word in subject.split()):
            found.append(record_type.code)
    return found


def _list_names(record_type: RecordType) -> Iterator[str]:
    yield record_type.code
    for text in (record_type.name, record_type.title, record_type.proof_name):
        yield from text.values()


def _list_contents(record_type: RecordType) -> Iterator[str]:
    yield from record_type.hint.values()
    for field in (*record_type.fields, *record_type.columns):
        for text in (field.title, *field.labels.values()):
            yield from text.values()


def _collect_terms(texts: Iterable[str]) -> set[str]:
    return {term for text in texts for term in _split(text)}


@lru_cache(maxsize=5_000)
def _split(text: str) -> list[str]:
    return grams(fold(text))


def _is_covered(word: str, terms: set[str]) -> bool:
    """A Chinese character is covered by a pair of characters that contains it."""
    if not is_chinese(word):
        return word in terms
    covered: set[int] = set()
    for at in range(len(word) - 1):
        if word[at : at + 2] in terms:
            covered |= {at, at + 1}
    return len(covered) == len(word)
