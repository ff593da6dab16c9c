"""Rating the encounters of one's own case. Each can be rated once, and the rating can be changed for a day."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Path, Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.ratings.rating_form import RatingInput, closing_in, form_page, origin_of, thanks, unavailable_page
from gateway.rpc.methods import cases, rating
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import CaseAlreadyRated, Fault, NotFound, NotPermitted, RatingStands

router = Router(prefix="/cases/{number:code}")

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
    if typed.fault or typed.picture_fault:
        listed = await page.call(rating.list_encounters, shown)
        encounter = next(each for each in listed["items"] if each["sequence"] == found["sequence"])
        return _form(page, shown, encounter, typed, typed.fault)
    try:
        if is_change:
            given = await page.call(rating.change_rating, shown, found["sequence"], typed.to_payload())
        else:
            given = await page.call(
                rating.rate_encounter, shown, found["sequence"], typed.to_payload(), origin_of(page)
            )
    except RatingStands:
        return unavailable_page(page, "rating.stands", _back(page, number))
    except CaseAlreadyRated:
        # the form was sent twice: the first rating counts, and the page of the case shows it
        return RedirectResponse(_back(page, number), 303)
    if is_change:
        return RedirectResponse(f"{_back(page, number)}{'' if sequence else '#rating'}", 303)
    # respond to every rating in the same way. Otherwise logs and metrics would show by the status which ones are
    # anonymous
    return thanks(page, given, _back(page, number))


def _form(
    page: Page, shown: dict[str, Any], encounter: dict[str, Any], typed: RatingInput, field_error: Fault | None = None
) -> Response:
    back = _back(page, shown["number"])
    return form_page(
        page,
        typed,
        field_error,
        title=shown["item_name"],
        served=encounter,
        reasons=encounter["reasons"],
        action=f"{back}/encounters/{encounter['sequence']}/rating",
        back=back,
        hidden={"change": "1"} if encounter["is_rated"] else {},
        may_be_anonymous=not encounter["is_rated"],
        answer_by=(encounter["rating"] or {}).get("answer_by"),
    )


def _find(encounters: list[dict[str, Any]], sequence: int | None) -> dict[str, Any] | None:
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
