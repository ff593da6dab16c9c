"""The text and tables of a blank form, whichever file format it was read from. Lengths are in points."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Final, Literal

from pydantic import BaseModel, ConfigDict, Field

BOX: Final = "□"
"""Stands for every kind of checkbox: a character, a symbol of Wingdings, a list's bullet or a form field."""
GAP: Final = "_"
"""Stands for underlined white space of half a Chinese character's width."""


class Model(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid", allow_inf_nan=False)


class Paragraph(Model):
    id: int
    """Counts the paragraphs of the whole blank in reading order, from 0."""
    text: str = ""
    align: Literal["left", "center", "right"] = "left"
    indent: float = 0
    size: float = 10.5
    is_bold: bool = False
    starts_page: bool = False


class Cell(Model):
    row: int
    column: int
    row_span: int = 1
    column_span: int = 1
    blocks: tuple[Paragraph | Table, ...] = Field(min_length=1)
    """An empty cell has an empty paragraph, so that an answer can be placed in it."""
    borders: str = "trbl"
    """The initials of the sides that have a line: top, right, bottom, left."""
    is_vertical: bool = False


class Table(Model):
    widths: tuple[float, ...]
    heights: tuple[float, ...]
    """The minimum height of each row."""
    cells: tuple[Cell, ...]
    """In reading order. Merged cells are one cell."""


class Blank(Model):
    blocks: tuple[Paragraph | Table, ...]
    is_landscape: bool = False
    has_unread_text: bool = False
    """Whether the file shows text that is not in `blocks`, as in text boxes."""


def iter_paragraphs(blocks: Iterable[Paragraph | Table]) -> Iterator[Paragraph]:
    for block in blocks:
        if isinstance(block, Paragraph):
            yield block
        else:
            for cell in block.cells:
                yield from iter_paragraphs(cell.blocks)
