"""A table's cells with their neighbours, and what each is for."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from enum import Enum, auto

from chassis.formats.word.blank import BOX, Cell, Paragraph, Table
from gateway.pages.online_forms.proposals.fields import Line
from gateway.pages.online_forms.proposals.gaps import is_address, iter_gaps
from gateway.pages.online_forms.proposals.words import MAX_LABEL, NOTE, PASTED, UNIT, compact, make_title


class Role(Enum):
    EMPTY = auto()
    """It may have an instruction in brackets, a number, or choices to circle."""
    ENTRY = auto()
    """It has gaps or checkboxes."""
    LABEL = auto()
    HEADING = auto()
    PASTED = auto()
    PROSE = auto()


@dataclass(eq=False, repr=False, slots=True)
class GridCell:
    cell: Cell
    lines: list[Line]
    text: str
    width: float
    height: float
    role: Role = Role.PROSE
    left: GridCell | None = None
    right: GridCell | None = None
    above: GridCell | None = None
    below: GridCell | None = None
    """Only a cell of the same columns."""
    groups: list[GridCell] = field(default_factory=list)
    """The labels further left that cover several fields, the outermost first."""

    @property
    def end_row(self) -> int:
        return self.cell.row + self.cell.row_span

    @property
    def is_answer(self) -> bool:
        return self.role in (Role.EMPTY, Role.ENTRY)

    @property
    def is_label(self) -> bool:
        return self.role is Role.LABEL

    @property
    def has_room_inside(self) -> bool:
        """Whether it is a whole row with a label at its top, and empty lines below."""
        is_row = self.is_label and not self.left and not self.right
        return is_row and len(self.lines) > 3 and compact(self.lines[0].text) == self.text

    @property
    def has_answer_beside(self) -> bool:
        return self.right is not None and self.right.is_answer

    @property
    def is_column_header(self) -> bool:
        return self.is_label and not self.has_answer_beside and self.below is not None and self.below.is_answer

    @property
    def is_group(self) -> bool:
        if not self.is_label or self.right is None or self.is_column_header or self.text == "序号":
            return False
        return self.right.end_row < self.end_row or (self.right.is_label and self.right.has_answer_beside)


def build_grid(table: Table) -> list[GridCell]:
    grid = [_measure(cell, table) for cell in table.cells]
    grid = _without_margin(grid)
    starts = {(node.cell.row, node.cell.column): node for node in grid}
    for node in grid:
        cell = node.cell
        end_column = cell.column + cell.column_span
        node.right = starts.get((cell.row, end_column))
        for row in range(cell.row, min(node.end_row, len(table.heights))):
            if neighbour := starts.get((row, end_column)):
                neighbour.left = node
        for column in range(cell.column, min(end_column, len(table.widths))):
            if neighbour := starts.get((node.end_row, column)):
                neighbour.above = node
                if _is_aligned(node, neighbour):
                    node.below = neighbour
        node.role = _find_role(node)
    for node in grid:
        _inherit_groups(node)
    return grid


def _measure(cell: Cell, table: Table) -> GridCell:
    lines = [Line.from_paragraph(block) for block in cell.blocks if isinstance(block, Paragraph)]
    width = sum(table.widths[cell.column : cell.column + cell.column_span])
    height = sum(table.heights[cell.row : cell.row + cell.row_span])
    return GridCell(cell, lines, compact("".join(line.text for line in lines)), width, height)


def _without_margin(grid: list[GridCell]) -> list[GridCell]:
    """An empty first column only indents the table."""
    if any(node.text or len(node.lines) < len(node.cell.blocks) for node in grid if node.cell.column == 0):
        return grid
    return [node for node in grid if node.cell.column] or grid


def _is_aligned(upper: GridCell, lower: GridCell) -> bool:
    """Lines that were drawn with the mouse miss each other by a few points."""
    return abs(upper.width - lower.width) < 6 and lower.cell.column - upper.cell.column < max(
        1, upper.cell.column_span - 1
    )


def _find_role(node: GridCell) -> Role:
    text = node.text
    if len(node.lines) < len(node.cell.blocks):
        return Role.PROSE
    if len(text) <= MAX_LABEL and PASTED.search(text) and not re.search("[_：□]", text):
        return Role.PASTED
    is_labelled = node.left is not None and node.left.is_label
    if node.left and re.fullmatch(rf"[(（]?(?:{UNIT}|年月日?)[)）]?", text):
        return Role.ENTRY
    if is_labelled and not (node.right and not node.right.text) and _is_prompt(node):
        return Role.EMPTY
    if text in ("本人", "户主") and node.above and re.search("^与.*关系$", node.above.text):
        return Role.EMPTY
    if not text.strip("_") or NOTE.fullmatch(text):
        return Role.EMPTY
    is_short = 0 < len(make_title(text)) <= MAX_LABEL and "。" not in make_title(text) and not text.endswith("。")
    is_short &= len(text) <= 4 * MAX_LABEL
    is_before_empty = node.right is not None and not node.right.text and not is_labelled
    if is_short and is_before_empty and not re.search("[_□]|^年月", text[text.startswith(BOX) :]):
        return Role.LABEL
    if BOX in text or _has_gaps(node):
        return Role.ENTRY
    return Role.LABEL if is_short else Role.PROSE


def list_printed_choices(node: GridCell) -> list[str]:
    """Return choices that are circled on paper: 是  否, or 1.城镇 2.农村."""
    written = "  ".join(line.text for line in node.lines).strip().rstrip("_")
    if len(node.text) > 4 * MAX_LABEL or re.search("[_□：。]|东经|大写", written):
        return []
    if re.fullmatch("是[/、]?否|男[/、]?女|有[/、]?无", node.text):
        return [node.text[0], node.text[-1]]
    if re.fullmatch(r"\w{1,6}(?:/\w{1,6})+", node.text) and node.left and node.left.left and node.left.left.is_answer:
        return node.text.split("/")
    first, *numbered = re.split(
        r"(?:\d{1,2}|[A-H])[.、．]|[①-⑳]|[(（]\d{1,2}[)）]|(?<!\S)\d{1,2}(?=[^\W\d]{2})", written
    )
    choices = [make_title(choice) for choice in numbered]
    if first:
        is_spaced = any(re.search(r"\w\s\s+\w|^\s\s+\w", line.text[:200]) for line in node.lines)
        is_header = node.below is not None and not node.below.text
        choices = written.split() if is_spaced and not is_header and not _has_gaps(node) else []
    fits = all((2 if first else 1) <= len(choice) <= 16 for choice in choices)
    return choices if len(choices) > 1 and fits else []


def _is_prompt(node: GridCell) -> bool:
    if node.text in ("—", "-", "～", "~") and node.left and re.search("起止|期限", node.left.text):
        return True
    if re.fullmatch("(?:[省市区县乡镇村][(（][市区县乡镇街道社居、]{1,5}[)）]){1,4}", node.text):
        return not (node.below and not node.below.text and node.right)
    # one answer in several gaps, such as  室  厅, replaces them all
    if re.fullmatch("(?:年级|年_*+个月|学院|专业|单元|号楼|[_室厅卫班系栋幢区]){2,60}+|年个月|年级", node.text):
        return node.lines[0].text.startswith((" ", "_", "\u3000"))
    return bool(re.fullmatch(r"\d[.、．]", node.text) or list_printed_choices(node))


def _has_gaps(node: GridCell) -> bool:
    if node.text.endswith("：") and node.right and not node.right.text:
        return False
    if re.fullmatch(rf"[^\W_]{{2,20}}[(（]{UNIT}[)）]", node.text):
        return False
    # a label that is written downwards or spread out has units by chance: 申 请 人, 出 生 年 月
    written = " ".join(line.text for line in node.lines)
    if re.fullmatch(r"[^\W_年自从至共第省市\d][^\W_]{1,20}", node.text) and not re.search(
        r"\w\w\s{2,99}[^\W人名]|\w\w\s{3,99}\w", written
    ):
        return False
    return any(is_address(line.text) or any(iter_gaps(line.text)) for line in node.lines)


def _inherit_groups(node: GridCell) -> None:
    if node.left is None:
        return
    groups = [*node.left.groups, node.left] if node.left.is_group else node.left.groups
    if node.is_group and node.left.is_answer:
        groups = [group for group in groups if group.cell.row_span > node.cell.row_span]
    node.groups = groups[:4]
