"""Recognises the intent of a query, by words for acts other than applying: to replace, end, move or change something,
such as a card.

A service that issues a card seldom replaces a lost one, and one that registers a business does not close it. So an item
offers only the acts that its texts name.
"""

from __future__ import annotations

import re
from typing import Final

_ACTS: Final = {
    "replace": re.compile(
        "丢|遗失|不见了|找不[到着]了|掉了|被偷|挂失|补[办领发换]|坏了|损坏|弄坏"
        r"|\b(?:lost|lose|stolen|missing|replac\w*|broken|damaged)\b"
    ),
    "end": re.compile(
        "注销|销(?=户)|撤销|取消|退出|关[店门]|停[业办]|歇业|倒闭|解散|不[开干做要]了|转让"
        r"|\b(?:cancel\w*|clos(?:e|ing)|shut|deregist\w*|terminat\w*)\b"
    ),
    "move": re.compile(r"迁[出入移走]|迁(?=户)|转[出入移走]|\b(?:transfer|move (?:out|away))\b"),
    "change": re.compile(r"变更|更[改正名]|修改|改[名成错]|写错|填错|\b(?:chang(?:e|ing)|correct(?:ion)?|rename)\b"),
}
EVERY_ACT: Final = frozenset(_ACTS)
_NONE: Final = frozenset[str]()

_VARIANTS: Final = _ACTS | {
    "move": re.compile(f"{_ACTS['move'].pattern}|接续"),
    "found": re.compile("设立|成立|开办|创办"),
    "renew": re.compile("延[续期]|续[期签办]|换[证领发]|[过到]期"),
    "look-up": re.compile("(?:信息|进度)?查询|咨询|公[示布告]"),
    "allowance": re.compile("补贴|补助|津贴|[领拿]钱"),
    "proof": re.compile("证明"),
}
"""What tells apart the services of an official list that are about the same thing."""
_ANY_VARIANT: Final = re.compile("|".join(words.pattern for words in _VARIANTS.values()))
_VERBS: Final = {
    "开": "设立",
    "注册": "设立",
    "迁": "迁移",
    "转": "转移",
    "补": "补办",
    "换": "换领",
    "改": "变更",
    "查": "查询",
}
_VERB: Final = re.compile(f"^(?:我|想|要|怎么|如何)*({'|'.join(_VERBS)})(?![具办]|.*(?:证明|票|师))一?[个家间]?(?=.)")
"""An everyday verb before a thing, as in 开个公司. Nobody founds a proof (开证明) or a profession (注册会计师)."""


def acts_in(folded: str) -> frozenset[str]:
    return frozenset(act for act, words in _ACTS.items() if words.search(folded))


def acts_asked_for(folded: str) -> frozenset[str]:
    """A query may also name an act by an everyday verb, as in 改户口."""
    return acts_in(folded) or variants_asked_for(folded)[0] & EVERY_ACT


def variants_in(folded: str) -> frozenset[str]:
    if not _ANY_VARIANT.search(folded):
        return _NONE
    return frozenset(variant for variant, words in _VARIANTS.items() if words.search(folded))


def without_variants(folded: str) -> str:
    return _ANY_VARIANT.sub(" ", folded)


def variants_asked_for(folded: str) -> tuple[frozenset[str], str]:
    """Return the variants that a query asks for, and the rest of it."""
    if not variants_in(folded):
        folded = _VERB.sub(lambda verb: _VERBS[verb[1]], folded)
    return variants_in(folded), without_variants(folded)
