"""Downloads and printouts of a proof. Only the sealed document is stored; each other copy says that it has no seal."""

from __future__ import annotations

import asyncio
from typing import Any, Final

from starlette.responses import Response

from chassis.domain.responses.records import PrintedProof, Proof
from gateway.files.download_names import attachment, build_file_name
from gateway.files.store import FileStore
from gateway.http.head_requests import is_head, only_headers
from gateway.i18n import CATALOGUES
from gateway.printing import pdf_page_images, printer, templates
from gateway.printing.certificates.download import (
    SEAL_WAIT_SECONDS,
    SEALED_LANGUAGE,
    Printout,
    SealMissing,
    read_sealed,
)
from gateway.printing.proofs.template_context import template_data
from gateway.rpc.calls import Calls
from gateway.rpc.methods import cases

SEAL_POLL_SECONDS: Final = 0.5
_PDF: Final = "application/pdf"


async def wait_for_seal(calls: Calls, proof: Proof) -> Proof:
    """Return the proof as soon as it is sealed, or as it is after `SEAL_WAIT_SECONDS`."""
    for _ in range(round(SEAL_WAIT_SECONDS / SEAL_POLL_SECONDS)):
        if proof["seal"] != "awaited" or proof["status"] != "valid":
            break
        await asyncio.sleep(SEAL_POLL_SECONDS)
        proof = await calls.call(cases.get_proof, proof["id"])
    return proof


async def render_for_seal(proof: PrintedProof, base_url: str) -> bytes:
    return await printer.render(template_data(proof, CATALOGUES[SEALED_LANGUAGE], base_url), templates.RESULT)


async def download(calls: Calls, store: FileStore, proof_id: str, language: str, base_url: str) -> Response:
    if is_head():
        await calls.call(cases.get_proof, proof_id)
        return only_headers(headers=printer.HEADERS)
    found = await calls.call(cases.download_proof, proof_id)
    proof = found["printed"]
    if found["sealed"] and language == SEALED_LANGUAGE:
        media_type = found["sealed"]["media_type"]
        document = await read_sealed(store, found["sealed"])
    else:
        media_type = _PDF
        document = await printer.render(_describe_copy(proof, language, base_url), templates.RESULT)
    extension = media_type.rpartition("/")[2]
    name = build_file_name(CATALOGUES[language].pick(proof["name"]), proof["record"]["holder"], extension=extension)
    headers = {"Content-Disposition": attachment(name, f"{proof['number']}-{language}.{extension}")}
    return Response(document, media_type=media_type, headers=printer.HEADERS | headers)


async def print_out(
    calls: Calls, store: FileStore, proof_id: str, language: str, base_url: str, *, needs_seal: bool
) -> Printout:
    """Return the pages as pictures for a kiosk. With `needs_seal`, raise `SealMissing` instead of printing a copy,
    unless the proof gets no seal at all."""
    if needs_seal:
        await wait_for_seal(calls, await calls.call(cases.get_proof, proof_id))
    found = await calls.call(cases.download_proof, proof_id)
    sealed = found["sealed"]
    if sealed and sealed["media_type"] == _PDF:
        return Printout(await pdf_page_images.sheets(await read_sealed(store, sealed)), SEALED_LANGUAGE)
    if needs_seal and found["printed"]["seal"] != "none":
        raise SealMissing(is_unprintable=sealed is not None)
    data = _describe_copy(found["printed"], language, base_url)
    return Printout(await printer.render_page_images(data, templates.RESULT), language)


def _describe_copy(proof: PrintedProof, language: str, base_url: str) -> dict[str, Any]:
    translate = CATALOGUES[language]
    data = template_data(proof, translate, base_url)
    data["lines"].insert(0, translate("result.copy-without-seal"))
    return data
