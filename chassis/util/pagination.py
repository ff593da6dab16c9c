"""Cursor pagination of lists. The next page is requested with a cursor: the position where the last page ended, encoded
so that clients do not build their own."""

from __future__ import annotations

import base64
import binascii
import json
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from typing import Any
from uuid import UUID

from onehall.contracts.errors import Fault, InvalidInput

DEFAULT_LIMIT = 20
MAX_LIMIT = 100


def require_limit(limit: object) -> int:
    if limit is None:
        return DEFAULT_LIMIT
    if type(limit) is not int:
        raise InvalidInput([Fault(pointer="/limit", rule="type", value="integer")])
    if not 1 <= limit <= MAX_LIMIT:
        rule, value = ("minimum", 1) if limit < 1 else ("maximum", MAX_LIMIT)
        raise InvalidInput([Fault(pointer="/limit", rule=rule, value=value)])
    return limit


def encode(key: str) -> str:
    return base64.urlsafe_b64encode(key.encode()).decode().rstrip("=")


def decode(cursor: object, is_key: Callable[[str], bool]) -> str | None:
    """Return the position that is encoded in a cursor. Raise `InvalidInput` for a text that is not one of our
    cursors."""
    if cursor is None:
        return None
    try:
        key = base64.b64decode(str(cursor) + "=" * (-len(str(cursor)) % 4), altchars=b"-_", validate=True).decode()
    except (ValueError, binascii.Error) as error:
        raise invalid_cursor() from error
    if not is_key(key):
        raise invalid_cursor()
    return key


def decode_timestamp(cursor: object, is_name: Callable[[str], bool]) -> tuple[datetime, str] | None:
    """Return the time and the name that are encoded in the cursor of a list in the order of time. Raise `InvalidInput`
    as `decode` does."""

    def is_key(key: str) -> bool:
        at, _, name = key.partition(" ")
        try:
            return datetime.fromisoformat(at).tzinfo is not None and is_name(name)
        except ValueError:
            return False

    key = decode(cursor, is_key)
    if key is None:
        return None
    at, _, name = key.partition(" ")
    return datetime.fromisoformat(at), name


def encode_time_and_id(at: datetime, row_id: str) -> str:
    """Return the cursor of a list of `identity`, which is sorted by time and UUID.

    It is JSON and keeps its base64 padding, because clients may hold such cursors. New lists use `page` and
    `decode_timestamp`.
    """
    return base64.urlsafe_b64encode(json.dumps([at.isoformat(), row_id]).encode()).decode()


def decode_time_and_id(cursor: object) -> tuple[datetime, str] | None:
    """Return what `encode_time_and_id` has encoded. Raise `InvalidInput` as `decode` does."""
    key = decode(cursor, bool)
    if key is None:
        return None
    try:
        at, row_id = json.loads(key)
        return datetime.fromisoformat(at).astimezone(UTC), str(UUID(row_id))
    # `OverflowError` comes from a date before the year 1, and `RecursionError` from too many brackets
    except ValueError, TypeError, AttributeError, OverflowError, RecursionError:
        raise invalid_cursor() from None


def page[T](rows: Sequence[T], limit: int, key: Callable[[T], str], view: Callable[[T], Any]) -> dict[str, Any]:
    """Return one page of a list, as `{"items", "next"}`.

    `rows` must have been read with `limit + 1`: the extra row shows that there is a next page.
    """
    return {"items": [view(row) for row in rows[:limit]], "next": cursor_after(rows, limit, key)}


def cursor_after[T](rows: Sequence[T], limit: int, key: Callable[[T], str]) -> str | None:
    """Return the cursor of the page after the first `limit` rows, or None if there is no further row."""
    if len(rows) <= limit:
        return None
    return encode(key(rows[limit - 1]))


def invalid_cursor() -> InvalidInput:
    return InvalidInput([Fault(pointer="/cursor", rule="cursor", value="the `next` of the page before")])
