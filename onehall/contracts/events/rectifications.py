"""Events about rectifications, the work that a department does after a bad rating. `rating` publishes each step, and
`cases` adds it to the shared history.

The history has only the rectifications of ratings that belong to a case. Nobody knows who has rated anonymously, so
questions to the author of such a rating go to everybody whom the department had invited.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from onehall.contracts.events.base import Event
from onehall.contracts.events.cases import CaseEvent

TO_CONFIRM: Final = "to-confirm"
TO_VERIFY: Final = "to-verify"
TO_REVIEW: Final = "to-review"
TO_CONTINUE: Final = "to-continue"
TO_TAKE_OVER: Final = "to-take-over"


@dataclass(frozen=True, slots=True)
class RectificationEvent(Event):
    """An event about one step of a rectification, the work after a bad rating, and the case that was rated.

    Each rectification has a sequence of its own.
    """

    source = "rating"

    rectification: str
    number: str
    item: str
    department: str
    region: str
    applicant: str

    @property
    def subject(self) -> str:
        return self.rectification


@dataclass(frozen=True, slots=True)
class RectificationOpened(RectificationEvent):
    """After a bad rating, a department has to begin a rectification: find out what happened, and put it right.

    If the closed case as a whole was rated just now, `score` is this rating. Otherwise it is 0.
    """

    type = "rectification.opened"

    score: int = 0


class RectificationVerified(RectificationEvent):
    """An officer of the department has looked into a bad rating, and is responsible for it."""

    type = "rectification.verified"


class RectificationAnswered(RectificationEvent):
    """The department has answered the citizen about their bad rating."""

    type = "rectification.answered"


class RectificationSettled(RectificationEvent):
    """The department says that it has put things right after a bad rating. The citizen is asked whether that is so."""

    type = "rectification.settled"


@dataclass(frozen=True, slots=True)
class ReviewEvent(RectificationEvent):
    """A step that leads to a review. `reviewer` is the reviewing department, or `-` if there is none or the event does
    not record it."""

    reviewer: str = "-"


class RectificationAppealed(ReviewEvent):
    """The department says that a bad rating is unfounded or malicious. Another department reviews this."""

    type = "rectification.appealed"


class RectificationDisputed(ReviewEvent):
    """The citizen says that things are still not right after their bad rating."""

    type = "rectification.disputed"


class RectificationReturned(RectificationEvent):
    """A review is over, and the department has to continue its work on a bad rating."""

    type = "rectification.returned"


@dataclass(frozen=True, slots=True)
class RectificationClosed(RectificationEvent):
    """The work after a bad rating has ended. `outcome` says how.

    It is `satisfied`, `silence`, `closed` by the review, `appeal_upheld`, or `raised` if the author of the rating has
    given a better one.
    """

    type = "rectification.closed"

    outcome: str


@dataclass(frozen=True, slots=True)
class RectificationWaiting(Event):
    """It is the turn of `department` to work on a bad rating, and its staff are notified.

    `task` is `to-confirm`, `to-verify`, `to-review`, `to-continue` or `to-take-over`. If the event follows what an
    anonymous author has done, or if the work has changed hands, it names neither `rectification` nor `item`, and may
    stand for several ratings.
    """

    type = "rectification.waiting"
    source = "rating"
    needs_no_turn = True
    is_private = True

    notice: str
    task: str
    department: str
    region: str
    rectification: str = "-"
    item: str = "-"

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class RectificationEscalated(Event):
    """The work after a bad rating is overdue, and the staff with this `role` are notified.

    The event names neither a case nor a person. If the role belongs to a department, only `handler` is notified, the
    department that has to act. `notice` is new for each level. `place` is the id of the place that was rated,
    if there was no case.
    """

    type = "rectification.escalated"
    source = "rating"
    needs_no_turn = True
    is_private = True

    notice: str
    rectification: str
    item: str
    department: str
    region: str
    due_on: str
    level: int
    role: str
    handler: str
    place: str = "-"

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class RaterEvent(Event):
    """An event by which somebody, `account`, is notified about anonymous ratings.

    It does not say that this person has rated.
    """

    source = "rating"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str

    @property
    def subject(self) -> str:
        return self.notice


class RaterAnswered(RaterEvent):
    """An anonymous rating by this person was answered. Only release 0.2 published this event."""

    type = "rater.answered"


class RaterAsked(RaterEvent):
    """A person is asked whether the department has put things right since their anonymous rating.

    Nobody knows who has rated. So everybody who was invited to rate gets this question.
    """

    type = "rater.asked"


class CaseRectificationOpened(CaseEvent):
    """The rating of the case was bad, so the department has to find out what happened, and put it right."""

    type = "case.rectification-opened"


class CaseRectificationVerified(CaseEvent):
    """An officer of the department has looked into the bad rating of the case."""

    type = "case.rectification-verified"


class CaseRectificationAnswered(CaseEvent):
    """The department has answered the citizen about the bad rating of the case."""

    type = "case.rectification-answered"


class CaseRectificationSettled(CaseEvent):
    """The department has put right what the citizen criticised, and asks whether that is so."""

    type = "case.rectification-settled"


class CaseRectificationAppealed(CaseEvent):
    """The department has appealed against the bad rating of the case."""

    type = "case.rectification-appealed"


class CaseRectificationDisputed(CaseEvent):
    """The citizen is not satisfied with what the department has done after the bad rating."""

    type = "case.rectification-disputed"


class CaseRectificationReturned(CaseEvent):
    """A review is over, and the department has to continue its work on the bad rating."""

    type = "case.rectification-returned"


@dataclass(frozen=True, slots=True)
class CaseRectificationClosed(CaseEvent):
    """The department's work after the bad rating has ended. `outcome` is that of `rectification.closed`."""

    type = "case.rectification-closed"

    outcome: str


HISTORY_OF: dict[type[RectificationEvent], type[CaseEvent]] = {
    RectificationOpened: CaseRectificationOpened,
    RectificationVerified: CaseRectificationVerified,
    RectificationAnswered: CaseRectificationAnswered,
    RectificationSettled: CaseRectificationSettled,
    RectificationAppealed: CaseRectificationAppealed,
    RectificationDisputed: CaseRectificationDisputed,
    RectificationReturned: CaseRectificationReturned,
    RectificationClosed: CaseRectificationClosed,
}
"""For each step of a rectification, the event that enters it into the shared history of the case. The key is the class
of the step's own event."""
