"""Puts together what `form.typ` prints: the filled blank, the answers without a place in it, and the confirmation."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import groupby
from typing import Any, Final

from chassis.domain.paper_forms.layout import Layout, Signature
from chassis.formats.word.blank import Blank, iter_paragraphs
from gateway.i18n import Catalogue
from gateway.printing.forms.answers import PrintedAnswer
from gateway.printing.forms.blocks import INSET, Run, prepare_runs, split_blank_text
from gateway.printing.forms.drawing import Drawing, choose_width
from gateway.printing.forms.extra_rows import add_rows
from gateway.printing.forms.filling import Filler, Mark
from gateway.printing.typesetting import script_of

_LABEL_WIDTH: Final = 140
_LABEL_EMS: Final = 12
_ANSWER_EMS: Final = 27


@dataclass(frozen=True, slots=True)
class PrintedConfirmation:
    lines: Sequence[str]
    is_by_applicant: bool
    """Anybody else's stands at the foot, where it cannot be taken for the applicant's."""


@dataclass(frozen=True, slots=True)
class Printout:
    title: str
    footer: str
    day: date
    """The day of the confirmation, or else of the print."""
    answers: Sequence[PrintedAnswer]
    layout: Layout | None = None
    statement: str = ""
    confirmation: PrintedConfirmation | None = None
    """Without one, the form can be signed with a pen."""


def template_data(printout: Printout, translate: Catalogue) -> dict[str, Any]:
    layout = printout.layout or Layout(blank=Blank(blocks=()))
    last_rows = {answer.key.question: answer.key.row for answer in printout.answers if answer.key.row is not None}
    for question, row in last_rows.items():
        layout = add_rows(layout, question, row + 1)
    filler = Filler(layout, printout.answers, list(_list_marks(printout, layout, translate)), translate)
    blocks = Drawing(filler, frozenset(layout.omitted)).draw_pages(layout.blank)
    by_section = groupby(filler.list_unplaced(), lambda answer: answer.section)
    return script_of(translate) | {
        "title": printout.title,
        "footer": printout.footer,
        "day": {"year": printout.day.year, "month": printout.day.month, "day": printout.day.day},
        "is_landscape": layout.blank.is_landscape,
        "width": choose_width(layout.blank),
        "inset": INSET,
        "blocks": blocks,
        "list_title": translate("form-print.annex") if blocks else printout.title,
        "label_width": _LABEL_WIDTH,
        "sections": [(title, list(_list_rows(answers, translate))) for title, answers in by_section],
        "closing": [prepare_runs(runs, _ANSWER_EMS) for runs in _list_closing(printout, layout, translate)],
    }


def _list_applicant_places(printout: Printout, layout: Layout) -> list[Signature]:
    given = {(answer.key.question, choice) for answer in printout.answers for choice in (None, *answer.chosen)}
    answered = {slot.span.paragraph for slot in layout.slots if (slot.question, slot.choice) in given}
    return [
        signature
        for signature in layout.signatures
        if signature.signer == "applicant" and signature.span.paragraph not in layout.omitted
        if not signature.conditional_part or answered.intersection(signature.conditional_part)
    ]


def _list_marks(printout: Printout, layout: Layout, translate: Catalogue) -> Iterator[Mark]:
    if printout.confirmation and printout.confirmation.is_by_applicant:
        for signature in _list_applicant_places(printout, layout):
            yield Mark(signature.span, Run("confirmation", "\n".join(printout.confirmation.lines)))
            if signature.date:
                yield Mark(signature.date, Run("answer", translate.day(printout.day.isoformat())))


def _list_rows(answers: Iterable[PrintedAnswer], translate: Catalogue) -> Iterator[tuple[list[Run], list[Run]]]:
    """Yield pairs of a label and an answer. The cells of a row share one pair."""
    for _, group in groupby(answers, lambda answer: (answer.key.question, answer.key.row)):
        cells = list(group)
        runs: list[Run] = []
        for cell in cells:
            if runs:
                runs.append(Run("text", "\n"))
            if cell.row_title:
                runs.append(Run("text", translate("form-print.label", label=cell.label)))
            runs.append(Run("answer", cell.text))
        label = Run("text", cells[0].row_title or cells[0].label)
        yield prepare_runs([label], _LABEL_EMS), prepare_runs(runs, _ANSWER_EMS)


def _list_closing(printout: Printout, layout: Layout, translate: Catalogue) -> Iterator[Iterable[Run]]:
    has_place = bool(_list_applicant_places(printout, layout))
    confirmation = printout.confirmation
    if printout.statement and not _has_text(layout, printout.statement):
        yield [Run("text", printout.statement)]
    if confirmation and not (has_place and confirmation.is_by_applicant):
        yield [Run("answer", " · ".join(confirmation.lines))]
    if confirmation is None and not has_place:
        yield split_blank_text(translate("form-print.sign-here"))


def _has_text(layout: Layout, text: str) -> bool:
    omitted = set(layout.omitted)
    printed = "".join(part.text for part in iter_paragraphs(layout.blank.blocks) if part.id not in omitted)
    return "".join(filter(str.isalnum, text)) in "".join(filter(str.isalnum, printed))
