"""Serves files, as downloads or inline on a page. A video player can also send range requests (RFC 9110, section
14)."""

from __future__ import annotations

from typing import Any, Final

from starlette.requests import Request
from starlette.responses import Response, StreamingResponse
from werkzeug.datastructures import Range
from werkzeug.http import parse_range_header

from contracts.files import EXTENSIONS, MEDIA_TYPES
from gateway.files.download_names import attachment
from gateway.files.store import FileStore, in_thread, store_answers

_ENDINGS = {MEDIA_TYPES[kind]: tuple(f".{ending}" for ending in endings) for kind, endings in EXTENSIONS.items()}
SHOWN: Final = ("image/", "video/")
"""The prefixes of the media types that a browser may show on the page. It saves files of other types."""


async def show(store: FileStore, file: dict[str, Any], request: Request, headers: dict[str, str]) -> Response:
    """Respond with a file that the browser shows, or with 304 if the browser already has it. `headers` are added to the
    response."""
    length = file["length"]
    said = headers_of(file) | {"Accept-Ranges": "bytes"} | headers
    if file["media_type"].startswith(SHOWN):
        said["Content-Disposition"] = said["Content-Disposition"].replace("attachment", "inline", 1)
    # a copy that a browser has from before it was told to store none is replaced, and not confirmed
    if is_known(request, said["ETag"]) and said.get("Cache-Control") != "no-store":
        del said["Content-Length"]
        return Response(status_code=304, headers=said)
    asked = _range(request, said["ETag"])
    if request.method == "HEAD":
        return Response(headers=said)
    if asked is None:
        return await stream(store, file, 0, length, 200, said)
    wanted = asked.range_for_length(length)
    if wanted is None:
        return Response(status_code=416, headers={"Content-Range": f"bytes */{length}"})
    start, stop = wanted
    said |= {"Content-Range": f"bytes {start}-{stop - 1}/{length}", "Content-Length": str(stop - start)}
    return await stream(store, file, start, stop, 206, said)


async def stream(
    store: FileStore, file: dict[str, Any], start: int, stop: int, status: int, headers: dict[str, str]
) -> Response:
    chunks = store.chunks(file["id"], [(name, length) for name, length in file["parts"]], start, stop)
    # read the first piece before the headers are sent: if the store is down, the response is an error and not a broken
    # download
    with store_answers():
        first = await in_thread(next, chunks, b"")

    async def body() -> Any:
        piece = first
        while piece:
            yield piece
            piece = await in_thread(next, chunks, b"")

    return StreamingResponse(body(), status, headers)


def is_known(request: Request, tag: str) -> bool:
    """Return whether the browser already has this version of a file. `tag` names the version, and the header
    `If-None-Match` has the tags that the browser knows."""
    known = request.headers.get("if-none-match", "").split(",")
    return tag in [each.strip().removeprefix("W/") for each in known]


def _range(request: Request, tag: str) -> Range | None:
    """Return the range of bytes that the request asks for, or `None` for the whole file. The request's range is ignored
    if it is invalid, if it is for another version of the file, or if there are several ranges, which no player
    needs."""
    asked = parse_range_header(request.headers.get("range"))
    if asked is None or asked.units != "bytes" or len(asked.ranges) != 1:
        return None
    return asked if request.headers.get("if-range", tag) == tag else None


def _name_of(file: dict[str, Any]) -> str:
    """Return the name under which a browser saves the file. If the name has no extension that fits the file's type, add
    one: otherwise no system knows which program opens the file."""
    name, endings = str(file["name"]) or "file", _ENDINGS.get(file["media_type"], ())
    return name if not endings or name.lower().endswith(endings) else f"{name}{endings[0]}"


def headers_of(file: dict[str, Any]) -> dict[str, str]:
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
