"""Changes an answer of a correction, on a page of its own. A correction has no draft, so its pages pass all answers on
in hidden fields until it is sent."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.case_responses import CaseFile
from gateway.pages.cases.corrections import correction_page, show_over
from gateway.pages.forms.schema_form import FilledForm
from gateway.pages.kiosk.filing.questions import KEPT, Question, field_named, show
from gateway.rpc_methods import cases
from gateway.web.page import Page, ThisPage, text_in

router = APIRouter(prefix="/cases")

CHANGED: Final = "_change"
"""The name of the field with the question whose answer the person wants to change."""
ANSWERED: Final = "_answered"
"""The name of the field with the question that the person has answered on the previous page."""
BEFORE: Final = "_before"
"""The name of the field with the previous answer. It stays if the person types nothing."""


@router.post("/{number:code}/correct/questions")
async def change_answer(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    file = await page.call(cases.get_case_file, number)
    if "correct" not in file["actions"] and "supply" not in file["actions"]:
        return await show_over(page, file, FilledForm.posted(file["item"], posted, page.translate))
    if CHANGED in posted:
        return await _ask(page, file, posted)
    name = text_in(posted, ANSWERED)
    if KEPT in posted and not text_in(posted, name):
        posted = FormData([*_without(posted, name), *((name, value) for value in posted.getlist(BEFORE))])
    return await correction_page(page, file, FilledForm.posted(file["item"], posted, page.translate))


async def _ask(page: Page, file: CaseFile, posted: FormData) -> Response:
    url = f"{page.channel.base}/cases/{file['case']['number']}/correct"
    name = text_in(posted, CHANGED)
    form = FilledForm.posted(file["item"], posted, page.translate)
    field = field_named(form, name)
    if field is None:
        return await correction_page(page, file, form)
    before = [(BEFORE, str(value)) for value in posted.getlist(name)]
    question = Question(
        field,
        form.content,
        f"{url}/questions",
        hidden=[*_without(posted, name, CHANGED, ANSWERED, BEFORE, KEPT), (ANSWERED, name), *before],
        back=url,
        is_kept=False,
    )
    return show(page, file["item"], question)


def _without(posted: FormData, *names: str) -> list[tuple[str, str]]:
    return [(name, str(value)) for name, value in posted.multi_items() if name not in (*names, "acting")]


@router.get("/{number:code}/correct/questions")
async def return_to_correction(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}/correct", 303)
