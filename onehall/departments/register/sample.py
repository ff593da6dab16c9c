"""The sample register: a small HTTP server around two replaceable functions. It has no TLS, and is meant for tests."""

from __future__ import annotations

import base64
import hmac
import json
import logging
import secrets
import time
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Final
from urllib.parse import parse_qs, unquote_plus

from onehall.contracts.records import documents, protocol
from onehall.departments.callbacks import call_to_completion, require_synchronous
from onehall.departments.register.invented import invent_record
from onehall.departments.register.invented_documents import invent_document

__all__ = ["FindRecord", "create_server", "invent_document", "invent_record"]

log = logging.getLogger("departments")

FindRecord = Callable[[dict[str, Any]], dict[str, Any]]
"""Takes the body of a request, and returns the body of the response."""

_TOKEN_SECONDS: Final = 600
_MAX_REQUEST_BYTES: Final = 8_192


def create_server(
    host: str,
    port: int,
    client_id: str,
    secret: str,
    find_record: FindRecord = invent_record,
    find_document: FindRecord = invent_document,
) -> ThreadingHTTPServer:
    """Return a server that listens already. Call its `serve_forever`."""
    require_synchronous(find_record, "find_record")
    require_synchronous(find_document, "find_document")
    return _Server((host, port), f"{client_id}:{secret}", find_record, find_document)


class _Server(ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(
        self, address: tuple[str, int], credentials: str, find_record: FindRecord, find_document: FindRecord
    ) -> None:
        super().__init__(address, _Handler)
        self.credentials = credentials.encode()
        self.find_record = find_record
        self.find_document = find_document
        self._key = secrets.token_bytes(32)

    def sign(self, expiry: str) -> str:
        return f"{expiry}.{hmac.digest(self._key, expiry.encode(), 'sha256').hex()}"

    def is_valid_token(self, token: str) -> bool:
        expiry = token.partition(".")[0]
        return hmac.compare_digest(token.encode(), self.sign(expiry).encode()) and time.time() < int(expiry)


class _Handler(BaseHTTPRequestHandler):
    server: _Server
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    timeout = 60

    def handle(self) -> None:
        # the platform disconnects after its timeout, and from a response that is too large
        with suppress(ConnectionError):
            super().handle()

    def do_POST(self) -> None:
        length = self.headers.get("Content-Length", "")[:10]
        if not length.isdecimal() or int(length) > _MAX_REQUEST_BYTES:
            self.close_connection = True
            self._respond(400, {"error": "invalid_request"})
            return
        body = self.rfile.read(int(length))
        if self.path == "/oauth/token":
            self._issue_token(body)
        elif self.path == protocol.PATH:
            self._send_found("find_record", self.server.find_record, _parse_record_request(body))
        elif self.path == documents.PATH:
            self._send_found("find_document", self.server.find_document, _parse_document_request(body))
        else:
            self._respond(404, {"error": "unknown_path"})

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002 - the name of the base class
        log.info(format, *args)

    def _issue_token(self, body: bytes) -> None:
        try:
            given = unquote_plus(base64.b64decode(self._read_authorization("Basic")).decode())
        except ValueError:
            given = ""
        if not hmac.compare_digest(given.encode(), self.server.credentials):
            self._respond(401, {"error": "invalid_client"})
        elif parse_qs(body.decode(errors="replace")).get("grant_type") != ["client_credentials"]:
            self._respond(400, {"error": "unsupported_grant_type"})
        else:
            token = self.server.sign(str(int(time.time()) + _TOKEN_SECONDS))
            self._respond(200, {"access_token": token, "token_type": "Bearer", "expires_in": _TOKEN_SECONDS})

    def _send_found(self, name: str, find: FindRecord, request: dict[str, Any] | None) -> None:
        if not self.server.is_valid_token(self._read_authorization("Bearer")):
            self._respond(401, {"error": "invalid_token"})
            return
        if request is None:
            self._respond(400, {"error": "invalid_request"})
            return
        try:
            response = call_to_completion(name, find, request)
            self._respond(protocol.STATUS_CODES.get(response["result"], 200), response)
        except Exception:
            log.exception("%s has failed", name)
            self._respond(500, {"error": "server_error"})

    def _read_authorization(self, scheme: str) -> str:
        return self.headers.get("Authorization", "").removeprefix(f"{scheme} ")

    def _respond(self, status: int, payload: dict[str, Any]) -> None:
        # `default` turns the decimals and dates of a database driver into the strings of the protocol
        body = json.dumps(payload, ensure_ascii=False, default=str).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Cache-Control", "no-store")
        with suppress(ConnectionError):
            self.end_headers()
            self.wfile.write(body)


def _parse_json(body: bytes) -> Any:
    try:
        return json.loads(body)
    except ValueError, RecursionError:
        return None


def _parse_document_request(body: bytes) -> dict[str, Any] | None:
    request: dict[str, Any] = _parse_json(body)
    match request:
        case {"kind": str(), "keys": dict(keys)} if all(isinstance(value, str) for value in keys.values()):
            return request
    return None


def _parse_record_request(body: bytes) -> dict[str, Any] | None:
    request: dict[str, Any] = _parse_json(body)
    match request:
        case {"kind": str(), "keys": {"document_kind": str(), "document_number": str(), "name": str()}}:
            match request.setdefault("period", None):
                case None:
                    return request
                case {"first": first, "last": last} if protocol.is_month(first) and protocol.is_month(last):
                    return request
    return None
