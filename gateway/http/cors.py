"""CORS: lets the pages of other sites call the API and the OAuth provider from the browser (Fetch standard).

They identify themselves with an access token. Cookies stay out: without `Access-Control-Allow-Credentials`, browsers do
not expose the response to a page that has sent them.
"""

from __future__ import annotations

from typing import Final

from starlette.datastructures import Headers
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

ALLOWED_PREFIXES: Final = (
    "/api/",
    "/.well-known/",
    "/oauth/jwks",
    "/oauth/token",
    "/oauth/revoke",
    "/oauth/introspect",
    "/oauth/userinfo",
    "/oauth/par",
    "/oauth/device_authorization",
    "/oauth/register",
)
"""The path prefixes that pages of other sites may call. None of them reads cookies."""

_METHODS: Final = "GET, HEAD, POST, PUT, PATCH, DELETE"
_HEADERS: Final = "Authorization, Content-Type, DPoP"
_EXPOSED_HEADERS: Final = (
    *("Allow", "Content-Disposition", "ETag", "Link", "Location", "Retry-After", "WWW-Authenticate", "X-Request-ID"),
    *("Tus-Resumable", "Tus-Version", "Upload-Expires", "Upload-Length", "Upload-Metadata", "Upload-Offset"),
)
"""The response headers that a page may read, besides those that it always can. Older browsers do not know `*` here."""

_ANY_ORIGIN: Final = {"Access-Control-Allow-Origin": "*"}
_RESPONSE_HEADERS: Final = Headers(_ANY_ORIGIN | {"Access-Control-Expose-Headers": ", ".join(_EXPOSED_HEADERS)}).raw


class CorsMiddleware:
    """Middleware that responds to CORS preflight requests, and lets the page read the response, errors included."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or not scope["path"].startswith(ALLOWED_PREFIXES):
            await self._app(scope, receive, send)
            return
        if scope["method"] == "OPTIONS" and "access-control-request-method" in (
            request_headers := Headers(scope=scope)
        ):
            await _preflight_response(request_headers)(scope, receive, send)
            return

        async def send_with_cors_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                # also without an `Origin`, because a cache may give the same response to a page later
                message["headers"] = [*message["headers"], *_RESPONSE_HEADERS]
            await send(message)

        await self._app(scope, receive, send_with_cors_headers)


def _preflight_response(request_headers: Headers) -> Response:
    permitted = {
        "Access-Control-Allow-Methods": _METHODS,
        # `*` would not include `Authorization`
        "Access-Control-Allow-Headers": request_headers.get("access-control-request-headers") or _HEADERS,
        "Access-Control-Max-Age": "600",
    }
    return Response(status_code=204, headers=_ANY_ORIGIN | permitted)
