"""Marks the fields that surely ask for a fact of the applicant or their company. A wrong mark costs more than none."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from chassis.domain.paper_forms.layout import Signature
from gateway.pages.online_forms.proposals.fields import Field
from gateway.pages.online_forms.proposals.outline import Outline
from gateway.pages.online_forms.proposals.titles import list_subjects
from gateway.pages.online_forms.proposals.words import make_title

OF_PERSON: Final = {
    "name": "姓名",
    "id-number": "(?:[公居]民)?身份(?:证|证?件?号码?)(?:（社会保障号码?）)?|证件号码?|社会保障号码?",
    "phone": "(?:联系|移动)?(?:电话|手机)(?:号码?)?|联系方式",
    "mail": "(?:电子)?邮箱|电子信箱|电子邮件|(?i:e-?mail)",
    "birth-date": "出生(?:日期|年月日?)",
    "sex": "性别",
    "age": "年龄",
    "address": "现?(?:家庭)?(?:详细)?住址|家庭(?:详细)?地址|现?居住地址?|常住地址",
    "registered-address": "户[籍口](?:所在)?地址?",
    "postal-address": "(?:通[讯信]|联系)地址",
    "employer": "工作单位",
}
OF_COMPANY: Final = {
    "company-name": "(?:申[请报])?(?:企业|公司|单位|机构)(?:名称|全称)|申[请报](?:单位|企业)",
    "credit-code": "(?:企业|公司|单位)?(?:注册号/)?(?:统一)?社会信用代码",
    "company-address": "(?:企业|公司)?(?:住所|注册地址)",
    "representative": "(?:企业|公司|单位)?(?:法定代表人|法人代表)(?:姓名)?",
}
SELF: Final = re.compile("^(?:申[请报领]人|本人|个人)")
_OWN_SUBJECT: Final = re.compile("联系方式|申[请报领]人?|本人|个人|(?:申[请报])?(?:企业|公司|单位|机构)")
_ABOUT_OTHERS: Final = re.compile(
    "死亡|丧葬|抚恤|遗[属体]|火化|儿|出生|子女|学生|入[学园]|转学|未成年|工伤|收养|[员人]信息"
)
LOOKALIKE: Final = re.compile("出生日期|出生年月|邮箱|电子邮件|(?i:e-?mail)")
"""The catalogue refuses an unmarked birthday or email address in a section about the applicant."""
_FOUNDING: Final = re.compile("设立|开办|开业|名称预先")


def mark_known_facts(fields: Sequence[Field], outline: Outline, signatures: Sequence[Signature]) -> None:
    own = [field for field in _skip_rows_of_others(fields, outline) if _is_own(field, outline)]
    # a form begins with whom it is about: on a person's form, 单位名称 is the employer
    first = next((field for field in own if re.search("姓名|名称|全称|^申[请报](?:人|单位|企业)$", field.title)), None)
    # a bare 申请人 may be a company
    is_person = any(re.search("姓名|性别|身份证号|身份号码", field.title) and not field.owner for field in own)
    if first and "姓名" not in first.title and any("信用代码" in field.title for field in own):
        is_person = False
    if first and is_person and re.search("姓名|人$", first.title):
        _mark_person(own, outline)
    elif first and not first.title.endswith("人") and not _may_be_about_other_company(fields, outline):
        _mark_once([(field, find_fact(field.title, OF_COMPANY)) for field in own])
        _mark_builder(fields, signatures)
    _mark_lookalikes(fields, outline)


def _mark_builder(fields: Sequence[Field], signatures: Sequence[Signature]) -> None:
    """The 建设单位 applies if it is named first, no applicant is named, and no other company seals the form."""
    sealing = {body[0] for signature in signatures if (body := re.match(r"\w{2,6}单位", signature.label))}
    if sealing != {"建设单位"} or any(field.known == "company-name" or SELF.match(field.title) for field in fields):
        return
    first = next((field for field in fields if "单位" in field.title), None)
    if first and first.title in ("建设单位", "建设单位名称") and not first.columns:
        _mark_once([(first, "company-name")])


def _may_be_about_other_company(fields: Sequence[Field], outline: Outline) -> bool:
    """A company that is being founded is not the one for which somebody acts, and neither is an employer."""
    texts = [outline.title, *(choice for field in fields for choice in field.choices)]
    return any(map(_FOUNDING.search, texts)) or any(
        field.title in ("姓名", "申请人姓名", "职工姓名") for field in fields
    )


def _mark_lookalikes(fields: Sequence[Field], outline: Outline) -> None:
    personal = {outline.positions[field.paragraph].section for field in fields if field.known in ("name", "id-number")}
    for field in fields:
        section = outline.positions[field.paragraph].section
        is_personal = section in personal or re.match("申[请报领]人|办理人|本人", make_title(section.heading))
        if is_personal and not field.known and not field.columns and LOOKALIKE.search(field.title):
            field.known = "somebody-else"


def _skip_rows_of_others(fields: Sequence[Field], outline: Outline) -> Iterator[Field]:
    """After 监护人, the rest of a row or a line may be the guardian's."""
    skipped = None
    for field in fields:
        node = outline.positions[field.paragraph].cell
        row = ("row", node.cell.row) if node else ("line", field.paragraph)
        if row != skipped:
            skipped = row if field.owner else None
            yield field


def _is_own(field: Field, outline: Outline) -> bool:
    if (
        field.columns
        or field.condition
        or (field.owner and not re.fullmatch(OF_COMPANY["representative"], field.owner))
    ):
        return False
    return all(map(_OWN_SUBJECT.fullmatch, list_subjects(outline.positions[field.paragraph], field)))


def _mark_person(fields: Sequence[Field], outline: Outline) -> None:
    facts = []
    is_applicant = not _ABOUT_OTHERS.search(outline.title) and not any(
        re.fullmatch("申[请报领]人(?:姓名)?", make_title(field.label)) for field in fields
    )
    for field in fields:
        subjects = list_subjects(outline.positions[field.paragraph], field)
        title = SELF.sub("", field.title) or "姓名"
        if any(map(SELF.match, [field.title, *subjects])):
            is_applicant = True
        elif re.search(".姓名|姓名.|名称", title) and not re.search("银行|开户", title):
            is_applicant = False
        if is_applicant:
            facts.append((field, find_fact(title, OF_PERSON)))
    _mark_once(facts)


def find_fact(title: str, patterns: Mapping[str, str]) -> str:
    return next((fact for fact, pattern in patterns.items() if re.fullmatch(pattern, title)), "")


def _mark_once(facts: Sequence[tuple[Field, str]]) -> None:
    marked = set()
    for field, fact in facts:
        fits = field.choices in ([], ["男", "女"]) and field.kind in ("", "text", "date", "month")
        if fact not in marked and fits:
            field.known = fact
            marked.add(fact)
