"""Lists the entries in the history of a case that only report or move a deadline. They change no fact that a decision
depends on, so staff can still act on the version that they read before such an entry."""

from __future__ import annotations

from typing import Final

BY_CLOCK: Final = frozenset(("case.due-soon", "case.overdue", "case.escalated", "case.limit-moved"))
