"""Writes answers into the paragraphs of a blank, and keeps track of those that have found no place."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from chassis.domain.paper_forms.layout import Layout, Slot, Span
from chassis.formats.word.blank import GAP, Paragraph, Table, iter_paragraphs
from gateway.i18n import Catalogue
from gateway.printing.forms.answers import AnswerKey, PrintedAnswer, is_unit
from gateway.printing.forms.blocks import Run, count_lines, split_blank_text

MAX_LINES: Final = 12
"""A longer answer goes into the annex. In a narrow cell, it would stretch one row over many pages."""
TICKED: Final = "✓"
_CONFIRMATION_EMS: Final = 14


class Mark(NamedTuple):
    """A text that is no answer, such as the confirmation."""

    span: Span
    run: Run


class Filler:
    def __init__(
        self, layout: Layout, answers: Sequence[PrintedAnswer], marks: Sequence[Mark], translate: Catalogue
    ) -> None:
        self._translate = translate
        self._answers = {answer.key: answer for answer in answers}
        self._places: defaultdict[int, list[Slot | Mark]] = defaultdict(list)
        places: list[Slot | Mark] = [*layout.slots, *marks]
        for place in sorted(places, key=lambda place: (place.span.start, place.span.end)):
            self._places[place.span.paragraph].append(place)
        # a unit may have a line or a cell of its own
        self._units = {
            paragraph.id: following.text
            for paragraph, following in pairwise(iter_paragraphs(layout.blank.blocks))
            if following.id not in self._places and is_unit(following.text)
        }
        self._labels = {
            paragraph.id: preceding.text
            for preceding, paragraph in pairwise(iter_paragraphs(layout.blank.blocks))
            if preceding.id not in self._places
        }
        self._headings = dict(self._iter_headings(layout.blank.blocks))
        self._written: set[AnswerKey] = set()
        self._referred: set[AnswerKey] = set()
        self._ticked: defaultdict[AnswerKey, set[str | bool]] = defaultdict(set)

    def _iter_headings(self, blocks: Iterable[Paragraph | Table]) -> Iterator[tuple[int, str]]:
        """Yield the paragraphs of cells that take answers, each with the heading of its column."""
        for table in (block for block in blocks if isinstance(block, Table)):
            headings: dict[int, str] = {}
            for cell in table.cells:
                paragraphs = list(iter_paragraphs(cell.blocks))
                if any(map(self.has_place, paragraphs)):
                    yield from ((paragraph.id, headings.get(cell.column, "")) for paragraph in paragraphs)
                    yield from self._iter_headings(cell.blocks)
                elif text := "".join(paragraph.text.strip() for paragraph in paragraphs):
                    headings |= dict.fromkeys(range(cell.column, cell.column + cell.column_span), text)

    def has_place(self, paragraph: Paragraph) -> bool:
        return paragraph.id in self._places

    def fill(self, paragraph: Paragraph, ems: float) -> Iterator[Run]:
        """`ems` is the width of a line."""
        position = 0
        for place in self._places.get(paragraph.id, ()):
            if run := self._fill_place(place, paragraph, ems):
                yield from split_blank_text(paragraph.text[position : place.span.start])
                yield run
                position = place.span.end
                if run.style != "tick" and paragraph.text[position : position + 1].strip():
                    yield Run("space", " ")
        yield from split_blank_text(paragraph.text[position:].rstrip())

    def list_unplaced(self) -> list[PrintedAnswer]:
        """Return the answers that the paragraphs filled so far do not show in full."""
        unplaced = [answer for answer in self._answers.values() if not self._is_placed(answer)]
        return unplaced if self._referred or not all(answer.is_implied for answer in unplaced) else []

    def _is_placed(self, answer: PrintedAnswer) -> bool:
        is_ticked = bool(answer.chosen) and self._ticked[answer.key] == set(answer.chosen)
        return (is_ticked or answer.key in self._written) and answer.key not in self._referred

    def _fill_place(self, place: Slot | Mark, paragraph: Paragraph, ems: float) -> Run | None:
        if isinstance(place, Mark):
            return place.run if ems >= _CONFIRMATION_EMS else Run("answer", place.run.text)
        key = AnswerKey(place.question, place.row, place.column)
        if place.choice is not None:
            return self._tick(key, place.choice)
        following = paragraph.text[place.span.end :].strip() or self._units.get(paragraph.id, "")
        # the cell before a row is the heading of another column
        label = (self._labels if place.row is None else self._headings).get(paragraph.id, "")
        text = self._write(key, paragraph.text[: place.span.start].strip() or label, following, ems)
        if not text:
            return None
        is_underlined = GAP in paragraph.text[place.span.start : place.span.end]
        return Run("underlined" if is_underlined else "answer", text)

    def _tick(self, key: AnswerKey, choice: str | bool) -> Run | None:
        if key not in self._answers or choice not in self._answers[key].chosen:
            return None
        self._ticked[key].add(choice)
        return Run("tick", TICKED)

    def _write(self, key: AnswerKey, preceding: str, following: str, ems: float) -> str:
        if key in self._answers:
            keys = [key]
            text = self._answers[key].fit_unit(following, preceding)
        else:
            keys = _list_ends(key)
            start, end = (self._answers[end].text if end in self._answers else "" for end in keys)
            if not (start or end):
                return ""
            text = self._translate("form-print.period", start=start, end=end)
        if text is None or count_lines(text, ems) > MAX_LINES:
            self._referred.update(keys)
            return self._translate("form-print.see-annex")
        self._written.update(keys)
        return text


def _list_ends(period: AnswerKey) -> list[AnswerKey]:
    if period.column:
        return [period._replace(column=f"{period.column}_{end}") for end in ("from", "to")]
    return [period._replace(question=f"{period.question}_{end}") for end in ("from", "to")]
