"""Consultations: an officer asks a colleague or another department for an opinion on a case, on a page of its own. The
answer is given and shown on the page of the case."""

from __future__ import annotations

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases.detail import show_page
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput

router = Router(prefix="/cases")

_NOTHING = FormData()


@router.get("/{number:code}/opinions")
async def show_question(page: ThisPage, number: str) -> Response:
    return await _show(page, number, _NOTHING, ())


async def _show(page: Page, number: str, posted: FormData, errors: tuple[Fault, ...] | list[Fault]) -> Response:
    form_data = await page.call(cases.get_asking_for_opinion, number)
    at = {field_error["pointer"].lstrip("/"): describe_error(field_error, page.translate) for field_error in errors}
    typed = {name: text_in(posted, name) for name in ("to", "question", "until")}
    typed["until"] = typed["until"] or ("" if posted else form_data["until"])
    return page.render(
        "casework/consultation_request.html",
        422 if errors else 200,
        **form_data,
        typed=typed,
        faults=at,
        section="/work",
    )


@router.post("/{number:code}/opinions")
async def ask(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    args = (text_in(posted, "to")[:64], text_in(posted, "question"), text_in(posted, "until")[:20])
    try:
        await page.call(cases.ask_for_opinion, number, *args, page.signed_in.name)
    except InvalidInput as invalid:
        return await _show(page, number, posted, invalid.faults)
    except ActionNotAllowed:
        return await show_page(page, number, 409, page.translate("case.action-too-late"))
    return RedirectResponse(f"/cases/{number}#opinions", 303)


@router.post("/{number:code}/opinions/{opinion:code}")
async def answer(page: ThisPage, number: str, opinion: str) -> Response:
    """Send the answer to a question, or take the question back."""
    posted = await page.form()
    if text_in(posted, "does") == "end":
        await page.call(cases.end_opinion, number, opinion)
        return RedirectResponse(f"/cases/{number}#opinions", 303)
    text = text_in(posted, "answer")
    try:
        await page.call(cases.give_opinion, number, opinion, text, page.signed_in.name)
    except InvalidInput as invalid:
        return await show_page(
            page, number, 422, describe_error(invalid.faults[0], page.translate), f"answer-{opinion}", posted=posted
        )
    except ActionNotAllowed:
        # the question has ended in the meantime, so the case may be hidden already. Nothing that was typed is lost
        return page.render("casework/consultation_closed.html", 409, number=number, typed=text, section="/work")
    # whoever is in another department cannot see the case any more
    return RedirectResponse("/work?shown=opinions&answered=1", 303)


@router.get("/{number:code}/opinions/{opinion:code}")
async def return_from_answer(number: str, opinion: str) -> Response:
    return RedirectResponse(f"/cases/{number}#opinions", 303)
