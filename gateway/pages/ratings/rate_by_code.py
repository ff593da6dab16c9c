"""Rating a case without signing in, with its number and its code, and reading the answer to an anonymous rating.

Links and QR codes have the code after a `#`. Browsers do not send that part of a URL, so it is in no log. A script
fills it in.
"""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.pages.ratings.rating_form import (
    SCORES,
    RatingInput,
    closing_in,
    form_page,
    origin_of,
    thanks,
    unavailable_page,
)
from gateway.rpc.methods import cases, rating
from gateway.usecases.feedback_pictures import data_url
from gateway.web.case_number_input import CaseNumberQuery, read_number
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import CaseAlreadyRated, Fault, NotFound, TooManyAttempts
from onehall.contracts.typed import LONGEST_COPY

router = Router(prefix="/rate")

_MAX_LENGTH = 100

Part = Annotated[str, Query(max_length=_MAX_LENGTH)]


def url_of(base_url: str, number: str, code: str, encounter: int | None = None) -> str:
    """Return a link to the form for rating a case. `encounter` is the encounter to rate. Without it, the form is for
    the latest one that has no rating."""
    query = {"number": number} | ({"encounter": encounter} if encounter else {})
    return f"{base_url}/rate?{urlencode(query)}#{code}"


@router.get("")
async def show_code_form(
    page: ThisPage, number: CaseNumberQuery = "", encounter: Part = "", score: Part = ""
) -> Response:
    """Show the page that asks for the code of a case before people can rate it. Opening this page never rates anything,
    since mail scanners open links, too."""
    parsed, error = read_number(page, number)
    return _code_form(page, {"number": parsed, "encounter": encounter, "score": score}, 422 if error else 200, error)


@router.post("")
async def show_form(page: ThisPage) -> Response:
    typed, posted = await RatingInput.sent(page, None)
    params = {name: text_in(posted, name)[:_MAX_LENGTH] for name in ("encounter", "score")}
    params["code"] = text_in(posted, "code")[:LONGEST_COPY]
    params["number"], error_text = read_number(page, text_in(posted, "number"))
    if error_text:
        return _code_form(page, params, 422, error_text)
    is_rating = "rate" in posted
    if not is_rating:
        typed = RatingInput(params["score"] if params["score"] in SCORES else "")
    try:
        shown = await page.rpc.call(cases.get_encounters_by_code, params["number"], params["code"])
    except TooManyAttempts as error:
        return _code_form(page, params, 429, page.translate("progress.too-many", minutes=-(-int(error.args[0]) // 60)))
    except NotFound:
        return _code_form(page, params, 404, page.translate("progress.unknown"))
    if is_rating and not typed.fault and not typed.picture_fault:
        return await _rate(page, shown, params["encounter"], typed)
    listed = (await page.rpc.call(rating.list_encounters, shown))["items"]
    if params["score"] and not params["encounter"]:
        # only invitations have a score in their link. It is for the closing, and is used up with this rating
        matching = [closing] if (closing := closing_in(listed)) else []
    else:
        matching = [each for each in listed if params["encounter"] in ("", str(each["sequence"]))]
    unrated = [each for each in matching if not each["is_rated"]]
    if not unrated:
        return unavailable_page(page, "rating.used" if matching else "rating.unknown", status=409 if matching else 404)
    return _form(page, shown, unrated[-1], params, typed, typed.fault if is_rating else None)


async def _rate(page: Page, shown: dict[str, Any], encounter: str, typed: RatingInput) -> Response:
    if not (encounter.isascii() and encounter.isdecimal()):
        return unavailable_page(page, "rating.unknown", status=404)
    try:
        given = await page.rpc.call(rating.rate_encounter, shown, int(encounter), typed.to_payload(), origin_of(page))
    except CaseAlreadyRated:
        return unavailable_page(page, "rating.used")
    return thanks(page, given)


def _form(
    page: Page,
    shown: dict[str, Any],
    encounter: dict[str, Any],
    params: dict[str, str],
    typed: RatingInput,
    field_error: Fault | None,
) -> Response:
    hidden_fields = {"number": params["number"], "code": params["code"], "encounter": str(encounter["sequence"])}
    return form_page(
        page,
        typed,
        field_error,
        title=shown["item_name"],
        served=encounter,
        reasons=encounter["reasons"],
        action="/rate",
        back="",
        hidden=hidden_fields | {"rate": "1"},
        may_be_anonymous=True,
        posted=hidden_fields | {"score": typed.score},
    )


def _code_form(page: Page, params: dict[str, str], status: int = 200, error: str = "") -> Response:
    return page.render("ratings/rate.html", status, asked=params, fault=error)


@router.get("/answer")
async def ask_for_code(page: ThisPage) -> Response:
    return page.render("ratings/rating_answer.html", rating=None, fault="")


@router.post("/answer")
async def show_answer(page: ThisPage) -> Response:
    """Show an anonymous rating and the department's answer to somebody who has entered the rating's code."""
    posted = await page.form()
    code, reply = text_in(posted, "code")[:LONGEST_COPY], text_in(posted, "reply")[:_MAX_LENGTH]
    try:
        if reply:
            given = await page.rpc.call(rating.reply_to_answer, code, reply)
        else:
            given = await page.rpc.call(rating.get_anonymous_rating, code)
    except NotFound:
        return page.render("ratings/rating_answer.html", 404, rating=None, fault=page.translate("rating.code-unknown"))
    store = page.state.files.store
    pictures = [await data_url(store, each) for each in given.get("pictures", ())]
    return page.render("ratings/rating_answer.html", rating=given, pictures=pictures, fault="", posted={"code": code})


@router.get("/over")
async def show_end(page: ThisPage) -> Response:
    """Show the page that replaces the QR code on a screen at the counter after a while."""
    return page.render("ratings/rating_screen.html", qr="", title={})
