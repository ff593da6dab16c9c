"""Case search: staff search for the number of a case, a phone or an identity document in one field. A case is also
found by the number that a department's system or a partner has for it. A message's number leads to the message.

The search is posted, so that personal numbers are not in URLs, logs or the browser's history.
"""

from __future__ import annotations

import re
from typing import Final

from starlette.responses import RedirectResponse, Response
from stdnum import luhn

from chassis.domain.responses.cases import FoundCases
from chassis.util import readable_codes
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import rating
from gateway.usecases import case_search
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts import typed
from onehall.contracts.errors import InvalidInput, NotPermitted, TooManyAttempts

router = Router(prefix="/work/person")

MAX_NUMBER = 100
STAFF = ("officer", "clerk")
# a phone, ID or bank card number in which a digit may be missing, wrong or too much. A case number begins with the year
_OF_PERSON: Final = re.compile(r"(?<![0-9])(?:(?:86)?1[3-9][0-9]{8,10}|(?!20)[0-9]{14,19})(?![0-9])")


@router.get("")
async def show_search(page: ThisPage) -> Response:
    _require_staff(page)
    return _page(page)


@router.post("")
async def search(page: ThisPage) -> Response:
    _require_staff(page)
    posted = await page.form()
    if "company" in posted:
        return await _find_company(page, text_in(posted, "company"))
    # the box in the staff's frame has a name of its own, because other forms of a page ask for an `id_number`, too
    return await find(page, text_in(posted, "case_search") or text_in(posted, "id_number"))


async def find(page: Page, text: str, otherwise: str | None = None) -> Response:
    """Respond with the case that has this number or code, or with a list of the cases that somebody may mean by it.

    If the text finds nothing and cannot be the number of a person, redirect to the URL `otherwise`. A mistyped number
    still says who is meant, so it must not get into a URL.
    """
    try:
        if number := case_in(text):
            return _redirect_to_case(number)
        found = await case_search.find_by_any(page.rpc, page.signed_in.actor, text[:MAX_NUMBER])
    except InvalidInput:
        if message := await _find_message(page, text[:MAX_NUMBER]):
            return RedirectResponse(f"/work/messages/{message}", 303)
        if otherwise and not _OF_PERSON.search(typed.digits(text)):
            return RedirectResponse(otherwise, 303)
        return _page(page, 422, error="format")
    except TooManyAttempts:
        return _page(page, 429, error="limited")
    if len(found["items"]) == 1 and "named_in" not in found:
        return _redirect_to_case(found["items"][0]["number"])
    return _page(page, found=found)


async def _find_message(page: Page, text: str) -> str | None:
    if not page.signed_in.actor.has_role("officer") or not readable_codes.has_code(text):
        return None
    number: str | None = await page.call_as_oneself(rating.get_message_number, text)
    return number


async def _find_company(page: Page, text: str) -> Response:
    try:
        return _page(page, found=await case_search.find_of_company(page.rpc, page.signed_in.actor, text))
    except InvalidInput:
        faults = {"company": page.translate("companies.search-wrong")}
        return page.render("cases/search.html", 422, fault="", found=None, company=text, company_faults=faults)
    except TooManyAttempts:
        return _page(page, 429, error="limited")


def case_in(text: str) -> str | None:
    """Return the number of the case that a text names, or `None`. Raise `InvalidInput` if it names several."""
    number = typed.case_number(text)
    # the numbers of other systems may look like ours, but few of them have the right check digit
    return number if typed.is_case_number(number) and luhn.is_valid(number) else None


def _redirect_to_case(number: str) -> Response:
    return RedirectResponse(f"/cases/{number}", 303)


def _page(page: Page, status: int = 200, error: str = "", found: FoundCases | None = None) -> Response:
    # a number that was accepted is not shown again: other people may see the screen
    return page.render("cases/search.html", status, {"Cache-Control": "no-store"}, fault=error, found=found)


def _require_staff(page: Page) -> None:
    if not any(page.signed_in.actor.has_role(role) for role in STAFF):
        raise NotPermitted("list_cases_of")
