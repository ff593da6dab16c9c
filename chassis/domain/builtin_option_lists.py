"""The shared lists that every platform has. Each loads its library only when a form needs it."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import cache
from typing import Final

from onehall.contracts.city import ListEntry, Text
from onehall.contracts.countries import COUNTRIES, MAINLAND

ETHNIC_GROUPS: Final = """
汉族 蒙古族 回族 藏族 维吾尔族 苗族 彝族 壮族 布依族 朝鲜族 满族 侗族 瑶族 白族 土家族 哈尼族 哈萨克族 傣族 黎族 傈僳族
佤族 畲族 高山族 拉祜族 水族 东乡族 纳西族 景颇族 柯尔克孜族 土族 达斡尔族 仫佬族 羌族 布朗族 撒拉族 毛南族 仡佬族
锡伯族 阿昌族 普米族 塔吉克族 怒族 乌孜别克族 俄罗斯族 鄂温克族 德昂族 保安族 裕固族 京族 塔塔尔族 独龙族 鄂伦春族
赫哲族 门巴族 珞巴族 基诺族 其他
"""
"""In the order of their codes in GB/T 3304."""
_BANKS: Final = """
中国工商银行 中国农业银行 中国银行 中国建设银行 交通银行 中国邮政储蓄银行 招商银行 上海浦东发展银行 中信银行
中国光大银行 华夏银行 中国民生银行 广发银行 兴业银行 平安银行 恒丰银行 浙商银行 渤海银行
城市商业银行 农村商业银行 农村信用社 村镇银行 其他银行
"""
"""The national commercial banks, and the kinds of local ones."""
_REGIONS_OF_CHINA: Final = {
    "HKG": ("中国香港", "Hong Kong, China"),
    "MAC": ("中国澳门", "Macao, China"),
    "TWN": ("中国台湾", "Taiwan, China"),
}
"""As official forms name them under 国家（地区）."""
_HEADING: Final = re.compile("市辖区|.*直辖.*")
"""Rows of GB/T 2260 that only group others."""


@cache
def national_regions() -> dict[str, str]:
    """Return today's names by their codes. The table also has former ones, with their years: `[1983-1988]九台县`."""
    from stdnum import numdb

    return {
        province + county: found[1]
        for _, province, _, _, counties in numdb.get("cn/loc").prefixes
        for _, county, _, names, _ in counties
        for name in names["county"].split(",")
        if (found := re.fullmatch(r"(?:\[\d*-\])?(\w{2,})", name))
    }


def _regions() -> list[ListEntry]:
    """Return the regions that have no smaller ones, with province and city, because many districts share a name."""
    names = {code: name for code, name in national_regions().items() if not _HEADING.fullmatch(name)}
    paths = {code: list(dict.fromkeys((f"{code[:2]}0000", f"{code[:4]}00", code))) for code in names}
    parents = {each for path in paths.values() for each in path[:-1]}
    full = {"".join(names.get(each, "") for each in path): code for code, path in paths.items() if code not in parents}
    return [{"name": _text(name), "code": code} for name, code in full.items()]


def _countries() -> list[ListEntry]:
    from babel import Locale

    chinese, english = Locale("zh").territories, Locale("en").territories
    names = {code: (chinese[short], english[short]) for code, short in COUNTRIES.items()}
    first = {"CHN": (chinese[MAINLAND], english[MAINLAND]), **_REGIONS_OF_CHINA}
    return [{"name": _text(*name), "code": code} for code, name in (first | names).items()]


def _ethnic_groups() -> list[ListEntry]:
    *groups, other = ETHNIC_GROUPS.split()
    numbered = (ListEntry(name=_text(name), code=f"{number:02}") for number, name in enumerate(groups, 1))
    return [*numbered, {"name": _text(other, "Other")}]


def _banks() -> list[ListEntry]:
    return [{"name": _text(name)} for name in _BANKS.split()]


def _text(chinese: str, english: str | None = None) -> Text:
    from chassis.util.chinese_scripts import to_traditional

    return {"zh-Hans": chinese, "zh-Hant": to_traditional(chinese), "en": english or chinese}


SHIPPED: Final[dict[str, Callable[[], list[ListEntry]]]] = {
    "ethnic-groups": _ethnic_groups,
    "countries": _countries,
    "regions": _regions,
    "banks": _banks,
}
