"""Resumable uploads: the tus protocol 1.0.0, with its core and the extensions creation, checksum, termination and
expiration.

Each request is a new object in the store, so a broken connection loses nothing that has arrived. Quoted clauses are
from the protocol's own text (tus.io, 1.0.0).

tus has clients for every platform, and the IETF's successor is not an RFC yet. We implement it ourselves, because
tuspyserver and fastapi-tusd keep their state beside the bytes, and cannot leave rights and limits to another
service.
"""

from __future__ import annotations

import base64
import re
from datetime import datetime
from email.utils import format_datetime
from typing import Annotated, Any

from fastapi import Depends, HTTPException, Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from chassis.domain.responses.documents import StoredAttachment
from chassis.formats.errors import FileRefused
from gateway.api.authentication import CasesActor, FileService, Services
from gateway.api.router_factory import make_router
from gateway.api.schemas import FILE, Id
from gateway.files.service import max_upload_bytes
from gateway.files.store import in_thread
from gateway.files.upload_names import name_of
from gateway.files.upload_streaming import CHECKSUMS, part_name, receive, require_length
from gateway.rpc.methods import cases
from gateway.web.problems import TOO_LARGE, catalogue_for, respond
from onehall.contracts.encodings import decode_name
from onehall.contracts.errors import InvalidInput, UploadMoved
from onehall.contracts.files import MAX_BYTES, MAX_SENT, PICTURES, most_sent

VERSION = "1.0.0"
EXTENSIONS = "creation,checksum,termination,expiration"
BYTES = "application/offset+octet-stream"
PLAIN_BYTES = "application/octet-stream"
"""The second content type that is accepted for uploaded bytes. The protocol has a type of its own (`BYTES`), but
generated clients do not know it."""
CHECKSUM_MISMATCH = 460

_TUS_PATH = re.compile(r"(/api/v1|/app|/kiosk|/hall/visit)?/uploads(/|\Z)")

router = make_router("documents", "/uploads")


def _tus_headers(**more: tuple[str, bool]) -> dict[str, Any]:
    """Return the request headers of the tus protocol for the OpenAPI document. `more` has what each header contains,
    and whether it is required."""
    headers = {"Tus-Resumable": (f"`{VERSION}`", True)} | {
        name.replace("_", "-"): detail for name, detail in more.items()
    }
    text = {"type": "string"}
    return {
        "parameters": [
            {"name": name, "in": "header", "required": is_needed, "schema": text, "description": detail}
            for name, (detail, is_needed) in headers.items()
        ]
    }


async def require_version(request: Request) -> None:
    """Respond with 412 if the client uses a version of the protocol that is not supported ("the Server MUST respond
    with" it)."""
    if request.headers.get("tus-resumable") != VERSION:
        raise HTTPException(412, headers={"Tus-Version": VERSION})


Tus = Annotated[None, Depends(require_version)]


class TusVersionMiddleware:
    """Middleware that adds the header `Tus-Resumable` to responses. It "MUST be included in every request and response
    except for OPTIONS requests"."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async def send_with_version(message: Message) -> None:
            if message["type"] == "http.response.start":
                message["headers"] = [*message["headers"], (b"tus-resumable", VERSION.encode())]
            await send(message)

        is_tus = scope["type"] == "http" and scope["method"] != "OPTIONS" and _TUS_PATH.match(scope["path"])
        await self._app(scope, receive, send_with_version if is_tus else send)


@router.options("", include_in_schema=False)
async def describe() -> Response:
    """Report which versions and extensions of the protocol the server supports, and how large a file may be. This needs
    no token, since clients ask before they have one."""
    headers = {
        "Tus-Version": VERSION,
        "Tus-Extension": EXTENSIONS,
        "Tus-Max-Size": str(MAX_SENT),
        "Tus-Checksum-Algorithm": ",".join(CHECKSUMS),
    }
    return Response(status_code=204, headers=headers)


@router.post(
    "",
    status_code=201,
    response_class=Response,
    openapi_extra=_tus_headers(
        Upload_Length=(f"bytes, {MAX_SENT} at most. Only pictures may be so large, since they are made smaller", True),
        Upload_Metadata=("pairs of a key and its value in base64, separated by commas", True),
    ),
)
async def create_upload(services: Services, actor: CasesActor, request: Request, _: Tus) -> Response:
    """Begin an upload. `Upload-Metadata` has `filename`, `document` (its code at the service item), and one of `draft`,
    `case` and `joint`."""
    raw_metadata = request.headers.get("upload-metadata", "")
    meta = metadata(raw_metadata)
    target = {"number": meta.get("case", "")}
    target = next(({key: meta[key]} for key in ("draft", "joint") if key in meta), target)
    length = require_length(request.headers.get("upload-length"))
    name = name_of(meta.get("filename"), meta.get("document", ""))
    if length > most_sent(PICTURES, name.rpartition(".")[2].lower(), MAX_BYTES):
        # "If the length of the upload exceeds the maximum, the Server MUST respond with 413"
        raise HTTPException(413)
    arguments = (target, meta.get("document"), name, length, raw_metadata)
    file = await services.by(actor).call(cases.begin_attachment, *arguments)
    if length > max_upload_bytes(file):
        await services.by(actor).call(cases.delete_attachment, file["id"])
        translate = catalogue_for(request)
        return respond(TOO_LARGE, translate, detail=translate("rule.file.size", value=max_upload_bytes(file) // 2**20))
    return Response(status_code=201, headers={"Location": f"/api/v1/uploads/{file['id']}", **_expires(file)})


@router.head("/{upload:code}", response_class=Response, openapi_extra=_tus_headers())
async def get_offset(services: Services, actor: CasesActor, upload: Id, _: Tus) -> Response:
    file = await services.by(actor).call(cases.get_upload, upload, with_metadata=True)
    headers = {"Upload-Offset": str(file["received"]), "Upload-Length": str(file["length"])}
    if file["metadata"]:
        # the response has the metadata "and its value as specified by the Client during the creation"
        headers["Upload-Metadata"] = file["metadata"]
    return Response(status_code=200, headers=headers | _expires(file))


@router.patch(
    "/{upload:code}",
    status_code=204,
    response_class=Response,
    openapi_extra=_tus_headers(
        Upload_Offset=("how many bytes have arrived before", True),
        Upload_Checksum=(f"one of {', '.join(CHECKSUMS)}, a space, and the digest of this part in base64", False),
    )
    | {"requestBody": {"required": True, "content": {BYTES: FILE, PLAIN_BYTES: FILE}}},
)
async def add_bytes(
    services: Services, actor: CasesActor, files: FileService, request: Request, upload: Id, _: Tus
) -> Response:
    """Send the bytes from `Upload-Offset` on, as `application/offset+octet-stream`. `Upload-Checksum` is optional."""
    return await take_bytes(services, actor, files, request, upload)


async def take_bytes(
    services: Services, actor: CasesActor, files: FileService, request: Request, upload: str
) -> Response:
    """Save and check the bytes of this request."""
    if request.headers.get("content-type") not in (BYTES, PLAIN_BYTES):
        raise HTTPException(415, headers={"Accept": BYTES})
    offset = require_length(request.headers.get("upload-offset"))
    digest, expected = _checksum(request.headers.get("upload-checksum"))
    file = await services.by(actor).call(cases.get_upload, upload)
    if file["status"] != "uploading" or file["received"] != offset:
        raise UploadMoved(file["received"])
    part = part_name(offset)
    try:
        received = await receive(request.stream(), files.store, file["id"], part, file["length"] - offset, digest)
    except FileRefused as error:
        raise InvalidInput([{"pointer": "/file", "rule": "file.announced", "value": file["length"]}]) from error
    if digest is not None and digest.digest() != expected:
        # "the Server MUST discard the data"
        await in_thread(files.store.remove_part, file["id"], part)
        raise HTTPException(CHECKSUM_MISMATCH)
    try:
        saved = await services.by(actor).call(cases.receive_part, file["id"], offset, part, received)
    except UploadMoved, InvalidInput:
        # another request has already saved these bytes, or they are refused
        await in_thread(files.store.remove_part, file["id"], part)
        raise
    if saved["status"] == "received":
        files.checker.check_soon(saved)
    return Response(status_code=204, headers={"Upload-Offset": str(saved["received"]), **_expires(saved)})


@router.delete("/{upload:code}", status_code=204, response_class=Response, openapi_extra=_tus_headers())
async def end_upload(services: Services, actor: CasesActor, upload: Id, _: Tus) -> Response:
    await services.by(actor).call(cases.delete_attachment, upload)
    return Response(status_code=204)


@router.post("/{upload:code}", include_in_schema=False)
async def override_method(
    services: Services, actor: CasesActor, files: FileService, request: Request, upload: Id, _: Tus
) -> Response:
    """Take a post with the header `X-HTTP-Method-Override` as a request with the method that the header names, as the
    protocol requires."""
    match request.headers.get("x-http-method-override", "").upper():
        case "PATCH":
            return await add_bytes(services, actor, files, request, upload, None)
        case "DELETE":
            return await end_upload(services, actor, upload, None)
    raise HTTPException(405)


def metadata(header: str) -> dict[str, str]:
    """Read the header `Upload-Metadata`: pairs of a key and its value in base64, separated by commas. A key may have no
    value."""
    pairs: dict[str, str] = {}
    for pair in header.split(",") if header else ():
        key, _, encoded = pair.strip().partition(" ")
        try:
            value = decode_name(base64.b64decode(encoded, validate=True))
        except ValueError:
            raise HTTPException(400) from None
        if not key or key in pairs:
            raise HTTPException(400)
        pairs[key] = value
    return pairs


def _checksum(header: str | None) -> tuple[Any, bytes]:
    """Read the header `Upload-Checksum`. Return a hash object for the algorithm that it names, and the expected digest.
    Without the header, the hash object is `None`."""
    if header is None:
        return None, b""
    algorithm, _, encoded = header.partition(" ")
    try:
        return CHECKSUMS[algorithm](), base64.b64decode(encoded, validate=True)
    except KeyError, ValueError:
        raise HTTPException(400) from None


def _expires(file: StoredAttachment) -> dict[str, str]:
    """Return the header that says when an unfinished upload expires. Return no header if all bytes have arrived, since
    the upload then does not expire."""
    if file["expires_at"] is None:
        return {}
    return {"Upload-Expires": format_datetime(datetime.fromisoformat(file["expires_at"]), usegmt=True)}
