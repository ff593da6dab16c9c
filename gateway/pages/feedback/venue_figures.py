"""The department's table of its venues' ratings, in which officers also switch their publication on and off."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Mapping
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.venues import PlaceFigures
from chassis.util.chinese_scripts import to_pinyin
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.rpc.methods import rating
from gateway.web.page import ThisPage, text_in

router = Router()

FIGURES_PATH: Final = "/department/place-ratings"
PAGE_SIZE: Final = 100
"""Each row has a checkbox, and a form may have 200 fields."""

Filter = Annotated[str, Query(max_length=20)]
Start = Annotated[int, Query(ge=0)]


@router.get("/department/place-ratings")
async def show_venue_figures(
    page: ThisPage, month: Filter = "", shown: Filter = "", cursor: Start = 0, saved: Filter = ""
) -> Response:
    found = await page.call_as_oneself(rating.list_place_figures, month or None)
    tabs = _divide(await sort_urgent_first(found["items"], page.translate))
    if shown not in tabs:
        shown = "all"
    venues, next_cursor = cut_page(tabs[shown], cursor)
    return page.render(
        "feedback/venue_figures.html",
        found=found,
        tabs=tabs,
        shown=shown,
        venues=venues,
        next_cursor=next_cursor,
        is_saved=bool(saved),
    )


@router.post("/department/place-ratings")
async def save_publications(page: ThisPage) -> Response:
    """Save only what the officer has changed, so that an old page does not undo a colleague's change."""
    posted = await page.form()
    before = set(text_in(posted, "were_published").split())
    after = set(map(str, posted.getlist("published")))
    await page.call_as_oneself(rating.publish_places, {venue: venue in after for venue in before ^ after})
    return RedirectResponse(f"{FIGURES_PATH}?saved=1", 303)


def cut_page[Named: Mapping[str, Any]](venues: list[Named], start: int) -> tuple[list[Named], str | None]:
    """Return one page of a sorted list, and the cursor of the next."""
    end = start + PAGE_SIZE
    return venues[start:end], str(end) if end < len(venues) else None


async def sort_by_name[Named: Mapping[str, Any]](venues: Iterable[Named], translate: Catalogue) -> list[Named]:
    def spell(venue: Named) -> list[str]:
        return to_pinyin(translate.pick(venue["name"]).casefold())

    return await asyncio.to_thread(sorted, venues, key=spell)


async def sort_urgent_first(venues: list[PlaceFigures], translate: Catalogue) -> list[PlaceFigures]:
    """Keep the order of the venues with rectifications, and sort the others by name."""
    urgent = [venue for venue in venues if venue["rectifications"]]
    others = [venue for venue in venues if not venue["rectifications"]]
    return urgent + await sort_by_name(others, translate)


def _divide(venues: list[PlaceFigures]) -> dict[str, list[PlaceFigures]]:
    """Return the venues of each tab."""
    return {
        "all": venues,
        "open": [venue for venue in venues if venue["rectifications"]],
        "overdue": [venue for venue in venues if _is_overdue(venue)],
        "unpublished": [venue for venue in venues if not venue["is_published"]],
    }


def _is_overdue(venue: PlaceFigures) -> bool:
    return any(work["due_state"] in ("overdue", "escalated") for work in venue["rectifications"])
