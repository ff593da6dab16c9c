"""Reads how far a guide's service is online, where it can be filed, and whether agents may apply."""

from __future__ import annotations

import re
from typing import Any, Final

from chassis.formats.spreadsheets.cells import plain_code, word
from services.cases.catalogue.data_import.code_mapping import Words
from services.cases.catalogue.data_import.sheet_reader import Row

_STRICTEST_FIRST: Final = ("counter", "visit", "online")
_SCOPES: Final = ("none", "city", "province", "nation")
_WHOLE_CITY: Final = {"zh-Hans": "全市都可以办", "en": "Anywhere in the city"}
_VISITS: Final = re.compile("(?:最多跑?|跑)?([0-9]{1,2}|[零一二两三四五])(?:次|趟|跑动)?")
_PERSONAL_ACT: Final = re.compile("(?:结婚|离婚|复婚|婚姻|收养.{0,12})登记|(?:考试|面试)$")
_IDENTITY_DOCUMENT: Final = re.compile("[结离]婚证|身份证(?![明件号])|护照")
"""Others may apply for these, such as a child's guardian, so agents stay allowed."""
_PAPERWORK: Final = re.compile("预约|查询|查档|档案|咨询|进度|挂失|招领|证明|补贴|信息|备案|报名|核查|缴费|免予|免于")


def read_handling(head: Row, words: Words) -> dict[str, Any]:
    """Return those of the keys `handling`, `agents`, `audience` and `cross_region` that are known."""
    keys: dict[str, Any] = {}
    name = re.sub(r"\(.*?\)", "", word(head.name))
    if _PAPERWORK.search(word(head.name)):
        name = ""
    if stated := _list_stated(head, words):
        keys["handling"] = min(stated, key=_STRICTEST_FIRST.index)
    elif _PERSONAL_ACT.search(name) or _IDENTITY_DOCUMENT.search(name):
        keys["handling"] = "visit"
        words.report.note_reading(head.line, "visits", head.name, words.report.text("a visit, proposed by its name"))
    agents = words.read(head, "agents")
    if not agents and _PERSONAL_ACT.search(name) and keys["handling"] != "online":
        agents = "no"
        words.report.note_reading(head.line, "agents", head.name, words.report.text("no agents, proposed by its name"))
    if agents == "no":
        keys["agents"] = False
    if not head["audience"] and _PERSONAL_ACT.search(name):
        keys["audience"] = "individual"
        reading = words.report.text("persons only, proposed by its name")
        words.report.note_reading(head.line, "audience", head.name, reading)
    if scopes := words.read_all(head, "cross_region"):
        scope = max(scopes, key=_SCOPES.index)
        keys["cross_region"] = {"scope": scope}
        if scope == "city":
            # this is also the default, which the page of a guide does not state
            keys["cross_region"]["text"] = _WHOLE_CITY
    return keys


def _list_stated(head: Row, words: Words) -> list[str]:
    """是否网办=是 and 网上办理 state nothing: they do not say whether the service also ends online."""
    stated = []
    if words.read(head, "is_online") == "no":
        stated.append("counter")
    channels = words.read_all(head, "channels")
    if "counter" in channels and "online" not in channels:
        stated.append("counter")
    if depths := words.read_all(head, "online_depth"):
        stated.append(max(depths, key=_STRICTEST_FIRST.index))
    if found := _VISITS.fullmatch(word(plain_code(head["visits"]))):
        stated.append("visit" if found[1].strip("0零") else "online")
        words.report.note_reading(head.line, "visits", head["visits"], stated[-1])
    elif head["visits"]:
        words.warn_of_unknown(head, "visits", head["visits"])
    return stated
