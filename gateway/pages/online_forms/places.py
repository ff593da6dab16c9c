"""The places of a blank that an editor can press: those that print something, and the gaps that could."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final

from chassis.domain.paper_forms.layout import Layout, Signature, Slot, Span
from chassis.formats.word.blank import BOX, GAP, Cell, Paragraph, Table, iter_paragraphs

_DATE: Final = rf"(?<![{GAP}\s])[{GAP}\s]*年[{GAP}\s]+月(?:[{GAP}\s]+日)?"
_GAPS: Final = re.compile(rf"{BOX}|{_DATE}|{GAP}+|(?<=[：:])\s{{2,}}")
_MAX_LABEL: Final = 30
_MIN_CELL_POINTS: Final = 18


@dataclass(frozen=True, slots=True)
class Place:
    span: Span
    slot: Slot | None = None
    signature: Signature | None = None
    """The signature that stands here, or whose date does."""
    is_gap: bool = False
    """Whether the blank expects an entry here, and nothing is assigned."""

    @property
    def id(self) -> str:
        return name_place(self.span)

    @property
    def is_free(self) -> bool:
        return self.slot is None and self.signature is None

    @property
    def is_date(self) -> bool:
        return self.signature is not None and self.signature.span != self.span


def name_place(span: Span) -> str:
    return f"place-{span.paragraph}-{span.start}-{span.end}"


def name_signer_card(span: Span) -> str:
    return f"signer-{span.paragraph}-{span.start}-{span.end}"


class Places:
    def __init__(self, layout: Layout) -> None:
        self.paragraphs = {paragraph.id: paragraph for paragraph in iter_paragraphs(layout.blank.blocks)}
        self._cells = {paragraph: (table, cell) for paragraph, table, cell in _iter_cells(layout.blank.blocks)}
        self._taken: defaultdict[int, list[Place]] = defaultdict(list)
        for slot in layout.slots:
            self._taken[slot.span.paragraph].append(Place(slot.span, slot=slot))
        for signature in layout.signatures:
            for span in filter(None, (signature.span, signature.date)):
                self._taken[span.paragraph].append(Place(span, signature=signature))

    def find(self, place_id: str) -> Place | None:
        """Return any span that is taken or still free, so that a place stays open after it was cleared."""
        match = re.fullmatch(r"place-([0-9]{1,6})-([0-9]{1,6})-([0-9]{1,6})", place_id)
        if match is None:
            return None
        number, start, end = map(int, match.groups())
        if number not in self.paragraphs or not start <= end <= len(self.paragraphs[number].text):
            return None
        span = Span(paragraph=number, start=start, end=end)
        for place in self._taken[number]:
            if place.span == span:
                return place
        return None if self._is_overlapping(span) else Place(span)

    def _is_overlapping(self, span: Span) -> bool:
        return any(span.start < place.span.end and place.span.start < span.end for place in self._taken[span.paragraph])

    def list_in(self, paragraph: Paragraph) -> list[Place]:
        """Return the places in reading order. An answer can also be added at the end of any text."""
        taken = self._taken[paragraph.id]
        text = paragraph.text
        if not text.strip():
            return taken or self._list_in_empty(paragraph)
        places = list(taken)
        for gap in _GAPS.finditer(text):
            span = Span(paragraph=paragraph.id, start=gap.start(), end=gap.end())
            if not self._is_overlapping(span):
                places.append(Place(span, is_gap=True))
        if all(place.span.end < len(text.rstrip()) for place in places):
            places.append(Place(Span(paragraph=paragraph.id, start=len(text), end=len(text))))
        return sorted(places, key=lambda place: (place.span.start, place.span.end))

    def _list_in_empty(self, paragraph: Paragraph) -> list[Place]:
        if paragraph.id not in self._cells:
            return []
        table, cell = self._cells[paragraph.id]
        if cell.blocks[0] is not paragraph:
            return []
        if any(other.text.strip() or self._taken[other.id] for other in iter_paragraphs(cell.blocks)):
            return []
        # narrow cells and those without lines only keep a distance
        width = sum(table.widths[cell.column : cell.column + cell.column_span])
        is_gap = len(cell.borders) > 1 and width >= _MIN_CELL_POINTS
        return [Place(Span(paragraph=paragraph.id, end=len(paragraph.text)), is_gap=is_gap)]

    def get_text(self, span: Span) -> str:
        return self.paragraphs[span.paragraph].text[span.start : span.end]

    def find_label(self, span: Span) -> str:
        """Return the words after a box, or the nearest words before any other place."""
        text = self.paragraphs[span.paragraph].text
        if self.get_text(span) == BOX and (words := _split_words(text[span.end :])):
            return words[0][:_MAX_LABEL]
        for number in range(span.paragraph, max(span.paragraph - 12, -1), -1):
            before = text[: span.start] if number == span.paragraph else self.paragraphs[number].text
            if words := _split_words(before[-4 * _MAX_LABEL :]):
                return words[-1][-_MAX_LABEL:]
        return ""

    def iter_below(self, span: Span) -> Iterator[Place]:
        """Yield the same place in the cells below, as long as they look the same."""
        if span.paragraph not in self._cells:
            return
        table, cell = self._cells[span.paragraph]
        column = {other.row: other for other in table.cells if other.column == cell.column}
        while (below := column.get(cell.row + cell.row_span)) and below.column_span == cell.column_span:
            first = next(iter_paragraphs(below.blocks))
            place = self.find(name_place(span.model_copy(update={"paragraph": first.id})))
            if place is None or first.text != self.paragraphs[span.paragraph].text:
                return
            yield place
            cell = below

    def list_slots_beside(self, span: Span) -> list[Slot]:
        """Return the slots in the same row of a table."""
        if span.paragraph not in self._cells:
            return []
        table, cell = self._cells[span.paragraph]
        row = iter_paragraphs(block for other in table.cells if other.row == cell.row for block in other.blocks)
        return [place.slot for paragraph in row for place in self._taken[paragraph.id] if place.slot]


def _split_words(text: str) -> list[str]:
    pieces = ("".join(piece.split()).strip("：:") for piece in _GAPS.split(text))
    return [piece for piece in pieces if piece]


def _iter_cells(blocks: Iterable[Paragraph | Table]) -> Iterator[tuple[int, Table, Cell]]:
    for table in (block for block in blocks if isinstance(block, Table)):
        for cell in table.cells:
            yield from ((block.id, table, cell) for block in cell.blocks if isinstance(block, Paragraph))
            yield from _iter_cells(cell.blocks)
