"""Reads the fields in the lines of a cell or between tables, and groups their checkboxes into choices."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Final

from chassis.formats.word.blank import BOX
from gateway.pages.online_forms.proposals.fields import Condition, Field, Line, Place
from gateway.pages.online_forms.proposals.gaps import is_address, iter_gaps, read_gaps
from gateway.pages.online_forms.proposals.words import MAX_LABEL, UNIT, make_title

_NEXT_LABEL: Final = re.compile(
    r"(?:(?<=[\s_；])|(?<=，)(?=[^□_]{0,16}□))(?<!□\s)(?<!□\s\s)(?!其[他它中])[^\W_]{2,14}：(?![^(（]{0,40}[)）])"
)
_MAX_CHOICES: Final = 200
_MAX_CHOICE_LENGTH: Final = 100


@dataclass(frozen=True, slots=True)
class _Option:
    box: Line
    words: Line


class TextReader:
    """Reads what belongs to one label, which may be several cells."""

    def __init__(self, label: str = "", heading: str = "") -> None:
        self._label = label
        self._heading = heading
        self._lead = ""
        self._choice: Field | None = None

    def read(self, lines: Sequence[Line]) -> Iterator[Field]:
        clauses = [clause for line in lines for clause in _split_clauses(line) if clause.text.strip()]
        for index, (clause, following) in enumerate(pairwise([*clauses, Line(0, "")])):
            is_list_below = "_" not in clause.text and re.match(r"\s*+(?:□|1[.、．]|[(（][1一])", following.text)
            if BOX in clause.text:
                yield from self._read_boxes(clause)
            elif is_list_below and clause.text.rstrip().endswith(("：", "？")) and clause.text.count("：") < 2:
                self._lead = clause.text[-MAX_LABEL:]
                self._choice = None
            elif not index or not _is_continuation(clause, clauses[index - 1]):
                yield from read_gaps(clause, self._label)
                if not self._label:
                    self._choice = None
                    is_caption = len(clause.text.strip()) <= 20 and not re.search("[_：。]", clause.text)
                    self._lead = clause.text if is_caption else ""

    def _read_boxes(self, line: Line) -> Iterator[Field]:
        lead, options = _split_options(line)
        if self._choice and self._choice.choices[-1:] == ["其他"] and len(options) > 3:
            # "other" has closed a list, so these boxes begin the next
            self._choice = None
        label = lead.text.rstrip()[-4 * MAX_LABEL :]
        if gaps := read_gaps(lead.cut(0, len(lead.text.rstrip().rstrip("："))), self._label):
            # a box beside a gap is its alternative: ____年 □长期
            gaps[-1].is_optional = len(options) == 1
            yield from gaps
            label = gaps[-1].label
        if make_title(label) or self._choice is None or len(self._choice.places) >= _MAX_CHOICES:
            names = (label, self._lead, self._label, self._heading, "申请事项")
            self._choice = Field(next(filter(make_title, names)), line.paragraph)
            yield self._choice
        if len(options) > _MAX_CHOICES:
            self._choice.doubt = "choices"
        for option in options[:_MAX_CHOICES]:
            yield from _add_option(self._choice, option)


def _is_continuation(line: Line, previous: Line) -> bool:
    if is_address(previous.text) and re.match(r"[\s_]*+[县区乡镇村路号街]", line.text) and "：" not in line.text:
        return True
    return not re.sub("[_、]", "", line.text).strip()


def _add_option(field: Field, option: _Option) -> Iterator[Field]:
    """Add a choice, and yield the fields for the gaps in its words."""
    words = option.words.cut(len(option.words.text) - len(option.words.text.lstrip()))
    gap = next((gap for gap in iter_gaps(words.text) if gap.start()), None)
    text = words.text
    measure = re.fullmatch(rf"_[\s_]*+({UNIT})\s*+", text)
    if measure:
        text = f"若干{measure[1]}"
    elif gap:
        text = re.split(r"\s\s|[(（]|，(?=[^，]{0,8}$)", text[: gap.start()])[0]
    choice = (
        re.sub(r"^[；;，、]?\d{1,2}[.、．](?!\d)|[\s_]", "", text)
        .strip("：,，;；。、/")
        .rstrip("(（")[:_MAX_CHOICE_LENGTH]
    )
    if not re.search("[(（]", choice):
        choice = choice.rstrip(")）")
    choice = choice or "是"
    if choice in field.choices:
        # one answer must not tick two boxes
        choice = f"{choice}（{len(field.places) + 1}）"
        field.doubt = "choices"
    field.places.append(Place(option.box.span(0, 1), choice))
    for detail in read_gaps(words, choice if measure else "") if gap or measure else ():
        if make_title(detail.label) == make_title(choice) or "注明" in detail.label:
            detail.label = f"{make_title(field.label)}（{choice}）" if len(choice) < 8 else choice
        elif detail.label in ("地址", "名称") and len(choice) > 1:
            detail.label = choice + detail.label
        detail.condition = Condition(field, choice)
        yield detail


def _split_clauses(line: Line) -> list[Line]:
    if BOX not in line.text:
        return [line]
    starts = [0, *(label.start() for label in _NEXT_LABEL.finditer(line.text)), len(line.text)]
    return [line.cut(start, end) for start, end in pairwise(starts)]


def _split_options(line: Line) -> tuple[Line, list[_Option]]:
    """Return the words that introduce the boxes, and each box with the words before or after it."""
    boxes = [box.start() for box in re.finditer(BOX, line.text)]
    head = line.text[: boxes[0]].rstrip()
    tail = line.cut(boxes[-1] + 1)
    first = re.split(r"[：？?\s]", head)[-1]
    is_pair = make_title(first) in ("同意", "是", "有", "男") and len(boxes) == 2
    is_unit = re.fullmatch(f"_*+(?:{UNIT}|.{{0,60}}月.{{0,20}}日|日)", first)
    if (
        is_unit
        or not make_title(first)
        or not (is_pair or re.match(r"\s*+(?:$|[_)）；。]|[(（](?![\d一二三四五六七八九])|其[他它]：?_)", tail.text))
    ):
        pairs = pairwise([*boxes, len(line.text)])
        return line.cut(0, boxes[0]), [_Option(line.cut(box, box + 1), line.cut(box + 1, end)) for box, end in pairs]
    start = len(head) - len(first)
    options = [_Option(line.cut(box, box + 1), line.cut(last + 1, box)) for last, box in pairwise([start - 1, *boxes])]
    lead = line.cut(0, start)
    return (tail if is_pair and len(make_title(tail.text)) > len(make_title(lead.text)) else lead), options
