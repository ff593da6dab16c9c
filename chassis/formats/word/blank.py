"""The text and tables of a blank form, whichever file format it was read from. Lengths are in points."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import product
from typing import Annotated, Final, Literal, Self

from pydantic import BaseModel, ConfigDict, Field, model_validator

BOX: Final = "□"
"""Stands for every kind of checkbox: a character, a symbol of Wingdings, a list's bullet or a form field."""
GAP: Final = "_"
"""Stands for underlined white space of half a Chinese character's width."""

MAX_JSON_BYTES: Final = 500_000
"""The size of a blank's JSON without default values."""
MAX_CELLS: Final = 5_000
MAX_PARAGRAPHS: Final = 10_000
MAX_GRID: Final = 100_000
"""Rows times columns, of all tables together."""
MAX_DEPTH: Final = 4
"""How deep tables may be nested."""
MAX_LENGTH: Final = 2_000
MAX_FONT_SIZE: Final = 100

Length = Annotated[float, Field(ge=0, le=MAX_LENGTH)]


class BlankTooLarge(ValueError):
    def __init__(self) -> None:
        super().__init__("the blank has too much text, too many cells, or tables that are nested too deeply")


class Model(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid", allow_inf_nan=False)


class Paragraph(Model):
    id: int = Field(ge=0)
    """Counts the paragraphs of the whole blank in reading order, from 0."""
    text: str = Field(default="", pattern=r"^[^\x00]*$")
    align: Literal["left", "center", "right"] = "left"
    indent: Length = 0
    size: float = Field(default=10.5, ge=1, le=MAX_FONT_SIZE)
    is_bold: bool = False
    starts_page: bool = False


class Cell(Model):
    row: int = Field(ge=0)
    column: int = Field(ge=0)
    row_span: int = Field(default=1, ge=1)
    column_span: int = Field(default=1, ge=1)
    blocks: tuple[Paragraph | Table, ...] = Field(min_length=1)
    """An empty cell has an empty paragraph, so that an answer can be placed in it."""
    borders: str = Field(default="trbl", pattern="^[trbl]{0,4}$")
    """The initials of the sides that have a line: top, right, bottom, left."""
    is_vertical: bool = False


class Table(Model):
    widths: tuple[Annotated[Length, Field(gt=0)], ...]
    heights: tuple[Length, ...]
    """The minimum height of each row."""
    cells: tuple[Cell, ...] = Field(min_length=1)
    """In reading order. Merged cells are one cell. A row can be shorter than the table."""


class Blank(Model):
    blocks: tuple[Paragraph | Table, ...]
    is_landscape: bool = False
    has_unread_text: bool = False
    """Whether text is missing from `blocks` or out of place: footnotes, embedded objects, or many text boxes."""

    @model_validator(mode="after")
    def _require_consistent(self) -> Self:
        tables = list(_iter_tables(self.blocks, depth=1))
        ids = [paragraph.id for paragraph in iter_paragraphs(self.blocks)]
        if (
            len(ids) > MAX_PARAGRAPHS
            or sum(len(table.cells) for table in tables) > MAX_CELLS
            or sum(len(table.widths) * len(table.heights) for table in tables) > MAX_GRID
            or len(self.model_dump_json(exclude_defaults=True).encode()) > MAX_JSON_BYTES
        ):
            raise BlankTooLarge
        if len(set(ids)) < len(ids):
            raise ValueError("two paragraphs have the same id")
        for table in tables:
            _require_separate_cells(table)
        return self


def iter_paragraphs(blocks: Iterable[Paragraph | Table]) -> Iterator[Paragraph]:
    for block in blocks:
        if isinstance(block, Paragraph):
            yield block
        else:
            for cell in block.cells:
                yield from iter_paragraphs(cell.blocks)


def _iter_tables(blocks: Iterable[Paragraph | Table], depth: int) -> Iterator[Table]:
    for block in blocks:
        if isinstance(block, Table):
            if depth > MAX_DEPTH:
                raise BlankTooLarge
            yield block
            for cell in block.cells:
                yield from _iter_tables(cell.blocks, depth + 1)


def _require_separate_cells(table: Table) -> None:
    taken: set[tuple[int, int]] = set()
    for cell in table.cells:
        rows = range(cell.row, cell.row + cell.row_span)
        columns = range(cell.column, cell.column + cell.column_span)
        if rows.stop > len(table.heights) or columns.stop > len(table.widths):
            raise ValueError("a cell lies outside its table")
        if not taken.isdisjoint(product(rows, columns)):
            raise ValueError("two cells overlap")
        taken.update(product(rows, columns))
