"""Whether an approved case has something to collect. Without such a state, its result is ready at the approval."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final, Literal

Collection = Literal["unannounced", "ready", "none", "payment"]

UNANNOUNCED: Final = "unannounced"
"""There may be a paper, but the office has not said that it is ready."""
READY: Final = "ready"
NONE: Final = "none"
PAYMENT: Final = "payment"
WITHOUT_PAPER: Final = (NONE, PAYMENT)
NOTHING_TO_COLLECT: Final = (UNANNOUNCED, *WITHOUT_PAPER)


def list_ways(collection: Collection | None, offered: Sequence[str]) -> list[str]:
    """Return the ways to get the result that the applicant may be told of now."""
    if collection is None:
        return list(offered)
    return ["counter"] if collection == READY else ["download"]
