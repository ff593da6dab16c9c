"""The fake service for electronic seals on a local platform. It replaces the city's, and really seals: documents are
signed with the certificate of an authority that is made at the first seal (`certificate_authority`).

`gateway.official_seals.http_service` describes the interface. `SealService.mood` lets a test choose how it behaves.
"""

from __future__ import annotations

import base64
import json
import threading
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Final

SECRET: Final = "onehall-demo-seals"  # noqa: S105 (known to all, and good here only)
REFUSAL: Final = "the certificate of this seal has expired"
_MAX_BODY: Final = 40 * 1024 * 1024

Response = tuple[int, str, bytes]
"""A status, a media type and a body."""


@dataclass
class SealService:
    """Seals documents, and remembers them by the idempotency key of the request. `folder` is where the authority is.

    `mood` is empty, or `busy`, `refuses`, `needs-time` (it returns an identifier first), `forgets` (it seals the same
    document again), `mixes-up` (it returns another document) or `makes-ofd`.
    """

    folder: Path
    mood: str = ""
    sealed: dict[str, bytes] = field(default_factory=dict)
    withdrawn: dict[str, str] = field(default_factory=dict)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def answer(self, path: str, authorization: str, key: str, body: bytes) -> Response:
        if authorization != f"Bearer {SECRET}":
            return _json_response(401, {"error": "invalid_token"})
        if self.mood == "busy":
            return _json_response(503, {"error": "unavailable"})
        match path.strip("/").split("/"):
            case ["v1", "seals"]:
                return self._seal(key, json.loads(body))
            case ["v1", "seals", identifier, "withdrawal"]:
                return self._withdraw(identifier.removeprefix("seal-"), json.loads(body)["reason"])
        return _json_response(404, {"error": "not_found"})

    def _seal(self, key: str, request: dict[str, Any]) -> Response:
        if self.mood == "refuses":
            return _json_response(422, {"reason": REFUSAL})
        if self.mood == "makes-ofd":
            return 200, "application/ofd", b"PK\x03\x04" + key.encode()
        with self._lock:
            is_known = key in self.sealed
            if not is_known or self.mood == "forgets":
                self.sealed[key] = self._sealed(request)
        if self.mood == "needs-time" and not is_known:
            return _json_response(202, {"identifier": f"seal-{key}"})
        return 200, "application/pdf", self.sealed[key]

    def _sealed(self, request: dict[str, Any]) -> bytes:
        # loaded only when something is sealed
        from cli.local.fakes import certificate_authority
        from cli.local.fakes.pdf_signing import seal

        certificate_authority.create(self.folder)
        position, pdf = request["place"], base64.b64decode(request["pdf"])
        if self.mood == "mixes-up":
            pdf = pdf.replace(b"%PDF-1.7", b"%PDF-1.6")
        box = (position["left"], position["bottom"], position["right"], position["top"])
        return seal(pdf, position["page"], box, request["data"]["issuer"]["name"], self.folder)

    def _withdraw(self, key: str, reason: str) -> Response:
        if key not in self.sealed:
            return _json_response(404, {"result": "not-found"})
        self.withdrawn[key] = reason
        return 204, "", b""


def _json_response(status: int, content: dict[str, str]) -> Response:
    return status, "application/json", json.dumps(content).encode()


def make_server(host: str, port: int, service: SealService) -> ThreadingHTTPServer:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            size = self.headers.get("Content-Length", "")
            if not size.isdecimal() or int(size) > _MAX_BODY:
                self._send(*_json_response(413, {"error": "too_large"}))
                return
            body = self.rfile.read(int(size))
            key = self.headers.get("Idempotency-Key", "")
            self._send(*service.answer(self.path, self.headers.get("Authorization", ""), key, body))

        def _send(self, status: int, media_type: str, body: bytes) -> None:
            self.send_response(status)
            for name, value in (("Content-Type", media_type), ("Content-Length", str(len(body)))):
                if value:
                    self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            """Log nothing: only the documents would be of interest, and they contain personal data."""

    return ThreadingHTTPServer((host, port), Handler)
