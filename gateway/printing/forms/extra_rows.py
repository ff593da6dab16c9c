"""Lengthens a blank's table if there are more rows of answers than it has lines."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import count

from chassis.domain.paper_forms.layout import Layout, Slot
from chassis.formats.word.blank import Cell, Paragraph, Table, iter_paragraphs


def add_rows(layout: Layout, question: str, needed: int) -> Layout:
    """Repeat the last line of a question's rows. If that is no plain line of a table, the annex takes the rest."""
    own = [slot for slot in layout.slots if slot.question == question and slot.row is not None]
    present = max((slot.row or 0 for slot in own), default=needed) + 1
    if needed <= present:
        return layout
    last = [slot for slot in own if slot.row == present - 1]
    blocks = list(layout.blank.blocks)
    for index, block in enumerate(blocks):
        if isinstance(block, Table) and (line := _find_line(block, last, layout)):
            ids = count(max(paragraph.id for paragraph in iter_paragraphs(blocks)) + 1)
            cells, slots = _copy_line(line, last, range(present, needed), ids)
            blocks[index] = _insert(block, line[0].row, needed - present, cells)
            blank = layout.blank.model_copy(update={"blocks": tuple(blocks)})
            return layout.model_copy(update={"blank": blank, "slots": (*layout.slots, *slots)})
    return layout


def _find_line(table: Table, slots: Sequence[Slot], layout: Layout) -> list[Cell]:
    """Return the cells of the table's row that has all these slots, and no label but a serial number."""
    wanted = {slot.span.paragraph for slot in slots}
    rows = {cell.row for cell in table.cells if wanted & _list_ids(cell)}
    line = [cell for cell in table.cells if cell.row in rows and cell.row_span == 1]
    ids = {number for cell in line for number in _list_ids(cell)}
    if len(rows) != 1 or not wanted <= ids or ids.intersection(layout.omitted):
        return []
    for cell in line:
        for block in cell.blocks:
            if isinstance(block, Table) or (block.text.strip(" 0123456789…") and not wanted & _list_ids(cell)):
                return []
    return line


def _list_ids(cell: Cell) -> set[int]:
    return {paragraph.id for paragraph in iter_paragraphs(cell.blocks)}


def _copy_line(
    line: Sequence[Cell], slots: Sequence[Slot], rows: range, ids: Iterator[int]
) -> tuple[list[Cell], list[Slot]]:
    cells = []
    moved = []
    for offset, row in enumerate(rows, 1):
        copies: dict[int, Paragraph] = {}
        for cell in line:
            paragraphs = list(iter_paragraphs(cell.blocks))
            for paragraph in paragraphs:
                text = paragraph.text
                if text.strip() == str(rows.start):
                    text = str(row + 1)
                copies[paragraph.id] = paragraph.model_copy(update={"id": next(ids), "text": text})
            blocks = tuple(copies[paragraph.id] for paragraph in paragraphs)
            cells.append(cell.model_copy(update={"row": cell.row + offset, "blocks": blocks}))
        for slot in slots:
            span = slot.span.model_copy(update={"paragraph": copies[slot.span.paragraph].id})
            moved.append(slot.model_copy(update={"span": span, "row": row}))
    return cells, moved


def _insert(table: Table, after: int, added: int, new_cells: Sequence[Cell]) -> Table:
    cells = list(new_cells)
    for cell in table.cells:
        if cell.row > after:
            cells.append(cell.model_copy(update={"row": cell.row + added}))
        elif cell.row_span > 1 and cell.row + cell.row_span > after:
            cells.append(cell.model_copy(update={"row_span": cell.row_span + added}))
        else:
            cells.append(cell)
    cells.sort(key=lambda cell: (cell.row, cell.column))
    heights = (*table.heights[:after], *[table.heights[after]] * added, *table.heights[after:])
    return table.model_copy(update={"cells": tuple(cells), "heights": heights})
