"""Fits the paragraphs and tables of a blank to the page, without its dropped parts."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from chassis.formats.word.blank import Blank, Paragraph, Table, iter_paragraphs
from gateway.printing.forms.blocks import (
    INSET,
    Block,
    DrawnCell,
    DrawnParagraph,
    DrawnTable,
    estimate_ems,
    prepare_runs,
    squeeze_spaces,
)
from gateway.printing.forms.filling import Filler

_PORTRAIT_WIDTHS: Final = (450, 530)
_LANDSCAPE_WIDTHS: Final = (700, 775)
_MAX_ROW_HEIGHT: Final = 400
"""Limits a row's minimum height, which cannot be split over pages. Its text may make it higher."""
_MIN_INDENTED_EMS: Final = 8
_MIN_SIZE: Final = 8
_ANSWER_SIZE: Final = 10.5
_MAX_SIZE: Final = 36


def choose_width(blank: Blank) -> float:
    """Return the width of the text on the page."""
    least, most = _LANDSCAPE_WIDTHS if blank.is_landscape else _PORTRAIT_WIDTHS
    tables = [sum(block.widths) for block in blank.blocks if isinstance(block, Table)]
    return min(max([least, *tables]), most)


@dataclass(frozen=True, slots=True)
class Drawing:
    filler: Filler
    omitted: frozenset[int]

    def draw_pages(self, blank: Blank) -> list[Block]:
        """Blanks push text to the next page with empty lines. Our pages end elsewhere, so one such line is enough."""
        blocks: list[Block] = []
        for block in self._draw(blank.blocks, choose_width(blank)):
            starts_page = "starts_page" in block and block["starts_page"]
            if not _is_empty(block) or starts_page or (blocks and not _is_empty(blocks[-1])):
                blocks.append(block)
        while blocks and _is_empty(blocks[-1]):
            blocks.pop()
        return blocks

    def _draw(self, blocks: Iterable[Paragraph | Table], width: float) -> list[Block]:
        drawn: list[Block] = []
        for block in blocks:
            if self._is_omitted([block]):
                continue
            if isinstance(block, Table):
                drawn.append(self._draw_table(block, width))
            else:
                drawn.append(self._draw_paragraph(block, width))
        return drawn

    def _is_omitted(self, blocks: Iterable[Paragraph | Table]) -> bool:
        return all(paragraph.id in self.omitted for paragraph in iter_paragraphs(blocks))

    def _draw_paragraph(self, paragraph: Paragraph, width: float) -> DrawnParagraph:
        size = min(max(paragraph.size, _MIN_SIZE), _MAX_SIZE)
        indent = max(min(paragraph.indent, width - _MIN_INDENTED_EMS * size), 0)
        if not paragraph.text.strip() and self.filler.has_place(paragraph):
            # nobody has chosen the format of an empty cell
            size = _ANSWER_SIZE
            indent = 0
        runs = list(self.filler.fill(paragraph, width / size))
        if len(runs) == 1 and runs[0].style == "answer":
            # a phone number is easier to read in smaller type than in two lines
            fitting = width / (estimate_ems(runs[0].text) + 0.1)
            if _MIN_SIZE <= fitting < size:
                size = fitting
        return DrawnParagraph(
            runs=prepare_runs(squeeze_spaces(runs, (width - indent) / size), width / size),
            size=size,
            align=paragraph.align,
            indent=indent,
            is_bold=paragraph.is_bold,
            starts_page=paragraph.starts_page,
        )

    def _draw_table(self, table: Table, width: float) -> DrawnTable:
        scale = min(width / max(sum(table.widths), 1), 1)
        widths = [column * scale for column in table.widths]
        dropped = {cell.row for cell in table.cells}
        dropped -= {cell.row for cell in table.cells if not self._is_omitted(cell.blocks)}
        rows = [row for row in range(len(table.heights)) if row not in dropped]
        cells = []
        for cell in table.cells:
            first = bisect_left(rows, cell.row)
            if row_span := bisect_left(rows, cell.row + cell.row_span) - first:
                inner = max(sum(widths[cell.column : cell.column + cell.column_span]) - 2 * INSET, 1)
                drawn = DrawnCell(
                    row=first,
                    column=cell.column,
                    row_span=row_span,
                    column_span=cell.column_span,
                    borders=cell.borders,
                    blocks=self._draw(cell.blocks, inner),
                )
                cells.append(drawn)
        heights = [min(table.heights[row], _MAX_ROW_HEIGHT) for row in rows]
        return DrawnTable(widths=widths, heights=heights, cells=cells)


def _is_empty(block: Block) -> bool:
    return "runs" in block and not block["runs"]
