"""What a workbook says about a cell besides its text: whether it is hidden, struck through or merged."""

from __future__ import annotations

from collections.abc import Sequence
from enum import IntFlag, auto


class Mark(IntFlag):
    NONE = 0
    HIDDEN_ROW = auto()
    """A filter, a collapsed group or a person has hidden the row."""
    HIDDEN_COLUMN = auto()
    STRUCK = auto()
    PARTLY_STRUCK = auto()
    FROM_LEFT = auto()
    """The cell is merged with the one on its left, and repeats its text."""


class Cell(str):
    """A text about which the workbook says more. Most cells are plain strings, so that large lists stay small.

    `shown` is what the owner sees: a number in its format, or a text without the parts that are struck through.
    `merged_from` is the first row of a range that is merged over several rows, or 0.
    """

    __slots__ = ("marks", "merged_from", "shown")
    marks: Mark
    merged_from: int
    shown: str


def mark(text: str, marks: Mark = Mark.NONE, *, shown: str | None = None, merged_from: int = 0) -> Cell:
    """Return the text with these marks, in addition to those that it has."""
    cell = Cell(text)
    cell.marks = get_marks(text) | marks
    cell.shown = get_shown(text) if shown is None else shown
    cell.merged_from = merged_from or get_merged_from(text)
    return cell


def join_runs(runs: Sequence[tuple[str, bool]]) -> str:
    """Return the text of a cell from its parts, each with whether it is struck through."""
    text = "".join(part for part, _ in runs)
    rest = "".join(part for part, is_struck in runs if not is_struck)
    if rest.split() == text.split():
        return text
    return mark(text, Mark.PARTLY_STRUCK, shown=rest.strip()) if rest.strip() else mark(text, Mark.STRUCK)


def get_marks(text: str) -> Mark:
    return text.marks if isinstance(text, Cell) else Mark.NONE


def get_shown(text: str) -> str:
    return text.shown if isinstance(text, Cell) else text


def get_merged_from(text: str) -> int:
    return text.merged_from if isinstance(text, Cell) else 0
