"""Synonyms: everyday words for official terms. Imported items have no keywords, so people find them by these words."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

_SYNONYMS: Final[Mapping[str, tuple[str, ...]]] = {
    "最低生活保障": ("低保",),
    "特困人员": ("五保户",),
    "公租房": ("廉租房",),
    "公共租赁住房": ("公租房", "廉租房"),
    "不动产": ("房产证", "房屋过户"),
    "婚姻登记": ("结婚证", "离婚证"),
    "户口登记项目": ("改名字", "改户口"),
    "生育登记": ("准生证",),
    "计划生育家庭": ("独生子女",),
    "义务教育阶段入学": ("上小学", "上初中"),
    "家庭经济困难学生": ("贫困生",),
    "基本养老保险": ("社保", "退休金"),
    "基本医疗保险": ("医保",),
    "残疾人证": ("残疾证",),
    "退役": ("退伍",),
    "招聘": ("招工", "找工作"),
    "驾驶证": ("驾照",),
    "年度审验": ("年审", "年检"),
    "犬类准养": ("养狗", "狗证"),
    "个体工商户": ("小店", "小吃店", "餐馆", "小卖部"),
    "居住证": ("搬来", "搬家"),
    "出生登记": ("生娃",),
}
"""Terms in official names (simplified characters) and the everyday words for them."""


def synonyms_of(name: str) -> Iterator[str]:
    for official, words in _SYNONYMS.items():
        if official in name:
            yield from words
