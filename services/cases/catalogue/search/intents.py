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
        "丢|遗失|不见了|掉了|被偷|挂失|补[办领发换]|坏了|损坏|弄坏"
        r"|\b(?:lost|lose|stolen|missing|replac\w*|broken|damaged)\b"
    ),
    "end": re.compile(
        "注销|销户|撤销|取消|退出|关[店门]|停[业办]|歇业|倒闭|解散|不[开干做要]了|转让"
        r"|\b(?:cancel\w*|clos(?:e|ing)|shut|deregist\w*|terminat\w*)\b"
    ),
    "move": re.compile(r"迁[出入移走户]|转[出入移走]|\b(?:transfer|move (?:out|away))\b"),
    "change": re.compile(r"变更|更[改正名]|修改|改[名成错]|写错|填错|\b(?:chang(?:e|ing)|correct(?:ion)?|rename)\b"),
}
EVERY_ACT: Final = frozenset(_ACTS)


def acts_in(folded: str) -> frozenset[str]:
    return frozenset(act for act, words in _ACTS.items() if words.search(folded))
