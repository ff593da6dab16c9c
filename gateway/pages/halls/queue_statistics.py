"""The present state of a hall's lines, and their waiting and serving times."""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.usecases.halls import find_hall
from gateway.web.page import ThisPage

router = Router()


@router.get("/hall/figures")
async def show_own_figures(page: ThisPage, days: int = 1) -> Response:
    return await show_figures(page, page.actor.hall or "", days)


@router.get("/halls/{hall}/figures")
async def show_figures(page: ThisPage, hall: str, days: int = 1) -> Response:
    figures = await page.call(cases.get_hall_figures, hall, days)
    return page.render("halls/figures.html", hall=find_hall(hall), figures=figures, days=days)
