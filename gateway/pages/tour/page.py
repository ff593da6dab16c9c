"""The tour's overview, the routes behind its bar, and the demo's ways into the channels. No link signs anybody in."""

from __future__ import annotations

from starlette.concurrency import run_in_threadpool
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import TOUR, TOUR_CASE
from gateway.http.lazy_routes import Router
from gateway.pages.developers.markup import mark_code
from gateway.pages.tour.sign_in import open_as
from gateway.web.kiosk_redirects import page_at_kiosk
from gateway.web.layout.tour_bar import APPLICANT, ID_NUMBER, find_stop, list_side_trip, list_stops
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound

router = Router(prefix="/tour")


@router.get("")
async def show_tour(page: ThisPage) -> Response:
    _require_demo(page)
    is_finished = "finished" in page.request.query_params
    return page.render(
        "tour/tour.html", stops=list_stops(), side_trip=list_side_trip(), is_finished=is_finished, mark_code=mark_code
    )


@router.post("")
async def open_stop(page: ThisPage) -> Response:
    _require_demo(page)
    stop = find_stop(text_in(await page.form(), "demo"))
    if stop is None:
        raise NotFound("page")
    response = await open_as(page, stop.username, stop.path)
    if isinstance(response, RedirectResponse):
        page.cookies.set(response, TOUR, stop.name)
    return response


@router.post("/end")
async def end_tour(page: ThisPage) -> Response:
    _require_demo(page)
    is_finished = text_in(await page.form(), "demo") == "finished"
    response = RedirectResponse("/tour?finished=1" if is_finished else "/", 303)
    page.cookies.delete(response, TOUR)
    page.cookies.delete(response, TOUR_CASE)
    return response


@router.post("/channel")
async def enter_channel(page: ThisPage) -> Response:
    _require_demo(page)
    posted = await page.form()
    match text_in(posted, "demo"):
        case "counter":
            return await open_as(page, "clerk", "/hall/")
        case "app":
            return await open_as(page, APPLICANT, "/app/")
        case "kiosk":
            return await open_as(page, APPLICANT, page_at_kiosk(text_in(posted, "next")))
    raise NotFound("page")


@router.get("/specimens/{document}")
async def download_specimen(page: ThisPage, document: str) -> Response:
    _require_demo(page)
    return Response(await run_in_threadpool(_draw_specimen, document), media_type="image/jpeg")


def _draw_specimen(document: str) -> bytes:
    # Pillow would slow down the gateway's start
    from gateway.printing import specimens

    if document == "identity":
        return specimens.draw_identity_card("陈晓明", ID_NUMBER)
    if document == "photo":
        return specimens.draw_portrait()
    raise NotFound("page")


def _require_demo(page: Page) -> None:
    if not page.state.settings.is_demo:
        raise NotFound("page")
