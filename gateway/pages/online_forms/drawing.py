"""Prepares a blank for `online_forms/blank.html`, which redraws it with a button in each place."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from chassis.formats.word.blank import BOX, Cell, Paragraph, Table
from gateway.pages.online_forms.form_editing import FormEditing
from gateway.pages.online_forms.places import Place, Places, name_signer_card
from gateway.pages.online_forms.targets import Target, list_targets


@dataclass(frozen=True, slots=True)
class Mark:
    """The button of a place. `card` is the id of the question or the signer that belongs to it."""

    id: str
    kind: str
    text: str
    label: str
    card: str = ""


class Drawing:
    def __init__(self, e: FormEditing) -> None:
        self.blocks = e.layout.blank.blocks
        self.uses = e.map_uses()
        self._t = e.t
        self._places = Places(e.layout)
        self._targets = list_targets(e)
        self._numbers = e.number_questions()
        self._signatures = e.name_signatures()

    def split(self, paragraph: Paragraph) -> Iterator[str | Mark]:
        position = 0
        use = self.uses.get(paragraph.id)
        for place in self._places.list_in(paragraph):
            if use == "applicant" or (use == "office" and place.signature):
                yield paragraph.text[position : place.span.start]
                yield self.mark(place)
                position = max(position, place.span.end)
        yield paragraph.text[position:]

    def mark(self, place: Place) -> Mark:
        t = self._t
        covered = " ".join(self._places.get_text(place.span).replace("_", " ").split())
        if place.signature:
            name = self._signatures.get(place.signature.span, "")
            signer = t(f"online-forms.signer-{place.signature.signer or 'unknown'}")
            text = t("online-forms.date-of", name=name) if place.is_date else f"{name} · {signer}"
            kind = "signature" if place.signature.signer else "unsigned"
            return Mark(place.id, kind, text, text, name_signer_card(place.signature.span))
        if place.slot:
            code, label = self._targets.get(Target.from_slot(place.slot), ("", place.slot.question))
            number = self._numbers.get(code, "?")
            text = f"{BOX}{number}" if covered == BOX else str(number)
            if place.slot.row is not None:
                label = t("online-forms.in-row", title=label, row=place.slot.row + 1)
            return Mark(place.id, "answer", text, f"{number}. {label}", f"question-{code}")
        label = t("online-forms.free-place", label=self._places.find_label(place.span))
        return Mark(place.id, "gap" if place.is_gap else "end", covered or "+", label)

    @staticmethod
    def list_widths(table: Table) -> list[str]:
        total = sum(table.widths) or 1
        return [f"{width / total:.2%}" for width in table.widths]

    @staticmethod
    def list_rows(table: Table) -> list[list[Cell | None]]:
        """A row of Word may skip columns, which are `None` here, because HTML would move its cells to the left."""
        rows: list[list[Cell | None]] = [[] for _ in table.heights]
        covered_until = [0] * len(table.widths)
        for cell in table.cells:
            for column in range(cell.column):
                if covered_until[column] <= cell.row:
                    rows[cell.row].append(None)
                    covered_until[column] = cell.row + 1
            rows[cell.row].append(cell)
            covered_until[cell.column : cell.column + cell.column_span] = [cell.row + cell.row_span] * cell.column_span
        return rows
