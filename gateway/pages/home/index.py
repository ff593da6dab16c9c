"""The home page: what the visitor has to do, and ways to find a service. With a search in its URL, it lists the
results."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, replace
from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import Depends, HTTPException, Request
from pydantic import Field, TypeAdapter
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.my_cases import Overview
from gateway.http.lazy_routes import Router
from gateway.pages.cases import company_todos, family_todos, todo_links
from gateway.pages.cases.case_lists import is_staff
from gateway.pages.halls import own_bookings
from gateway.pages.home.cached_sections import FEW, CachedSections, render_sections
from gateway.rpc.catalogue_cache import Cards, ItemSearch
from gateway.rpc.methods import cases
from gateway.usecases.service_search import to_query
from gateway.web.page import Page, ThisPage
from gateway.web.query_strings import validate_query
from gateway.web.search_params import SearchText
from gateway.web.state import get_state
from gateway.web.static_files import CACHE_FOR_A_YEAR
from onehall.contracts.errors import InvalidInput
from onehall.contracts.typed import case_number, is_case_number

router = Router()

PAGE_SIZE = 20
VARIANTS_PAGE_SIZE = 100
AUDIENCES = ("individual", "organisation")
SEARCH_PARAMS = ("q", "department", "kind", "audience", "online", "theme", "cursor")
"""The parameters of a search. If the URL has any of them, the home page lists items. An empty `q` lists all items."""


Part = Annotated[str, Field(max_length=64)]


@dataclass(frozen=True, slots=True)
class SearchFilters:
    """A search for items, from the page's query string. Unknown values are ignored."""

    is_search: bool = False
    q: SearchText = ""
    department: Part = ""
    kind: Part = ""
    audience: Part = ""
    online: Part = ""
    theme: Part = ""
    cursor: Annotated[str | None, Field(max_length=200)] = None
    main_item: Annotated[str, Field(max_length=2000)] = ""

    def search(self, cards: Cards) -> ItemSearch:
        return ItemSearch(
            q=to_query(self.q),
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


_NO_SEARCH = SearchFilters()
_ALL = SearchFilters(is_search=True)
_VALIDATOR = TypeAdapter(SearchFilters)


async def get_filters(request: Request) -> SearchFilters:
    """Read the search from the URL. As parameters of the route, the filters would take a tenth of the home page's time,
    although most requests have none."""
    query = request.query_params
    if not query:
        return _NO_SEARCH
    given = validate_query(_VALIDATOR, {**query, "is_search": any(name in query for name in SEARCH_PARAMS)})
    return replace(
        given,
        department=_clean(given.department),
        kind=_clean(given.kind),
        audience=given.audience if given.audience in AUDIENCES else "",
        online="1" if given.online == "1" else "",
        theme=_clean(given.theme),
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
        items = await page.items.search(filters.search(cards))
        # the tab "services" opens the whole list, and people find their way in it by theme
        is_whole = filters == _ALL and items.get("total", 0) > FEW
        subjects = (await _sections(page)).subjects if is_whole else ""
        return page.render("home/search.html", filters=filters, items=items, subjects=subjects)
    guide = await _sections(page)
    if page.visitor is None:
        return page.render("home/home.html", todos=None, is_staff=False, guide=guide)
    memberships = company_todos.list_other_memberships(page)
    overview = company_todos.call_with(memberships, lambda **more: _get_overview(page, **more))
    own, _ = await asyncio.gather(overview, page.count_unread())
    of_companies = company_todos.describe(memberships, own.get("companies"), page.channel.base)
    waiting = todo_links.with_urls(todo_links.one_for_each_case(own["waiting"]), page.channel.base)
    shown = own | {"waiting": waiting, "under_way": todo_links.without(waiting, own["under_way"])}
    today = own_bookings.describe_today(page, own.get("bookings", ()))
    return page.render(
        "home/home.html",
        todos=shown,
        booked_today=today,
        of_companies=of_companies,
        of_family=family_todos.describe(page, own.get("family", ())),
        is_staff=is_staff(page),
        guide=guide,
    )


async def _get_overview(page: Page, **more: Any) -> Overview:
    more["district"] = page.district.code or None
    if relatives := own_bookings.list_relatives(page):
        more["relatives"] = relatives
    return await page.call(cases.get_overview, page.signed_in.age, **more)


async def _sections(page: Page) -> CachedSections:
    district = page.district.code
    data = await page.items.guide(district)
    return render_sections(data, page.translate, page.channel.base, district, is_signed_in=page.visitor is not None)


@router.get("/place-picture")
async def show_home_picture(request: Request) -> Response:
    picture = get_state(request).place_picture
    if picture is None:
        raise HTTPException(404)
    return Response(picture.content, media_type=picture.media_type, headers={"Cache-Control": CACHE_FOR_A_YEAR})
