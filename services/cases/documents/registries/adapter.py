"""The adapter for registers of evidence: one HTTP/JSON interface for all of them.

`POST <url>/oauth/token` with client credentials (RFC 6749, section 4.4; scope `evidence`) returns a token for `POST
<url>/v1/evidence` with `{"kind", "keys", "purpose"}` and the header `Idempotency-Key`. The response is 200 with
`{"result": "provided", "fields": {...}, "valid_until": day or null}` or `{"result": "needs-citizen"}`, or 404 with
`{"result": "not-found"}`. A register that is overloaded or down responds with 429 or 503 with `Retry-After`. Only https
is used, except in local runs. The search keys are in the body, because servers on the way log URLs.

A request with `accepts_list` gets `documents` in place of `fields` (`onehall.contracts.records.documents`).

A register of records has the scope `records` and `POST <url>/v1/records` (`onehall.contracts.records`).

If a document does not match its schema, its holder uploads it. That is no outage, and it never counts as `not-found`.
Nor does a 404 with another body: a change to the register's API must not look as if citizens had no record.
"""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum
from typing import Any, Final, Protocol
from urllib.parse import quote_plus

import httpx2

from chassis.domain.name_comparison import is_same_name
from chassis.net.ca_bundle import authorities_for
from chassis.net.proxy_transport import AsyncProxied
from onehall.contracts.records import documents, protocol
from onehall.contracts.records.documents import ListedDocument
from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER, Kind
from services.cases.rules import validation

CONNECT_SECONDS: Final = 3.0
ANSWER_SECONDS: Final = 10.0
"""The timeout for one attempt to ask a register, in seconds. It includes the request for a token."""

MAX_RESPONSE_BYTES: Final = documents.MAX_BYTES
MAX_RETRY_AFTER: Final = 3_600.0
_CONNECT_RETRIES: Final = 1
_TOKEN_MARGIN_SECONDS: Final = 30
EVIDENCE_SCOPE: Final = documents.SCOPE
_ABOUT_ONE_RECORD: Final = frozenset({200, 400, 404, 409, 422, 500})
"""One person's data can cause these status codes. All others mean that the register is unavailable."""


class Result(StrEnum):
    """The possible results of a question to a register."""

    PROVIDED = "provided"
    NOT_FOUND = "not-found"
    NEEDS_CITIZEN = "needs-citizen"


@dataclass(frozen=True, slots=True)
class Question:
    """One question to a register.

    `id` is the same for every attempt; `purpose` is the service item that needs the evidence.
    """

    id: str
    kind: Kind
    keys: Mapping[str, str] = field(repr=False)
    purpose: str
    national_code: str | None = None
    """The type's code in a library of certificates, if the city has entered it."""
    accepts_list: bool = False
    needs_facts: bool = False
    """Whether a document counts only with the facts of its type. Registers that give no lists keep their schema."""

    @property
    def holder_number(self) -> str:
        return self.keys.get(ID_NUMBER) or self.keys.get(CREDIT_CODE, "")


@dataclass(frozen=True, slots=True)
class Answer:
    """An answer of a register.

    `holders` are the ID numbers of the document's holders by field, even if `fields` may not contain them.
    """

    result: Result
    fields: Mapping[str, Any] = field(default_factory=dict, repr=False)
    valid_until: date | None = None
    holders: Mapping[str, str] = field(default_factory=dict, repr=False)
    listed: Sequence[ListedDocument] = field(default=(), repr=False)
    errors: Sequence[str] = ()
    """Why the provided document cannot be used. No error repeats a value."""


class NoAnswer(Exception):
    """The register gave no usable answer, but may do so later.

    The first argument is a word for the log; it never contains what was asked. The second one is the number of seconds
    to wait, if the register gives it.
    """

    @property
    def word(self) -> str:
        return str(self.args[0])

    @property
    def retry_after(self) -> float:
        return float(self.args[1]) if len(self.args) > 1 else 0.0


class QuestionFailed(NoAnswer):
    """This question got no answer, and one person's data may be the cause. It says nothing about the register."""


class _TooMany(Exception):
    """A record, a document or a list is too large. That is no fault of the register."""


_OF_RESULT: Final = {Result.PROVIDED: 200, Result.NEEDS_CITIZEN: 200, Result.NOT_FOUND: 404}


class Registry(Protocol):
    """The interface of a register, whatever protocol it uses."""

    async def look_up(self, question: Question) -> Answer:
        """Query the register and return its response. Raise `NoAnswer` if there is no usable one."""

    async def check(self) -> None:
        """Check that the register can be reached and accepts our credentials. Raise `NoAnswer` if not."""


class HttpRegistry:
    """A register that speaks HTTP/JSON. `now` is a monotonic clock in seconds."""

    def __init__(
        self,
        http: httpx2.AsyncClient,
        client_id: str,
        secret: str,
        now: Callable[[], float] = time.monotonic,
        scope: str = EVIDENCE_SCOPE,
    ) -> None:
        self._scope = scope
        self._http = http
        # RFC 6749, section 2.3.1: both must be form-encoded before they are joined
        self._credentials = (quote_plus(client_id), quote_plus(secret))
        self._now = now
        self._token: tuple[str, float] = ("", 0)

    async def look_up(self, question: Question) -> Answer:
        payload: dict[str, Any] = {"kind": question.kind.code, "keys": dict(question.keys), "purpose": question.purpose}
        if question.national_code:
            payload["national_code"] = question.national_code
        if question.accepts_list:
            payload["accepts_list"] = True
        max_bytes = documents.MAX_LIST_BYTES if question.accepts_list else documents.MAX_BYTES
        async with _one_attempt(ANSWER_SECONDS):
            try:
                return _answer(question, *await self._request(documents.PATH, question.id, payload, max_bytes))
            except _TooMany:
                return Answer(Result.NEEDS_CITIZEN)
            except protocol.InvalidResponse as error:
                return Answer(Result.NEEDS_CITIZEN, errors=error.args)

    async def fetch_record(
        self, enquiry_id: str, request: protocol.RecordRequest, now: datetime
    ) -> protocol.ProvidedRecord | protocol.NoRecord:
        """Raise `NoAnswer` if the register is unavailable, and `InvalidResponse` if only this record may be broken."""
        async with _one_attempt(protocol.TIMEOUT_SECONDS):
            try:
                status, body, headers = await self._request(
                    protocol.PATH, enquiry_id, request.to_body(), protocol.MAX_BYTES
                )
            except _TooMany:
                return "too-many-rows"
        if status not in _ABOUT_ONE_RECORD:
            raise NoAnswer(f"status-{status}", _retry_after(headers))
        return protocol.read_response(request, status, body, now, is_same_name)

    async def check(self) -> None:
        async with _one_attempt(ANSWER_SECONDS):
            await self._access_token()

    async def close(self) -> None:
        await self._http.aclose()

    async def _request(
        self, path: str, key: str, payload: Mapping[str, Any], max_bytes: int
    ) -> tuple[int, bytes, Mapping[str, str]]:
        for is_last in (False, True):
            headers = {"Authorization": f"Bearer {await self._access_token()}", "Idempotency-Key": key}
            response = await self._post(path, max_bytes, headers=headers, json=payload)
            if response[0] != httpx2.codes.UNAUTHORIZED or is_last:
                break
            # the register has revoked the token before it expired
            self._token = ("", 0)
        return response

    async def _access_token(self) -> str:
        known, until = self._token
        requested_at = self._now()
        if requested_at < until:
            return known
        form = {"grant_type": "client_credentials", "scope": self._scope}
        status, body, headers = await self._post("/oauth/token", auth=self._credentials, data=form)
        if status != httpx2.codes.OK:
            raise NoAnswer(f"token-{status}", _retry_after(headers))
        try:
            token = protocol.read_token(body)
        except protocol.InvalidResponse:
            raise NoAnswer("token-unreadable") from None
        self._token = (token.value, requested_at + token.seconds - _TOKEN_MARGIN_SECONDS)
        return token.value

    async def _post(self, path: str, max_bytes: int | None = None, **sent: Any) -> tuple[int, bytes, Mapping[str, str]]:
        """Send a request and return the response. Reading stops when it is larger than any valid answer.

        `max_bytes` is the limit for a record, a document or a list.
        """
        body = b""
        async with self._http.stream("POST", path, **sent) as response:
            limit = max_bytes if response.status_code == httpx2.codes.OK else None
            # raw bytes are read, because compressed data could unpack to a thousand times its size
            async for chunk in response.aiter_raw():
                body += chunk
                if limit and len(body) > limit:
                    raise _TooMany
                if not limit and len(body) > MAX_RESPONSE_BYTES:
                    raise NoAnswer("too-large")
        return response.status_code, body, response.headers


@asynccontextmanager
async def _one_attempt(seconds: float) -> AsyncIterator[None]:
    try:
        async with asyncio.timeout(seconds):
            yield
    except TimeoutError as error:
        raise NoAnswer("timeout") from error
    except httpx2.HTTPError as error:
        # the text of the error is left out, because it may contain what was asked
        raise NoAnswer(type(error).__name__) from None


def open_registry(url: str, client_id: str, secret: str, scope: str = EVIDENCE_SCOPE) -> HttpRegistry:
    """Connect to a register.

    Redirects are not followed, so answers come only from the URL that the operator gave.
    """
    timeout = httpx2.Timeout(ANSWER_SECONDS, connect=CONNECT_SECONDS)
    verify = authorities_for(url)
    transport = AsyncProxied(
        lambda proxy: httpx2.AsyncHTTPTransport(proxy=proxy, retries=_CONNECT_RETRIES, verify=verify)
    )
    headers = {"Accept": "application/json", "Accept-Encoding": "identity", "User-Agent": "OneHall-Evidence/1"}
    http = httpx2.AsyncClient(
        base_url=url, headers=headers, timeout=timeout, transport=transport, follow_redirects=False
    )
    return HttpRegistry(http, client_id, secret, scope=scope)


def _answer(question: Question, status: int, body: bytes, headers: Mapping[str, str]) -> Answer:
    """Read an answer. Raise `NoAnswer` if there is none, and `InvalidResponse` if what is provided breaks the rules."""
    if status not in _ABOUT_ONE_RECORD:
        raise NoAnswer(f"status-{status}", _retry_after(headers))
    if status not in _OF_RESULT.values():
        raise QuestionFailed(f"status-{status}", _retry_after(headers))
    try:
        payload = json.loads(body)
        result = Result(payload["result"])
    except ValueError, KeyError, TypeError, RecursionError:
        raise QuestionFailed("unreadable") from None
    # a wrong URL also gives 404, and that must not count as "not found"
    if _OF_RESULT[result] != status:
        raise QuestionFailed(f"status-{status}")
    if result is not Result.PROVIDED:
        return Answer(result)
    if question.accepts_list:
        return _read_list(question, payload.get("documents"))
    return _read_document(question, payload)


def _read_document(question: Question, payload: Mapping[str, Any]) -> Answer:
    reader = protocol.ValueReader()
    if documents.names_other_holder(reader, question.holder_number, payload):
        return Answer(Result.NOT_FOUND)
    valid_until = documents.read_last_day(reader, "valid_until", payload.get("valid_until"))
    kind = question.kind
    fields: Any = payload.get("fields")
    if isinstance(fields, dict):
        # registers often pad text with spaces to the width of a column
        fields = {name: " ".join(each.split()) if isinstance(each, str) else each for name, each in fields.items()}
        fields = validation.normalize(fields, kind.fields_validator)
    # the schema's message is left out, because it repeats the value
    if not kind.fields_validator.is_valid(fields):
        reader.errors.append("fields: they break the schema of their kind")
    if reader.errors:
        raise protocol.InvalidResponse(*reader.errors)
    if question.needs_facts and not kind.fields.keys().isdisjoint(documents.list_missing_facts(kind.code, fields)):
        return Answer(Result.NEEDS_CITIZEN)
    return Answer(Result.PROVIDED, {name: fields[name] for name in kind.fields if name in fields}, valid_until)


def _read_list(question: Question, entries: object) -> Answer:
    try:
        found = documents.read_list(question.kind.code, question.holder_number, entries)
    except documents.TooManyDocuments:
        raise _TooMany from None
    if found.documents:
        return Answer(Result.PROVIDED, listed=found.documents)
    return Answer(Result.NEEDS_CITIZEN if found.incomplete else Result.NOT_FOUND)


def _retry_after(headers: Mapping[str, str]) -> float:
    """Return how many seconds to wait before the next request, as the header `Retry-After` says (RFC 9110, section
    10.2.3).

    Registers do not use the header's other form, a date.
    """
    header = headers.get("retry-after", "")
    return min(float(header), MAX_RETRY_AFTER) if header.isascii() and header.isdecimal() else 0.0
