"""Rating the visit to a venue, from its poster. In a care home, one device passes from resident to resident."""

from __future__ import annotations

import secrets
from typing import Any, Final

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.ratings import recent_rating
from gateway.pages.ratings.rating_form import (
    RATER,
    RATER_SECONDS,
    RatingInput,
    form_page,
    origin_of,
    thanks,
    unavailable_page,
)
from gateway.pages.ratings.recent_rating import RecentRating
from gateway.rpc.methods import rating
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import CaseAlreadyRated, NotFound

router = Router(prefix="/rate/places/{place:code}")

_FORM_ID: Final = "_form"
"""The hidden field by which `rating` tells a form that is sent twice from the next person's."""
_MAX_FORM_ID: Final = 64


@router.get("")
async def show_visit_form(page: ThisPage, place: str) -> Response:
    try:
        visited = await page.rpc.call(rating.get_place, place)
    except NotFound:
        return unavailable_page(page, "rating.place-gone", status=404)
    return _form(page, visited, RatingInput())


@router.post("")
async def rate_visit(page: ThisPage, place: str) -> Response:
    typed, posted = await RatingInput.sent(page, None)
    if typed.fault or typed.picture_fault:
        return _form(page, await page.rpc.call(rating.get_place, place), typed)
    origin = origin_of(page)
    origin["form"] = text_in(posted, _FORM_ID)[:_MAX_FORM_ID] or None
    has_cookies = origin["browser"] is not None
    if not has_cookies:
        # the browser should have got the cookie with the form, and gets a new one with the response
        origin |= {"browser": secrets.token_urlsafe(16), "is_new": True}
    try:
        given = await page.rpc.call(rating.rate_visit, place, typed.to_payload(), origin)
    except CaseAlreadyRated:
        # only the person knows whether they have reloaded, or are the next one at an old form
        return _form(page, await page.rpc.call(rating.get_place, place), typed, conflict="rating.sent-before")
    except NotFound:
        return unavailable_page(page, "rating.place-gone", status=404)
    recent = RecentRating.from_response(place, given)
    response: Response
    if has_cookies:
        response = RedirectResponse(f"/rate/places/{place}/thanks", 303)
    else:
        # without cookies, the code would not survive a redirect
        response = _thank(page, place, recent)
        page.cookies.set(response, RATER, origin["browser"], RATER_SECONDS)
    recent_rating.remember(page, response, recent)
    return response


@router.get("/thanks")
async def show_thanks(page: ThisPage, place: str) -> Response:
    recent = recent_rating.recall(page, place)
    if recent is None:
        return page.render("ratings/visit_rated.html", place=place)
    return _thank(page, place, recent)


@router.post("/thanks")
async def hide_code(page: ThisPage, place: str) -> Response:
    response = RedirectResponse(f"/rate/places/{place}/thanks", 303)
    recent_rating.forget(page, response)
    return response


def _thank(page: Page, place: str, recent: RecentRating) -> Response:
    url = f"/rate/places/{place}/thanks"
    response = thanks(page, recent, next_step="rating.goes-to-department", done_url=url)
    # the code also leaves the screen of a device that is put aside
    response.headers["Refresh"] = f"{recent.seconds_left + 1}; url={url}"
    return response


def _form(page: Page, visited: dict[str, Any], typed: RatingInput, conflict: str = "") -> Response:
    response = form_page(
        page,
        typed,
        typed.fault if typed != RatingInput() else None,
        title=visited["name"],
        served=None,
        reasons=visited["reasons"],
        action=f"/rate/places/{visited['id']}",
        back="",
        hidden={_FORM_ID: secrets.token_urlsafe(16)},
        may_be_anonymous=False,
        conflict=conflict,
    )
    # "Back" must not show the next person what the last one has typed
    response.headers["Cache-Control"] = "no-store"
    return response
