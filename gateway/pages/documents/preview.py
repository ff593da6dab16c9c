"""Previews documents as pictures: a photo without its metadata, and a PDF page by page. Whoever may download a file
may see it here."""

from __future__ import annotations

from typing import Final

from starlette.responses import Response

from chassis.domain.responses.documents import StoredAttachment
from chassis.formats.errors import FileRefused
from gateway.files import download
from gateway.files.certificate_photo import report_damage
from gateway.files.service import refusal
from gateway.http.lazy_routes import Router
from gateway.pages.documents import thumbnails
from gateway.printing import pdf_page_images
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import NotFound
from onehall.contracts.files import MEDIA_TYPES, PDF, PICTURES

router = Router(prefix="/documents")
pictures = Router(prefix="/documents")
"""Kiosks show these, too."""

WIDTH: Final = 1_400
"""The width of a PDF's page in pixels. The page stays sharp when it is enlarged."""
MAX_PAGES: Final = 100
"""The maximum number of pages of a file that are shown at once, or parts of long pages. To see more, people download
the file."""

_PICTURES: Final = tuple(MEDIA_TYPES[kind] for kind in PICTURES)
# several people may use one computer, so its browser must not cache documents. The gateway caches what it has rendered
_NO_STORE: Final = {"Cache-Control": "no-store"}


@router.get("/{file:code}/pages")
async def show_pages(page: ThisPage, file: str) -> Response:
    """Show all pages of a file as pictures, for people without scripts. The script on the page of a case takes the
    pictures from here, too."""
    found = await _shown(page, file)
    pages = [1]
    if found["media_type"] == MEDIA_TYPES[PDF]:
        try:
            pages = await pdf_page_images.page_numbers(page.state.files.store, found)
        except FileRefused as error:
            raise refusal(error) from error
    return page.render(
        "documents/preview_pages.html", file=found, pages=pages[:MAX_PAGES], has_more=len(pages) > MAX_PAGES
    )


@pictures.get("/{file:code}/pages/{sheet:id}")
async def show_one_page(page: ThisPage, file: str, sheet: int) -> Response:
    found = await _shown(page, file)
    if found["media_type"] in _PICTURES:
        if sheet != 1:
            raise NotFound("page", str(sheet))
        try:
            return await download.show_photo(page.state.files.store, found, _NO_STORE)
        except FileRefused as error:
            raise refusal(error) from error
    return await _rendered(page, found, sheet, WIDTH)


@router.get("/{file:code}/small")
async def show_thumbnail(page: ThisPage, file: str) -> Response:
    return await _rendered(page, await _shown(page, file))


async def _rendered(page: Page, found: StoredAttachment, sheet: int = 0, width: int = thumbnails.SIDE) -> Response:
    """Respond with a picture that is rendered from a file: the page `sheet` of a PDF, or a thumbnail if `sheet` is
    0."""
    store = page.state.files.store
    cache = page.state.previews

    async def draw() -> bytes | None:
        if sheet:
            return await pdf_page_images.page_image(store, found, sheet, width)
        return await thumbnails.thumbnail(store, found)

    try:
        picture = await cache.get((found["sha256"], sheet, width), draw)
    except FileRefused as error:
        if found["media_type"] in _PICTURES:
            await report_damage(page.rpc, found["id"], error)
        raise refusal(error) from error
    return Response(picture, headers=download.headers_of_picture(pdf_page_images.MEDIA_TYPE) | _NO_STORE)


async def _shown(page: Page, file: str) -> StoredAttachment:
    found = await page.call(cases.get_attachment, file)
    if found["media_type"] not in (*_PICTURES, MEDIA_TYPES[PDF]):
        raise NotFound("page", file)
    return found
