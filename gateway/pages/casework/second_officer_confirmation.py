"""The four-eyes principle for actions that take something back from an applicant, such as revoking a result. They need
two officers. One requests the action on the page of the case, of its result or of a declaration. A colleague confirms
it on the page of the case."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases.detail import show_page
from gateway.pages.cases.second_officer_panel import ANCHOR
from gateway.pages.documents import evidence
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, CaseChanged

router = Router(prefix="/cases")


async def ask(
    page: Page, number: str, act: str, note: str, *, reason: str | None = None, versions: list[int] | None = None
) -> Response:
    """Ask the officer's colleagues to confirm an action, and redirect to the case, whose page shows the request. If a
    colleague has already made a request, the page offers to confirm that one instead."""
    try:
        await page.call(cases.ask_second_officer, number, act, reason, note, versions, page.signed_in.name)
    except ActionNotAllowed:
        return await show_page(page, number, 409, page.translate("second-officer.asked-already"), ANCHOR)
    return _redirect_to_case(number)


@router.post("/{number:code}/second-officer")
async def answer_request(page: ThisPage, number: str) -> Response:
    """Do what a colleague has asked for, or end the request."""
    posted = await page.form()
    request, does = text_in(posted, "request")[:64], text_in(posted, "does")
    try:
        if does == "confirm":
            await page.call(cases.confirm_for_colleague, number, request, evidence.version_in(posted))
            return RedirectResponse(f"/cases/{number}?acted=1", 303)
        await page.call(cases.end_second_officer_request, number, request)
    except (ActionNotAllowed, CaseChanged) as error:
        status = 412 if isinstance(error, CaseChanged) else 409
        return await show_page(page, number, status, page.translate("case.changed-meanwhile"), ANCHOR)
    return _redirect_to_case(number)


@router.get("/{number:code}/second-officer")
async def return_from_request(number: str) -> Response:
    return _redirect_to_case(number)


def _redirect_to_case(number: str) -> Response:
    return RedirectResponse(f"/cases/{number}#{ANCHOR}", 303)
