"""Security middleware: CSRF protection, security headers on every response, and size limits for request headers and
bodies.

Requests are checked by their origin. CSRF tokens would need a session before the sign-in, and open tabs would break
when their tokens expire.
"""

from __future__ import annotations

import asyncio
import re
from contextlib import suppress

from fastapi import HTTPException, Request
from starlette.datastructures import Headers
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.http.content_security_policy import EDITOR_POLICY, content_security_policy
from gateway.web.error_handlers import error_response
from gateway.web.problems import COMPRESSED, CROSS_SITE, HEADERS_TOO_LARGE, TOO_LARGE
from onehall.contracts.files import MAX_SENT

MAX_BODY = 1_000_000
MAX_UPLOAD = 5 * MAX_SENT + MAX_BODY
"""The largest request with files, in bytes. Without scripts, a form sends all files of its page in one request."""
UPLOADS = re.compile(
    r"(/api/v1|/app|/kiosk|/hall/visit)?(/uploads/[^/]+|/(drafts|cases|joint|joint-cases)/[^/]+(/correct)?/documents(/[^/]+)?)"
    r"|/department/bulletins/[^/]+/files"
    r"|/department/items/[^/]+/(forms|file)"
    r"|/bring/papers/[^/]+"
    r"|/api/v1/pictures"
    r"|/api/v1/cases/[^/]+/(answer/photos|result/file|steps/[^/]+/files)"
    r"|/operator/city/workbook(/import)?"
)
"""Matches the paths to which files are uploaded. Their handlers read the file while it arrives, and limit its size
themselves."""
WITH_PICTURES = re.compile(
    r"/rate(/places/[^/]+)?|/cases/[^/]+/(encounters/[^/]+/)?rating|/messages/[^/]+|/operator/city"
    r"|/department/blank-forms|/department/offers/new/[^/]+|/department/place-import|/operator/imports"
    r"|(/app|/hall)?/cases/[^/]+/(actions|notes)"
    r"|(/app|/kiosk|/hall|/hall/visit)?("
    r"/cases/[^/]+/(answer|correct|declarations|steps/[^/]+)|/drafts/[^/]+(/check|/form|/submit(-to-officer)?)?"
    r"|/items/[^/]+/apply"
    r"|/(cases|drafts)/[^/]+(/check|/correct)?/((documents|earlier)/[^/]+|(re)?move-document)"
    r"|/drafts/[^/]+/rows/[^/]+"
    r")"
)
"""Matches the pages whose form may contain files. Without scripts, each of its buttons sends them along. The limit
for larger requests only applies there if the form really contains files."""
MAX_HEADERS = 32_768
MAX_ACCEPT = 1_000
DRAIN_SECONDS = 10.0
CODINGS = ("gzip", "x-gzip", "deflate", "br", "zstd", "compress", "x-compress")
"""The values of `Content-Encoding` for a compressed body. Some clients write `UTF-8` there, which changes nothing."""
SAFE_METHODS = ("GET", "HEAD", "OPTIONS")
WITHOUT_COOKIES = (
    "/api/",
    "/oauth/token",
    "/oauth/revoke",
    "/oauth/introspect",
    "/oauth/userinfo",
    "/oauth/par",
    "/oauth/device_authorization",
    "/oauth/register",
    "/unsubscribe/",
)
"""The path prefixes of routes that ignore cookies and check what the request itself contains, such as a token. So
another site's page cannot misuse a visitor's session there."""

SIGN_IN_PREFIXES = (
    "/oauth/",
    "/login",
    "/register",
    "/recover",
    "/account/assurance",
    # whoever comes with an external login for the first time may add a phone, or connect their account
    "/account/security/address",
    "/account/security/upstream",
    "/signed-out",
    # what the footer of these pages links to
    "/help",
    "/privacy",
    "/accessibility",
)
"""The path prefixes that people pass while they sign in to another site. That site may have opened them in a popup
window, which must be able to report back to it. `Cross-Origin-Opener-Policy` would separate the two."""

CSRF_EXEMPT = (*WITHOUT_COOKIES, "/oauth/authorize", "/oauth/logout")
"""The path prefixes that are exempt from the CSRF check. The last two do read cookies, so their handlers check that a
decision was made on our own page."""

HEADERS = {
    "Content-Security-Policy": content_security_policy(),
    "X-Content-Type-Options": "nosniff",
    # with `no-referrer`, browsers would send `Origin: null` with our own forms
    "Referrer-Policy": "same-origin",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Permissions-Policy": "camera=(), microphone=(), geolocation=()",
    # most responses are personal; a public response sets this header itself
    "Cache-Control": "no-store",
}
WITH_POSITION = {"Permissions-Policy": "camera=(), microphone=(), geolocation=(self)"}
"""The header for pages that ask the browser for the visitor's position. All other pages forbid this."""
WITH_CAMERA = {"Permissions-Policy": "camera=(self), microphone=(), geolocation=()"}
"""The header for pages that may use the camera: the app's reader of QR codes, and those on which a counter takes a
photo."""
# without `includeSubDomains`: below the city's main name there may be sites that have no HTTPS
HTTPS_HEADERS = {"Strict-Transport-Security": "max-age=31536000"}


class SecurityHeadersMiddleware:
    """Middleware that adds the security headers to each response. Headers that the response sets itself are kept."""

    def __init__(self, app: ASGIApp, is_https: bool) -> None:
        self._app = app
        headers = HEADERS | (HTTPS_HEADERS if is_https else {})
        self._headers = [(name.lower().encode(), value.encode()) for name, value in headers.items()]
        self._editor_headers = [*(dict(self._headers) | {b"content-security-policy": EDITOR_POLICY.encode()}).items()]
        self._sign_in_headers = [header for header in self._headers if header[0] != b"cross-origin-opener-policy"]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        headers = self._sign_in_headers if scope["path"].startswith(SIGN_IN_PREFIXES) else self._headers
        headers = self._editor_headers if scope["path"].startswith("/department/items/") else headers

        async def send_with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                own = {name for name, _ in message["headers"]}
                message["headers"] = [*message["headers"], *(each for each in headers if each[0] not in own)]
            await send(message)

        await self._app(scope, receive, send_with_headers)


class HeaderLimitMiddleware:
    """Middleware that refuses a request whose headers are over 32 KB, before anything else reads them."""

    def __init__(self, app: ASGIApp, limit: int = MAX_HEADERS) -> None:
        self._app = app
        self._limit = limit

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and sum(len(name) + len(value) for name, value in scope["headers"]) > self._limit:
            response = error_response(
                Request(_with_accept_headers_only(scope)), HEADERS_TOO_LARGE, {"Connection": "close"}
            )
            await response(scope, receive, _draining_send(receive, send))
            return
        await self._app(scope, receive, send)


def _draining_send(receive: Receive, send: Send) -> Send:
    """Return a `send` function that drains the rest of the request for a moment after the response, before the
    connection is closed.

    Browsers and many other clients read a response only when they have sent everything. Without this, they would see a
    broken connection and no response.
    """

    async def send_then_read(message: Message) -> None:
        if message["type"] == "http.response.body" and not message.get("more_body"):
            await send({**message, "more_body": True})
            with suppress(TimeoutError):
                async with asyncio.timeout(DRAIN_SECONDS):
                    while (await receive()).get("more_body"):
                        pass
            message = {"type": "http.response.body"}
        await send(message)

    return send_then_read


def _with_accept_headers_only(scope: Scope) -> Scope:
    """Return the request without most of its headers. Only those for the type and the language of the response are
    left, because the response to a request with too many headers needs no others."""
    accept_headers = [
        (name, value[:MAX_ACCEPT]) for name, value in scope["headers"] if name in (b"accept", b"accept-language")
    ]
    return {**scope, "headers": accept_headers[:2]}


class BodyLimitMiddleware:
    """Middleware that refuses a request whose body is too large: over 1 MB, or over the size of five files where files
    may be sent. It checks the length in the headers, and also counts the bytes that arrive."""

    def __init__(self, app: ASGIApp, limit: int = MAX_BODY) -> None:
        self._app = app
        self._limit = limit

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        headers = Headers(scope=scope)
        limit = MAX_UPLOAD if _may_contain_files(scope["path"], headers) else self._limit
        announced = headers.get("content-length", "0")
        if announced.isdigit() and int(announced) > limit:
            response = error_response(Request(scope), TOO_LARGE, {"Connection": "close"})
            await response(scope, receive, _draining_send(receive, send))
            return
        received = 0

        async def receive_limited() -> Message:
            nonlocal received
            message = await receive()
            received += len(message.get("body", b""))
            if received > limit:
                raise HTTPException(413)
            return message

        await self._app(scope, receive_limited, send)


class RejectCompressedBodyMiddleware:
    """Middleware that refuses a compressed body and says so. A small one could unpack to one of any size (a
    decompression bomb)."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            named = Headers(scope=scope).get("content-encoding", "").lower()
            if any(coding.strip() in CODINGS for coding in named.split(",")):
                # RFC 9110, section 15.5.16: the response names the codings that would have been accepted
                response = error_response(
                    Request(scope), COMPRESSED, {"Accept-Encoding": "identity", "Connection": "close"}
                )
                await response(scope, receive, _draining_send(receive, send))
                return
        await self._app(scope, receive, send)


def _may_contain_files(path: str, headers: Headers) -> bool:
    if UPLOADS.fullmatch(path.rstrip("/")):
        return True
    is_form = headers.get("content-type", "").startswith("multipart/form-data")
    return is_form and WITH_PICTURES.fullmatch(path) is not None


class CsrfMiddleware:
    """CSRF protection: middleware that refuses posts from other sites' pages, since the browser may send our visitor's
    cookies with them. So forms need no CSRF token."""

    def __init__(self, app: ASGIApp, base_url: str) -> None:
        self._app = app
        self._base_url = base_url

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and self._is_forgery(scope):
            await error_response(Request(scope), CROSS_SITE)(scope, receive, send)
            return
        await self._app(scope, receive, send)

    def _is_forgery(self, scope: Scope) -> bool:
        if scope["method"] in SAFE_METHODS or scope["path"].startswith(CSRF_EXEMPT):
            return False
        return is_cross_site(Request(scope), self._base_url)


def is_cross_site(request: Request, base_url: str) -> bool:
    """Return whether another site's page sent the request. Every current browser says so by `Sec-Fetch-Site` (Fetch
    Metadata) or `Origin`.

    A client that sends neither has no visitor's cookies to misuse.
    """
    site = request.headers.get("sec-fetch-site")
    if site is not None:
        return site != "same-origin"
    origin = request.headers.get("origin")
    return origin is not None and origin not in (base_url, f"{request.url.scheme}://{request.headers.get('host')}")
