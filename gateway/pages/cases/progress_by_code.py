"""The progress of a case for people who have its code or the link in an email, without signing in. The applicant also
gets the code from here.

Links and QR codes have the secret after a `#`. Browsers do not send that part of a URL, so it is never in a log or on
another site. A script posts it, and shows the response on the same page.
"""

from __future__ import annotations

from typing import Any, Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.cases import CaseView
from chassis.util import readable_codes
from gateway.http.lazy_routes import Router
from gateway.pages.cases import status_text
from gateway.pages.ratings import rate_by_code
from gateway.rpc.methods import cases
from gateway.web.case_number_input import CaseNumberQuery, read_number
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import svg_file
from onehall.contracts.errors import NotFound, TooManyAttempts
from onehall.contracts.typed import LONGEST_COPY

router = Router(prefix="/progress")
codes = Router(prefix="/cases")
"""The routes for the progress code of a case, for the page of this case. They exist in every channel that has such a
page."""

FORM: Final = "cases/progress_form.html"

_CHANGES: Final = {"renew": cases.renew_progress_code, "withdraw": cases.withdraw_progress_code}


@router.get("")
async def show_form(page: ThisPage, number: CaseNumberQuery = "", older: str = "") -> Response:
    return form_for(page, number, older, FORM)


def form_for(page: Page, number: str, older: str, template: str) -> Response:
    """Show the form that asks for the progress code. With `older`, it also asks for the case number, which codes of
    twelve characters need. A number that is in the page's URL is already filled in."""
    parsed, error = read_number(page, number)
    return _form(
        page, template, 422 if error else 200, number=parsed, is_older=bool(older or error), number_fault=error
    )


@router.post("")
async def show_progress(page: ThisPage) -> Response:
    return await respond_to_code(page)


async def respond_to_code(page: Page, template: str = "cases/progress.html", form: str = FORM) -> Response:
    """Handle a posted progress code. If it is right, show the progress of the case with the template `template`.
    Otherwise show the template `form` again, with what is wrong."""
    posted = await page.form()
    link, code = (text_in(posted, name)[:LONGEST_COPY] for name in ("link", "code"))
    number, error_text = read_number(page, text_in(posted, "number"))
    if error_text:
        return _form(page, form, 422, number=number, is_older=True, number_fault=error_text)
    if not link and not number and is_long_code(code):
        # keep the code, so that people need not type it again
        message = page.translate("progress.number-needed")
        return _form(page, form, 422, number="", is_older=True, number_fault=message, code=code)
    again = {"link": link} if link else {"number": number, "code": code}
    try:
        if link:
            progress = await page.rpc.call(cases.get_progress_by_link, link)
        else:
            progress = await page.rpc.call(cases.get_progress, number, code)
    except TooManyAttempts as error:
        minutes = -(-int(error.args[0]) // 60)
        return _form(page, form, 429, number=number, fault=page.translate("progress.too-many", minutes=minutes))
    except NotFound:
        error_text = page.translate("progress.link-over" if link else "progress.unknown")
        return _form(page, form, 404, number=number, is_older="older" in posted, fault=error_text)
    return page.render(
        template,
        headers={"Cache-Control": "no-store"},
        case=progress,
        tasks=progress["tasks"],
        stands=status_text.for_anybody(progress, page.translate),
        posted={name: value for name, value in again.items() if value},
    )


def is_long_code(code: str) -> bool:
    """Return whether a text is a progress code of twelve characters. Such a code only works together with the case
    number."""
    read = readable_codes.read(code)
    return len(read) == readable_codes.LENGTH and set(read) <= set(readable_codes.ALPHABET)


def _form(page: Page, template: str, status: int, **shown: Any) -> Response:
    values: dict[str, Any] = {"is_older": False, "fault": "", "number_fault": "", "code": ""}
    return page.render(template, status, **values | shown)


def url_of(base_url: str, code: str | None) -> str:
    """Return a link that shows the progress of a case directly. Without a code, return the URL of the page that asks
    for one."""
    return f"{base_url}/progress#{code}" if code else f"{base_url}/progress"


def code_of(page: Page, case: CaseView) -> dict[str, Any]:
    """Return the progress code of a case and the URL where people enter it, as the page of the case shows them."""
    base = page.state.settings.base_url
    return {"progress_code": case.get("progress_code"), "progress_page": f"{base}/progress"}


@codes.get("/{number:code}/progress.svg")
async def show_progress_qr(page: ThisPage, number: str) -> Response:
    """Respond with the QR code that leads to the progress of a case.

    The page of the case hides it at first, and drawing it takes longer than making the whole page. So browsers request
    it only when somebody opens this part or prints the page.
    """
    return _drawn(url_of(page.state.settings.base_url, await _own_code(page, number)))


@codes.get("/{number:code}/rating.svg")
async def show_rating_qr(page: ThisPage, number: str) -> Response:
    """Respond with the QR code that leads to the rating of the case. Anybody who has the code in it can rate."""
    code = await _own_code(page, number)
    return _drawn(rate_by_code.url_of(page.state.settings.base_url, number, code))


async def _own_code(page: Page, number: str) -> str:
    """Return the progress code of a case for its applicant. Raise `NotFound` if the case has none, or if the visitor is
    not the applicant, since only applicants may see it."""
    code: str | None = (await page.call(cases.get_case, number)).get("progress_code")
    if code is None:
        raise NotFound("progress code", number)
    return code


def _drawn(url: str) -> Response:
    return Response(svg_file(url), media_type="image/svg+xml")


@codes.post("/{number:code}/progress-code")
async def change_code(page: ThisPage, number: str) -> Response:
    change = _CHANGES.get(text_in(await page.form(), "wish"))
    if change is not None:
        await page.call(change, number)
    return RedirectResponse(f"{page.channel.base}/cases/{number}#progress", 303)


@codes.get("/{number:code}/progress-code")
async def return_to_case(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}", 303)
