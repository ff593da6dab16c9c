"""Estimates from a guide's name and audience how many residents need it. This orders guides until there are cases."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from services.cases.catalogue.search.intents import variants_in

_NEEDS: Final = re.compile(
    "居住证|社会保障卡|居民身份证|户口|出生登记|费用?报销|参保登记|异地就医|公积金|养老金|养老保险待遇|失业保险金|生育津贴|生育登记"
    "|结婚|婚姻登记|最低生活保障|临时救助|残疾人证|老年人|高龄|公租房|入学|护照|港澳通行证|机动车驾驶证|无犯罪记录|不动产|慢特病"
    "|^个体工商户|就业登记|教师资格|个人所得税"
)
_FOR_FEW: Final = re.compile("单位|机构|集体|外国|境外|军|项目|暂停|恢复|终止|报告|借出|归还|解挂|密码|增加|重核|税收")


def need_of(description: Mapping[str, Any]) -> str | None:
    """Return the everyday need of individuals that the item is for, as the words of its name, or None."""
    name = description["name"]["zh-Hans"]
    found = _NEEDS.search(name)
    return found[0] if found and description["audience"] != "organisation" and not _FOR_FEW.search(name) else None


def rarity_of(description: Mapping[str, Any]) -> tuple[bool, int, int]:
    """Return a sort key. More people apply for a thing than change or end it, and long names are special cases."""
    name = description["name"]["zh-Hans"]
    is_variant = bool(variants_in(name) - {"found", "allowance", "proof"})
    return is_variant, ("individual", "any", "organisation").index(description["audience"]), len(name)
