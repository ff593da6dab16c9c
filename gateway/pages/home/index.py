"""The home page: what the visitor has to do, and ways to find a service. With a search in its URL, it lists the
results."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, replace
from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import APIRouter, Depends, HTTPException, Query, Request
from starlette.responses import RedirectResponse, Response

from contracts.errors import InvalidInput
from contracts.typed import case_number, is_case_number
from gateway.catalogue_cache import Cards, ItemSearch
from gateway.pages.cases import todo_links
from gateway.pages.cases.case_lists import is_staff
from gateway.pages.home.cached_sections import render_sections
from gateway.rpc_methods import cases
from gateway.web.page import Page, ThisPage
from gateway.web.search_params import SearchText
from gateway.web.static_files import CACHE_FOR_A_YEAR

router = APIRouter()

PAGE_SIZE = 20
VARIANTS_PAGE_SIZE = 100
AUDIENCES = ("individual", "organisation")
SEARCH_PARAMS = ("q", "department", "kind", "audience", "online", "theme", "cursor")
"""The parameters of a search. If the URL has any of them, the home page lists items. An empty `q` lists all items."""

Part = Annotated[str, Query(max_length=64)]


@dataclass(frozen=True, slots=True)
class SearchFilters:
    """A search for items, from the page's query string. Unknown values are ignored."""

    is_search: bool
    q: str
    department: str
    kind: str
    audience: str
    online: str
    theme: str
    cursor: str | None
    main_item: str

    def search(self, cards: Cards) -> ItemSearch:
        return ItemSearch(
            q=self.q or None,
            department=self.department or None,
            kind=self.kind or None,
            audience=self.audience or None,
            online=True if self.online else None,
            cursor=self.cursor,
            limit=VARIANTS_PAGE_SIZE if cards.main_item else PAGE_SIZE,
            facets=True,
            theme=self.theme or None,
            cards=cards,
        )

    @property
    def chosen(self) -> dict[str, str]:
        return {"department": self.department, "kind": self.kind, "audience": self.audience, "online": self.online}

    @property
    def address(self) -> str:
        """The query string of the list's URL with these filters."""
        given = {"theme": self.theme, "main_item": self.main_item, **self.chosen}
        return urlencode({"q": self.q} | {name: value for name, value in given.items() if value})

    def address_of_variants(self, card: dict[str, Any]) -> str:
        """Return the query string of the list of all variants that a card stands for."""
        return replace(self, department=card["department"], main_item=card["main_item"]["zh-Hans"]).address


async def get_filters(
    request: Request,
    q: SearchText = "",
    department: Part = "",
    kind: Part = "",
    audience: Part = "",
    online: Part = "",
    theme: Part = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
    main_item: Annotated[str, Query(max_length=2000)] = "",
) -> SearchFilters:
    return SearchFilters(
        is_search=any(name in request.query_params for name in SEARCH_PARAMS),
        q=q,
        department=_clean(department),
        kind=_clean(kind),
        audience=audience if audience in AUDIENCES else "",
        online="1" if online == "1" else "",
        theme=_clean(theme),
        cursor=cursor,
        main_item=main_item,
    )


def _clean(text: str) -> str:
    return text.replace("\x00", "").strip()


Filters = Annotated[SearchFilters, Depends(get_filters)]


def _case_in(text: str) -> str | None:
    """Return the case number that somebody has typed into the search, or `None` if the text has none. If it has several
    numbers, return the whole text: the page of cases asks which one is meant."""
    try:
        number = case_number(text)
    except InvalidInput:
        return text
    return number if is_case_number(number) else None


def redirect_to_case(page: Page, filters: SearchFilters) -> Response | None:
    """Redirect to a case if its number was typed into the search for services. Some people do this, because it is the
    first field that they see. Return `None` for any other search."""
    number = _case_in(filters.q)
    if number is None:
        return None
    case = f"{page.channel.base}/cases?{urlencode({'q': number})}"
    return RedirectResponse(case if page.visitor else f"/progress?{urlencode({'number': number})}", 303)


@router.get("/")
async def show_home(page: ThisPage, filters: Filters) -> Response:
    if case := redirect_to_case(page, filters):
        return case
    district = page.district.code
    if filters.is_search:
        cards = Cards(district, variants=not filters.main_item, main_item=filters.main_item)
        return page.render("home/search.html", filters=filters, items=await page.items.search(filters.search(cards)))
    guide = render_sections(
        await page.items.guide(district),
        page.translate,
        page.channel.base,
        district,
        is_signed_in=page.visitor is not None,
    )
    context: dict[str, Any] = {
        "guide": guide,
    }
    if page.visitor is None:
        return page.render("home/home.html", todos=None, is_staff=False, **context)
    own, _ = await asyncio.gather(
        page.call(cases.get_overview, page.visitor.age, district=district or None), page.count_unread()
    )
    shown = own | {"waiting": todo_links.with_urls(own["waiting"], page.channel.base)}
    return page.render("home/home.html", todos=shown, is_staff=is_staff(page), **context)


@router.get("/place-picture")
async def show_home_picture(request: Request) -> Response:
    picture = request.app.state.place_picture
    if picture is None:
        raise HTTPException(404)
    return Response(picture.content, media_type=picture.media_type, headers={"Cache-Control": CACHE_FOR_A_YEAR})
