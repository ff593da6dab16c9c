"""Downloads and printouts of a notice. Only the sealed document is stored; each other copy says that it has no seal."""

from __future__ import annotations

from typing import Final

from starlette.responses import Response

from chassis.domain.responses.notices import Notice, format_notice_number
from gateway.files.download_names import attachment, build_file_name
from gateway.files.store import FileStore
from gateway.i18n import CATALOGUES, Catalogue
from gateway.printing import notices, pdf_page_images, printer, templates
from gateway.printing.certificates.download import SEALED_LANGUAGE, Printout, SealMissing, read_sealed
from onehall.contracts.errors import UNSEALED, ActionNotAllowed, NotFound

_PDF: Final = "application/pdf"


async def download(store: FileStore, notice: Notice, translate: Catalogue, base_url: str) -> Response:
    """Respond with a PDF: the sealed one if it is in this language, or else a copy."""
    sealed = notice["sealed"]
    if sealed and sealed["media_type"] == _PDF and translate.language == SEALED_LANGUAGE:
        return await download_sealed(store, notice)
    document = await printer.render(notices.describe_copy(notice, translate, base_url), templates.RESULT)
    return _respond(notice, translate, document, _PDF)


async def download_sealed(store: FileStore, notice: Notice) -> Response:
    """Respond with the file that the seal service has returned, in whatever format."""
    sealed = notice["sealed"]
    if sealed is None and notice["seal"] == "awaited":
        raise ActionNotAllowed("download_notice", UNSEALED)
    if sealed is None:
        raise NotFound("sealed", notice["case"])
    return _respond(notice, CATALOGUES[SEALED_LANGUAGE], await read_sealed(store, sealed), sealed["media_type"])


async def print_out(
    store: FileStore, notice: Notice, translate: Catalogue, base_url: str, *, needs_seal: bool
) -> Printout:
    """Return the pages as pictures for a kiosk. With `needs_seal`, raise `SealMissing` instead of printing a copy,
    unless the notice gets no seal at all."""
    sealed = notice["sealed"]
    if sealed and sealed["media_type"] == _PDF:
        return Printout(await pdf_page_images.sheets(await read_sealed(store, sealed)), SEALED_LANGUAGE)
    if needs_seal and notice["seal"] != "none":
        raise SealMissing(is_unprintable=sealed is not None)
    data = notices.describe_copy(notice, translate, base_url)
    return Printout(await printer.render_page_images(data, templates.RESULT), translate.language)


def _respond(notice: Notice, translate: Catalogue, document: bytes, media_type: str) -> Response:
    extension = media_type.rpartition("/")[2]
    title = notices.name_notice(notice, translate)
    name = build_file_name(title, translate.pick(notice["item_name"]), extension=extension)
    headers = {"Content-Disposition": attachment(name, f"{format_notice_number(notice)}.{extension}")}
    return Response(document, media_type=media_type, headers=printer.HEADERS | headers)
