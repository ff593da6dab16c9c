"""Turns headings such as □设立 and 变更时填写 into conditions of their fields."""

from __future__ import annotations

import re
from collections.abc import Sequence

from chassis.formats.word.blank import BOX
from gateway.pages.online_forms.proposals.fields import Condition, Field, Place
from gateway.pages.online_forms.proposals.outline import Outline
from gateway.pages.online_forms.proposals.words import OPTIONAL, SITUATION, list_instructions, strip_notes


def add_situations(fields: Sequence[Field], outline: Outline) -> list[Field]:
    """Return the fields, after a new one for the headings that have a checkbox."""
    ticked = _read_ticked_headings(outline)
    fields = [ticked, *fields] if ticked and fields else list(fields)
    if ticked and len(fields) > 1:
        ticked.paragraph = fields[1].paragraph
    conditions: dict[str, Condition] = {}
    for field in fields:
        if not conditions and (field is ticked or sum(bool(SITUATION.match(choice)) for choice in field.choices) > 1):
            conditions = _index_choices(field)
        elif not field.condition:
            position = outline.positions[field.paragraph]
            beside = [field.label] if field.label.endswith("填写") else []
            for heading in (*position.headings, *beside):
                _apply_heading(field, heading, conditions)
    return fields


def _read_ticked_headings(outline: Outline) -> Field | None:
    field = Field("办理事项", 0)
    for section in dict.fromkeys(position.section for position in outline.positions.values()):
        line = section.line
        title = strip_notes(section.heading)
        if section.is_asked and line and BOX in line.text and _is_situation(title):
            field.places.append(Place(line.cut(line.text.index(BOX)).span(0, 1), title))
    # a change and a record are often filed together
    field.kind = "several" if "备案" in field.choices else "choice"
    return field if len(field.choices) > 1 else None


def _is_situation(title: str) -> bool:
    return bool(SITUATION.search(title)) and not re.search("基本|声明|承诺|人信息", title)


def _index_choices(field: Field) -> dict[str, Condition]:
    conditions = {choice: Condition(field, choice) for choice in field.choices}
    stems = [choice[:2] for choice in conditions]
    return {choice[:2]: conditions[choice] for choice in conditions if stems.count(choice[:2]) == 1} | conditions


def _apply_heading(field: Field, heading: str, conditions: dict[str, Condition]) -> None:
    title = strip_notes(heading)
    if _is_situation(title) and re.search("^□|填写", heading):
        field.condition = conditions.get(title) or conditions.get(title[:2])
        field.is_optional |= field.condition is None
    elif any(map(OPTIONAL.search, list_instructions(heading))):
        field.is_optional = True
