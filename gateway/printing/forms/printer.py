"""Turns the response of `cases` into a PDF. It is the office's document, so it is in Chinese for every reader."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final
from zoneinfo import ZoneInfo

from starlette.responses import Response

from chassis.domain.paper_forms.layout import Layout
from chassis.domain.responses.form_prints import FormPrint
from chassis.util import clock
from gateway.files.download_names import attachment, build_file_name
from gateway.http.head_requests import is_head, only_headers
from gateway.i18n import CATALOGUES, Catalogue
from gateway.printing import pdf, templates
from gateway.printing.forms.answers import AnswerKey, PrintedAnswer
from gateway.printing.forms.template_context import PrintedConfirmation, Printout, template_data
from gateway.printing.printer import HEADERS
from onehall.contracts.questions.form import Document, Form

PDF: Final = "application/pdf"
LANGUAGE: Final = "zh-Hans"
_IN_OWN_NAME: Final = {
    "applicant": "form-print.by-applicant",
    "agent": "form-print.by-agent",
    "member": "form-print.by-member",
}
_NAMES: Final = ("name", "company-name")
_thread: Final = ThreadPoolExecutor(1, thread_name_prefix="form-prints")
"""A form with 200 rows takes seconds, so it stays out of the thread in which certificates are printed."""


@dataclass(frozen=True, slots=True)
class FormPrinter:
    zone: ZoneInfo
    list_answers: Callable[[dict[str, Any], dict[str, Any], Catalogue], list[PrintedAnswer]]
    """It words the answers of an item. That is the work of the pages, which the API must not import."""

    async def download(self, form: FormPrint) -> Response:
        if is_head():
            return only_headers(media_type=PDF, headers=HEADERS)
        title = CATALOGUES[LANGUAGE].pick(get_document(form).name)
        saved = attachment(build_file_name(title, form["number"] or "", extension="pdf"), "form.pdf")
        return Response(await self.render(form), media_type=PDF, headers=HEADERS | {"Content-Disposition": saved})

    async def render(self, form: FormPrint) -> bytes:
        return await _in_thread(lambda: pdf.render(self._describe(form), templates.FORM))

    async def draw_pages(self, form: FormPrint, dpi: int = pdf.PRINT_DPI) -> list[bytes]:
        """Return a PNG of each page."""
        _, pages = await _in_thread(lambda: pdf.render_with_page_images(self._describe(form), templates.FORM, dpi))
        return pages

    def _describe(self, form: FormPrint) -> dict[str, Any]:
        t = CATALOGUES[LANGUAGE]
        document = get_document(form)
        layout = Layout.model_validate(form["layout"]) if form["layout"] else None
        foreign = _list_foreign_questions(form, layout)
        answers = _list_concerned_person(form, t) + self.list_answers(form["item"], form["answers"], t)
        footer = [t.pick(document.name), form["number"], t("online-form.check-code", code=form["check_code"])]
        if confirmation := form["confirmation"]:
            at = datetime.fromisoformat(confirmation["at"])
            statement = confirmation["statement"]
            if not confirmation["is_current"]:
                footer.append(t("online-form.outdated"))
        else:
            at = clock.now()
            statement = document.statement
            footer.append(t("form-print.printed-at", at=t.moment(at.isoformat(), self.zone)))
        if form["is_masked"]:
            footer.append(t("form-print.masked"))
        printout = Printout(
            title=t.pick(document.name),
            footer=" · ".join(filter(None, footer)),
            day=at.astimezone(self.zone).date(),
            answers=[answer for answer in answers if answer.key.question not in foreign],
            layout=layout,
            statement=t.pick(statement),
            confirmation=self._describe_confirmation(form, t),
        )
        return template_data(printout, t)

    def _describe_confirmation(self, form: FormPrint, t: Catalogue) -> PrintedConfirmation | None:
        confirmation = form["confirmation"]
        if confirmation is None:
            return None
        is_by_applicant = form["is_confirmed_by_applicant"]
        name = confirmation["name"] or t("form-print.no-name")
        if not is_by_applicant:
            name = t(_IN_OWN_NAME[confirmation["capacity"]], name=name)
        lines = [
            t("form-print.confirmed", name=name),
            t.moment(confirmation["at"], self.zone),
            t("form-print.number", number=form["number"]),
        ]
        if not confirmation["is_current"]:
            lines.append(t("online-form.outdated"))
        return PrintedConfirmation(lines, is_by_applicant)


def get_document(form: FormPrint) -> Document:
    return next(document for document in Form.of(form["item"]).documents if document.code == form["document"])


def _list_concerned_person(form: FormPrint, t: Catalogue) -> list[PrintedAnswer]:
    if "for_whom" not in form:
        return []
    person = form["for_whom"]["person"]
    relation = t.word("for-whom.relation", form["for_whom"]["relation"])
    text = " ".join(filter(None, [person["name"], person.get("id_number")]))
    return [PrintedAnswer(AnswerKey(":for_whom"), t("for-whom.label"), relation, text)]


def _list_foreign_questions(form: FormPrint, layout: Layout | None) -> set[str]:
    """Return the questions of the service's other forms. An employer may sign a form on paper, so that has none of
    the service's other questions either, except whom it is about. A form with neither a layout nor questions of its own
    is the application itself."""
    printed = get_document(form)
    asked = Form.of(form["item"])
    foreign = {question for document in asked.documents for question in document.questions}
    if printed.is_signed_on_paper and (layout or printed.questions):
        foreign |= {name for name, question in asked.questions.items() if question.schema.get("x-known") not in _NAMES}
    for slot in layout.slots if layout else ():
        foreign -= {slot.question, f"{slot.question}_from", f"{slot.question}_to"}
    return foreign.difference(printed.questions)


async def _in_thread[T](work: Callable[[], T]) -> T:
    return await asyncio.get_running_loop().run_in_executor(_thread, work)
