"""Parts of a person's data export."""

from __future__ import annotations

from typing import TypedDict


class OwnReminder(TypedDict):
    """The person has asked to be told `at` this time that they may apply for the item."""

    item: str
    at: str
