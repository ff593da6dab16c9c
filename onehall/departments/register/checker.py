"""Tests a register with the validator that the platform uses. It prints no value of a record."""

from __future__ import annotations

import base64
import json
import re
import secrets
import time
import uuid
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import dataclass, field, replace
from datetime import UTC, date, datetime
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from typing import Any, Final
from urllib.parse import quote_plus, urlencode, urlsplit

from onehall.contracts.records import protocol
from onehall.contracts.records.protocol import Holder, InvalidResponse, Period, ProvidedRecord, RecordRequest
from onehall.contracts.records.record_type import RecordType

# The check digit is right, but no region has this code.
_UNKNOWN_HOLDER: Final = Holder("id_number", "000000190001010017", "查无此人")


@dataclass(frozen=True, slots=True)
class CheckResult:
    name: str
    errors: list[str]


@dataclass(frozen=True, slots=True)
class Connection:
    url: str
    client_id: str
    secret: str = field(repr=False)


class BaseChecker(ABC):
    """Requests a register, and checks the credentials. `known` is the body of a request about the known holder."""

    scope: str
    path: str

    def __init__(self, connection: Connection, known: dict[str, Any], max_bytes: int) -> None:
        self.known = known
        self._url = urlsplit(connection.url.rstrip("/"))
        self._client_id = connection.client_id
        self._secret = connection.secret
        self._max_bytes = max_bytes
        self._token = ""

    def check_credentials(self) -> Iterator[CheckResult]:
        yield run_check("the right secret gets a token", self._check_token)
        if not self._token:
            return
        yield run_check("a wrong secret is refused", self._check_wrong_secret)
        yield run_check("a wrong token is refused", self._check_wrong_token)

    @abstractmethod
    def run(self) -> Iterator[CheckResult]: ...

    def _check_token(self) -> None:
        status, body = self._request_token(self._secret)
        if status != 200:
            raise InvalidResponse(f"status: /oauth/token gave {status}; check the URL, the client id and the secret")
        self._token = protocol.read_token(body).value
        if isinstance(json.loads(body).get("expires_in"), str):
            raise InvalidResponse("expires_in: send a number of seconds, without quotes")

    def _check_wrong_secret(self) -> None:
        status, _ = self._request_token(secrets.token_hex(16))
        if status not in (400, 401):
            raise InvalidResponse(f"status: expected 401, but got {status}")

    def _check_wrong_token(self) -> None:
        status, _ = self.request(self.known, secrets.token_hex(16))
        if status != 401:
            raise InvalidResponse(f"status: expected 401, but got {status}")

    def _request_token(self, secret: str) -> tuple[int, bytes]:
        credentials = base64.b64encode(f"{quote_plus(self._client_id)}:{quote_plus(secret)}".encode()).decode()
        headers = {"Authorization": f"Basic {credentials}", "Content-Type": "application/x-www-form-urlencoded"}
        form = urlencode({"grant_type": "client_credentials", "scope": self.scope})
        return self._post("/oauth/token", form, headers)

    def request(self, body: dict[str, Any], token: str = "") -> tuple[int, bytes]:
        headers = {
            "Authorization": f"Bearer {token or self._token}",
            "Content-Type": "application/json",
            "Idempotency-Key": str(uuid.uuid4()),
        }
        return self._post(self.path, json.dumps(body, ensure_ascii=False), headers)

    def _post(self, path: str, body: str, headers: dict[str, str]) -> tuple[int, bytes]:
        """Like the platform, this follows no redirects."""
        connect = HTTPSConnection if self._url.scheme == "https" else HTTPConnection
        began = time.monotonic()
        try:
            with closing(connect(self._url.netloc, timeout=protocol.TIMEOUT_SECONDS)) as connection:
                connection.request("POST", self._url.path + path, body.encode(), headers)
                response = connection.getresponse()
                content = response.read(self._max_bytes + 1)
        except (OSError, HTTPException, ValueError, OverflowError) as error:
            raise InvalidResponse(f"connection: no response from {path}: {error}") from None
        if time.monotonic() - began > protocol.TIMEOUT_SECONDS:
            raise InvalidResponse(f"connection: respond within {protocol.TIMEOUT_SECONDS:.0f} seconds")
        if len(content) > self._max_bytes:
            raise InvalidResponse(f"body: send at most {self._max_bytes:,} bytes")
        return response.status, content


class Checker(BaseChecker):
    """Tests a register of records."""

    scope = protocol.SCOPE
    path = protocol.PATH

    def __init__(self, url: str, client_id: str, secret: str, record_type: RecordType, holder: Holder) -> None:
        period = None
        if record_type.period_column:
            period = Period.ending(datetime.now(UTC).date(), min(12, record_type.max_months))
        self._request = RecordRequest(record_type, holder, period, "check")
        super().__init__(Connection(url, client_id, secret), self._request.to_body(), protocol.MAX_BYTES)

    def run(self) -> Iterator[CheckResult]:
        yield from self.check_credentials()
        if not self._token:
            return
        yield run_check("the known holder has a valid record", self._check_known_holder)
        if period := self._request.period:
            earlier = Period.ending(date.fromisoformat(f"{period.first}-01"), 1)
            yield run_check("another period has only its own rows", lambda: self._check_period(earlier))
        yield run_check("an unknown holder is not found", self._check_unknown_holder)

    def _check_known_holder(self) -> None:
        status, body = self.request(self.known)
        errors = []
        try:
            record = _require_record(self._request, status, body)
            if self._request.type.columns and not record.rows:
                errors.append("rows: there are none to check; name a holder who has recent ones")
        except InvalidResponse as error:
            errors += error.args
        errors += _list_unknown_members(self._request.type, body)
        if errors:
            raise InvalidResponse(*errors)

    def _check_period(self, period: Period) -> None:
        request = replace(self._request, period=period)
        _require_record(request, *self.request(request.to_body()))

    def _check_unknown_holder(self) -> None:
        request = replace(self._request, holder=_UNKNOWN_HOLDER)
        status, body = self.request(request.to_body())
        if status != 404 or protocol.read_response(request, status, body, datetime.now(UTC)) != "not-found":
            raise InvalidResponse(f'result: send 404 with {{"result": "not-found"}} (the status was {status})')


def run_check(name: str, check: Callable[[], None]) -> CheckResult:
    try:
        check()
    except InvalidResponse as error:
        # the same error in 600 rows is shown once
        first_errors: dict[str, str] = {}
        for message in error.args:
            first_errors.setdefault(re.sub(r"^(rows|documents)\[\d+\]", r"\1", message), message)
        return CheckResult(name, list(first_errors.values()))
    return CheckResult(name, [])


def _require_record(request: RecordRequest, status: int, body: bytes) -> ProvidedRecord:
    response = protocol.read_response(request, status, body, datetime.now(UTC))
    if isinstance(response, str):
        raise InvalidResponse(f"result: expected provided, but got {response}; check --number, --name and --type")
    return response


def _list_unknown_members(record_type: RecordType, body: bytes) -> list[str]:
    """The platform ignores these, so that a type can change. But a misspelt name would read as "not provided"."""
    try:
        payload: Any = json.loads(body)
        parts = [("fields", record_type.fields, payload.get("fields"))]
        for index, row in enumerate(payload.get("rows") or ()):
            parts.append((f"rows[{index}]", record_type.columns, row))
    except ValueError, TypeError, AttributeError, RecursionError:
        return []
    errors = []
    for path, fields, values in parts:
        names = [entry.name for entry in fields]
        if isinstance(values, dict):
            errors += [f"{path}.{name}: this is not one of {', '.join(names)}" for name in values if name not in names]
    return errors
