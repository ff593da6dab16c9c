"""Reads the event in an envelope, and the fields of it that may have no value."""

from __future__ import annotations

from datetime import date
from typing import Final

from onehall.contracts.envelope import Envelope
from onehall.contracts.events import Event

ABSENT: Final = "-"
"""Stands in a field of an event that has no value, because fields are never null."""


def require_event[EventT: Event](envelope: Envelope, kind: type[EventT]) -> EventT:
    event = envelope.data
    if not isinstance(event, kind):
        raise TypeError(f"{envelope.type} is no {kind.__name__}")
    return event


def read_text(field: str) -> str | None:
    return None if field == ABSENT else field


def read_day(field: str) -> date | None:
    return None if field == ABSENT else date.fromisoformat(field)
