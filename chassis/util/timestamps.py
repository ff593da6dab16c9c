"""Writes times as responses have them."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import overload


@overload
def time_view(at: datetime) -> str: ...
@overload
def time_view(at: None) -> None: ...
def time_view(at: datetime | None) -> str | None:
    """Return the time in UTC, in the format of RFC 3339."""
    return None if at is None else at.astimezone(UTC).isoformat().replace("+00:00", "Z")
