"""Derives the name under which an office issues results if the directory has no full name for it.

It is a guess (广州海关 becomes 广东省广州海关), so the workbook's preview and `onehall doctor` show it to the operator.
"""

from __future__ import annotations

import re
from typing import Final

_NAMES_ITS_PLACE: Final = re.compile("(?:[\u4e00-\u9fff]{2,5}?)?[省市区县州旗盟](?![场政容域])")
"""How a name such as 临江市公安局 or 市公安局 begins. In 市场, 市政, 市容 and 区域 the character is no place."""


def with_region(name: dict[str, str], region: dict[str, str]) -> dict[str, str]:
    own, place = name["zh-Hans"], region["zh-Hans"]
    found = _NAMES_ITS_PLACE.match(own)
    # 区民政局 in 江东区 is 江东区民政局
    overlap = 1 if found and found[0] == place[-1] else 0
    if place.isdigit() or own.startswith(place) or (found and not overlap):
        return name
    full = {script: region.get(script, place) + name.get(script, own)[overlap:] for script in ("zh-Hans", "zh-Hant")}
    english = name.get("en", own)
    return full | {"en": full["zh-Hans"] if english == own else f"{english}, {region.get('en', place)}"}
