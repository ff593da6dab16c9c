"""What an office withholds when it answers a request for government information, and on which ground.

The ground decides the remedy. The grounds of articles 14 to 16 of 政府信息公开条例 need a review before a suit, even if
only a part is withheld (行政复议法, article 23; 法释〔2025〕8号, article 1). All others can go to court at once.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final, Literal, get_args

Withholding = Literal[
    "none",
    "state-secret",
    "third-party",
    "internal",
    "not-existing",
    "other-office",
    "repeated",
    "special-law",
    "needs-processing",
    "not-held",
    "not-processed",
    "not-applicable",
]

NOTHING_WITHHELD: Final = "none"
NOT_APPLICABLE: Final = "not-applicable"
"""The officer says that the case is no request for government information."""
UNKNOWN: Final = "unknown"
"""The service looks like such a request, but the client that has refused it has named no ground."""

OF_APPROVAL: Final[tuple[str, ...]] = get_args(Withholding)
OF_REFUSAL: Final = tuple(code for code in OF_APPROVAL if code != NOTHING_WITHHELD)
JOINED: Final = frozenset({"not-held", "not-processed"})
"""Each joins several answers of article 36, of which a reply must give one. So pages do not offer them."""
REVIEW_FIRST: Final = frozenset({"state-secret", "third-party", "internal"})


def is_reply(withholding: str | None) -> bool:
    """Return whether the officer has decided the case as a request for government information."""
    return withholding in OF_APPROVAL and withholding != NOT_APPLICABLE


def find_withholding(remedy: Mapping[str, Any] | None) -> str | None:
    """Return the officer's choice, which is stored with the remedy, if the decision is such a reply."""
    withholding = remedy.get("withholding") if remedy else None
    return withholding if is_reply(withholding) else None
