"""Rating the encounters of one's own case. Each can be rated once, and the rating can be changed for a day."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Annotated, Any, Final

from fastapi import Path, Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.encounters import CaseEncounters
from gateway.http.lazy_routes import Router
from gateway.pages.ratings import recent_rating
from gateway.pages.ratings.rating_form import (
    RatingInput,
    closing_in,
    form_page,
    origin_of,
    thank_and_remember,
    thanks,
    unavailable_page,
    unsaved_page,
)
from gateway.rpc.methods import cases, rating
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import CaseAlreadyRated, Fault, NotFound, NotPermitted, RatingStands

router = Router(prefix="/cases/{number:code}")

_OF_ANONYMOUS: Final = "_of_anonymous"
"""The hidden field of a form that changes an anonymous rating."""

Sequence = Annotated[int, Path(ge=1, le=2**31 - 1)]
Score = Annotated[str, Query(max_length=1, description="the face that was pressed in a mail")]


@router.get("/encounters")
async def list_encounters(page: ThisPage, number: str) -> Response:
    _require_oneself(page)
    shown = await page.call(cases.get_encounters, number)
    listed = await page.call(rating.list_encounters, shown)
    is_mine = shown["applicant"] == page.actor.subject
    return page.render("ratings/encounters.html", case=shown, encounters=listed["items"], is_mine=is_mine)


@router.get("/rating")
async def show_rating(page: ThisPage, number: str, score: Score = "") -> Response:
    return await _show(page, number, None, score)


@router.post("/rating")
async def rate_case(page: ThisPage, number: str) -> Response:
    return await _rate(page, number, None)


@router.get("/encounters/{sequence}/rating")
async def show_encounter(page: ThisPage, number: str, sequence: Sequence, score: Score = "") -> Response:
    return await _show(page, number, sequence, score)


@router.post("/encounters/{sequence}/rating")
async def rate_encounter(page: ThisPage, number: str, sequence: Sequence) -> Response:
    return await _rate(page, number, sequence)


def _require_oneself(page: Page) -> None:
    """Raise `NotPermitted` for people who act for another person. Ratings are personal, so they can neither give nor
    read them."""
    if not page.actor.speaks_for_applicant:
        raise NotPermitted("rate")


async def _show(page: Page, number: str, sequence: int | None, score: str) -> Response:
    _require_oneself(page)
    shown = await page.call(cases.get_encounters, number)
    encounter = _find((await page.call(rating.list_encounters, shown))["items"], sequence)
    back = _back(page, number)
    if encounter is None:
        return unavailable_page(page, "rating.not-closed", back)
    if encounter["is_rated"] and not encounter["may_change"]:
        return unavailable_page(page, "rating.stands", back, 200)
    typed = RatingInput.of(encounter["rating"]) if encounter["is_rated"] else RatingInput(score)
    return _form(page, shown, encounter, typed)


async def _rate(page: Page, number: str, sequence: int | None) -> Response:
    typed, posted = await RatingInput.sent(page, page.actor)
    is_change = "change" in posted
    shown = await page.call(cases.get_encounters, number)
    found = _find(shown["encounters"], sequence)
    if found is None:
        return unavailable_page(page, "rating.not-closed", _back(page, number))
    back = _back(page, number)
    if _OF_ANONYMOUS in posted:
        typed = replace(typed, is_anonymous=True)
    if typed.fault or typed.picture_fault:
        return _form(page, shown, await _get_rated(page, shown, found), typed, typed.fault, is_second=not is_change)
    payload = typed.to_payload()
    if is_change:
        if _OF_ANONYMOUS in posted:
            payload = typed.to_anonymous_change()
        try:
            await page.call(rating.change_rating, shown, found["sequence"], payload)
        except RatingStands:
            return unsaved_page(page, "rating.stands", typed, back)
        # the URL is the same for every change, so that no log shows which ratings are anonymous
        return RedirectResponse(f"{back}?rating-changed=1", 303)
    key = recent_rating.make_key(number, found["sequence"], payload)
    try:
        given = await page.call(rating.rate_encounter, shown, found["sequence"], payload, origin_of(page))
    except CaseAlreadyRated:
        if recent := recent_rating.recall(page, key):
            return thanks(page, recent, back)
        return _respond_to_second(page, shown, await _get_rated(page, shown, found), typed)
    # respond to every rating in the same way. Otherwise logs and metrics would show by the status which ones are
    # anonymous
    return thank_and_remember(page, key, given, back)


async def _get_rated(page: Page, shown: CaseEncounters, encounter: Mapping[str, Any]) -> dict[str, Any]:
    """Return the encounter together with its rating."""
    listed: list[dict[str, Any]] = (await page.call(rating.list_encounters, shown))["items"]
    return next(rated for rated in listed if rated["sequence"] == encounter["sequence"])


def _respond_to_second(page: Page, shown: CaseEncounters, encounter: dict[str, Any], typed: RatingInput) -> Response:
    """Respond to a rating of what is rated already, for example from another tab. If possible, offer it as a change."""
    first = encounter["rating"]
    if first and not typed.is_anonymous and RatingInput.of(first).has_same_words(typed):
        # the form was sent twice, and the page of the case shows the rating
        return RedirectResponse(_back(page, shown["number"]), 303)
    return _form(page, shown, encounter, typed, is_second=True)


def _can_replace(encounter: dict[str, Any], typed: RatingInput) -> bool:
    """A change would put the name of the first rating under words that were meant to be anonymous."""
    return encounter["may_change"] and not (typed.is_anonymous and encounter["rating"])


def _form(
    page: Page,
    shown: CaseEncounters,
    encounter: dict[str, Any],
    typed: RatingInput,
    field_error: Fault | None = None,
    *,
    is_second: bool = False,
) -> Response:
    """`is_second` says that `typed` was sent as a new rating, and so its author may not know of an earlier one."""
    back = _back(page, shown["number"])
    is_second = is_second and encounter["is_rated"]
    if is_second and not _can_replace(encounter, typed):
        return unsaved_page(page, "rating.used", typed, back)
    is_of_anonymous = encounter["is_rated"] and not encounter["rating"]
    earlier = encounter["rating"] or {}
    hidden = {}
    if encounter["is_rated"]:
        hidden["change"] = "1"
    if is_of_anonymous:
        hidden[_OF_ANONYMOUS] = "1"
    return form_page(
        page,
        typed,
        field_error,
        conflict="rating.second" if is_second else "",
        title=shown["item_name"],
        served=encounter,
        reasons=encounter["reasons"],
        action=f"{back}/encounters/{encounter['sequence']}/rating",
        back=back,
        hidden=hidden,
        may_be_anonymous=not encounter["is_rated"],
        answer_by=earlier.get("answer_by"),
        may_have_pictures=is_of_anonymous or bool(earlier.get("pictures")),
        is_second=is_second,
        is_of_anonymous=is_of_anonymous,
    )


def _find[Entry: Mapping[str, Any]](encounters: list[Entry], sequence: int | None) -> Entry | None:
    """Return the encounter with this number. Without a number, return the closing of the case, or `None` if the case is
    not closed. Raise `NotFound` if no encounter has the number."""
    if sequence is None:
        return closing_in(encounters)
    found = next((encounter for encounter in encounters if encounter["sequence"] == sequence), None)
    if found is None:
        raise NotFound("encounter", str(sequence))
    return found


def _back(page: Page, number: str) -> str:
    return f"{page.channel.base}/cases/{number}"
