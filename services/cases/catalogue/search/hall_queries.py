"""Recognises searches for a hall: its address, its hours or its name.

Halls are not in the index. Words such as 地址 and 周末 would change the ranking of services (变更经营地址), so a
search is about halls only if nothing else is left of it.
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final

from chassis.util.search_tokenizer import fold
from onehall.contracts.city import Directory, Text

_HALL: Final = re.compile(
    "(?:政务|行政|便民|市民|办事|办证|服务|审批|政府)*大厅|(?:政务|行政|便民|市民|办事|办证)(?:服务|审批)?(?:中心|之家)"
    r"|办事(?:地点|网点|窗口)|\b(?:zheng ?wu|ban ?shi) ?da ?ting\b"
    r"|\b(?:government |service |city |town )*halls?\b|\bservice cent(?:re|er)s?\b"
)
_WHEN_OR_WHERE: Final = re.compile(
    "(?:办公|上下班|上班|下班|营业|开放|开门|作息|对外|窗口)时间|几点钟?|几时|开门|关门|午休|中午|周末|双休日?|节假日|假期|放假"
    "|(?:周|星期|礼拜)[一二三四五六日天]|(?:今天|明天|后天|现在|春节|过年|国庆节?|元旦|五一|什么时候|什么时间)(?=.*(?:[上下]班|开|休息))"
    "|(?:网上|在线|现场|怎么|如何|取消)?(?:预约|排队|取号|叫号|排号)"
    r"|\b(?:book(?: a time|ings?)|queue|take a number)\b"
    "|地址|位置|怎么走|怎么去|路线|导航|在哪[里儿]?$|在什么地方$|喺边度?"
    r"|\b(?:(?:opening|office|business) (?:hours?|times?)|hours|open|opens|what time|weekends?|saturdays?|sundays?"
    r"|holidays?|lunch(?: break)?|address|location|directions|where)\b"
)
_FILLER: Final = re.compile(
    "请问|[你您]们?好?|我们?|今天|明天|现在|上午|下午|早上|晚上|什么时[候间]|什么|多少|时间|电话|号码|联系|附近|最近|哪[里儿个些]?|[上下]班|休息"
    "|开放|营业|办[公理事]|业务|窗口|可以|是否|[的地了吗呢啊呀么嘛是有在到去能不可办开关还也都和想要]"
    r"|\b(?:the|a|is|are|do|does|you|your|i|can|go|come|to|get|of|on|at|in|it|and|when|how|what|today|tomorrow|now|near"
    r"|nearest|me|phone|number|close[sd]?|public|office|counter)\b"
)


def halls_asked_for(query: str, directory: Directory) -> list[str] | None:
    """Return the codes of the open halls that a search names, an empty list if it is about any hall, or None if it is
    about something else."""
    folded = fold(query)
    halls = [hall for hall in directory["halls"] if not hall.get("closed")]
    named = [(hall["code"], name) for hall in halls for name in _names(hall["name"]) if name in folded]
    longest = max((name for _, name in named), key=len, default="")
    if longest and not _rest(folded.replace(longest, " ")):
        return list(dict.fromkeys(code for code, name in named if name == longest))
    if not (_HALL.search(folded) or _WHEN_OR_WHERE.search(folded)):
        return None
    rest = _rest(folded)
    if len(rest) < 2:
        return None if rest else []
    # a part of a name, or a district. Without the word "hall", 社保在哪 asks for a service
    if _HALL.search(folded):
        regions = {each["code"] for each in directory["regions"] if _has(rest, each["name"])}
        if found := [each["code"] for each in halls if each["region"] in regions or _has(rest, each["name"])]:
            return found
    return [] if any(rest in map(_rest, _names(each["name"])) for each in directory["departments"]) else None


def names_a_hall(query: str) -> bool:
    """Whether a search has a word for a hall, whatever else it says."""
    return bool(_HALL.search(fold(query)))


@lru_cache(maxsize=5_000)
def _rest(folded: str) -> str:
    """Return what is left of a text without the words for halls, times and ways."""
    return _FILLER.sub("", _WHEN_OR_WHERE.sub(" ", _HALL.sub(" ", folded).strip())).replace(" ", "")


def _has(rest: str, text: Text) -> bool:
    return any(rest in _rest(name) for name in _names(text))


def _names(text: Text) -> list[str]:
    return list(filter(None, map(_folded, text.values())))


_folded = lru_cache(maxsize=5_000)(fold)
