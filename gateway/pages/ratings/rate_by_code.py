"""Rating a case without signing in, with its number and its code.

Links and QR codes have the code after a `#`. Browsers do not send that part of a URL, so it is in no log. A script
fills it in.
"""

from __future__ import annotations

from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import Response

from chassis.domain.responses.encounters import CaseEncounters
from gateway.auth.channels import VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.ratings import recent_rating
from gateway.pages.ratings.rating_form import (
    SCORES,
    RatingInput,
    answer_url,
    closing_in,
    form_page,
    origin_of,
    thank_and_remember,
    thanks,
    unavailable_page,
    unsaved_page,
)
from gateway.rpc.methods import cases, rating
from gateway.web.case_number_input import CaseNumberQuery, read_number
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import CaseAlreadyRated, Fault, NotFound, TooManyAttempts
from onehall.contracts.typed import LONGEST_COPY

router = Router(prefix="/rate")

_MAX_LENGTH = 100
SCREEN_SECONDS: Final = 120
AT_COUNTER: Final = "_at_counter"
"""The name of the hidden field of a rating that a visitor enters on the counter's screen."""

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
    is_at_counter = AT_COUNTER in posted
    if not is_rating:
        # clerks can read the ratings that have a name
        typed = RatingInput(params["score"] if params["score"] in SCORES else "", is_anonymous=is_at_counter)
    try:
        shown = await page.rpc.call(cases.get_encounters_by_code, params["number"], params["code"])
    except TooManyAttempts as error:
        return _code_form(page, params, 429, page.translate("progress.too-many", minutes=-(-int(error.args[0]) // 60)))
    except NotFound:
        return _code_form(page, params, 404, page.translate("progress.unknown"))
    if is_rating and not typed.fault and not typed.picture_fault:
        return await _rate(page, shown, params["encounter"], typed, is_at_counter=is_at_counter)
    listed = (await page.rpc.call(rating.list_encounters, shown))["items"]
    if params["score"] and not params["encounter"]:
        # only invitations have a score in their link. It is for the closing, and is used up with this rating
        matching = [closing] if (closing := closing_in(listed)) else []
    else:
        matching = [each for each in listed if params["encounter"] in ("", str(each["sequence"]))]
    unrated = [each for each in matching if not each["is_rated"]]
    if not unrated:
        back = f"{VISIT_CHANNEL.base}/cases/{params['number']}" if is_at_counter else ""
        if matching:
            return unavailable_page(page, "rating.used", back)
        return unavailable_page(page, "rating.unknown", back, 404)
    return _form(
        page, shown, unrated[-1], params, typed, typed.fault if is_rating else None, is_at_counter=is_at_counter
    )


async def _rate(
    page: Page, shown: CaseEncounters, encounter: str, typed: RatingInput, *, is_at_counter: bool
) -> Response:
    if not (encounter.isascii() and encounter.isdecimal()):
        return unavailable_page(page, "rating.unknown", status=404)
    key = recent_rating.make_key(shown["number"], int(encounter), typed.to_payload())
    try:
        given = await page.rpc.call(rating.rate_encounter, shown, int(encounter), typed.to_payload(), origin_of(page))
    except CaseAlreadyRated:
        if recent := recent_rating.recall(page, key):
            return thanks(page, recent)
        if is_at_counter:
            # the clerk may see the screen, so it does not show the comment again
            return unavailable_page(page, "rating.used")
        return unsaved_page(page, "rating.used", typed)
    if is_at_counter:
        # the same page after every score, because the clerk may see it
        return render_screen(page, code=given["code"], answer_page=answer_url(page))
    return thank_and_remember(page, key, given)


def render_screen(page: Page, **values: Any) -> Response:
    """Respond with a page for the counter's screen, which another one replaces after a while, without scripts."""
    headers = {"Refresh": f"{SCREEN_SECONDS}; url=/rate/over", "Cache-Control": "no-store"}
    return page.render("ratings/rating_screen.html", headers=headers, **values)


def _form(
    page: Page,
    shown: CaseEncounters,
    encounter: dict[str, Any],
    params: dict[str, str],
    typed: RatingInput,
    field_error: Fault | None,
    *,
    is_at_counter: bool,
) -> Response:
    hidden_fields = {"number": params["number"], "code": params["code"], "encounter": str(encounter["sequence"])}
    if is_at_counter:
        hidden_fields[AT_COUNTER] = "1"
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
        is_at_counter=is_at_counter,
        posted=hidden_fields | {"score": typed.score},
    )


def _code_form(page: Page, params: dict[str, str], status: int = 200, error: str = "") -> Response:
    return page.render("ratings/rate.html", status, asked=params, fault=error)


@router.get("/over")
async def show_end(page: ThisPage) -> Response:
    """Show the page that replaces the QR code on a screen at the counter after a while."""
    return page.render("ratings/rating_screen.html")
