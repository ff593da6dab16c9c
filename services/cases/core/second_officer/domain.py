"""The four-eyes rules for revoking an applicant's approved permit, or their right to make declarations.

This module uses no clock and no database.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

REOPEN: Final = "reopen"
REVOKE: Final = "revoke"
UNTRUE: Final = "untrue"
ACTIONS: Final = (REOPEN, REVOKE, UNTRUE)
"""The actions that take something back: to reopen an approved case, to revoke its result, and to find a declaration
untrue."""

UNDO_WINDOW: Final = timedelta(minutes=10)
"""How long somebody can undo their own approval without a colleague, because they have just pressed the wrong
button."""

CONFIRMED: Final = "confirmed"
ENDED: Final = "ended"
"""How a request ends: a colleague has confirmed it, or somebody has ended it or done what
makes it unnecessary."""


@dataclass(frozen=True, slots=True)
class Approval:
    """The last approval of a case. `counts` says whether its result is valid, or can become valid again when its
    successor is revoked. `is_taken` says whether anybody has downloaded the result. `is_sanctioned` says whether it was
    revoked for another reason than a mistake, or its declarations were found untrue."""

    by: str
    at: datetime
    counts: bool
    is_taken: bool
    is_sanctioned: bool

    def can_be_undone_by(self, officer: str, now: datetime) -> bool:
        """Return whether this officer has approved by mistake and can still undo it alone."""
        return self.by == officer and not self.is_taken and now - self.at <= UNDO_WINDOW


@dataclass(frozen=True, slots=True)
class Request:
    """One officer asks a colleague to confirm an action. `reason` is a code of `results.domain.REVOCATION_REASONS`, and
    the applicant reads the `note`."""

    id: str
    number: str
    act: str
    reason: str | None
    note: str
    asked_by: str
    asked_at: datetime
