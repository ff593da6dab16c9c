"""Finds the gaps in running text: underlines, space after a colon or before a unit, and 年 月 日."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import islice
from typing import Final

from chassis.domain.responses.item_editing import MAX_QUESTIONS
from gateway.pages.online_forms.proposals.fields import Field, Line, Place
from gateway.pages.online_forms.proposals.words import (
    MAX_LABEL,
    NOTE,
    UNIT,
    compact,
    make_title,
    split_choices,
    strip_notes,
)

SPACE: Final = r"[\s_]*+"
RUN_START: Final = r"(?<![\s_])"
DAY: Final = rf"(?:(?:20\d?|二[〇○零0O][一二]?)(?=[\s_]))?{SPACE}(?<!\d)年{SPACE}月{SPACE}日"
_MOMENT: Final = rf"(?:20\d?(?=[\s_]))?{SPACE}(?<![^\W_自从至于])年{SPACE}月(?:{SPACE}日(?:{SPACE}时(?:{SPACE}分)?)?)?"
_GAP: Final = re.compile(
    rf"{RUN_START}(?:(?P<period>(?:\s*+[自从])?{_MOMENT}{SPACE}起?[至到—~～－-]{{1,2}}{_MOMENT}止?|^{SPACE}至{SPACE}$)"
    rf"|(?P<moment>{_MOMENT})"
    rf"|(?P<space>[\s_]++|^|(?<=：))(?:[)）(（]?(?P<unit>{UNIT})(?![^\W_]))?)"
)
_ADDRESS_LEVEL: Final = re.compile(r"(?:^|[\s_])(?:[省市县区乡镇村路号]|街道)")
_INTRODUCTION: Final = re.compile(
    "(?:如下|以下.{0,9}|下列.{0,9}|承诺|声明）?|保证|^注|^说明|注意事项|提示|须知|^附.{0,3}|其中|[局厅委府处]|中心)$"
)
_SENTENCE_LABELS: Final = {
    "本人": "本人姓名",
    "本人因": "申请原因",
    "因": "申请原因",
    "我": "本人姓名",
    "本单位": "单位名称",
    "我单位": "单位名称",
    "委托": "受托人",
    "现住": "现住址",
    "家住": "家庭住址",
}


def is_address(text: str) -> bool:
    rest = re.sub(r"[\s_/、省市县区乡镇村路号街道社组室栋幢楼单元]", "", NOTE.sub("", text))
    return len(rest) <= 8 and len(_ADDRESS_LEVEL.findall(text)) >= 2


def iter_gaps(text: str) -> Iterator[re.Match[str]]:
    for gap in _GAP.finditer(text):
        if gap["space"] is None or _is_writable(gap):
            yield gap


def _is_writable(gap: re.Match[str]) -> bool:
    """Space also indents, and spreads a label such as 姓  名."""
    before = gap.string[max(0, gap.start() - MAX_LABEL) : gap.start()]
    after = gap.string[gap.end() : gap.end() + 12]
    is_wide = gap["space"] not in ("", " ")
    if "_" in gap["space"]:
        return True
    if gap["unit"]:
        is_spread = re.search(r"(?:^|\s)[^\s共计第约长宽高深男女¥￥(（]$", before) and len(gap["unit"]) == 1
        is_caption = before.endswith("单位：")
        ends_clause = not after.strip(" )）") or (not before and after.lstrip().startswith(("，", ",")))
        return not is_spread and not is_caption and (is_wide or ends_clause or before.endswith("："))
    if before.endswith("："):
        return (is_wide or not after or "：" in after) and not _INTRODUCTION.search(compact(before[:-1]))
    return is_wide and bool(before) and after.startswith(("，", ",", "。", "；"))


def read_gaps(line: Line, label: str) -> list[Field]:
    """`label` stands outside of the line, as in the cell to its left."""
    start = line.text.find("：") + 1
    if is_address(line.text[start:]):
        place = Place(line.span(start, len(line.text)))
        return [Field(line.text[:start] or label or "地址", line.paragraph, [place], kind="text")]
    fields: list[Field] = []
    end = 0
    # one more than a form may have is enough for the doubt about too many questions
    for gap in islice(iter_gaps(line.text), MAX_QUESTIONS + 1):
        before = line.text[end : gap.start()]
        if end and (note := NOTE.match(before)):
            before = before[note.end() :]
        end = gap.end()
        field = _make_field(line, gap)
        if gap["moment"] and re.search("(?:号码?|名称?|人|电话|单位|章[)）])：$", before):
            # the date only shares the line: 单位编号：      年  月  日
            room = len(gap[0]) - len(gap[0].lstrip("_ \u3000"))
            field = Field("", line.paragraph, [Place(line.span(gap.start(), gap.start() + room))])
        _name_gap(field, before, line.text[end : end + MAX_LABEL], label)
        if fields and label and field.label == label and field.unit and "共" in before:
            field.label = f"{make_title(label)}（共计）"
        if make_title(field.label) and not (fields and field.label == label):
            fields.append(field)
    return fields


def _make_field(line: Line, gap: re.Match[str]) -> Field:
    if gap["space"] is not None:
        return Field("", line.paragraph, [Place(line.span(*gap.span("space")))], unit=gap["unit"] or "")
    moment, period = "date", "period"
    if "时" in gap[0]:
        moment, period = "day-time", "time-period"
    elif "月" in gap[0] and "日" not in gap[0]:
        moment, period = "month", "month-period"
    return Field("", line.paragraph, [Place(line.span(*gap.span()))], kind=period if gap["period"] else moment)


def _name_gap(field: Field, before: str, after: str, label: str) -> None:
    lead = re.split("[，,。；;：](?![^(（]{0,40}[)）])", before[-2 * MAX_LABEL :].rstrip("："))[-1]
    lead = re.sub(
        "^.{0,40}[(（](?=[^)）]{1,20}$)|^[)）]?(?:其中|兹|现(?=申|委))|(?:(?<!行)为|(?<![关联院])系|[是于自从])$",
        "",
        compact(lead),
    )
    if re.fullmatch("[(（]?(?:人民币|[共计约第¥￥]{0,2})", make_title(lead)) or (label and lead.endswith(("¥", "￥"))):
        lead = ""
    note = NOTE.match(after)
    if note and not field.unit:
        field.listed = split_choices(note[1])
    if field.kind and (lead == "至" or after.startswith("起")) and label:
        field.label = make_title(label) + ("（止）" if lead == "至" else "（起）")
    elif note and "：" not in before and re.search("(?:名称|姓名|号码|地址)$", note[1]):
        field.label = note[1]
    elif not lead and (label or not before.strip()):
        field.label = label
    elif field.kind and len(lead) <= 2 and (event := re.match(r"[^\W_]{2,12}", after)):
        field.label = f"{event[0]}时间"
    elif lead == "编号":
        field.label = strip_notes(label) + lead
    elif re.fullmatch("[(（]?[大小]写[)）]?|[长宽高深男女]|地[上下]", lead):
        field.label = f"{make_title(label)}（{lead.strip('()（）')}）" if label else lead
    else:
        field.label = _SENTENCE_LABELS.get(lead, lead)
        if not before.endswith("：") and not field.unit and not 2 <= len(lead) <= 6:
            field.doubt = "title"
