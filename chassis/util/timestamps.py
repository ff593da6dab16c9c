"""Writes times as responses have them."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import overload

import orjson


@overload
def time_view(at: datetime) -> str: ...
@overload
def time_view(at: None) -> None: ...
def time_view(at: datetime | None) -> str | None:
    """Return the time in UTC, in the format of RFC 3339."""
    if at is None:
        return None
    # this takes a quarter of the time of `isoformat`, and a list has two times in each row
    return orjson.dumps(at.astimezone(UTC), option=orjson.OPT_UTC_Z)[1:-1].decode()
