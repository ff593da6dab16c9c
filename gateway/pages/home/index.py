"""The home page: what the visitor has to do, and ways to find a service. With a search in its URL, it lists the
results."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import APIRouter, Depends, HTTPException, Query, Request
from starlette.responses import RedirectResponse, Response

from contracts.errors import InvalidInput
from contracts.typed import case_number, is_case_number
from gateway.catalogue_cache import ItemSearch
from gateway.home_picture import EVERYBODYS
from gateway.pages.cases import todo_links
from gateway.pages.cases.case_lists import is_staff
from gateway.pages.home.cached_sections import written
from gateway.rpc_methods import cases
from gateway.web.page import Page, ThisPage
from gateway.web.search_params import Searched
from gateway.web.static_files import FOR_A_YEAR

router = APIRouter()

ITEMS_A_PAGE = 20
AUDIENCES = ("individual", "organisation")
SEARCHING = ("q", "department", "kind", "audience", "online", "theme", "cursor")
"""The parameters of a search. If the URL has any of them, the home page lists items. An empty `q` lists all items."""

Part = Annotated[str, Query(max_length=64)]


@dataclass(frozen=True, slots=True)
class Looked:
    """A search for items, from the page's query string. Unknown values are ignored."""

    is_search: bool
    q: str
    department: str
    kind: str
    audience: str
    online: str
    theme: str
    cursor: str | None

    @property
    def search(self) -> ItemSearch:
        return ItemSearch(
            q=self.q or None,
            department=self.department or None,
            kind=self.kind or None,
            audience=self.audience or None,
            online=True if self.online else None,
            cursor=self.cursor,
            limit=ITEMS_A_PAGE,
            facets=True,
            theme=self.theme or None,
        )

    @property
    def chosen(self) -> dict[str, str]:
        return {"department": self.department, "kind": self.kind, "audience": self.audience, "online": self.online}

    @property
    def address(self) -> str:
        given = {"theme": self.theme, **self.chosen}
        return urlencode({"q": self.q} | {name: value for name, value in given.items() if value})


async def looked_for(
    request: Request,
    q: Searched = "",
    department: Part = "",
    kind: Part = "",
    audience: Part = "",
    online: Part = "",
    theme: Part = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
) -> Looked:
    return Looked(
        is_search=any(name in request.query_params for name in SEARCHING),
        q=q,
        department=_clean(department),
        kind=_clean(kind),
        audience=audience if audience in AUDIENCES else "",
        online="1" if online == "1" else "",
        theme=_clean(theme),
        cursor=cursor,
    )


def _clean(text: str) -> str:
    return text.replace("\x00", "").strip()


LookedFor = Annotated[Looked, Depends(looked_for)]


def _case_in(text: str) -> str | None:
    """Return the case number that somebody has typed into the search, or `None` if the text has none. If it has several
    numbers, return the whole text: the page of cases asks which one is meant."""
    try:
        number = case_number(text)
    except InvalidInput:
        return text
    return number if is_case_number(number) else None


def lead_to_case(page: Page, looked: Looked) -> Response | None:
    """Redirect to a case if its number was typed into the search for services. Some people do this, because it is the
    first field that they see. Return `None` for any other search."""
    number = _case_in(looked.q)
    if number is None:
        return None
    case = f"{page.place.base}/cases?{urlencode({'q': number})}"
    return RedirectResponse(case if page.visitor else f"/progress?{urlencode({'number': number})}", 303)


@router.get("/")
async def show_home(page: ThisPage, looked: LookedFor) -> Response:
    if case := lead_to_case(page, looked):
        return case
    if looked.is_search:
        return page.render("home/search.html", looked=looked, items=await page.items.search(looked.search))
    guide = written(await page.items.guide(), page.say, page.place.base, is_signed_in=page.visitor is not None)
    picture = page.request.app.state.place_picture
    known: dict[str, Any] = {"guide": guide, "place_picture": picture.address if picture else EVERYBODYS}
    if page.visitor is None:
        return page.render("home/home.html", matters=None, is_staff=False, **known)
    own, _ = await asyncio.gather(page.call(cases.get_overview, page.visitor.age), page.count_unread())
    shown = own | {"waiting": todo_links.with_addresses(own["waiting"], page.place.base)}
    return page.render("home/home.html", matters=shown, is_staff=is_staff(page), **known)


@router.get("/place-picture")
async def show_place_picture(request: Request) -> Response:
    picture = request.app.state.place_picture
    if picture is None:
        raise HTTPException(404)
    return Response(picture.content, media_type=picture.media_type, headers={"Cache-Control": FOR_A_YEAR})
