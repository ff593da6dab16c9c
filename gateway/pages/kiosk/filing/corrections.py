"""Changes an answer of a correction, on a page of its own. A correction has no draft, so its pages pass all answers on
in hidden fields until it is sent."""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.case_file import CaseFile
from gateway.http.lazy_routes import Router
from gateway.pages.cases.corrections import corrected_form, correction_page, read_to_correct, show_over
from gateway.pages.forms.field_names import html_name
from gateway.pages.forms.fields import Field
from gateway.pages.forms.full_form_parser import passed_on
from gateway.pages.forms.repeating_groups import pressed_row
from gateway.pages.forms.schema_form import ASKED, FilledForm
from gateway.pages.kiosk.filing.questions import CHANGED, KEPT, Question, field_named, is_search, next_cell, show
from gateway.web.page import Page, ThisPage, text_in

router = Router(prefix="/cases")

ANSWERED: Final = "_answered"
"""The name of the field with the question that the person has answered on the previous page."""
BEFORE: Final = "_before"
"""The name of the field with the previous answer. It stays if the person types nothing."""


@router.post("/{number:code}/correct/questions")
async def change_answer(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    file = await read_to_correct(page, number)
    if "correct" not in file["actions"] and "supply" not in file["actions"]:
        return await show_over(page, file, corrected_form(page, file, posted), posted)
    name = text_in(posted, ANSWERED)
    if KEPT in posted and not text_in(posted, html_name(name)):
        posted = FormData([*posted.multi_items(), *((html_name(name), value) for value in posted.getlist(BEFORE))])
    form = corrected_form(page, file, posted)
    answered = field_named(form, name)
    if answered and is_search(answered):
        return _ask(page, file, form, posted, answered)
    field = field_named(form, text_in(posted, CHANGED)) or next_cell(form, pressed_row(posted, file["item"]) or name)
    if field is None or field.control == "rows":
        return await correction_page(page, file, form, posted=posted)
    return _ask(page, file, form, posted, field)


def _ask(page: Page, file: CaseFile, form: FilledForm, posted: FormData, field: Field) -> Response:
    url = f"{page.channel.base}/cases/{file['case']['number']}/correct"
    others = passed_on(posted, form, field.html_name, CHANGED, ANSWERED, BEFORE, KEPT)
    hidden = [*others, (ANSWERED, field.name), (ASKED, field.name), (BEFORE, str(field.value))]
    return show(page, file["item"], Question(field, form.content, f"{url}/questions", hidden, back=url, is_kept=False))


@router.get("/{number:code}/correct/questions")
async def return_to_correction(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}/correct", 303)
