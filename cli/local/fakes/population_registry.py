"""The fake population registry of a local platform, which checks whether a name and an ID number belong together. It
replaces the real register, and responds over HTTP like it. Nothing leaves this machine.

It knows the people in the demo. For everybody else, the year of birth in the ID number decides how the register
behaves, so that you can try each case by hand:

- 1891: the number belongs to every name
- 1892: the register is out of order (503)
- 1893: its rate limit is exceeded (429, `Retry-After`)
- 1894: it responds after 20 seconds, when nobody waits any more
- any other year: the number belongs to nobody

`services.identity.people.persons.registry_client` sends it the requests. The same process also serves the registers of
evidence (`cli.local.fakes.evidence_registries`) under other paths, and `services.cases.registries` queries those.
"""

from __future__ import annotations

import base64
import json
import secrets
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs, unquote_plus

from cli.local.fakes import company_registry, evidence_registries, record_register
from cli.local.fakes.evidence_registries import EvidenceRegister, Response
from services.identity.demo import ACCOUNTS, PARTICULARS

CLIENT_ID = "onehall"
CLIENT_SECRET = "onehall-demo-registry"  # noqa: S105 (known to all, and good here only)
TOKEN_SECONDS = 300
RETRY_AFTER_SECONDS = 2
SLOW_SECONDS = 20
_MAX_BODY = 8 * 1024
_UNKNOWN: Response = (401, {"error": "invalid_token"}, {"WWW-Authenticate": "Bearer"})


@dataclass
class Tokens:
    """Issues and checks the access tokens of one local register. `secret` is the secret of the register's only
    client."""

    secret: str
    now: Callable[[], float] = time.monotonic
    tokens: dict[str, float] = field(default_factory=dict)

    def is_token(self, authorization: str) -> bool:
        return self.tokens.get(authorization.removeprefix("Bearer "), 0) > self.now()

    def issue(self, authorization: str, body: bytes) -> Response:
        """Handle a request for an access token by client credentials (RFC 6749, section 4.4). The client sends its id
        and secret by HTTP Basic (section 2.3.1)."""
        if not self._is_client(authorization):
            return 401, {"error": "invalid_client"}, {"WWW-Authenticate": "Basic"}
        if parse_qs(body.decode("utf-8", "replace")).get("grant_type") != ["client_credentials"]:
            return 400, {"error": "unsupported_grant_type"}, {}
        token = secrets.token_urlsafe(24)
        self.tokens[token] = self.now() + TOKEN_SECONDS
        return 200, {"access_token": token, "token_type": "Bearer", "expires_in": TOKEN_SECONDS}, {}

    def _is_client(self, authorization: str) -> bool:
        scheme, _, encoded = authorization.partition(" ")
        try:
            credentials = base64.b64decode(encoded, validate=True).decode()
        except ValueError:
            return False
        client, _, secret = credentials.partition(":")
        is_secret = secrets.compare_digest(unquote_plus(secret).encode(), self.secret.encode())
        return scheme.lower() == "basic" and unquote_plus(client) == CLIENT_ID and is_secret


@dataclass
class Register:
    """Handles the requests to all local registers. `names` maps the ID numbers that the population register knows to
    names. `others` maps the first part of a path to the register of evidence that is served there."""

    secret: str = CLIENT_SECRET
    names: dict[str, str] = field(default_factory=lambda: demo_names())
    now: Callable[[], float] = time.monotonic
    others: dict[str, EvidenceRegister] = field(default_factory=lambda: demo_others())
    companies: dict[str, company_registry.Entry] = field(default_factory=company_registry.demo_companies)

    def __post_init__(self) -> None:
        self._tokens = Tokens(self.secret, self.now)
        self._company_tokens = Tokens(company_registry.CLIENT_SECRET, self.now)
        self._record_tokens = Tokens(evidence_registries.RECORDS_SECRET, self.now)
        self._tokens_of = {path: Tokens(other.secret, self.now) for path, other in self.others.items()}

    @property
    def tokens(self) -> dict[str, float]:
        return self._tokens.tokens

    def answer(self, path: str, authorization: str, body: bytes, key: str = "") -> Response:
        if path == "/oauth/token":
            return self._tokens.issue(authorization, body)
        if path == "/v1/identity-checks":
            return self._check(authorization, body)
        if path == f"{company_registry.PATH}/oauth/token":
            return self._company_tokens.issue(authorization, body)
        if path == f"{company_registry.PATH}/v1/company-checks":
            known = self._company_tokens.is_token(authorization)
            return company_registry.check(self.companies, body) if known else _UNKNOWN
        if path == f"{record_register.PATH}/oauth/token":
            return self._record_tokens.issue(authorization, body)
        if path == f"{record_register.PATH}/v1/records":
            return record_register.find(body) if self._record_tokens.is_token(authorization) else _UNKNOWN
        for prefix, other in self.others.items():
            if path == f"{prefix}/oauth/token":
                return self._tokens_of[prefix].issue(authorization, body)
            if path == f"{prefix}/v1/evidence":
                known = self._tokens_of[prefix].is_token(authorization)
                return other.answer(body, key) if known else _UNKNOWN
        return 404, {"error": "not_found"}, {}

    def _check(self, authorization: str, body: bytes) -> Response:
        if not self._tokens.is_token(authorization):
            return _UNKNOWN
        try:
            request = json.loads(body)
            name, number = str(request["name"]), str(request["id_number"])
        except ValueError, KeyError, TypeError:
            return 400, {"error": "invalid_request"}, {}
        match number[6:10]:
            case "1892":
                return 503, {"error": "unavailable"}, {}
            case "1893":
                return 429, {"error": "too_many_requests"}, {"Retry-After": str(RETRY_AFTER_SECONDS)}
            case "1894":
                time.sleep(SLOW_SECONDS)
            case "1891":
                return 200, {"result": "match"}, {}
        return 200, {"result": "match" if self.names.get(number) == name else "no-match"}, {}


def demo_names() -> dict[str, str]:
    return {str(PARTICULARS[account.username].id_number): account.name for account in ACCOUNTS}


def demo_others() -> dict[str, EvidenceRegister]:
    return {
        "/hospital": evidence_registries.hospital(),
        "/households": evidence_registries.households(),
        "/library": evidence_registries.library(),
        "/licences": company_registry.licences(),
    }


def make_server(host: str, port: int, register: Register) -> ThreadingHTTPServer:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            size = self.headers.get("Content-Length", "")
            if not size.isdecimal() or int(size) > _MAX_BODY:
                self._send(413, {"error": "invalid_request"}, {"Connection": "close"})
                return
            body = self.rfile.read(int(size))
            key = self.headers.get("Idempotency-Key", "")
            self._send(*register.answer(self.path, self.headers.get("Authorization", ""), body, key))

        def _send(self, status: int, content: dict[str, Any], headers: dict[str, str]) -> None:
            body = json.dumps(content).encode()
            self.send_response(status)
            for name, value in (
                {"Content-Type": "application/json", "Content-Length": str(len(body))} | headers
            ).items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            """Log nothing, because the requests contain names and ID numbers."""

    return ThreadingHTTPServer((host, port), Handler)
