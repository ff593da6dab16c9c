"""The HTTP server for the fakes of the external logins 浙里办, 企业微信 and WeChat on a local platform. They respond
over HTTP as their documentation says, errors included. Nothing leaves this machine.

Their sign-in pages ask for no password. They list people, and things that can go wrong.
"""

from __future__ import annotations

import html
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Protocol
from urllib.parse import parse_qsl, urlencode, urlsplit

_MAX_BODY = 8 * 1024


@dataclass(frozen=True, slots=True)
class Request:
    """An HTTP request to a simulated login."""

    method: str
    path: str
    query: Mapping[str, str]
    headers: Mapping[str, str]
    body: bytes = b""

    def json(self) -> dict[str, Any]:
        try:
            content = json.loads(self.body or b"{}")
        except ValueError:
            return {}
        return content if isinstance(content, dict) else {}


@dataclass(frozen=True, slots=True)
class Response:
    """The HTTP response of a simulated login. If `content` is a text, it is sent as a page, and otherwise as JSON."""

    status: int
    content: dict[str, Any] | str = ""
    headers: Mapping[str, str] = field(default_factory=dict)


class Login(Protocol):
    """A simulated external login. It handles all requests whose path begins with one of `paths`."""

    paths: tuple[str, ...]

    def answer(self, request: Request) -> Response: ...


def redirect(url: str, query: Mapping[str, str]) -> Response:
    return Response(302, headers={"Location": f"{url}{'&' if '?' in url else '?'}{urlencode(query)}"})


def page(title: str, text: str, choices: Iterable[tuple[str, str]]) -> Response:
    """Return a page with links. Each of the `choices` has a text and a URL."""
    links = "".join(f'<li><a href="{html.escape(to)}">{html.escape(name)}</a></li>' for name, to in choices)
    style = "body{font:1.25rem/1.8 sans-serif;max-width:32rem;margin:2rem auto;padding:0 1rem}li{margin:.5rem 0}"
    head = f'<meta name="viewport" content="width=device-width"><title>{title}</title><style>{style}</style>'
    return Response(
        200,
        f'<!doctype html><html lang="zh-Hans"><meta charset="utf-8">{head}<h1>{title}</h1><p>{text}<ul>{links}</ul>',
    )


def make_server(host: str, port: int, logins: Iterable[Login]) -> ThreadingHTTPServer:
    known = tuple(logins)

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            url = urlsplit(self.path)
            size = self.headers.get("Content-Length", "0")
            if not size.isdecimal() or int(size) > _MAX_BODY:
                self._send(Response(413, headers={"Connection": "close"}))
                return
            query, body = dict(parse_qsl(url.query, keep_blank_values=True)), self.rfile.read(int(size))
            request = Request(self.command, url.path, query, dict(self.headers.items()), body)
            login = next((each for each in known if url.path.startswith(each.paths)), None)
            self._send(login.answer(request) if login else Response(404, {"error": "not_found"}))

        do_POST = do_GET  # noqa: N815

        def _send(self, response: Response) -> None:
            content, kind = response.content, "text/html; charset=utf-8"
            if not isinstance(content, str):
                content, kind = json.dumps(content, ensure_ascii=False), "application/json; charset=utf-8"
            body = content.encode()
            self.send_response(response.status)
            for name, value in {"Content-Type": kind, "Content-Length": str(len(body)), **response.headers}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            """Log nothing, because the requests contain tickets."""

    return ThreadingHTTPServer((host, port), Handler)
