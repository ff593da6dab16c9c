"""Decides which questions of different parts ask for the same fact.

A false match sends a wrong answer to a department, and a missed one only asks twice. So the rules are narrow, and
editors match the rest.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from onehall.contracts.questions import kind_of
from onehall.contracts.questions.conditional_documents import INDEPENDENT
from services.cases.catalogue.applicant_facts import MARK, SOMEBODY_ELSE
from services.cases.catalogue.joint_form.renaming import PARTNERS

Schema = Mapping[str, Any]

_OF_ANYBODY: Final = re.compile(
    ".{1,3}|出生(日期|年月日?|地点)|(公民|居民)?(身份|证件).*|(联系|手机|电话|电子|邮政|通讯|家庭|户籍|详细|现居住|工作|单位|开户|银行).{1,3}"
    "|(申请|办理|变更|开始|结束|起止|领取|其他|补充|有效).{1,3}"
)
"""Titles that do not say whom or what they are about, such as 姓名 or 申请理由."""
_SAME: Final = (
    "type",
    "format",
    "pattern",
    "const",
    "x-list",
    "x-list-other",
    "x-decimals",
    "x-unit",
    "x-computed",
    "items",
)


def facts_of(item: Schema, name: str) -> set[tuple[str, ...]]:
    """Return keys for what a question asks. Two questions with a common key ask the same."""
    field = item["form"]["properties"][name]
    if field.get(INDEPENDENT):
        # every imported service asks for its own subject in the same words
        return set()
    facts: set[tuple[str, ...]] = {
        ("person", role, fact)
        for role, person in item.get("persons", {}).items()
        for fact in ("name", "id_number", "birth_date", "sex")
        if person.get(fact) == name
    }
    if field.get(MARK, SOMEBODY_ELSE) != SOMEBODY_ELSE:
        return facts | {("applicant", field[MARK])}
    title = field["x-title"]["zh-Hans"]
    section = next((each["title"]["zh-Hans"] for each in item["layout"] if name in each["fields"]), "")
    is_vague = _OF_ANYBODY.fullmatch(title.partition("（")[0]) and kind_of(field) != "rows"
    return facts | {("title", title, section if is_vague else "")}


def can_share(one: Schema, other: Schema) -> bool:
    """Return whether one answer can serve both fields, within the stricter of their limits."""
    return _shape(one) == _shape(other) and len({each["pattern"] for each in (one, other) if "pattern" in each}) <= 1


def _shape(field: Schema) -> list[Any]:
    kind = kind_of(field)
    if kind == "phone" and (field.get("format") == "telephone" or "pattern" in field):
        # older items have a pattern instead of the format
        return [kind]
    labels = {value: text["zh-Hans"] for value, text in field.get("x-labels", {}).items()}
    return [
        "text" if kind == "long-text" else kind,
        labels,
        *map(field.get, _SAME),
        bool(field.get("x-convert-units")),
        *(key in field for key in PARTNERS),
    ]
