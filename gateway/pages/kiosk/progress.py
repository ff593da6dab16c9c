"""The progress of a case at the kiosk, with its code and without signing in."""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases import progress_by_code
from gateway.web.case_number_input import CaseNumberQuery
from gateway.web.page import ThisPage

router = Router(prefix="/kiosk/progress")

FORM = "kiosk/progress_form.html"


@router.get("")
async def show_form(page: ThisPage, number: CaseNumberQuery = "", older: str = "") -> Response:
    return progress_by_code.form_for(page, number, older, FORM)


@router.post("")
async def show_progress(page: ThisPage) -> Response:
    return await progress_by_code.respond_to_code(page, "kiosk/progress.html", FORM)
