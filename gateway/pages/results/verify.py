"""The page on which people check whether a document is valid. Anybody who has its code can do this, and the QR code on
it leads straight to the result."""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.i18n import LANGUAGES
from gateway.questions.answer_text import in_words
from gateway.questions.record_text import describe_period, describe_record
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, TooManyAttempts
from onehall.contracts.typed import LONGEST_COPY

router = Router(prefix="/verify")

_NO_STORE = {"Cache-Control": "no-store"}


@router.get("")
async def show_form(page: ThisPage) -> Response:
    return _form(page)


@router.post("")
async def submit_code(page: ThisPage) -> Response:
    code = text_in(await page.form(), "code")
    return await _verify(page, code, posted={"code": code})


@router.get("/{code}")
async def open_link(page: ThisPage, code: str) -> Response:
    return await _verify(page, code)


async def _verify(page: Page, code: str, posted: dict[str, str] | None = None) -> Response:
    try:
        found = await page.rpc.call(cases.get_verification, code[:LONGEST_COPY], with_notices=True)
    except TooManyAttempts as error:
        minutes = -(-int(error.args[0]) // 60)
        return _form(page, 429, page.translate("verify.too-many", minutes=minutes))
    except NotFound:
        return _form(page, 404, page.translate("verify.unknown"))
    if "notice" in found:
        return page.render("results/verify_notice.html", headers=_NO_STORE, notice=found["notice"], posted=posted)
    if proof := found.get("proof"):
        text = describe_record(proof["record"], page.translate) if proof["record"] else None
        period = describe_period(proof["period"], page.translate)
        return page.render("records/verify.html", result=found, text=text, period=period, posted=posted)
    fields = in_words(found["fields"], page.translate)
    return page.render(
        "results/verify.html", headers=_NO_STORE, result=found, granted_fields=fields, names=LANGUAGES, posted=posted
    )


def _form(page: Page, status: int = 200, error: str = "") -> Response:
    return page.render("results/verify_form.html", status, headers=_NO_STORE, fault=error)
