"""The request for a record, and the validator of the response. No error repeats a value, so errors may be logged."""

from __future__ import annotations

import json
import operator
import re
import unicodedata
from collections.abc import Callable, Sequence
from dataclasses import asdict, dataclass, field
from datetime import date, datetime, timedelta
from typing import Any, Final, Literal

from onehall.contracts import id_numbers, identity_documents
from onehall.contracts.records.record_type import Field, RecordType

PATH: Final = "/v1/records"
SCOPE: Final = "records"
APPLICATION: Final = "application"
"""The purpose of a record that joins a case. Only registers that an operator has enabled get it."""
MAX_BYTES: Final = 262_144
MAX_ROWS: Final = 600
TIMEOUT_SECONDS: Final = 10.0

NoRecord = Literal["not-found", "needs-citizen", "too-many-rows"]
STATUS_CODES: Final = {"provided": 200, "needs-citizen": 200, "too-many-rows": 200, "not-found": 404}

_MAX_TEXT: Final = 200
_CLOCK_SKEW: Final = timedelta(days=1)
_AMOUNT: Final = re.compile(r"-?[0-9]{1,12}(\.[0-9]{1,2})?")
_MONTH: Final = re.compile("(19|20|21)[0-9]{2}-(0[1-9]|1[0-2])")
_LIFETIME: Final = re.compile(r"(-?[0-9]{1,12})(\.[0-9]+)?")
_AREA: Final = Field("area", {}, required=True)


class InvalidResponse(ValueError):
    """Args: one sentence for each error, which begins with the path of the field."""


class WrongHolder(InvalidResponse):
    """The record is not about the person in the request."""


@dataclass(frozen=True, slots=True, repr=False)
class Holder:
    document_kind: str
    document_number: str
    name: str


@dataclass(frozen=True, slots=True)
class Period:
    """Months like `2026-11`. Both are included."""

    first: str
    last: str

    @classmethod
    def ending(cls, day: date, months: int) -> Period:
        last = day.year * 12 + day.month - 1
        return cls(_format_month(last - months + 1), _format_month(last))

    def list_months(self) -> list[str]:
        return [_format_month(index) for index in range(_count_months(self.first), _count_months(self.last) + 1)]


@dataclass(frozen=True, slots=True)
class RecordRequest:
    type: RecordType
    holder: Holder
    period: Period | None
    purpose: str
    """`own-request`, `counter`, `application`, or `check` for a test."""

    def to_body(self) -> dict[str, Any]:
        period = asdict(self.period) if self.period else None
        return {"kind": self.type.code, "keys": asdict(self.holder), "period": period, "purpose": self.purpose}


@dataclass(frozen=True, slots=True)
class ProvidedRecord:
    """Values are in the order of the type's fields and columns. None means that one was not provided."""

    as_of: datetime
    area: str
    is_invented: bool
    values: list[str | None] = field(repr=False)
    rows: list[list[str | None]] = field(repr=False)


@dataclass(frozen=True, slots=True)
class AccessToken:
    value: str = field(repr=False)
    seconds: int


def read_token(body: bytes) -> AccessToken:
    """Read the response of `/oauth/token` (RFC 6749, section 5.1). Raise `InvalidResponse`."""
    try:
        payload = json.loads(body)
    except ValueError, RecursionError:
        payload = None
    if isinstance(payload, dict):
        token, seconds = payload.get("access_token"), payload.get("expires_in", 0)
        # many OAuth servers put the lifetime in quotes, or add a fraction
        lifetime = _LIFETIME.fullmatch(str(seconds))
        if isinstance(token, str) and token and lifetime:
            return AccessToken(token, int(lifetime[1]))
    raise InvalidResponse("body: send JSON with access_token as a string, and expires_in in seconds")


def is_month(text: object) -> bool:
    return isinstance(text, str) and _MONTH.fullmatch(text) is not None


def read_response(
    request: RecordRequest,
    status: int,
    body: bytes,
    now: datetime,
    is_same_name: Callable[[str, str], bool] = operator.eq,
) -> ProvidedRecord | NoRecord:
    """Raise `InvalidResponse` with all errors. Members that the type does not have are ignored."""
    payload = read_payload(status, body)
    if payload["result"] != "provided":
        result: NoRecord = payload["result"]
        return result
    holder_errors = _check_holder(request.holder, payload.get("holder"), is_same_name)
    rows = payload.get("rows")
    if not holder_errors and isinstance(rows, list) and len(rows) > MAX_ROWS:
        return "too-many-rows"
    reader = ValueReader()
    if payload.get("period") != request.to_body()["period"]:
        reader.errors.append("period: repeat the period of the request")
    as_of = reader.read_time(payload.get("as_of"), now)
    area = reader.read_value("area", _AREA, payload.get("area"))
    values = reader.read_values("fields", request.type.fields, payload.get("fields", {}))
    table = reader.read_rows(request, rows)
    is_invented = reader.read_flag("invented", payload.get("invented"))
    if holder_errors:
        raise WrongHolder(*holder_errors, *reader.errors)
    if reader.errors or as_of is None or area is None:
        raise InvalidResponse(*reader.errors)
    return ProvidedRecord(as_of, area, is_invented, values, table)


def read_payload(status: int, body: bytes) -> dict[str, Any]:
    if status not in STATUS_CODES.values():
        raise InvalidResponse(f"status: expected 200 or 404, but got {status}")
    try:
        payload = json.loads(body)
    except ValueError, RecursionError:
        raise InvalidResponse(f"body: send JSON in UTF-8 (the status was {status})") from None
    if not isinstance(payload, dict) or payload.get("result") not in tuple(STATUS_CODES):
        raise InvalidResponse(f"result: send one of {', '.join(STATUS_CODES)} (the status was {status})")
    expected = STATUS_CODES[payload["result"]]
    if status != expected:
        raise InvalidResponse(f"status: send {payload['result']} with {expected}")
    return payload


def _check_holder(asked: Holder, holder: object, is_same_name: Callable[[str, str], bool]) -> list[str]:
    if not isinstance(holder, dict):
        return ["holder: send the document_kind, document_number and name that your register has"]
    errors = []
    if holder.get("document_kind") != asked.document_kind:
        errors.append("holder.document_kind: it differs from the request")
    number = holder.get("document_number")
    if not isinstance(number, str) or not is_same_number(asked, number):
        errors.append("holder.document_number: it differs from the request")
    name = holder.get("name")
    if not isinstance(name, str) or not _is_plain(name) or not is_same_name(name.strip(), asked.name):
        errors.append("holder.name: it differs from the request")
    return errors


def is_same_number(asked: Holder, number: str) -> bool:
    """A register spells a number in its own way, and may have saved it from an earlier card."""
    wanted = asked.document_number.upper()
    if asked.document_kind != identity_documents.ID_NUMBER:
        return wanted in (number.strip().upper(), identity_documents.spelled(asked.document_kind, number))
    spellings = [wanted]
    if wanted[6:8] == "19":
        # before 1999 the number had fifteen digits: no century and no check character (GB 11643-1989)
        spellings.append(wanted[:6] + wanted[8:17])
    return id_numbers.as_typed(number) in spellings


class ValueReader:
    """Collects errors, so that a developer sees all of them at once."""

    def __init__(self) -> None:
        self.errors: list[str] = []

    def read_time(self, text: Any, now: datetime) -> datetime | None:
        try:
            moment = datetime.fromisoformat(text)
        except TypeError, ValueError:
            moment = None
        if moment is None or moment.tzinfo is None or not is_month(text[:7]):
            self.errors.append("as_of: send a time with its offset, like 2026-11-30T09:30:00+08:00")
        elif moment > now + _CLOCK_SKEW:
            self.errors.append("as_of: it is in the future")
        return moment

    def read_flag(self, path: str, value: object) -> bool:
        if value is not None and not isinstance(value, bool):
            self.errors.append(f"{path}: send true or false, without quotes")
        return value is True

    def read_rows(self, request: RecordRequest, rows: object) -> list[list[str | None]]:
        columns = request.type.columns
        if not columns:
            return []
        if not isinstance(rows, list):
            self.errors.append("rows: send an array, even if it is empty")
            return []
        table = []
        for index, row in enumerate(rows[:MAX_ROWS]):
            values = self.read_values(f"rows[{index}]", columns, row)
            if not any(values):
                self.errors.append(f"rows[{index}]: it has no value")
            for column, value in zip(columns, values, strict=True):
                if column.name == request.type.period_column and _is_outside(request.period, value):
                    self.errors.append(f"rows[{index}].{column.name}: it is outside the period")
            table.append(values)
        return table

    def read_values(self, path: str, fields: Sequence[Field], values: object) -> list[str | None]:
        if not isinstance(values, dict):
            self.errors.append(f"{path}: send an object")
            return [None] * len(fields)
        return [self.read_value(f"{path}.{entry.name}", entry, values.get(entry.name)) for entry in fields]

    def read_value(self, path: str, entry: Field, value: object) -> str | None:
        if value is not None and not isinstance(value, str):
            self.errors.append(f"{path}: send a string in quotes, or null")
            return None
        # registers often pad text with spaces to the width of a column
        text = " ".join((value or "").split())
        if not text:
            if entry.required:
                self.errors.append(f"{path}: this is required")
            return None
        if error := _check_format(entry, text):
            self.errors.append(f"{path}: {error}")
            return None
        return text


def _check_format(entry: Field, text: str) -> str | None:
    if entry.format == "amount" and not _AMOUNT.fullmatch(text):
        return "send yuan with at most two decimals and no separators, like 1440.00"
    if entry.format == "month" and not is_month(text):
        return "send a month like 2026-11"
    if entry.format == "date" and not _is_date(text):
        return "send a date like 2026-11-30"
    if entry.format == "choice" and text not in entry.labels:
        return f"send one of {', '.join(entry.labels)}"
    if not _is_plain(text):
        return f"send at most {_MAX_TEXT} characters, without control characters"
    return None


def _is_plain(text: str) -> bool:
    """Rare names have private characters, so those pass. A change of direction could reverse digits on a proof."""
    if len(text) > _MAX_TEXT:
        return False
    return text.isprintable() or not any(unicodedata.category(character) in ("Cc", "Cf", "Cs") for character in text)


def _is_date(text: str) -> bool:
    try:
        return is_month(text[:7]) and date.fromisoformat(text).isoformat() == text
    except ValueError:
        return False


def _is_outside(period: Period | None, value: str | None) -> bool:
    return period is not None and value is not None and not period.first <= value[:7] <= period.last


def _count_months(month: str) -> int:
    return int(month[:4]) * 12 + int(month[5:]) - 1


def _format_month(index: int) -> str:
    return f"{index // 12:04}-{index % 12 + 1:02}"
