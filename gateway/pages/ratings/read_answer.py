"""Reading the department's answer to a rating, with the rating's own code. Kiosks have these pages, too."""

from __future__ import annotations

from typing import Final

from starlette.responses import Response

from gateway.auth.channels import KIOSK_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import rating
from gateway.usecases.feedback_pictures import data_url
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound
from onehall.contracts.typed import LONGEST_COPY

router = Router(prefix="/rate/answer")

_MAX_REPLY: Final = 100


@router.get("")
async def ask_for_code(page: ThisPage) -> Response:
    return _code_form(page)


@router.post("")
async def show_answer(page: ThisPage) -> Response:
    posted = await page.form()
    code = text_in(posted, "code")[:LONGEST_COPY]
    reply = text_in(posted, "reply")[:_MAX_REPLY]
    try:
        given = await page.rpc.call(rating.get_rating_by_code, code)
    except NotFound:
        return _code_form(page, 404, page.translate("rating.code-unknown"))
    # a reload sends the reply again, and it must not count for an answer that its author has not read
    has_read_all = text_in(posted, "_answers") in ("", str(len(given["answers"])))
    if reply in given["actions"] and has_read_all:
        given = await page.rpc.call(rating.reply_to_answer, code, reply)
    store = page.state.files.store
    pictures = [await data_url(store, each) for each in given.get("pictures", ())]
    return page.render("ratings/rating_answer.html", rating=given, pictures=pictures, fault="", posted={"code": code})


def _code_form(page: Page, status: int = 200, error: str = "") -> Response:
    template = "kiosk/rating_code.html" if page.channel is KIOSK_CHANNEL else "ratings/rating_answer.html"
    return page.render(template, status, rating=None, fault=error)
