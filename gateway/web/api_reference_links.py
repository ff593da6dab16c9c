"""Leads to the API reference from the paths at which programmers expect it, and from paths that the API lacks."""

from __future__ import annotations

from typing import Final

from fastapi import Request
from starlette.responses import PlainTextResponse, Response

from gateway.web.problems import catalogue_for
from gateway.web.state import get_state

_REFERENCE: Final = "/developers/api"
_OPENAPI: Final = "/api/openapi.json"
_API_ROOTS: Final = ("/api", "/api/v1")
_REDIRECTS: Final = {
    "/docs": _REFERENCE,
    "/redoc": _REFERENCE,
    "/api/docs": _REFERENCE,
    "/openapi.json": _OPENAPI,
    "/api/v1/openapi.json": _OPENAPI,
}


def find_redirect(request: Request) -> Response | None:
    path = request.url.path.rstrip("/")
    target = _REDIRECTS.get(path)
    # a client that has forgotten the operation's path must get an error, and not a page with status 200
    if path in _API_ROOTS and "text/html" in request.headers.get("accept", ""):
        target = _REFERENCE
    if target is None or request.method not in ("GET", "HEAD"):
        return None
    # curl follows no redirect by default, and prints only the body
    return PlainTextResponse(f"{get_state(request).settings.base_url}{target}\n", 302, {"Location": target})


def describe_unknown_path(request: Request) -> str:
    base_url = get_state(request).settings.base_url
    return catalogue_for(request)("api.unknown-path", reference=base_url + _REFERENCE, openapi=base_url + _OPENAPI)
