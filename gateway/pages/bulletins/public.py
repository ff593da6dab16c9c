"""The public pages of bulletins: the list, a single bulletin, and the feed. Nobody has to sign in."""

from __future__ import annotations

import hashlib
from dataclasses import asdict, dataclass
from typing import Annotated, Any
from urllib.parse import urlencode
from uuid import UUID

from fastapi import APIRouter, Depends, Query
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response

from contracts.errors import NotFound
from gateway.files.download import SHOWN, show
from gateway.pages.documents.attachments import size
from gateway.pages.home.index import Part
from gateway.rpc.client import rpc_of
from gateway.rpc_methods import notify
from gateway.usecases.bulletin_feed import feed, language_of, structured
from gateway.usecases.bulletin_files import with_addresses
from gateway.web.download_fallback import require_saving
from gateway.web.page import Page, ThisPage
from gateway.web.search_params import Searched

router = APIRouter()

A_PAGE = 20
IN_FEED = 50
FEED_SECONDS = 60
KINDS = ("policy", "procedure", "news", "notice", "change")


@dataclass(frozen=True, slots=True)
class Looked:
    """The filters of the list of bulletins, from the page's query string."""

    q: str = ""
    kind: str = ""
    department: str = ""
    topic: str = ""
    item: str = ""

    @property
    def wanted(self) -> dict[str, Any]:
        return {name: value for name, value in asdict(self).items() if value}

    @property
    def address(self) -> str:
        return urlencode(self.wanted)


async def looked_for(
    q: Searched = "",
    kind: Part = "",
    department: Part = "",
    topic: Part = "",
    item: Part = "",
) -> Looked:
    said = (value.replace("\x00", "").strip() for value in (q, kind if kind in KINDS else "", department, topic, item))
    return Looked(*said)


LookedFor = Annotated[Looked, Depends(looked_for)]


@router.get("/bulletins")
async def go_to_list() -> Response:
    return RedirectResponse("/bulletins/", 303)


@router.get("/bulletins/")
async def show_list(
    page: ThisPage, looked: LookedFor, cursor: Annotated[str | None, Query(max_length=200)] = None
) -> Response:
    found = await page.rpc.call(notify.list_bulletins, cursor=cursor, limit=A_PAGE, facets=True, **looked.wanted)
    about = await _name_of(page, looked.item) if looked.item else ""
    return page.render(
        "bulletins/bulletins.html", looked=looked, found=found, about=about, kinds=KINDS, language_of=language_of
    )


@router.get("/bulletins.atom")
async def show_feed(page: ThisPage, looked: LookedFor) -> Response:
    """Respond with the Atom feed of bulletins. Feed readers poll every few minutes, and usually nothing is new. Then
    they get 304 without a body (RFC 9110, section 13.1.2)."""
    found = await page.rpc.call(notify.list_bulletins, limit=IN_FEED, **looked.wanted)
    base_url = page.request.app.state.settings.base_url
    entries = [with_addresses(each, f"{base_url}/bulletins") for each in found["items"]]
    written = feed(entries, page.say, base_url, looked.address)
    tag = f'"{hashlib.sha256(written).hexdigest()[:32]}"'
    headers = {
        "ETag": tag,
        "Cache-Control": f"public, max-age={FEED_SECONDS}",
        "Vary": "Accept-Language, Cookie",
        "Content-Language": page.say.language,
    }
    known = [each.strip().removeprefix("W/") for each in page.request.headers.get("if-none-match", "").split(",")]
    if tag in known or "*" in known:
        return Response(status_code=304, headers=headers)
    return Response(written, media_type="application/atom+xml", headers=headers)


@router.get("/bulletins/{bulletin:uuid}")
async def show_bulletin(
    page: ThisPage, bulletin: UUID, version: Annotated[int | None, Query(ge=1, le=1_000_000)] = None
) -> Response:
    shown = await page.rpc.call(notify.get_bulletin, str(bulletin), version)
    if shown["status"] == "withdrawn":
        return page.render("bulletins/bulletin_withdrawn.html", 410, bulletin=shown)
    base_url = page.request.app.state.settings.base_url
    described = structured(with_addresses(shown, f"{base_url}/bulletins"), page.say, base_url)
    values: dict[str, Any] = {"language": language_of(shown["texts"], page.say), "described": described, "size": size}
    return page.render("bulletins/bulletin.html", bulletin=with_addresses(shown, "/bulletins"), **values)


@router.api_route("/bulletins/{bulletin:uuid}/files/{file:uuid}", methods=["GET", "HEAD"])
async def show_file(request: Request, bulletin: UUID, file: UUID) -> Response:
    """Respond with a file of a published bulletin. Browsers may cache it, but have to revalidate each time that it is
    still public. Pages of other sites may embed it."""
    found = await rpc_of(request).call(notify.get_bulletin_file, str(bulletin), str(file))
    if not found["media_type"].startswith(SHOWN):
        require_saving(request)
    headers = {"Cache-Control": "public, no-cache", "Cross-Origin-Resource-Policy": "cross-origin"}
    return await show(request.app.state.files.store, found, request, headers)


async def _name_of(page: Page, item: str) -> Any:
    try:
        return (await page.items.get(item))["name"]
    except NotFound:
        return item
