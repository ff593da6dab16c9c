"""The template fields that the text of a notification may use, in the order in which operators see them."""

from __future__ import annotations

from typing import Final

RATE: Final = tuple(f"rate_{score}" for score in range(5, 0, -1))
"""The links to rate a case, one for each score."""

LINK: Final = ("link",)
NUMBER: Final = ("number", "link")
ITEM: Final = ("item", "link")
CASE: Final = (
    *("number", "item", "link", "progress", "missing", "until", "by", "due", "checked_by", "delivery", "valid_until"),
    *("step", "later_step", "collection", "office", "collect_at"),
    *RATE,
)

EXTERNAL_CASE: Final = ("number", "item", "link", "office")
"""`office` is the name of the site."""
APPOINTMENT: Final = (*CASE, "time", "place", "who")
BOOKING: Final = (*ITEM, "hall", "starts_at")
TURN: Final = (*ITEM, "hall", "queue_number", "counter")
SUCCESSOR: Final = (*ITEM, "successor")

LATE_CASE: Final = (*CASE, "department")
LATE_MESSAGE: Final = (*NUMBER, "department")
OFFICE: Final = (*ITEM, "department")
