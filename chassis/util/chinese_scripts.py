"""Converts Chinese text between its two scripts and to pinyin.

OpenCC is used because it knows phrases. A table of single characters is often wrong (后 is 後 or 后).
"""

from __future__ import annotations

import re
from functools import cache

from opencc import OpenCC

from chassis.util import pinyin_readings
from chassis.util.startup_tuning import release_free_memory

_SHAPES = str.maketrans("户説閲羣税脱衞", "戶說閱群稅脫衛")
"""Characters for which our pages use a more common shape than OpenCC's Hong Kong table."""
_PLACES = {
    "儀徵": "儀征", "鬱南": "郁南", "湖裏區": "湖里區", "新幹縣": "新干縣", "嶽西縣": "岳西縣", "嶽池": "岳池",
    "嶽塘": "岳塘", "嶽普湖": "岳普湖", "鐘山縣": "鍾山縣", "鐘山區": "鍾山區", "江乾區": "江干區",
    "灣裏區": "灣里區", "淩河區": "凌河區", "崑玉市": "昆玉市", "澂江": "澄江",
}  # fmt: skip
# OpenCC takes an unknown 签 for a label or a lot (籤), but offices nearly always mean a signature
_UNKNOWN_SIGNATURE = "(?<![標抽中書牙竹棉頁便封求])籤"
# OpenCC also finds these words across the border of two others, such as a bookmark (書籤) in 申请书签字
_SPLIT_SIGNATURE = "(?:(?<=[中書頁便封求])|(?<=[招投中目商]標))籤(?=[字訂署發約收到章注註批]|名(?!單))"
# likewise a long beard (長鬚) in 家长须到场, and many animals (多隻) in 最多只能
_SPLIT_MUST = "(?<=長)鬚(?!鯨)"
_SPLIT_ONLY = "(?<=[最至]多)隻"
# and a change of hair (換髮) in 许可证换发
_REISSUE = "(?<=換)髮(?!型)"
_WRONG = re.compile("|".join([_UNKNOWN_SIGNATURE, _SPLIT_SIGNATURE, _SPLIT_MUST, _SPLIT_ONLY, _REISSUE, *_PLACES]))
_RIGHT = _PLACES | {"籤": "簽", "鬚": "須", "隻": "只", "髮": "發"}


def to_traditional(text: str) -> str:
    """Convert to traditional characters with Hong Kong's vocabulary, as in our `zh-Hant` texts."""
    converted = str(_converter("s2hk").convert(text)).translate(_SHAPES)
    return _WRONG.sub(lambda found: _RIGHT[found[0]], converted)


def to_simplified(text: str) -> str:
    return str(_converter("t2s").convert(text))


def to_pinyin(text: str) -> list[str]:
    """Return one syllable for each character, without tones. Text that is not Chinese stays as one piece."""
    return pinyin_readings.read(text)


_SURNAMES = {
    "万俟": "moqi", "乐": "yue", "仇": "qiu", "任": "ren", "冼": "xian", "区": "ou", "华": "hua", "单": "shan",
    "召": "shao", "曾": "zeng", "朴": "piao", "查": "zha", "盖": "ge", "种": "chong", "缪": "miao", "翟": "zhai",
    "覃": "qin", "解": "xie", "逄": "pang", "那": "na", "黑": "he",
}  # fmt: skip
"""Surnames that sound different from the same characters in other words."""


def name_in_pinyin(name: str) -> str:
    """Return the pinyin of a person's name, with a space between the syllables."""
    simple = to_simplified(name)
    surname = next((simple[:length] for length in (2, 1) if simple[:length] in _SURNAMES), "")
    return " ".join([_SURNAMES.get(surname, ""), *to_pinyin(simple[len(surname) :])]).strip()


def unload_dictionaries() -> None:
    """Free the 42 MB that OpenCC needs for traditional characters. The next conversion loads them again."""
    _converter.cache_clear()
    release_free_memory()


@cache
def _converter(direction: str) -> OpenCC:
    return OpenCC(direction)
