"""Parses the parameters of a request for statistics: the month and the region."""

from __future__ import annotations

import re
from datetime import date
from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.regions import is_within
from services.cases.rules.validation import FIRST_YEAR, LAST_YEAR, field_error

_MONTH: Final = re.compile(r"\d{4}-(0[1-9]|1[0-2])", re.ASCII)


def read_month(value: object, pointer: str) -> date | None:
    """Return the first day of a month such as `2026-11`."""
    if value in (None, ""):
        return None
    if not _MONTH.fullmatch(str(value)) or not FIRST_YEAR <= int(str(value)[:4]) <= LAST_YEAR:
        raise InvalidInput([field_error(pointer, "format", "month")])
    return date.fromisoformat(f"{value}-01")


def region_for(actor: Actor, requested: str | None, action: str) -> str | None:
    """Return the region whose statistics the actor gets. Staff of a region's hall get no others."""
    if not actor.region or (requested and is_within(requested, actor.region)):
        return requested
    if requested:
        raise NotPermitted(action)
    return actor.region
