"""Writes a field as the question of a source, with its slots."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator
from typing import Any, Final

from chassis.domain.paper_forms.layout import Slot
from gateway.pages.item_editor.guessing import choice_code, guess_kind, guess_measure
from gateway.pages.online_forms.proposals import words
from gateway.pages.online_forms.proposals.fields import Field

_OFTEN_ABSENT: Final = re.compile(
    "备注|传真|曾用名|固定电话|固话|座机|[邮信]箱|(?i:e-?mail)|网址|^其[他它]|[合小]计$|特长|奖惩|配偶|(?<![/或])代[理办](?:人|机构)|备用|电话2$"
)
_SEVERAL: Final = re.compile("多选|(?:项目|范围|事项|内容|险种|材料|设施|权限|制度|其他)$|^经营项目")
_SINGLE: Final = re.compile("单选|类[型别]|性质|方式|形式|状[况态]|情况|程度|学历|等级|原因|职务|性别|面貌|关系")


def make_code(title: str) -> str:
    """No standard question has such a code, and none that an editor adds."""
    return "f_" + hashlib.sha256(title.encode()).hexdigest()[:10]


def write_source(field: Field) -> dict[str, Any]:
    source = {"title": field.title} | _write_kind(field)
    notes = words.list_instructions(field.label)
    hints = [note for note in (*notes, field.hint) if len(note) > 4]
    if hints:
        source["hint"] = "；".join(hints)[:500]
    if (
        field.is_optional
        or (_OFTEN_ABSENT.search(field.title) and "同意" not in field.choices)
        or any(map(words.OPTIONAL.search, notes))
    ):
        source["optional"] = True
    if field.known:
        source["known"] = field.known
    if condition := field.condition:
        source["if"] = {make_code(condition.field.title): _map_choices(condition.field)[condition.choice]}
    return source


def iter_slots(field: Field) -> Iterator[Slot]:
    code = make_code(field.title)
    for leaf in field.columns or [field]:
        values = _map_choices(leaf)
        column = make_code(leaf.title) if field.columns else None
        for place in leaf.places:
            yield Slot(
                span=place.span, question=code, choice=values.get(place.choice or ""), row=place.row, column=column
            )


def is_exclusion_unclear(field: Field) -> bool:
    """Return whether the blank leaves open how many boxes may be ticked."""
    return len(field.choices) > 3 and not field.kind and "多选" not in field.label and not _SINGLE.search(field.label)


def _is_yes_no(field: Field) -> bool:
    if set(field.choices) == {"有", "无"}:
        return "是否" in field.label
    return len(field.choices) == 1 or set(field.choices) == {"是", "否"}


def _map_choices(field: Field) -> dict[str, str | bool]:
    if _is_yes_no(field):
        return {choice: choice != "否" and (choice != "无" or len(field.choices) == 1) for choice in field.choices}
    return {choice: choice_code(choice) for choice in field.choices}


def _write_kind(field: Field) -> dict[str, Any]:
    if field.columns:
        return {"rows": {make_code(column.title): write_source(column) for column in field.columns}}
    if _is_yes_no(field):
        return {"kind": "yes-no"}
    if field.choices:
        return _write_choices(field)
    if field.known == "birth-date":
        return {"kind": "date"}
    if field.kind:
        return {} if field.kind == "text" else {"kind": field.kind}
    if field.unit:
        return guess_measure(field.unit)
    return _guess_from_label(field)


def _write_choices(field: Field) -> dict[str, Any]:
    source: dict[str, Any] = {"choices": {choice_code(choice): choice for choice in field.choices}}
    is_situation = all(words.SITUATION.match(choice) and len(choice) < 7 for choice in field.choices)
    is_list = "多选" in field.label or (_SEVERAL.search(field.matter or field.title) and not is_situation)
    if field.kind == "several" or (
        is_list and not field.kind and "单选" not in field.label and {"同意", "有"}.isdisjoint(field.choices)
    ):
        source["several"] = True
    return source


def _guess_from_label(field: Field) -> dict[str, Any]:
    plain = words.strip_notes(field.matter or field.label)
    if plain.endswith("性别"):
        return {"choices": {choice_code(label): label for label in "男女"}}
    if "大写" in field.title:
        return {}
    if "title" in (measure := guess_kind(field.title)) and measure["title"]:
        return measure
    if "信用代码" in field.label and "身份证" in field.label:
        return {}
    if field.known in ("id-number", "credit-code"):
        return {"kind": field.known}
    if plain.endswith("比例"):
        return guess_measure("%")
    # a place for two things, or for either of them, must take any text
    if re.search("[及和/、或](?!手机)", plain) and re.search("号|代码|电话|时间|数量|邮编", plain):
        return {}
    if field.condition and field.title.endswith("）"):
        return {}
    is_long = field.is_roomy and not re.search("[地住]址|[场住]所|名称|姓名|职务|(?:号|人|单位)$", plain)
    return guess_kind(plain) or ({"kind": "long-text"} if is_long and not field.known else {})
