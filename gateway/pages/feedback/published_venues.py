"""The public page with the ratings of a district's clinics and care homes. They are listed by name, never ranked."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from chassis.domain.responses.venues import KINDS
from gateway.http.lazy_routes import Router
from gateway.pages.feedback.venue_figures import Start, cut_page, sort_by_name
from gateway.rpc.methods import rating
from gateway.web.page import ThisPage

router = Router()

Filter = Annotated[str, Query(max_length=20)]


@router.get("/figures/places")
async def show_published_venues(
    page: ThisPage, district: Filter = "", kind: Filter = "", cursor: Start = 0
) -> Response:
    found = await page.rpc.call(rating.list_published_places, district or None, kind or None)
    venues, next_cursor = cut_page(await sort_by_name(found["items"], page.translate), cursor)
    return page.render(
        "feedback/published_venues.html", found=found, venues=venues, kinds=KINDS, next_cursor=next_cursor
    )
