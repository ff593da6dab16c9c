"""The rules of the home page: the order of things that wait for a person, and the items that are recommended (offered)
to them.

This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any, Final

from chassis.domain.responses.offers import OFFER
from chassis.domain.responses.tasks import CORRECT, QUESTION, STEP, SUPPLY

EVIDENCE: Final = "evidence"
"""A document was fetched, and the person has to check it before the office may see it."""
FETCH: Final = "fetch"
"""The result is ready and was not collected yet."""
RENEW: Final = "renew"
"""A certificate expires soon."""
DRAFT: Final = "draft"
"""A form was begun and not submitted."""

_RANKS: Final = ((CORRECT, SUPPLY, STEP, QUESTION), (EVIDENCE, OFFER), (FETCH,), (RENEW, DRAFT))
"""The order of things that wait for a person: first what an office waits for, then what is ready, and last what expires
by itself."""
KINDS: Final = tuple(kind for kinds in _RANKS for kind in kinds)
_RANK: Final = {kind: rank for rank, kinds in enumerate(_RANKS) for kind in kinds}

BY_AGE: Final = "age"
BY_RESULT: Final = "result"
"""`BY_AGE` and `BY_RESULT` are the reasons for offering an item: the person's age, or an earlier approval."""


def order_of(kind: str, last_day: str | None) -> tuple[int, bool, str]:
    """Return the key that sorts things that wait for a person by their kind, and then by the last day.

    Those without a last day come after the others of their kind.
    """
    return _RANK[kind], last_day is None, last_day or ""


@dataclass(frozen=True, slots=True)
class LastApplication:
    """The last time that the person applied for an item, if that case is open or was approved.

    `granted_on` is the day of the last valid approval, or None.
    """

    filed_at: datetime
    granted_on: date | None


def reason_to_offer(
    item: str, offered: Mapping[str, Any], age: int | None, taken: Mapping[str, LastApplication], today: date
) -> dict[str, Any] | None:
    """Return why the item is offered to the person, or None. `offered` is the item's rule (`item-schema.yaml`)."""
    if "from_age" in offered:
        is_old_enough = age is not None and age >= offered["from_age"]
        return {"why": BY_AGE, "age": offered["from_age"]} if is_old_enough and item not in taken else None
    after = offered["after"]
    first_day = today - timedelta(days=after["days"])
    granted = _last_granted(after["items"], taken)
    if granted is None or granted[1] < first_day or _is_filed_since(item, taken, granted[2]):
        return None
    return {"why": BY_RESULT, "after": granted[0]}


def _last_granted(items: Collection[str], taken: Mapping[str, LastApplication]) -> tuple[str, date, datetime] | None:
    found = [(each.granted_on, code, each.filed_at) for code in items if (each := taken.get(code)) and each.granted_on]
    day, code, filed_at = max(found, default=(None, "", None))
    return None if day is None or filed_at is None else (code, day, filed_at)


def _is_filed_since(item: str, taken: Mapping[str, LastApplication], at: datetime) -> bool:
    return item in taken and taken[item].filed_at >= at
