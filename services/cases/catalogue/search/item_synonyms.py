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
    "个体工商户设立": ("营业执照",),
    "公司设立": ("办公司", "公司注册"),
    "失业保险金": ("失业金",),
    "劳动人事争议": ("劳动",),
    "无犯罪记录": ("无犯罪",),
    "老年人优待证": ("老年卡", "老年证", "敬老卡"),
    "驾驶证初次": ("考驾照",),
    "救助供养": ("五保",),
    "林木采伐": ("砍树",),
    "烟草专卖零售": ("烟草证", "卖烟"),
    "医保电子凭证": ("医保码",),
    "丧葬补助金": ("丧葬费",),
    "养老保险待遇申领": ("办退休", "领养老金"),
    "费支付": ("费报销",),
    "费用申报": ("费报销",),
    "收养": ("领养",),
    "慢特病": ("慢性病", "慢病"),
    "产前检查": ("产检",),
    "生育医疗费": ("生孩子报销", "生育报销"),
    "居民参保": ("居民医保",),
    "职工参保": ("职工医保",),
    "个人所得税": ("个税",),
    "出生登记": ("生娃",),
}
"""Terms in official names (simplified characters) and the everyday words for them."""


def synonyms_of(name: str) -> Iterator[str]:
    for official, words in _SYNONYMS.items():
        if official in name:
            yield from words


def everyday_names(name: str) -> Iterator[str]:
    """Yield the name with an everyday word in place of its official term."""
    for official, words in _SYNONYMS.items():
        if official in name:
            yield from (name.replace(official, word) for word in words)
