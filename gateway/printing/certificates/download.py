"""Downloads and printouts of a result's document as a PDF. The PDF is rendered here from the data that `cases` has,
unless the file store has one with the issuer's electronic seal. `cases` stores its digest."""

from __future__ import annotations

import asyncio
import hashlib
import math
from dataclasses import dataclass
from typing import Any, Final

from starlette.responses import Response

from chassis.domain.responses.printed_results import PrintedResult, ResultDownload, ResultTitle, SealedDownload
from chassis.domain.responses.records import SealedFile
from chassis.domain.responses.results import ResultDetails
from chassis.formats.errors import FileRefused
from chassis.util.poll_intervals import scaled
from gateway.files import lost_files
from gateway.files.certificate_photo import report_damage
from gateway.files.download_names import attachment, build_file_name
from gateway.files.store import FileStore, in_thread, translate_store_errors
from gateway.files.upload_streaming import part_with
from gateway.http.head_requests import is_head, only_headers
from gateway.i18n import CATALOGUES, Catalogue
from gateway.printing import pdf_page_images, printer, templates
from gateway.printing.certificates import photos
from gateway.printing.certificates.template_context import template_data
from gateway.questions.answer_text import answer_in_words
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from onehall.contracts.actors import Actor
from onehall.contracts.errors import DAMAGED_PHOTO, UNSEALED, ActionNotAllowed

SEALED_LANGUAGE: Final = "zh-Hans"
"""The language of the document that bears the issuer's seal. Documents in other languages are translations of it."""
SEAL_WAIT_SECONDS: Final = 12.0
"""How long a printout waits for its seal. The process that asks for seals polls for work every five seconds."""
SEAL_POLL_SECONDS: Final = 2.0

_PDF: Final = "application/pdf"


@dataclass(frozen=True, slots=True)
class Printout:
    """The pages of a document as pictures, and its language."""

    sheets: list[bytes]
    language: str


class SealMissing(Exception):
    """A document cannot be printed with its seal: that has not come yet, or its file `is_unprintable` (OFD)."""

    def __init__(self, *, is_unprintable: bool) -> None:
        super().__init__()
        self.is_unprintable = is_unprintable


async def unprinted_in(result: ResultDetails) -> list[str]:
    """Return the characters of a result that no font has. Its document shows their numbers instead."""
    rare = result["rare_characters"]
    return await printer.find_unprinted(rare) if rare else []


async def _photo(rpc: Rpc, store: FileStore, printed: PrintedResult) -> str | None:
    """Return the photo on a certificate. Raise `ActionNotAllowed` with `DAMAGED_PHOTO` if it cannot be printed."""
    file = printed.get("photo")
    if not file:
        return None
    try:
        return await photos.as_svg(store, file)
    except FileRefused as error:
        await report_damage(rpc, file["id"], error)
        raise ActionNotAllowed("download_result", DAMAGED_PHOTO) from error


async def render_result(rpc: Rpc, store: FileStore, printed: PrintedResult, language: str, base_url: str) -> bytes:
    """Return the PDF that the seal service seals. Raise `ActionNotAllowed` if its photo is damaged."""
    data = template_data(printed, CATALOGUES[language], base_url, await _photo(rpc, store, printed))
    return await printer.render(data, templates.RESULT)


async def _describe_copy(
    rpc: Rpc, store: FileStore, printed: ResultDownload, language: str, base_url: str
) -> dict[str, Any]:
    """Return the template's data for a document that is handed out without a seal. If the city seals its results, the
    document says so, because its holder could take it for the final one."""
    translate = CATALOGUES[language]
    data = template_data(printed, translate, base_url, await _photo(rpc, store, printed))
    if printed.get("has_seal"):
        data["lines"].insert(0, translate("result.copy-without-seal"))
    return data


async def _sealed(store: FileStore, printed: ResultDownload) -> bytes | None:
    """Return the sealed PDF of a result, or None if there is none in this language."""
    sealed = printed.get("sealed")
    if not sealed or sealed["media_type"] != _PDF:
        return None
    with translate_store_errors():
        content = await in_thread(store.read, sealed["id"], part_with(sealed["sha256"]))
    if content is None:
        lost_files.report(sealed["id"], "missing")
    return content


async def _with_seal(rpc: Rpc, actor: Actor, number: str, printed: ResultDownload) -> ResultDownload:
    """Return `printed` with its sealed document, if that comes within `SEAL_WAIT_SECONDS`. `cases.download_result` has
    requested it already."""
    if not printed.get("has_seal") or printed.get("sealed"):
        return printed
    # a shorter interval for tests is no reason to give up earlier
    for _ in range(math.ceil(SEAL_WAIT_SECONDS / scaled(SEAL_POLL_SECONDS))):
        await asyncio.sleep(scaled(SEAL_POLL_SECONDS))
        try:
            found = await rpc.by(actor).call(cases.download_sealed_result, number, None)
        except ActionNotAllowed as error:
            if UNSEALED not in error.args:
                raise
        else:
            return printed | {"sealed": found["sealed"]}
    return printed


async def print_out(
    rpc: Rpc, store: FileStore, actor: Actor, number: str, language: str, base_url: str, *, needs_seal: bool = True
) -> Printout:
    """Return the pages of a result's document as pictures, which a kiosk prints. This is recorded as a download of the
    result, as with `download`, and raises the same errors.

    With a seal service, the sealed document is printed, whatever the `language` is. If it does not come in time, raise
    `SealMissing`. Without `needs_seal`, print a copy instead, which says that it has no seal.
    """
    printed = await rpc.by(actor).call(cases.download_result, number, SEALED_LANGUAGE, None)
    if needs_seal:
        printed = await _with_seal(rpc, actor, number, printed)
    sealed = await _sealed(store, printed)
    if sealed is not None:
        language, document, sheets = SEALED_LANGUAGE, sealed, await pdf_page_images.sheets(sealed)
    elif needs_seal and printed.get("has_seal"):
        file = printed.get("sealed")
        raise SealMissing(is_unprintable=file is not None and file["media_type"] != _PDF)
    else:
        data = await _describe_copy(rpc, store, printed, language, base_url)
        document, sheets = await printer.render_with_page_images(data, templates.RESULT)
    digest = hashlib.sha256(document).hexdigest()
    await rpc.by(actor).call(cases.note_result_download, number, language, digest, printed["result"])
    return Printout(sheets, language)


async def download(
    rpc: Rpc,
    store: FileStore,
    actor: Actor,
    number: str,
    language: str,
    base_url: str,
    *,
    purpose: str | None = None,
) -> Response:
    """Return the response with which a browser downloads the PDF of a result in this language. The download is
    recorded. Raise the errors of `cases.download_result`, and `ActionNotAllowed` if the photo is damaged."""
    if is_head():
        # a HEAD only checks the access: a download would count as handing over the result
        await rpc.by(actor).call(cases.get_result, number, purpose)
        return only_headers(media_type=_PDF, headers=printer.HEADERS)
    printed = await rpc.by(actor).call(cases.download_result, number, language, purpose)
    if actor.channel == "hall" and language == SEALED_LANGUAGE:
        # a clerk prints it for somebody who stands at the counter, and who will not download it again
        printed = await _with_seal(rpc, actor, number, printed)
    document = await _sealed(store, printed)
    if document is None:
        data = await _describe_copy(rpc, store, printed, language, base_url)
        document = await printer.render(data, templates.RESULT)
    return await _record_and_respond(rpc, actor, number, language, printed, document, _PDF)


async def download_sealed(
    rpc: Rpc, store: FileStore, actor: Actor, number: str, *, purpose: str | None = None
) -> Response:
    """Return the response with which somebody downloads the sealed document of a result, in the format in which the
    seal service has returned it. Raise the errors of `cases.download_sealed_result`."""
    if is_head():
        await rpc.by(actor).call(cases.get_result, number, purpose)
        return only_headers(headers=printer.HEADERS)
    found = await rpc.by(actor).call(cases.download_sealed_result, number, purpose)
    sealed = found["sealed"]
    document = await read_sealed(store, sealed)
    return await _record_and_respond(rpc, actor, number, SEALED_LANGUAGE, found, document, sealed["media_type"])


async def read_sealed(store: FileStore, sealed: SealedFile) -> bytes:
    with translate_store_errors():
        return await in_thread(store.require, sealed["id"], part_with(sealed["sha256"]))


async def _record_and_respond(
    rpc: Rpc,
    actor: Actor,
    number: str,
    language: str,
    result: ResultDownload | SealedDownload,
    document: bytes,
    media_type: str,
) -> Response:
    """Record a download, and return the response with the document. It is recorded only now, since making the document
    may fail."""
    digest = hashlib.sha256(document).hexdigest()
    await rpc.by(actor).call(cases.note_result_download, number, language, digest, result["result"])
    extension = media_type.rpartition("/")[2]
    # clients that do not read `filename*` get the number as the name
    saved = attachment(file_name(result, CATALOGUES[language], extension), f"{result['number']}-{language}.{extension}")
    headers = {"Content-Disposition": saved, "ETag": f'"{digest}"'}
    return Response(document, media_type=media_type, headers=printer.HEADERS | headers)


def file_name(result: ResultTitle, translate: Catalogue, extension: str) -> str:
    """Return the file name for a result's document. It says what the document is, and whom it is about. In the
    catalogue, the first field of a result names this person."""
    about = [translate.pick(result["item_name"])] if result["form"] == "decision" else []
    whom = [answer_in_words(field, translate) for field in result["fields"][:1]]
    return build_file_name(translate.pick(result["name"]), *about, *whom, extension=extension)


def unavailable_message_key(error: ActionNotAllowed) -> str:
    """Return the message key of the text that tells people why they cannot get the document of a result."""
    texts = {DAMAGED_PHOTO: "result.damaged-photo", UNSEALED: "result.unsealed"}
    return next((text for reason, text in texts.items() if reason in error.args), "result.no-more")
