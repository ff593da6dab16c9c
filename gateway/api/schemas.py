"""Common parts of all pydantic schemas, and the errors that every operation may respond with.

The schemas themselves are beside the routes of each subject. OpenAPI publishes them.
"""

from __future__ import annotations

import re
from datetime import date, datetime
from typing import Annotated, Any, Final, Literal

from fastapi import Header, Query
from pydantic import (
    AfterValidator,
    BeforeValidator,
    ConfigDict,
    Field,
    WithJsonSchema,
    model_validator,
)
from pydantic.config import JsonDict
from pydantic_core import PydanticCustomError

from gateway.api.lazy_model import LazyModel
from gateway.web.input_limits import MAX_COMMENT, MAX_DEPTH, MAX_NOTE, MAX_PICTURES
from onehall.contracts import typed

MAX_LIMIT = 100
_MAX_NESTING = 100
_NUMBER = re.compile("-?(0|[1-9][0-9]*)")
_UNSTORABLE = re.compile("[\0\ud800-\udfff]")


def require_storable(value: Any) -> Any:
    """Return the value from a JSON body unchanged, or raise an error if it cannot be stored.

    Text is refused if it contains U+0000 or half of a surrogate pair, which JSON allows but no database can store.
    Values are refused if they are nested more deeply than the code that processes them can follow.
    """
    stack = [(value, 0)]
    while stack:
        part, depth = stack.pop()
        if depth > _MAX_NESTING:
            # the error names the limit that the services have, because a client has to keep that one
            raise PydanticCustomError("nested", "this is nested too deeply", {"max_depth": MAX_DEPTH})
        if isinstance(part, str) and _UNSTORABLE.search(part):
            raise PydanticCustomError("unstorable", "text holds a character that cannot be stored")
        if isinstance(part, dict):
            stack += [(each, depth + 1) for each in (*part.keys(), *part.values())]
        elif isinstance(part, list):
            stack += [(each, depth + 1) for each in part]
    return value


def require_digits(value: Any) -> Any:
    """Return the value unchanged, or raise an error for a text that is not a number as JSON writes it. Without this
    check, ` 3 `, `+3`, `3.0` and `1_000` would be read as numbers, too."""
    if isinstance(value, str) and not _NUMBER.fullmatch(value):
        raise PydanticCustomError("int_parsing", "this is no whole number")
    return value


def as_day(value: Any) -> Any:
    """Convert a date that was written in Chinese, such as `2026年1月5日`, to the usual format. Return any other value
    unchanged."""
    return (typed.day(value) or value) if isinstance(value, str) else value


Day = Annotated[date, BeforeValidator(as_day)]
Text = Annotated[str, AfterValidator(require_storable)]
DAY_FORMAT: Final[JsonDict] = {"format": "date"}
TIME_FORMAT: Final[JsonDict] = {"format": "date-time"}
"""The format `date-time`, for the OpenAPI description of a text. People may also write the time in other ways, so the
gateway does not check it. The service that reads the text does."""
Form = Annotated[dict[str, Any], AfterValidator(require_storable)]
Note = Annotated[Text, Field(max_length=MAX_NOTE)]
Comment = Annotated[Text, Field(max_length=MAX_COMMENT)]
Code = Annotated[Text, Field(min_length=1, max_length=64)]
CaseNumber = Annotated[Text, Field(min_length=1, max_length=typed.LONGEST_COPY)]
"""A case number as somebody has typed or copied it, perhaps with the text around it (`typed.case_number`)."""
# limits must come before this in `Annotated`: pydantic cannot describe limits that follow a function
Digits = BeforeValidator(require_digits)
Limit = Annotated[int, Query(ge=1, le=MAX_LIMIT), Digits]
Version = Annotated[int, Field(ge=1, le=1_000_000), Digits]
IdempotencyKeyHeader = Annotated[
    Text | None,
    Header(
        min_length=1,
        max_length=255,
        description="a key of your own for this request, such as its number in your outbox. If you got no response,"
        " send the same request with the same key again, within 30 days. It is done once, and the response is the usual"
        " one, even if the case has changed since. If the key belongs to another request, the response is 422",
    ),
]
Cursor = Annotated[Text | None, Query(max_length=200, description="`next` of the previous page")]
ONE_OR_MORE = WithJsonSchema(
    {"anyOf": [{"type": "string", "maxLength": 64}, {"type": "array", "items": {"type": "string"}, "maxItems": 20}]}
)
"""The schema of a filter that may be repeated. It finds the cases that have any one of the values. Clients that send a
single value may send it as a text instead of a list."""
RepeatableFilter = Annotated[
    list[Annotated[Text, Field(max_length=64)]] | None,
    Query(max_length=20, description="if repeated, any of the values matches"),
    ONE_OR_MORE,
]
AS_ID = WithJsonSchema({"type": "string", "format": "uuid"})
Id = Annotated[str, AS_ID]
"""An id in the path of a request. Its format is not checked: if nothing has this id, the response is 404 anyway."""
Ids = list[Annotated[Code, AS_ID]]
Pictures = Annotated[Ids, Field(max_length=MAX_PICTURES)]
Language = Literal["zh-Hans", "zh-Hant", "en"]


def values_of(values: list[str] | None) -> tuple[str, ...] | None:
    """Return the values of a repeated query parameter without duplicates, or `None` if there are none."""
    return tuple(dict.fromkeys(filter(None, values or ()))) or None


class Body(LazyModel):
    """The body of a request. An unknown name is refused, because it is probably a typing error. So is a number in
    quotes."""

    model_config = ConfigDict(extra="forbid", strict=True)

    @model_validator(mode="before")
    @classmethod
    def _leave_out_null(cls, given: Any) -> Any:
        """Treat null in an optional member as if the member was left out, because many clients write it so. Null is
        kept if the member is required, or if its default is null."""
        if not isinstance(given, dict) or None not in given.values():
            return given
        fields = cls.model_fields.items()
        optional = {
            field.alias or name for name, field in fields if not field.is_required() and field.default is not None
        }
        return {name: value for name, value in given.items() if value is not None or name not in optional}


# one validation error of a request, with its location
class WrongPlace(LazyModel):
    pointer: str | None = Field(default=None, description="the place in the body, as a JSON pointer (RFC 6901)")
    parameter: str | None = None
    detail: str
    warning: str | None = Field(
        default=None,
        description="the code of a warning that has stopped the action; `detail` explains it. If the person who decides"
        " confirms it, repeat the request with this code in `confirmed`",
    )


class CaseChange(LazyModel):
    """An entry in the history of a case."""

    sequence: int
    at: datetime
    event: str
    actor: str = Field(description="a role, such as `officer` or `citizen`")


class Problem(LazyModel):
    """An error (RFC 9457). Some errors have more members, such as `revision` or `limit`."""

    model_config = ConfigDict(extra="allow")

    type: str
    title: str
    status: int
    detail: str
    errors: list[WrongPlace] | None = None
    actions: list[str] | None = Field(
        default=None,
        description="in a 409 for an `action` that is not possible now: the actions that the caller can take",
    )
    changes: list[CaseChange] | None = Field(
        default=None,
        description="in a 412 for a case: what has happened to it since the version in `If-Match`, the oldest first",
    )


FILE: Final = {"schema": {"type": "string", "format": "binary"}}
_PROBLEM = {"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}}

PROBLEMS: dict[int | str, dict[str, Any]] = {
    "4XX": {"description": "What is wrong and what to do", "content": _PROBLEM},
    500: {"description": "An error of the platform, which is in its log", "content": _PROBLEM},
    503: {"description": "The platform is busy: try again after `Retry-After`", "content": _PROBLEM},
}
"""The errors that every operation may respond with, for the OpenAPI document."""
