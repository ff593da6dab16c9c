"""Measures how much of a query a search result covers, to separate real matches from guesses.

Uncertain results are marked, because people take any first result for the answer. The cost: about one correct result in
ten is marked, too.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Final

from chassis.util.search_tokenizer import is_chinese, is_stop_word
from services.cases.catalogue.search.query_synonyms import pieces
from services.cases.catalogue.search.searchable_texts import KEYWORD

ENOUGH: Final = 0.6
"""The share of a query that a result must be about. With less, people probably mean something else."""
_EVERYDAY_WORD: Final = 2
"""The weight of an everyday word or an English word. A Chinese character has the weight 1."""
_PERSON: Final = 1
"""The weight of a word for a person, such as a child, if the result matches it. It is low, because many services do. If
the result does not match, the word has the weight of an everyday word."""
_PERSONS: Final = frozenset({"child", "old-age"})
_MENTIONED: Final = 0.5
"""The factor for words that are neither in the name nor in the keywords of the result, but in its other texts."""
_NO_CONTENT: Final = re.compile(
    "怎么|怎样|如何|点样|点算|为什么|什么|多少|哪里|哪儿|边度|这里|那里|这边|这个|本地|城市|自己|可以|可不可|能不能|要不要|是不是|有没有|需要|应该|必须"
    "|没有|已经|刚刚|现在|今天|明天|今年|明年|以后|之后|因为|所以|如果|但是|还是|或者|不知道|知道|请问|请教|一下|一点|麻烦|谢谢|帮忙|你好|您好|告诉"
    "|办理|申请|申领|领取|办好|报名|手续|材料|资料|流程|条件|证件|证明|业务|事情|事项|服务|部门|政府|窗口|地方|时候|时间|电话|人员"
    "|登记|注册|许可|补贴|补助|津贴|费用|过期|到期|续[签期办]|换[证领]|丢失|遗失|不见了|坏了|弄丢|挂失|补[办领发]|变更|更改|修改"
    "|爸爸|妈妈|父亲|母亲|老婆|老公|妻子|丈夫|夫妻|媳妇|爱人"
    "|[的地得了着过吗呢吧啊呀嘛嘅咩我你您他她它们咱俺谁这那哪啥咋几个张本次只间俩一二两三四五六七八九十百千万0-9年月天日号岁元块钱爸妈"
    "是有没不还也都就才又再很太好多少最刚快在从到给把被让跟和与或对为向往去来上下里能会可要想请帮办证卡费领拿弄搞做交找问说用带丢掉补换买卖收管没]"
)
_NO_CONTENT_IN_ENGLISH: Final = re.compile(
    "permits?|licen[cs]es?|cards?|certificates?|registration|register|allowances?|benefits?|documents?|forms?|office"
    "|who|which|when|how|much|many|does|there|here|some|somebody|me|you|your|he|she|they|his|her|their|this|that"
    "|am|are|was|were|be|been|had|got|very|please|help|would|could|should|after|before|first|time|days?|years?|city"
    "|replace|cancel|change"
)
"""Words and characters that say nothing about which service somebody needs, or that every second service has. What
people want to do with a thing is compared by `intents`."""
_NO_CONTENT_MEANINGS: Final = frozenset({"registration", "free"})

Holders = Callable[[str], Mapping[int, float]]
"""Returns the entries with a word, a pair of characters or a meaning, each with the weight of the text that has it."""


@dataclass(frozen=True, slots=True)
class _Part:
    """A part of a query. An entry matches the part if it contains any of the `terms`. The part's weight is `held` if
    the entry matches, and `missing` if it does not."""

    terms: tuple[str, ...]
    held: int
    missing: int


def shares(folded: str, holders: Holders, positions: Collection[int]) -> dict[int, float]:
    """Return the share of the query that each of these entries covers. If the query has no words with content, all
    cover it."""
    parts = list(_parts_of(folded)) if positions else []
    if not parts:
        return dict.fromkeys(positions, 1.0)
    held = dict.fromkeys(positions, 0.0)
    total = dict.fromkeys(positions, sum(part.missing for part in parts))
    for part in parts:
        having = [holders(term) for term in part.terms]
        titled = {at for postings in having for at in postings.keys() & held.keys() if postings[at] >= KEYWORD}
        for at in {at for postings in having for at in postings.keys() & held.keys()}:
            held[at] += part.held * (1.0 if at in titled else _MENTIONED)
            total[at] += part.held - part.missing
    return {at: held[at] / total[at] for at in positions}


def content_of(text: str) -> str:
    """Return the characters of a text that say which service somebody needs."""
    return _NO_CONTENT.sub("", text).replace(" ", "")


def _parts_of(folded: str) -> Iterator[_Part]:
    """Yield each part of the query with content."""
    for piece in pieces(folded):
        if piece.meaning in _PERSONS:
            yield _Part((f"={piece.meaning}=",), _PERSON, _EVERYDAY_WORD)
        elif piece.meaning:
            if piece.meaning not in _NO_CONTENT_MEANINGS:
                yield _Part((f"={piece.meaning}=",), _EVERYDAY_WORD, _EVERYDAY_WORD)
        else:
            for part in piece.text.split():
                if is_chinese(part):
                    yield from _characters(part)
                elif not is_stop_word(part) and not _NO_CONTENT_IN_ENGLISH.fullmatch(part):
                    yield _Part((part,), _EVERYDAY_WORD, _EVERYDAY_WORD)


def _characters(text: str) -> Iterator[_Part]:
    """Yield a part for each meaningful character. Its terms are the pairs of characters that contain it."""
    plain = _NO_CONTENT.sub(lambda found: " " * len(found[0]), text)
    for at, character in enumerate(plain):
        if character != " ":
            pairs = (text[begin : begin + 2] for begin in (at - 1, at) if begin >= 0 and begin + 2 <= len(text))
            yield _Part(tuple(pairs) or (text,), 1, 1)
