"""The content of a rating: the score, the comment and what was ticked. This module also validates it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput
from services.rating import domain
from services.rating.encounters.score_reasons import COUNTER, HANDLING, ONLINE, reasons_for

SERVICE, WINDOW, HALL, PLATFORM = "service", "window", "hall", "platform"
ABOUT: Final = (SERVICE, WINDOW, HALL, PLATFORM)
"""What a rating can be about. `window` can also mean the person who works there."""

MAX_WINDOW: Final = 60

CONTACTS: Final = (COUNTER, ONLINE, HANDLING)
"""How the applicant of a case can be served: at a counter, online, and by the department's work on the case."""
_MET_AT: Final = {WINDOW: (COUNTER, HANDLING), HALL: (COUNTER, HANDLING), PLATFORM: (ONLINE, HANDLING)}
"""How people were probably served if their rating is about a window, a hall or the platform. This is only a guess,
because the form always offers everything in `ABOUT`."""


@dataclass(frozen=True, slots=True)
class RatingContent:
    """The content of a rating. `window` is the name of the window or person that the author has typed in, if any."""

    score: int
    comment: str | None = None
    reasons: tuple[str, ...] = ()
    about: str = SERVICE
    window: str | None = None


def require_content(given: Mapping[str, Any], contact: str, *, is_anonymous: bool) -> RatingContent:
    """Check and return the content of a rating. `contact` says how the person was served. Raise `InvalidInput` for the
    first error.

    An anonymous rating may not name a window or a person, because the department sees only its item, hall and month.
    """
    score, comment = domain.require_score(given.get("score")), domain.require_comment(given.get("comment"))
    reasons = _require_reasons(given.get("reasons") or [], reasons_for(contact, score))
    about = given.get("about") or SERVICE
    if about not in ABOUT:
        raise InvalidInput([Fault(pointer="/about", rule="enum", value=list(ABOUT))])
    window = _require_window(given.get("window"))
    if window and (is_anonymous or about != WINDOW):
        raise InvalidInput([Fault(pointer="/window", rule="nameless" if is_anonymous else "window-only", value=None)])
    return RatingContent(score, comment, reasons, about, window)


def contacts_behind(content: RatingContent) -> tuple[str, ...]:
    """Return the ways in which the author of a rating may have been served, as far as what they have ticked shows it.
    Most reasons are offered after only one of these ways."""
    return tuple(
        contact
        for contact in _MET_AT.get(content.about, CONTACTS)
        if set(content.reasons).issubset(reasons_for(contact, content.score))
    )


def generalizations_of(content: RatingContent) -> tuple[RatingContent, ...]:
    """Return three versions of a rating, each with fewer details: in full, without the reasons, and also without what
    it is about.

    What was ticked may show how the author was served. If that was too rare, a version with fewer details is published.
    """
    return content, replace(content, reasons=()), replace(content, reasons=(), about=SERVICE)


def _require_reasons(given: object, allowed: tuple[str, ...]) -> tuple[str, ...]:
    if not isinstance(given, list) or any(each not in allowed for each in given):
        raise InvalidInput([Fault(pointer="/reasons", rule="enum", value=list(allowed))])
    return tuple(reason for reason in allowed if reason in given)


def _require_window(given: object) -> str | None:
    if given is None:
        return None
    if not isinstance(given, str) or any(letter == "\0" or "\ud800" <= letter <= "\udfff" for letter in given):
        raise InvalidInput([Fault(pointer="/window", rule="characters", value="no NUL, no lone surrogate")])
    if len(given) > MAX_WINDOW:
        raise InvalidInput([Fault(pointer="/window", rule="maxLength", value=MAX_WINDOW)])
    return typed.text(given) or None
