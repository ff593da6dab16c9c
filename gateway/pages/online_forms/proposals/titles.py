"""Gives each field a title that is clear without the paper around it: whose phone, and which address."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import groupby
from typing import Final

from gateway.pages.online_forms.proposals.fields import Field
from gateway.pages.online_forms.proposals.outline import FORM_NAME, Outline, Position
from gateway.pages.online_forms.proposals.words import PARTY, SITUATION, make_subject, make_title, strip_notes

_PERSONAL: Final = re.compile(
    "姓名(?:或名称)?|性别|民族|国籍|年龄|婚姻状况|.{0,6}关系|职[务称业]|学历|文化程度|政治面貌|出生(?:日期|年月日?)|工作单位"
    "|(?:[公居]民|有效)?(?:身份证?件?|证[件照])(?:号码?|类型|种类|名称)|(?:联系|固定|移动|办公)?(?:电话|手机)(?:号码?)?|联系方式"
    "|电话/手机|身份证"
)
_GENERAL: Final = re.compile(
    "名称|单位(?:名称)?|[月年](?:收入|工资)|.{0,3}[地住]址|住所|户籍.{0,4}|邮编|邮政编码|(?:电子)?邮箱|传真|注册号|.{0,4}信用代码|资质.{0,4}"
    "|法定代表人.{0,4}|(?:项目)?负责人|联系人|代理.{1,4}|成员"
)
_NAME: Final = re.compile("(.{2,12}?)(?:姓名或名称|姓名|名称)|((?!工作).{2,6}(?:单位|机构))")
_ROLE: Final = re.compile("(?:[人员者师]|经理|总监)$")
_VAGUE: Final = re.compile(
    "名称|成员|负责人|日期|时间|编号|号码|类[型别]|数量|金额|事项|其[他它]|[合小]计|[大小]写|变更[前后]|."
)


def name_fields(fields: Sequence[Field], outline: Outline) -> None:
    previous: Field | None = None
    for field in fields:
        position = outline.positions[field.paragraph]
        subjects = list_subjects(position, field)
        field.title = _make_own_title(field, position)
        party = next((subject for subject in reversed(subjects) if PARTY.search(subject)), "")
        plain = strip_notes(field.label)
        if previous and previous.owner and _PERSONAL.fullmatch(plain) and _continues(previous, field, outline):
            party = previous.owner
        if party and (_PERSONAL.fullmatch(plain) or _GENERAL.fullmatch(plain)):
            field.title = _join(party, field.title)
        elif subjects and not field.columns and _VAGUE.fullmatch(plain):
            field.title = _join(subjects[-1], field.title)
        named = list(PARTY.finditer(field.title))
        field.owner = party
        if named and not _PERSONAL.fullmatch(plain):
            end = named[-1].end()
            field.owner = field.title[: end + field.title.startswith(("）", ")"), end)]
        previous = field
        for column in field.columns:
            column.title = make_title(column.label) or "内容"
        _number_repeats(field.columns)
    earlier: set[str] = set()
    for form, group in groupby(fields, key=lambda field: _find_further_form(field, outline)):
        of_form = list(group)
        _qualify_repeats(of_form, outline)
        for field in of_form:
            if field.title in earlier:
                field.title = _join(form, field.title)
        earlier.update(field.title for field in of_form)
    _number_repeats(fields)


def _find_further_form(field: Field, outline: Outline) -> str:
    return next((name for start, name in reversed(outline.further_forms.items()) if start <= field.paragraph), "")


def _qualify_repeats(fields: Sequence[Field], outline: Outline) -> None:
    """Tell equal titles apart by their headings, by the person or body that they describe, or by their neighbour."""
    subjects = {field: "".join(list_subjects(outline.positions[field.paragraph], field)[-1:]) for field in fields}
    counts = Counter(field.title for field in fields)
    under_heading = Counter((subjects[field], field.title) for field in fields)
    name = ""
    named = previous = fields[0]
    given: set[str] = set()
    for field in fields:
        subject = subjects[field]
        is_free = _join(name, field.title) not in given
        if counts[field.title] == 1:
            if found := _NAME.fullmatch(strip_notes(field.title)):
                named, name = field, found[1] or found[2]
        elif subject and under_heading[subject, field.title] == 1:
            field.title = _join(subject, field.title)
        elif not field.condition and field.choices in ([], ["男", "女"]):
            if name and is_free and _describes(named, field, outline):
                field.title = _join(name, field.title)
            elif re.search("工作单位|^单位地址", previous.title) and re.search("电话|地址|邮", field.title):
                field.title = _join("单位", field.title)
            elif counts[previous.title] == 1 and _ROLE.search(previous.title) and _is_beside(previous, field, outline):
                field.title = _join(previous.title, field.title)
        given.add(field.title)
        previous = field


def _describes(named: Field, field: Field, outline: Outline) -> bool:
    if re.match("受托人|代[理办]|经办人|联系人|法定代表人", field.title) and not re.match("项目|工程", named.title):
        # they act for the party that was named last
        return True
    plain = strip_notes(field.label)
    is_attribute = _PERSONAL.fullmatch(plain) or _GENERAL.fullmatch(plain)
    is_near = outline.positions[named.paragraph].section is outline.positions[field.paragraph].section
    return bool(is_attribute and is_near) or _is_beside(named, field, outline)


def _is_beside(earlier: Field, field: Field, outline: Outline) -> bool:
    left = outline.positions[earlier.paragraph].cell
    right = outline.positions[field.paragraph].cell
    if left is right:
        return earlier.paragraph == field.paragraph
    while right and right is not left:
        right = right.left
    return right is not None


def list_subjects(position: Position, field: Field) -> list[str]:
    """Return whom or what the headings above a field are about, the outermost first."""
    subjects = [make_subject(heading) for heading in position.headings if heading != field.label]
    cell = position.cell
    if cell and cell.left and cell.left.is_label and "：" in cell.text and cell.left.text != field.label:
        subjects.append(make_subject(cell.left.text))
    return [subject for subject in subjects if subject and not FORM_NAME.search(strip_notes(subject))]


def make_distinct(titles: Iterable[str]) -> list[str]:
    counts: Counter[str] = Counter()
    distinct: dict[str, None] = {}
    for title in titles:
        candidate = title
        while candidate in distinct:
            counts[title] += 1
            candidate = f"{title}（{counts[title] + 1}）"
        distinct[candidate] = None
    return list(distinct)


def _make_own_title(field: Field, position: Position) -> str:
    title = make_title(field.label)
    if field.columns:
        heading = make_title(position.headings[-1])
        if len(heading) > 2 and not re.search("(?:申[请报领]|(?<!情况)(?<!设备)登记|审批|备案)[表书]|^基本", heading):
            return re.sub("(?:登记)?表$", "", heading)
        field.doubt = "title"
        first = make_title(field.columns[0].label)
        return "人员名单" if first == "姓名" else re.sub("(?:姓名|名称)$", "", first) + "明细"
    if len(field.choices) == 1 and field.choices != ["是"]:
        return f"{title}：{field.choices[0]}"
    return title.removesuffix("填写")[-100:] or "内容"


def _continues(previous: Field, field: Field, outline: Outline) -> bool:
    """In 配偶姓名 | 身份证号 | 电话, all three are the spouse's."""
    before = outline.positions[previous.paragraph]
    here = outline.positions[field.paragraph]
    if previous.columns or before.headings != here.headings or strip_notes(field.label) == "姓名":
        return False
    if before.cell is here.cell and field.paragraph - previous.paragraph > 2:
        return False
    rest = strip_notes(previous.title.removeprefix(previous.owner))
    if before.cell and here.cell and before.cell.cell.row == here.cell.cell.row:
        return True
    return bool(_PERSONAL.fullmatch(rest)) or (not rest and "单位" not in previous.owner)


def _join(subject: str, title: str) -> str:
    if subject in title:
        return title
    if (len(subject) > 6 or SITUATION.fullmatch(subject)) and not PARTY.search(subject[-5:]):
        return f"{subject}：{title}"
    return subject + title.removeprefix(subject[-2:])


def _number_repeats(fields: Sequence[Field]) -> None:
    for field, title in zip(fields, make_distinct(field.title for field in fields), strict=True):
        if title != field.title:
            field.title = title
            field.doubt = "repeated"
            field.is_optional = field.condition is None and len(field.choices) < 3
