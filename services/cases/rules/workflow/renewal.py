"""The rules for when a result may be renewed, and which of two certificates is valid."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any, Final

RENEWAL_DAYS: Final = 30
"""How many days before its last day a certificate may be renewed, unless its item says otherwise."""

MAX_RENEWAL_DAYS: Final = 366
"""The largest number of days that an item may set instead of `RENEWAL_DAYS` (`item-schema.yaml`)."""

_MAX_ATTEMPTS: Final = 20


ASK: Final = "ask"
KEEP: Final = "keep"
REPLACE: Final = "replace"
NEWER: Final = (ASK, KEEP, REPLACE)
"""What an approval does if the applicant has a certificate of a later application already: nothing, because the officer
has to be asked; keep that one valid; or replace it. Without a choice it is kept."""


def renewal_time(declared: Mapping[str, Any]) -> timedelta:
    """Return how long before its last day a result may be renewed. `declared` is the item's `result`."""
    return timedelta(days=declared.get("renewable_days_before_end", RENEWAL_DAYS))


def is_renewable(valid_until: date | None, declared: Mapping[str, Any], today: date) -> bool:
    """Return whether a valid result may be renewed. A new application is then a renewal, not a duplicate."""
    return valid_until is not None and today >= valid_until - renewal_time(declared)


def draft_of(result: str, attempt: int) -> str:
    """Return the id of the draft that renews a result. `attempt` counts the renewals that have failed before."""
    return str(uuid.uuid5(uuid.UUID(result), str(attempt)))


def first_drafts(result: str) -> list[str]:
    """Return the ids of the drafts that renew a result, for more attempts than anybody makes."""
    return [draft_of(result, attempt) for attempt in range(_MAX_ATTEMPTS)]
