"""The public pages of bulletins: the list, a single bulletin, and the feed. Nobody has to sign in."""

from __future__ import annotations

import hashlib
from dataclasses import asdict, dataclass
from typing import Annotated, Any
from urllib.parse import urlencode
from uuid import UUID

from fastapi import Depends, Query
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response

from gateway.files.download import INLINE_TYPES, show
from gateway.http.lazy_routes import Router
from gateway.i18n import choose_language
from gateway.pages.bulletins.feed import feed, structured_data
from gateway.pages.documents.attachments import size
from gateway.pages.home.index import Part
from gateway.rpc.methods import notify
from gateway.usecases.bulletin_files import with_urls
from gateway.usecases.bulletin_regions import with_region_name, with_region_names
from gateway.web.download_fallback import require_saving
from gateway.web.page import Page, ThisPage
from gateway.web.search_params import SearchText
from gateway.web.state import get_state
from onehall.contracts.errors import NotFound

router = Router()

PAGE_SIZE = 20
FEED_SIZE = 50
FEED_SECONDS = 60
KINDS = ("policy", "procedure", "news", "notice", "change")


@dataclass(frozen=True, slots=True)
class BulletinFilters:
    """The filters of the list of bulletins, from the page's query string."""

    q: str = ""
    kind: str = ""
    department: str = ""
    topic: str = ""
    item: str = ""

    @property
    def params(self) -> dict[str, Any]:
        return {name: value for name, value in asdict(self).items() if value}

    @property
    def address(self) -> str:
        """The query string of the list's URL with these filters."""
        return urlencode(self.params)


async def get_filters(
    q: SearchText = "",
    kind: Part = "",
    department: Part = "",
    topic: Part = "",
    item: Part = "",
) -> BulletinFilters:
    values = (
        value.replace("\x00", "").strip() for value in (q, kind if kind in KINDS else "", department, topic, item)
    )
    return BulletinFilters(*values)


Filters = Annotated[BulletinFilters, Depends(get_filters)]


@router.get("/bulletins")
async def go_to_list() -> Response:
    return RedirectResponse("/bulletins/", 303)


@router.get("/bulletins/")
async def show_list(
    page: ThisPage, filters: Filters, cursor: Annotated[str | None, Query(max_length=200)] = None
) -> Response:
    found = await page.rpc.call(notify.list_bulletins, cursor=cursor, limit=PAGE_SIZE, facets=True, **filters.params)
    found = with_region_names(found)
    about = await _name_of(page, filters.item) if filters.item else ""
    return page.render(
        "bulletins/bulletins.html", filters=filters, found=found, about=about, kinds=KINDS, language_of=choose_language
    )


@router.get("/bulletins.atom")
async def show_feed(page: ThisPage, filters: Filters) -> Response:
    """Respond with the Atom feed of bulletins. Feed readers poll every few minutes, and usually nothing is new. Then
    they get 304 without a body (RFC 9110, section 13.1.2)."""
    found = await page.rpc.call(notify.list_bulletins, limit=FEED_SIZE, **filters.params)
    base_url = page.state.settings.base_url
    entries = [with_urls(with_region_name(bulletin), f"{base_url}/bulletins") for bulletin in found["items"]]
    xml = feed(entries, page.translate, base_url, filters.address)
    etag = f'"{hashlib.sha256(xml).hexdigest()[:32]}"'
    headers = {
        "ETag": etag,
        "Cache-Control": f"public, max-age={FEED_SECONDS}",
        "Vary": "Accept-Language, Cookie",
        "Content-Language": page.translate.language,
    }
    client_etags = [
        each.strip().removeprefix("W/") for each in page.request.headers.get("if-none-match", "").split(",")
    ]
    if etag in client_etags or "*" in client_etags:
        return Response(status_code=304, headers=headers)
    return Response(xml, media_type="application/atom+xml", headers=headers)


@router.get("/bulletins/{bulletin:uuid}")
async def show_bulletin(
    page: ThisPage, bulletin: UUID, version: Annotated[int | None, Query(ge=1, le=1_000_000)] = None
) -> Response:
    shown = with_region_name(await page.rpc.call(notify.get_bulletin, str(bulletin), version))
    if shown["status"] == "withdrawn":
        return page.render("bulletins/bulletin_withdrawn.html", 410, bulletin=shown)
    base_url = page.state.settings.base_url
    described = structured_data(with_urls(shown, f"{base_url}/bulletins"), page.translate, base_url)
    values: dict[str, Any] = {
        "language": choose_language(shown["texts"], page.translate),
        "described": described,
        "size": size,
    }
    return page.render("bulletins/bulletin.html", bulletin=with_urls(shown, "/bulletins"), **values)


@router.api_route("/bulletins/{bulletin:uuid}/files/{file:uuid}", methods=["GET", "HEAD"])
async def show_file(request: Request, bulletin: UUID, file: UUID) -> Response:
    """Respond with a file of a published bulletin. Browsers may cache it, but have to revalidate each time that it is
    still public. Pages of other sites may embed it."""
    found = await get_state(request).rpc.call(notify.get_bulletin_file, str(bulletin), str(file))
    if not found["media_type"].startswith(INLINE_TYPES):
        require_saving(request)
    headers = {"Cache-Control": "public, no-cache", "Cross-Origin-Resource-Policy": "cross-origin"}
    return await show(get_state(request).files.store, found, request, headers)


async def _name_of(page: Page, item: str) -> Any:
    try:
        return (await page.items.get(item))["name"]
    except NotFound:
        return item
