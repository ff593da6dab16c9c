"""The pages on which officers change one venue: its kind and publication, its name and address, and its merger with
another entry."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.venues import KINDS, OwnPlace, PlaceAddress
from chassis.util.chinese_scripts import to_traditional
from gateway.http.lazy_routes import Router
from gateway.pages.feedback.venue_figures import FIGURES_PATH, Filter, Start, cut_page
from gateway.rpc.methods import rating
from gateway.web.confirm_page import Confirmation, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, NotFound

router = Router(prefix="/department/places")

_LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")
_SAVED: Final = {"corrected": "place-settings.corrected", "merged": "place-settings.merged"}


@router.get("/{place:code}/publication")
async def show_publication(page: ThisPage, place: str, saved: Filter = "") -> Response:
    venue = await page.call_as_oneself(rating.get_own_place, place)
    return _render(page, venue, saved=_SAVED.get(saved, ""))


@router.post("/{place:code}/publication")
async def change_publication(page: ThisPage, place: str) -> Response:
    posted = await page.form()
    kind, is_published = text_in(posted, "place_kind") or None, bool(text_in(posted, "is_published"))
    try:
        await page.call_as_oneself(rating.change_place, place, kind, is_published)
    except InvalidInput:
        venue = await page.call_as_oneself(rating.get_own_place, place)
        venue["kind"] = kind
        venue["is_published"] = is_published
        return _render(page, venue, errors={"place_kind": page.translate("rated-places.kind-needed")})
    return RedirectResponse(FIGURES_PATH, 303)


@router.post("/{place:code}/publication/name")
async def correct_venue(page: ThisPage, place: str) -> Response:
    posted = await page.form()
    venue = await page.call_as_oneself(rating.get_own_place, place)
    typed = {name: text_in(posted, name) for name in (*_LANGUAGES, "township_name", "address")}
    where = PlaceAddress(township_name=typed["township_name"], address=typed["address"])
    try:
        await page.call_as_oneself(rating.correct_place, place, _follow_name(venue["name"], typed), where)
    except InvalidInput as error:
        fault = error.faults[0]
        return _render(page, venue, typed, {fault["pointer"].rpartition("/")[2]: describe_error(fault, page.translate)})
    return RedirectResponse(f"/department/places/{place}/publication?saved=corrected", 303)


def _follow_name(stored: Mapping[str, str], typed: Mapping[str, str]) -> dict[str, str]:
    """Return the new names. Those that an import has derived follow, or the poster would keep the typo."""
    names = {language: typed[language] for language in _LANGUAGES}
    if typed["en"] == stored["en"] == stored["zh-Hans"]:
        names["en"] = typed["zh-Hans"]
    if typed["zh-Hant"] == stored["zh-Hant"] == to_traditional(stored["zh-Hans"]):
        names["zh-Hant"] = to_traditional(typed["zh-Hans"])
    return names


def _render(
    page: Page,
    venue: OwnPlace,
    typed: Mapping[str, str] | None = None,
    errors: Mapping[str, str] | None = None,
    saved: str = "",
) -> Response:
    stored = venue["name"] | {"township_name": venue["township_name"], "address": venue["address"]}
    return page.render(
        "feedback/venue_publication.html",
        422 if errors else 200,
        venue=venue,
        kinds=KINDS,
        typed=typed or stored,
        faults=errors or {},
        saved=saved,
    )


@router.get("/{place:code}/merge")
async def choose_other_entry(page: ThisPage, place: str, cursor: Start = 0) -> Response:
    own = {venue["id"]: venue for venue in await page.call_as_oneself(rating.list_all_places)}
    if place not in own:
        raise NotFound("place", place)
    merged = own.pop(place)
    letters = set(merged["name"]["zh-Hans"])

    def rank(venue: OwnPlace) -> tuple[bool, int]:
        return venue["region"] != merged["region"], len(letters ^ set(venue["name"]["zh-Hans"]))

    others, next_cursor = cut_page(sorted(own.values(), key=rank), cursor)
    return page.render("feedback/venue_merge.html", venue=merged, others=others, next_cursor=next_cursor)


@router.post("/{place:code}/merge")
async def merge_venues(page: ThisPage, place: str) -> Response:
    posted = await page.form()
    into = text_in(posted, "into")
    if is_confirmed(posted):
        await page.call_as_oneself(rating.merge_places, place, into)
        return RedirectResponse(f"/department/places/{into}/publication?saved=merged", 303)
    merged = await page.call_as_oneself(rating.get_own_place, place)
    if not into:
        return RedirectResponse(f"/department/places/{place}/merge", 303)
    kept = await page.call_as_oneself(rating.get_own_place, into)
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("place-merge.sure"),
            ends=[
                page.translate(
                    "place-merge.stays", kept=describe_venue(page, kept), merged=describe_venue(page, merged)
                ),
                page.translate("place-merge.posters"),
                page.translate("place-merge.batches"),
            ],
            button=page.translate("place-merge.button"),
            keep=page.translate("sure.go-back"),
            page=f"/department/places/{place}/merge",
            action_url=f"/department/places/{place}/merge",
            fields=[("into", into)],
        ),
    )


def describe_venue(page: Page, venue: OwnPlace) -> str:
    return f"{page.translate.pick(venue['name'])} ({page.translate.pick(venue['location'])})"
