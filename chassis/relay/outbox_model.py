"""Defines the rows of the outbox table, as the relay reads and sends them."""

from __future__ import annotations

from datetime import datetime
from typing import NamedTuple


class Row(NamedTuple):
    """One event from the outbox table. `event_id` is a UUID as text. `other_keys` are additional routing keys."""

    id: int
    event_id: str
    routing_key: str
    body: str
    created_at: datetime
    other_keys: list[str] | None = None
