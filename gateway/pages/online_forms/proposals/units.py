"""Applies a note such as 单位：万元 to the amounts and areas of its table."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from chassis.formats.word.blank import BOX
from gateway.pages.online_forms.proposals.fields import Field
from gateway.pages.online_forms.proposals.grid import GridCell, Role
from gateway.pages.online_forms.proposals.outline import Outline
from gateway.pages.online_forms.proposals.sources import write_source
from gateway.pages.online_forms.proposals.words import compact

_MONEY: Final = "[百千]?[万亿]?美?元"
_AREA: Final = "万?(?:平方米|平方公里|㎡|m[²2]|公顷|亩)"
_NOTE: Final = re.compile(rf"单位：((?:{_MONEY}|{_AREA}|人民币|[人个户台吨米%□■☑、，,；()（）]){{1,30}}+)(?![^\W_]|/)")


def apply_table_units(fields: Sequence[Field], outline: Outline) -> None:
    notes: dict[GridCell | None, str] = {}
    above = {passage[-1].paragraph + 1: passage[-3:] for passage in outline.passages if passage}
    for grid in outline.grids:
        start = min((line.paragraph for node in grid for line in node.lines), default=0)
        texts = [line.text for line in above.get(start, ())]
        if (before := outline.positions.get(start - 1)) and not before.cell and before.section.line:
            texts.append(before.section.line.text)
        texts += [node.text for node in grid if _may_have_note(node)]
        notes |= dict.fromkeys(grid, "、".join(note for text in texts for note in _NOTE.findall(compact(text))))
    for field in fields:
        if note := notes.get(outline.positions[field.paragraph].cell):
            for leaf in field.columns or [field]:
                units = _list_units(leaf, note)
                if len(units) == 1:
                    leaf.unit = units.pop()
                elif units:
                    field.doubt = "unit"


def _may_have_note(node: GridCell) -> bool:
    """The note in a label, or beside one, is about that field alone."""
    if node.role is Role.HEADING or not (node.left or node.right):
        return True
    return node.text.startswith("单位：") and not (node.left and node.left.is_label)


def _list_units(field: Field, note: str) -> set[str]:
    source = write_source(field)
    if field.unit or "unit" in source or re.search(f"(?:{_MONEY}|{_AREA})[)）/]", field.label):
        return set()
    is_area = source.get("kind") == "decimal" and "面积" in field.title
    if not is_area and source.get("kind") != "amount":
        return set()
    found = re.findall(f"({BOX}?)({_AREA if is_area else _MONEY})", note)
    return {unit for empty_box, unit in found if not empty_box} or {unit for _, unit in found}
