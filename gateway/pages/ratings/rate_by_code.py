"""Rating a case without signing in, with its number and its code, and reading the answer to an anonymous rating.

Links and QR codes have the code after a `#`. Browsers do not send that part of a URL, so it is in no log. A script
fills it in.
"""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import APIRouter, Query
from starlette.responses import Response

from contracts.errors import CaseAlreadyRated, Fault, NotFound, TooManyAttempts
from contracts.typed import LONGEST_COPY
from gateway.pages.ratings.rating_form import SCORES, Typed, closing_in, form_page, origin_of, over, thanks
from gateway.rpc_methods import cases, rating
from gateway.usecases.feedback_pictures import embedded
from gateway.web.case_number_input import InAddress, read_number
from gateway.web.page import Page, ThisPage, text_in

router = APIRouter(prefix="/rate")

_LONGEST = 100

Part = Annotated[str, Query(max_length=_LONGEST)]


def address_of(base_url: str, number: str, code: str, encounter: int | None = None) -> str:
    """Return a link to the form for rating a case. `encounter` is the encounter to rate. Without it, the form is for
    the latest one that has no rating."""
    query = {"number": number} | ({"encounter": encounter} if encounter else {})
    return f"{base_url}/rate?{urlencode(query)}#{code}"


@router.get("")
async def show_door(page: ThisPage, number: InAddress = "", encounter: Part = "", score: Part = "") -> Response:
    """Show the page that asks for the code of a case before people can rate it. Opening this page never rates anything,
    since mail scanners open links, too."""
    asked, fault = read_number(page, number)
    return _door(page, {"number": asked, "encounter": encounter, "score": score}, 422 if fault else 200, fault)


@router.post("")
async def show_form(page: ThisPage) -> Response:
    typed, posted = await Typed.sent(page, None)
    asked = {name: text_in(posted, name)[:_LONGEST] for name in ("encounter", "score")}
    asked["code"] = text_in(posted, "code")[:LONGEST_COPY]
    asked["number"], fault = read_number(page, text_in(posted, "number"))
    if fault:
        return _door(page, asked, 422, fault)
    is_rating = "rate" in posted
    if not is_rating:
        typed = Typed(asked["score"] if asked["score"] in SCORES else "")
    try:
        shown = await page.rpc.call(cases.get_encounters_by_code, asked["number"], asked["code"])
    except TooManyAttempts as error:
        return _door(page, asked, 429, page.say("progress.too-many", minutes=-(-int(error.args[0]) // 60)))
    except NotFound:
        return _door(page, asked, 404, page.say("progress.unknown"))
    if is_rating and not typed.fault and not typed.picture_fault:
        return await _rate(page, shown, asked["encounter"], typed)
    listed = (await page.rpc.call(rating.list_encounters, shown))["items"]
    if asked["score"] and not asked["encounter"]:
        # only invitations have a score in their link. It is for the closing, and is used up with this rating
        wanted = [closing] if (closing := closing_in(listed)) else []
    else:
        wanted = [each for each in listed if asked["encounter"] in ("", str(each["sequence"]))]
    unrated = [each for each in wanted if not each["is_rated"]]
    if not unrated:
        return over(page, "rating.used" if wanted else "rating.unknown", status=409 if wanted else 404)
    return _form(page, shown, unrated[-1], asked, typed, typed.fault if is_rating else None)


async def _rate(page: Page, shown: dict[str, Any], encounter: str, typed: Typed) -> Response:
    if not (encounter.isascii() and encounter.isdecimal()):
        return over(page, "rating.unknown", status=404)
    try:
        given = await page.rpc.call(rating.rate_encounter, shown, int(encounter), typed.said(), origin_of(page))
    except CaseAlreadyRated:
        return over(page, "rating.used")
    return thanks(page, given)


def _form(
    page: Page,
    shown: dict[str, Any],
    encounter: dict[str, Any],
    asked: dict[str, str],
    typed: Typed,
    fault: Fault | None,
) -> Response:
    kept = {"number": asked["number"], "code": asked["code"], "encounter": str(encounter["sequence"])}
    return form_page(
        page,
        typed,
        fault,
        title=shown["item_name"],
        served=encounter,
        reasons=encounter["reasons"],
        action="/rate",
        back="",
        hidden=kept | {"rate": "1"},
        may_be_anonymous=True,
        posted=kept | {"score": typed.score},
    )


def _door(page: Page, asked: dict[str, str], status: int = 200, fault: str = "") -> Response:
    return page.render("ratings/rate.html", status, asked=asked, fault=fault)


@router.get("/answer")
async def ask_for_code(page: ThisPage) -> Response:
    return page.render("ratings/rating_answer.html", rating=None, fault="")


@router.post("/answer")
async def show_answer(page: ThisPage) -> Response:
    """Show an anonymous rating and the department's answer to somebody who has entered the rating's code."""
    posted = await page.form()
    code, reply = text_in(posted, "code")[:LONGEST_COPY], text_in(posted, "reply")[:_LONGEST]
    try:
        if reply:
            given = await page.rpc.call(rating.reply_to_answer, code, reply)
        else:
            given = await page.rpc.call(rating.get_anonymous_rating, code)
    except NotFound:
        return page.render("ratings/rating_answer.html", 404, rating=None, fault=page.say("rating.code-unknown"))
    store = page.request.app.state.files.store
    pictures = [await embedded(store, each) for each in given.get("pictures", ())]
    return page.render("ratings/rating_answer.html", rating=given, pictures=pictures, fault="", posted={"code": code})


@router.get("/over")
async def show_end(page: ThisPage) -> Response:
    """Show the page that replaces the QR code on a screen at the counter after a while."""
    return page.render("ratings/rating_screen.html", qr="", title={})
