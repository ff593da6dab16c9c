"""Venues (called "places" in URLs and RPCs) where people are served without a case: officers print posters for them,
and auditors check their ratings."""

from __future__ import annotations

from contextlib import suppress
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.venues import KINDS, OwnPlace, PlaceAddress
from gateway.http.lazy_routes import Router
from gateway.pages.feedback.venue_settings import describe_venue
from gateway.rpc.methods import cases, rating
from gateway.web.confirm_page import Confirmation, fields_of, is_cancelled, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.qr_codes import inline_svg
from onehall.contracts.errors import InvalidInput, NotFound

router = Router()

PAGE_SIZE: Final = 50
DECISIONS: Final = ("count", "refuse")
MAX_DIGITS: Final = 10
LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")
_FIELDS: Final = (*LANGUAGES, "region", "township_name", "address", "hall", "place_kind")

Cursor = Annotated[str | None, Query(max_length=200)]


@router.get("/department/places")
async def list_venues(page: ThisPage, cursor: Cursor = None) -> Response:
    return await _list(page, cursor, await _known(page))


@router.post("/department/places")
async def add_venue(page: ThisPage) -> Response:
    posted = await page.form()
    typed = {name: text_in(posted, name) for name in _FIELDS}
    names = {language: typed[language] for language in LANGUAGES}
    known = await _known(page)
    if is_cancelled(posted):
        return await _list(page, None, known, typed)
    for field, listed in (("region", "regions"), ("hall", "halls")):
        # a city without a list of offices and halls has no names, so officers type codes
        if typed[field] and known[listed] and typed[field] not in known[listed]:
            return await _list(page, None, known, typed, {field: page.translate("rated-places.choose")})
    region, hall, kind = typed["region"], typed["hall"] or None, typed["place_kind"] or None
    where = PlaceAddress(township_name=typed["township_name"], address=typed["address"])
    try:
        if is_confirmed(posted):
            added = (await page.call_as_oneself(rating.add_place, names, region, hall, kind, where))["id"]
        else:
            proposed = await page.call_as_oneself(rating.propose_place, names, region, hall, kind, where)
            if proposed["similar"]:
                return _ask_about_similar(page, posted, proposed["similar"])
            added = proposed["id"]
    except InvalidInput as error:
        field_error = error.faults[0]
        at = field_error["pointer"].rpartition("/")[2].replace("kind", "place_kind")
        return await _list(page, None, known, typed, {at: describe_error(field_error, page.translate)})
    return RedirectResponse(f"/department/places/{added}", 303)


def _ask_about_similar(page: Page, posted: FormData, similar: list[OwnPlace]) -> Response:
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("place-similar.title", name=text_in(posted, "zh-Hans")),
            ends=[page.translate("place-similar.exists", place=describe_venue(page, venue)) for venue in similar],
            button=page.translate("place-similar.another"),
            keep=page.translate("sure.go-back"),
            action_url="/department/places",
            fields=fields_of(posted),
        ),
    )


async def _known(page: Page) -> dict[str, dict[str, Any]]:
    """Return the names of the regions and halls in which the officer's department works, by their codes."""
    known: dict[str, dict[str, Any]] = await page.call_as_oneself(
        cases.list_places, page.signed_in.actor.department or ""
    )
    return known


async def _list(
    page: Page,
    cursor: str | None,
    known: dict[str, dict[str, Any]],
    typed: dict[str, str] | None = None,
    errors: dict[str, str] | None = None,
) -> Response:
    venues = await page.call_as_oneself(rating.list_places, cursor, PAGE_SIZE)
    status = 422 if errors else 200
    fields = dict.fromkeys(_FIELDS, "") | (typed or {})
    return page.render(
        "feedback/rated_venues.html", status, venues=venues, known=known, typed=fields, kinds=KINDS, faults=errors or {}
    )


@router.get("/department/places/{place:code}")
async def show_poster(page: ThisPage, place: str) -> Response:
    """Show the poster for the wall of a venue. It has a QR code for the rating, and the same URL as text."""
    _ = page.signed_in
    shown = await page.rpc.call(rating.get_place, place)
    url = f"{page.state.settings.base_url}/rate/places/{place}"
    return page.render("feedback/rated_venue_poster.html", rated=shown, url=url, qr=inline_svg(url))


@router.get("/department/places/{place:code}/remove")
async def ask_before_removing(page: ThisPage, place: str) -> Response:
    shown = await page.call_as_oneself(rating.get_own_place, place)
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("sure.remove-place", name=describe_venue(page, shown)),
            ends=[page.translate("sure.remove-place-ends")],
            button=page.translate("sure.remove-place-button"),
            keep=page.translate("sure.go-back"),
            page="/department/places",
            action_url=f"/department/places/{place}/remove",
        ),
    )


@router.post("/department/places/{place:code}/remove")
async def remove_venue(page: ThisPage, place: str) -> Response:
    with suppress(NotFound):
        # the venue may already be gone, if the button was pressed twice
        await page.call_as_oneself(rating.remove_place, place)
    return RedirectResponse("/department/places", 303)


@router.get("/department/ratings")
async def list_anonymous_ratings(page: ThisPage, cursor: Cursor = None) -> Response:
    ratings = await page.call_as_oneself(rating.list_anonymous_ratings, cursor, PAGE_SIZE)
    return page.render(
        "feedback/anonymous_ratings.html", ratings=ratings, item_names=await page.items.names_in(ratings["items"])
    )


@router.get("/auditor/ratings")
async def list_marks(page: ThisPage, cursor: Cursor = None) -> Response:
    return await _marks(page, cursor)


async def _marks(page: Page, cursor: str | None = None, error: str = "") -> Response:
    marks = await page.call_as_oneself(rating.list_rating_marks, cursor, PAGE_SIZE)
    names = await page.items.names_in(marks["items"])
    return page.render(
        "feedback/auditor_ratings.html", 409 if error else 200, marks=marks, item_names=names, fault=error
    )


@router.post("/auditor/ratings")
async def check_burst(page: ThisPage) -> Response:
    """Save the auditor's decision whether a burst counts, which is many ratings that have arrived at once. The posted
    field `ratings` says how many of them the auditor has seen."""
    posted = await page.form()
    venue, kind, seen = (text_in(posted, name) for name in ("place", "kind", "ratings"))
    decision = text_in(posted, "decision")
    if decision not in DECISIONS or not (seen.isdecimal() and len(seen) < MAX_DIGITS):
        return RedirectResponse("/auditor/ratings", 303)
    if decision == "refuse" and not is_confirmed(posted):
        return render_confirmation(
            page,
            Confirmation(
                title=page.translate("bursts.sure", count=seen),
                ends=[page.translate("bursts.sure-ends"), page.translate("bursts.sure-told")],
                button=page.translate("bursts.refuse"),
                keep=page.translate("sure.go-back"),
                page="/auditor/ratings",
                action_url="/auditor/ratings",
                fields=fields_of(posted),
            ),
        )
    try:
        await page.call_as_oneself(rating.check_burst, venue, kind, int(seen), decision == DECISIONS[0])
    except NotFound:
        return await _marks(page, error=page.translate("bursts.gone"))
    return RedirectResponse("/auditor/ratings", 303)
