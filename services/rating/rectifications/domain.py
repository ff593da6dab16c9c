"""The state machine of rectifications, the work that follows bad ratings, as a table of steps. This module uses no
clock and no database.

The department cannot close a rectification by itself. Either the citizen was asked whether they are satisfied, or
another department has upheld an appeal.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Final

from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.successors import Successors
from services.rating.feedback_tickets.domain import ASKED, ASKER, DEPARTMENT, PLATFORM, REVIEWER, Step, Ticket
from services.rating.rating_record import Opinion

MARKED: Final = "marked"
"""The status of a rating that is not bad, but whose text may be a complaint. It becomes a rectification only if an
officer confirms it."""
OPEN: Final = "open"
VERIFIED: Final = "verified"
TO_ANSWER: Final = "to_answer"
"""The status after an appeal was refused. The department has to answer, as in the status `verified`, but it cannot
appeal again."""
ANSWERED: Final = "answered"
APPEALED: Final = "appealed"
DISPUTED: Final = "disputed"
CLOSED: Final = "closed"

STATUSES: Final = (MARKED, OPEN, VERIFIED, TO_ANSWER, ANSWERED, ASKED, APPEALED, DISPUTED, CLOSED)
UNVERIFIED: Final = frozenset({MARKED, OPEN})

DISMISSED: Final = "dismissed"
RAISED: Final = "raised"
SILENCE: Final = "silence"

_VERIFY, _ANSWER, _SETTLE, _REVIEW, _SILENCE = (
    f"rectification_{limit}_days" for limit in ("verify", "answer", "settle", "review", "silence")
)

BEGIN: Final = Step((), OPEN, (PLATFORM,), days=_VERIFY)
MARK: Final = Step((), MARKED, (PLATFORM,), days=_VERIFY)
RAISE: Final = Step(UNVERIFIED, CLOSED, (PLATFORM,))
LOWER: Final = Step((MARKED,), OPEN, (PLATFORM,), days=_VERIFY)
ASK_AGAIN: Final = Step((ASKED,), ASKED, (PLATFORM,), days=_SILENCE)
"""The step that starts the time limit for replies from people who have rated anonymously. All of them are asked on the
same day."""
END_IN_SILENCE: Final = Step((ASKED,), CLOSED, (PLATFORM,))

STEPS: Final[Mapping[str, Step]] = {
    "confirm": Step((MARKED,), OPEN, (DEPARTMENT,), days=_VERIFY),
    "dismiss": Step((MARKED,), CLOSED, (DEPARTMENT,), needs_text=True),
    "verify": Step((OPEN,), VERIFIED, (DEPARTMENT,), days=_ANSWER),
    "answer": Step((VERIFIED, TO_ANSWER), ANSWERED, (DEPARTMENT,), days=_SETTLE, needs_text=True),
    "settle": Step((ANSWERED,), ASKED, (DEPARTMENT,), days=_SILENCE, needs_text=True),
    "appeal": Step((VERIFIED,), APPEALED, (DEPARTMENT,), days=_REVIEW, needs_text=True),
    "uphold": Step((APPEALED,), CLOSED, (REVIEWER,), needs_text=True),
    "refuse": Step((APPEALED,), TO_ANSWER, (REVIEWER,), days=_ANSWER, needs_text=True),
    "return": Step((DISPUTED,), ANSWERED, (REVIEWER,), days=_SETTLE, needs_text=True),
    "close": Step((DISPUTED,), CLOSED, (REVIEWER,), needs_text=True),
    "satisfied": Step((ASKED,), CLOSED, (ASKER,)),
    "dissatisfied": Step((ASKED,), DISPUTED, (ASKER,), days=_REVIEW),
}

STEPS_WITHOUT_REVIEW: Final[Mapping[str, Step]] = {name: step for name, step in STEPS.items() if name != "appeal"} | {
    "dissatisfied": Step((ASKED,), ANSWERED, (ASKER,), days=_SETTLE)
}
"""The steps of a rectification after a bad rating if no other department can review it.

Then the department cannot appeal. If the citizen is dissatisfied, the same department has to put things right again,
and the citizen is asked again.
"""

BACK_FROM_REVIEW: Final = {APPEALED: STEPS["refuse"], DISPUTED: STEPS["return"]}

REVIEW: Final = "review"
DECISIONS: Final = ("uphold", "refuse", "return", "close")
"""The decisions that a department can make when it reviews the work of another one. The first two decide an appeal of
that department, the others a dispute with the citizen."""

OUTCOMES: Final = {"dismiss": DISMISSED, "uphold": "appeal_upheld", "close": "closed", "satisfied": "satisfied"}
"""The steps that close a rectification after a bad rating, each with the outcome that the rectification gets."""
ENDS: Final = (*OUTCOMES.values(), RAISED, SILENCE)

OF_RATER: Final = ("satisfied", "dissatisfied")

TO_RATER: Final = frozenset({"answer", "settle", "uphold", "close"})
"""The steps whose text is written to the citizen. Citizens do not see what departments write to each other."""


def actions_of(steps: Iterable[str]) -> list[str]:
    """Return the names of the actions that lead to these steps. Most have the same name, but all decisions of a review
    belong to one action, `review`."""
    return list(dict.fromkeys(REVIEW if name in DECISIONS else name for name in steps))


ACTIONS: Final = tuple(actions_of(STEPS))


def require_name(action: object, decision: object) -> str:
    """Return the name of the step to which an action leads. For a review, this is the decision. Raise `InvalidInput` if
    there is no such action or decision."""
    if action not in ACTIONS:
        raise InvalidInput([Fault(pointer="/action", rule="enum", value=list(ACTIONS))])
    if action != REVIEW:
        return str(action)
    if decision not in DECISIONS:
        raise InvalidInput([Fault(pointer="/decision", rule="enum", value=list(DECISIONS))])
    return str(decision)


def reviewer_of(ticket: Ticket, successors: Successors, first: str | None, second: str | None) -> str | None:
    """Return which of two departments reviews the work of a department: the first one that is not this department
    itself, or None."""
    own = (ticket.department, successors.current(ticket.department or "", ticket.region, ticket.item))
    reviewers = (successors.current(reviewer, ticket.region) for reviewer in (first, second) if reviewer)
    return next((reviewer for reviewer in reviewers if reviewer not in own), None)


def steps_for(reviewer: str | None) -> Mapping[str, Step]:
    return STEPS_WITHOUT_REVIEW if reviewer is None else STEPS


def is_begun(ticket: Ticket) -> bool:
    """Return whether a rectification has really begun. If only the text of the rating was marked, it has not, and the
    author of the rating does not see it."""
    return ticket.status != MARKED and ticket.outcome != DISMISSED


def first_step(opinion: Opinion, words: str) -> Step | None:
    """Return the step with which a rectification begins after a rating, or None if the rating needs none. `words` are
    the ones that mark a complaint."""
    if opinion.is_bad:
        return BEGIN
    return MARK if is_marked(opinion.comment, words) else None


def is_marked(text: str | None, words: str) -> bool:
    """Return whether a text has one of the words that mark a complaint. `words` are separated by commas."""
    pattern = _pattern(words)
    return bool(text and pattern and pattern.search(text))


@lru_cache(maxsize=8)
def _pattern(words: str) -> re.Pattern[str] | None:
    listed = [word.strip() for word in words.split(",") if any(letter.isalnum() for letter in word)]
    return re.compile("|".join(_parts(listed)), re.IGNORECASE) if listed else None


def _parts(words: Iterable[str]) -> Iterable[str]:
    # Chinese has no spaces between words, so only words in Latin letters need a word boundary
    return (rf"\b{re.escape(word)}\b" if word.isascii() else re.escape(word) for word in words)
