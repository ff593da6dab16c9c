"""The department's pages for the import and the posters of many venues at once, and for the kind and publication of
one."""

from __future__ import annotations

import asyncio

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.venues import KINDS, MAX_IMPORTED, MAX_LISTED, OwnPlace
from chassis.formats.sandboxed_tables import MAX_BYTES, read_tables
from gateway.http.lazy_routes import Router
from gateway.pages.feedback.venue_figures import FIGURES_PATH, sort_by_name
from gateway.pages.feedback.venue_sheet import MAX_LINES, ReadVenues, Regions, read_venues
from gateway.pages.tables.upload import Upload, hold, read_upload
from gateway.rpc.methods import cases, rating
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.qr_codes import inline_svg
from onehall.contracts.errors import InvalidInput, NotPermitted

router = Router(prefix="/department")


@router.get("/place-posters")
async def show_all_posters(page: ThisPage) -> Response:
    found = await page.call_as_oneself(rating.list_place_figures)
    venues = await sort_by_name(found["items"], page.translate)
    urls = [f"{page.state.settings.base_url}/rate/places/{venue['id']}" for venue in venues]
    codes = await asyncio.to_thread(lambda: [inline_svg(url) for url in urls])
    posters = list(zip(venues, urls, codes, strict=True))
    return page.render(
        "feedback/venue_posters.html", posters=posters, has_more=found["has_more"], max_listed=MAX_LISTED
    )


@router.get("/place-import")
async def show_venue_import(page: ThisPage) -> Response:
    _require_officer(page)
    return _render_import(page, [])


@router.post("/place-import")
async def import_venues(page: ThisPage) -> Response:
    _require_officer(page)
    upload = await read_upload(page, MAX_BYTES)
    tables = await read_tables(upload.content, MAX_LINES, MAX_BYTES) if upload.content else []
    if not tables:
        return _render_import(page, [page.translate("place-import.unreadable", size=MAX_BYTES // 2**20)])
    known = await page.call_as_oneself(cases.list_places, page.signed_in.actor.department or "")
    sheet = await asyncio.to_thread(read_venues, tables, known["regions"], upload.choices, page.translate)
    if not sheet.is_ready:
        return await _render_questions(page, upload, sheet, known["regions"])
    lines = list(sheet.venues)
    try:
        imported = await page.call_as_oneself(rating.import_places, list(sheet.venues.values()))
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


@router.get("/places/{place:code}/publication")
async def show_publication(page: ThisPage, place: str) -> Response:
    return _render_publication(page, await page.call_as_oneself(rating.get_own_place, place))


@router.post("/places/{place:code}/publication")
async def change_publication(page: ThisPage, place: str) -> Response:
    posted = await page.form()
    kind, is_published = text_in(posted, "place_kind") or None, bool(text_in(posted, "is_published"))
    try:
        await page.call_as_oneself(rating.change_place, place, kind, is_published)
    except InvalidInput:
        venue = await page.call_as_oneself(rating.get_own_place, place)
        venue["kind"] = kind
        venue["is_published"] = is_published
        return _render_publication(page, venue, page.translate("rated-places.kind-needed"))
    return RedirectResponse(FIGURES_PATH, 303)


def _render_publication(page: Page, venue: OwnPlace, error: str = "") -> Response:
    return page.render("feedback/venue_publication.html", 422 if error else 200, venue=venue, kinds=KINDS, fault=error)
