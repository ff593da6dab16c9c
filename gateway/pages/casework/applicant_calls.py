"""Records that staff have phoned an applicant whom no message has reached, and what a case that was imported from a
legacy system lacks."""

from __future__ import annotations

from collections.abc import Awaitable
from typing import Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases.detail import show_page
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import ActionNotAllowed, InvalidInput

router = Router(prefix="/cases")

FIELD: Final = "call_note"
_NOTED: Final = {"question": "call.noted-question", "step": "call.noted-step", "decision": "call.noted-decision"}


@router.post("/{number:code}/call")
async def record_call(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    outcome = text_in(posted, "outcome")
    about = text_in(posted, "about")
    note = text_in(posted, FIELD) or None
    informed = _NOTED.get(about, "call.noted-informed")
    heading = page.translate("call.noted-attempted" if outcome == "attempted" else informed)
    saving = page.call(cases.record_call, number, outcome, heading, note, about or None)
    return await _respond(page, number, posted, saving, page.translate("call.attempts-needed"))


@router.post("/{number:code}/missing")
async def name_missing(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    saving = page.call(cases.name_missing, number, text_in(posted, FIELD))
    return await _respond(page, number, posted, saving, page.translate("call.missing-needed"))


async def _respond(page: Page, number: str, posted: FormData, saving: Awaitable[None], if_empty: str) -> Response:
    try:
        await saving
    except InvalidInput as error:
        field_error = error.faults[0]
        message = if_empty if field_error["rule"] == "required" else describe_error(field_error, page.translate)
        return await show_page(page, number, 422, message, FIELD, posted=posted)
    except ActionNotAllowed:
        # without what was typed: the page may now have the other form, which has a field of the same name
        return await show_page(page, number, 409, page.translate("call.too-late"))
    return RedirectResponse(f"/cases/{number}", 303)


@router.get("/{number:code}/call")
@router.get("/{number:code}/missing")
async def return_from_calling(number: str) -> Response:
    return RedirectResponse(f"/cases/{number}", 303)
