"""Serves files, as downloads or inline on a page. A video player can also send range requests (RFC 9110, section
14)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from starlette.requests import Request
from starlette.responses import Response, StreamingResponse
from werkzeug.datastructures import Range
from werkzeug.http import parse_range_header

from chassis.formats.images.metadata_filter import filter_metadata
from gateway.files.download_names import attachment
from gateway.files.encryption import ObjectDamaged
from gateway.files.store import FileStore, in_thread, report_loss, translate_store_errors
from onehall.contracts.files import EXTENSIONS, MEDIA_TYPES

_EXTENSIONS_BY_TYPE = {
    MEDIA_TYPES[kind]: tuple(f".{extension}" for extension in extensions) for kind, extensions in EXTENSIONS.items()
}
INLINE_TYPES: Final = ("image/", "video/")
"""The prefixes of the media types that a browser may show on the page. It saves files of other types."""


async def show(store: FileStore, file: Mapping[str, Any], request: Request, headers: dict[str, str]) -> Response:
    """Respond with a file that the browser shows, or with 304 if the browser already has it. `headers` are added to the
    response."""
    length = file["length"]
    response_headers = headers_of(file) | {"Accept-Ranges": "bytes"} | headers
    if file["media_type"].startswith(INLINE_TYPES):
        response_headers["Content-Disposition"] = response_headers["Content-Disposition"].replace(
            "attachment", "inline", 1
        )
    # a cached copy of a file that must not be stored is replaced, and not confirmed
    if is_not_modified(request, response_headers["ETag"]) and response_headers.get("Cache-Control") != "no-store":
        del response_headers["Content-Length"]
        return Response(status_code=304, headers=response_headers)
    requested = _range(request, response_headers["ETag"])
    if request.method == "HEAD":
        return Response(headers=response_headers)
    if requested is None:
        return await stream(store, file, 0, length, 200, response_headers)
    byte_range = requested.range_for_length(length)
    if byte_range is None:
        return Response(status_code=416, headers={"Content-Range": f"bytes */{length}"})
    start, stop = byte_range
    response_headers |= {"Content-Range": f"bytes {start}-{stop - 1}/{length}", "Content-Length": str(stop - start)}
    return await stream(store, file, start, stop, 206, response_headers)


async def stream(
    store: FileStore, file: Mapping[str, Any], start: int, stop: int, status: int, headers: dict[str, str]
) -> Response:
    chunks = store.chunks(file["id"], [(name, length) for name, length in file["parts"]], start, stop)
    return await _respond(chunks, status, headers)


async def show_photo(store: FileStore, file: Mapping[str, Any], headers: dict[str, str]) -> Response:
    """Respond with an uploaded JPEG or PNG without its metadata, such as the GPS position. Raise `FileRefused`."""
    chunks = store.chunks(file["id"], [(name, length) for name, length in file["parts"]])
    return await _respond(filter_metadata(chunks), 200, headers_of_picture(file["media_type"]) | headers)


async def _respond(chunks: Iterator[bytes], status: int, headers: dict[str, str]) -> Response:
    # read the first piece before the headers are sent: if the store is down, the response is an error and not a broken
    # download
    with translate_store_errors():
        first = await in_thread(next, chunks, b"")

    async def body() -> Any:
        piece = first
        while piece:
            yield piece
            try:
                piece = await in_thread(next, chunks, b"")
            except ObjectDamaged as error:
                # the headers are sent, so the download can only break off
                report_loss(error)
                raise

    return StreamingResponse(body(), status, headers)


def is_not_modified(request: Request, tag: str) -> bool:
    """Return whether the browser already has this version of a file. `tag` names the version, and the header
    `If-None-Match` has the tags that the browser knows."""
    cached = request.headers.get("if-none-match", "").split(",")
    return tag in [each.strip().removeprefix("W/") for each in cached]


def _range(request: Request, tag: str) -> Range | None:
    """Return the range of bytes that the request asks for, or `None` for the whole file. The request's range is ignored
    if it is invalid, if it is for another version of the file, or if there are several ranges, which no player
    needs."""
    requested = parse_range_header(request.headers.get("range"))
    if requested is None or requested.units != "bytes" or len(requested.ranges) != 1:
        return None
    return requested if request.headers.get("if-range", tag) == tag else None


def _name_of(file: Mapping[str, Any]) -> str:
    """Return the name under which a browser saves the file. If the name has no extension that fits the file's type, add
    one: otherwise no system knows which program opens the file."""
    name, extensions = str(file["name"]) or "file", _EXTENSIONS_BY_TYPE.get(file["media_type"], ())
    return name if not extensions or name.lower().endswith(extensions) else f"{name}{extensions[0]}"


def headers_of(file: Mapping[str, Any]) -> dict[str, str]:
    return headers_of_picture(file["media_type"]) | {
        "Content-Disposition": attachment(_name_of(file)),
        "Content-Length": str(file["length"]),
        "ETag": f'"{file["sha256"]}"',
    }


def headers_of_picture(media_type: str) -> dict[str, str]:
    """Return headers for a picture that a stranger has uploaded. Because of them, the file never runs as a page of
    ours."""
    return {
        "Content-Type": media_type,
        "Content-Security-Policy": "default-src 'none'; sandbox",
        "X-Content-Type-Options": "nosniff",
        "Cross-Origin-Resource-Policy": "same-origin",
    }
