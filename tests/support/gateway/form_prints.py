"""A small blank with its questions, and a reader of the PDF that is printed from it."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

import pypdfium2

from chassis.domain.paper_forms.layout import Layout, Signature, Slot, Span
from chassis.domain.responses.form_prints import FormPrint
from chassis.formats.word.blank import Blank, Cell, Paragraph, Table
from gateway.pages.forms.printed_answers import list_printed_answers
from gateway.printing.forms.printer import FormPrinter
from services.cases.catalogue.source.compiler import compile_item

PRINTER = FormPrinter(ZoneInfo("Asia/Shanghai"), list_printed_answers)
DOCUMENT = {"name": "摊位申请表", "is_form": True, "filled_online": True}
SOURCE: dict[str, Any] = {
    "code": "stall",
    "name": "摊位登记",
    "department": "civil-affairs",
    "region": "511600",
    "promised_days": 3,
    "statutory_days": 10,
    "documents": {"application": DOCUMENT},
}
QUESTIONS: dict[str, Any] = {
    "reason": {"title": "申请理由", "kind": "long-text", "max": 2000},
    "capital": {"title": "资金", "kind": "amount", "unit": "万元"},
    "trades": {"title": "行业", "choices": ["餐饮", "零售", "修理"], "several": True},
    "lease": {"title": "租期", "kind": "period"},
    "staff": {"title": "员工", "max": 200, "rows": {"name": "员工姓名", "post": "岗位"}},
}


def _cell(number: int, row: int, column: int, text: str = "", **spans: Any) -> Cell:
    return Cell(row=row, column=column, blocks=(Paragraph(id=number, text=text),), **spans)


_CELLS = (
    _cell(1, 0, 0, "姓名"),
    _cell(2, 0, 1, column_span=2),
    _cell(3, 0, 3, row_span=2),
    _cell(4, 1, 0, "资金____万元 □餐饮 □零售", column_span=3),
    _cell(5, 2, 0, "员工", row_span=2),
    _cell(6, 2, 1, "序号"),
    _cell(7, 2, 2, "员工姓名", column_span=2),
    _cell(8, 3, 1, "1"),
    _cell(9, 3, 2, column_span=2),
    _cell(10, 4, 0, "租期：", column_span=4),
)
LAYOUT = Layout(
    blank=Blank(
        blocks=(
            Paragraph(id=0, text="摊位申请表", align="center", size=18),
            Table(widths=(80, 60, 250, 60), heights=(24,) * 5, cells=_CELLS),
            Paragraph(id=11, text="申请人签字：____ 年 月 日"),
            Paragraph(id=12, text="房东签字：____ 年 月 日"),
            Paragraph(id=13, text="机关盖章："),
        )
    ),
    slots=(
        Slot(span=Span(paragraph=2), question="full_name"),
        Slot(span=Span(paragraph=3), question="reason"),
        Slot(span=Span(paragraph=4, start=2, end=6), question="capital"),
        Slot(span=Span(paragraph=4, start=9, end=10), question="trades", choice="餐饮"),
        Slot(span=Span(paragraph=4, start=13, end=14), question="trades", choice="零售"),
        Slot(span=Span(paragraph=9), question="staff", row=0, column="name"),
        Slot(span=Span(paragraph=10, start=3, end=3), question="lease"),
    ),
    signatures=(
        Signature(
            span=Span(paragraph=11, start=6, end=10),
            date=Span(paragraph=11, start=11, end=16),
            label="申请人",
            signer="applicant",
        ),
        Signature(
            span=Span(paragraph=12, start=5, end=9),
            date=Span(paragraph=12, start=10, end=15),
            label="房东",
            signer="other",
        ),
        Signature(span=Span(paragraph=13, start=5, end=5), label="机关", signer="office"),
    ),
)


def build_form(
    answers: dict[str, Any], layout: Layout | None = LAYOUT, questions: dict[str, Any] = QUESTIONS
) -> FormPrint:
    source = SOURCE | {"asks": {"摊位": questions}}
    return FormPrint(
        item=compile_item(source, "stall", online=True),
        document="application",
        layout=layout.model_dump(mode="json") if layout else None,
        answers=answers,
        is_masked=False,
        number=None,
        confirmation=None,
        check_code="123456",
        is_confirmed_by_applicant=False,
    )


class Letter(NamedTuple):
    """Its position is in points from the lower left corner of its page."""

    text: str
    left: float
    bottom: float
    right: float
    top: float


def read_letters(pdf: bytes) -> list[Letter]:
    """Return what the pages show, without white space."""
    letters = []
    with pypdfium2.PdfDocument(pdf) as document:
        for page in document:
            text = page.get_textpage()
            for index in range(text.count_chars()):
                character = chr(pypdfium2.raw.FPDFText_GetUnicode(text, index))
                if not character.isspace():
                    letters.append(Letter(character, *text.get_charbox(index)))
    return letters


def join_letters(letters: Sequence[Letter]) -> str:
    # PDFium returns a rare character as a pair of surrogates
    return "".join(letter.text for letter in letters).encode("utf-16", "surrogatepass").decode("utf-16")


def print_letters(form: FormPrint) -> list[Letter]:
    return read_letters(asyncio.run(PRINTER.render(form)))


def print_text(form: FormPrint) -> str:
    return join_letters(print_letters(form))
