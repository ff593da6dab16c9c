"""Whether an approved case has something to collect. Without such a state, its result is ready at the approval."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final, Literal

Collection = Literal["unannounced", "to-send", "ready", "post", "none", "payment", "answer", "receipt"]

UNANNOUNCED: Final = "unannounced"
"""There may be a paper, but the office has not said that it is ready."""
TO_SEND: Final = "to-send"
"""The paper has to travel to the hall where the case was filed. Its arrival makes it `READY`."""
READY: Final = "ready"
POST: Final = "post"
"""The applicant has chosen to get the paper by post."""
NONE: Final = "none"
PAYMENT: Final = "payment"
ANSWER: Final = "answer"
"""An officer has answered an enquiry."""
RECEIPT: Final = "receipt"
"""The office has acknowledged a filing or a report."""
COLLECTION_BY_EFFECT: Final[Mapping[str | None, Collection]] = {"answers": ANSWER, "acknowledges": RECEIPT}
OUTCOMES: Final[Mapping[str | None, str]] = {ANSWER: "answered", RECEIPT: "acknowledged"}
"""What people read in place of "approved"."""
WITHOUT_PAPER: Final = (NONE, PAYMENT, ANSWER, RECEIPT)
TO_DISPATCH: Final = (TO_SEND, POST)
"""The office has promised to send a paper, so a download does not deliver the result."""
NOTHING_TO_COLLECT: Final = (UNANNOUNCED, *TO_DISPATCH, *WITHOUT_PAPER)


def list_ways(collection: Collection | None, offered: Sequence[str]) -> list[str]:
    """Return the ways to get the result that the applicant may be told of now."""
    if collection is None:
        return list(offered)
    if collection == POST:
        return ["post"]
    return ["counter"] if collection == READY else ["download"]
