"""The department's pages for the import and the posters of many venues at once."""

from __future__ import annotations

import asyncio
from typing import Final

from starlette.responses import Response

from chassis.domain.responses.venues import ANOTHER_PLACE, KINDS, MAX_IMPORTED, NewPlace, SimilarPlaces
from chassis.formats.sandboxed_tables import MAX_BYTES, read_tables
from gateway.files.multipart import MAX_FIELDS
from gateway.http.lazy_routes import Router
from gateway.pages.feedback.venue_figures import Start, cut_page, sort_by_name
from gateway.pages.feedback.venue_sheet import MAX_LINES, ReadVenues, Regions, read_venues
from gateway.pages.tables.upload import Upload, hold, read_upload
from gateway.rpc.methods import cases, rating
from gateway.web.page import Page, ThisPage
from gateway.web.problems import describe_error
from gateway.web.qr_codes import make_inline_svgs
from onehall.contracts.errors import InvalidInput, NotPermitted

router = Router(prefix="/department")

_OTHERS: Final = "others"
"""The choice that answers all open questions about similar places at once."""


@router.get("/place-posters")
async def show_all_posters(page: ThisPage, cursor: Start = 0) -> Response:
    own = await page.call_as_oneself(rating.list_all_places)
    venues, next_cursor = cut_page(await sort_by_name(own, page.translate), cursor)
    urls = [f"{page.state.settings.base_url}/rate/places/{venue['id']}" for venue in venues]
    posters = list(zip(venues, urls, await make_inline_svgs(urls), strict=True))
    return page.render(
        "feedback/venue_posters.html", posters=posters, start=cursor, total=len(own), next_cursor=next_cursor
    )


@router.get("/place-import")
async def show_venue_import(page: ThisPage) -> Response:
    _require_officer(page)
    return _render_import(page, [])


@router.post("/place-import")
async def import_venues(page: ThisPage) -> Response:
    _require_officer(page)
    upload = await read_upload(page, MAX_BYTES, MAX_FIELDS + MAX_IMPORTED)
    tables = await read_tables(upload.content, MAX_LINES, MAX_BYTES) if upload.content else []
    if not tables:
        return _render_import(page, [page.translate("place-import.unreadable", size=MAX_BYTES // 2**20)])
    known = await page.call_as_oneself(cases.list_places, page.signed_in.actor.department or "")
    sheet = await asyncio.to_thread(read_venues, tables, known["regions"], upload.choices, page.translate)
    if not sheet.is_ready:
        return await _render_questions(page, upload, sheet, known["regions"])
    lines = list(sheet.venues)
    try:
        imported = await page.call_as_oneself(rating.import_places, _add_answers(sheet, upload))
    except InvalidInput as error:
        errors = [
            page.translate(
                "place-import.line",
                line=lines[int(fault["pointer"].split("/")[2])],
                text=describe_error(fault, page.translate),
            )
            for fault in error.faults
        ]
        return _render_import(page, errors)
    if imported["similar"]:
        return await _render_similar(page, upload, sheet, imported["similar"])
    existing = {lines[index]: sheet.venues[lines[index]]["name"] for index in imported["known"]}
    return page.render("feedback/venue_imported.html", added=imported["added"], existing=existing, sheet=sheet)


def _require_officer(page: Page) -> None:
    """Nobody else may have a file read. `rating` checks the right to add venues."""
    if not page.signed_in.actor.has_role("officer"):
        raise NotPermitted("import_places")


def _render_import(page: Page, errors: list[str]) -> Response:
    return page.render("feedback/venue_import.html", 422 if errors else 200, errors=errors, max_rows=MAX_IMPORTED)


async def _render_questions(page: Page, upload: Upload, sheet: ReadVenues, regions: Regions) -> Response:
    if sheet.errors:
        return _render_import(page, sheet.errors)
    held = await hold(page, upload.content)
    return page.render("feedback/venue_import_questions.html", sheet=sheet, held=held, regions=regions, kinds=KINDS)


def _add_answers(sheet: ReadVenues, upload: Upload) -> list[NewPlace]:
    """Return the venues, each with what the officer has said about the places that resemble it."""
    choices = upload.choices
    for line, venue in sheet.venues.items():
        if answer := choices.get(f"same-{line}") or choices.get(_OTHERS):
            venue["same_as"] = answer
    return list(sheet.venues.values())


async def _render_similar(page: Page, upload: Upload, sheet: ReadVenues, similar: list[SimilarPlaces]) -> Response:
    lines = list(sheet.venues)
    earlier = {name: value for name, value in upload.choices.items() if not name.startswith(("same-", _OTHERS))}
    return page.render(
        "feedback/venue_import_similar.html",
        sheet=sheet,
        similar={lines[question["index"]]: question["places"] for question in similar},
        earlier=earlier,
        another=ANOTHER_PLACE,
        held=await hold(page, upload.content),
    )
