"""The reasons for a score that people can tick in the form for rating. They depend on how the person was served, and on
whether the score is good or bad."""

from __future__ import annotations

from typing import Final

from services.rating.rating_record import GOOD

COUNTER, ONLINE, HANDLING, VISIT = "counter", "online", "handling", "visit"
"""How somebody was served: at a counter, on a page or in the app, by the department's work on the case, or on a visit
without a case."""

_MIDDLE: Final = 3
"""The score with which people can tick both praise and complaints, because they may have reasons for both."""

_PRAISE: Final = {
    COUNTER: ("short-wait", "friendly", "clear-answers", "helped-with-form", "done-at-once"),
    ONLINE: ("easy-to-find", "easy-to-understand", "few-questions", "filled-in-for-me"),
    HANDLING: ("quick", "well-informed", "few-papers", "decision-explained"),
    VISIT: ("short-wait", "friendly", "clear-answers", "easy-to-reach", "clean"),
}
_COMPLAINTS: Final = {
    COUNTER: ("long-wait", "unfriendly", "unclear-answers", "unneeded-papers", "sent-elsewhere"),
    ONLINE: ("hard-to-find", "hard-to-understand", "too-many-questions", "page-failed"),
    HANDLING: ("too-slow", "no-news", "unneeded-papers", "decision-not-explained"),
    VISIT: ("long-wait", "unfriendly", "unclear-answers", "hard-to-reach", "not-clean"),
}
REASONS: Final = frozenset(reason for table in (_PRAISE, _COMPLAINTS) for each in table.values() for reason in each)


def reasons_for(contact: str, score: int) -> tuple[str, ...]:
    """Return the reasons that people can tick in the form for rating. They depend on the score and on how the person
    was served."""
    complaints = _COMPLAINTS[contact] if score <= _MIDDLE else ()
    praise = _PRAISE[contact] if score in GOOD else ()
    return complaints + praise
