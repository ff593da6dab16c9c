"""The rules of tickets, which are the same for messages to departments and for rectifications, the work after bad
ratings.

Each of the two describes its own procedure as a table of steps. This module finds out which role an actor has in a
ticket, and which steps they may take.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Final

from onehall.contracts import typed
from onehall.contracts.actors import Actor
from onehall.contracts.authorization import Relation, Target, relation
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotPermitted
from onehall.contracts.regions import is_competent
from onehall.contracts.successors import Successors
from services.rating.townships import find_township

RECTIFICATION: Final = "rectification"
MESSAGE: Final = "message"

DEPARTMENT: Final = "department"
"""The role of an officer of the department that answers the message or works on the bad rating. Officers at a hall must
also work in its region."""
SUPERVISOR: Final = "supervisor"
"""The role of a supervisor of the department that answers the message or works on the bad rating. Supervisors at a hall
must also work in its region."""
REVIEWER: Final = "reviewer"
"""The role of a supervisor of the department that reviews how another one has worked on a bad rating. They must be
competent in its region."""
ASKER: Final = "asker"
"""The role of the person who has given the rating or written the message."""
PLATFORM: Final = "platform"

UNANSWERED: Final = "open"
"""The status in which a message waits for the answer of its department."""
ASKED: Final = "asked"
"""The status in which the department says that everything is settled, and the person is asked whether they are
satisfied."""

MAX_TEXT: Final = 4_000

DUE_SOON, OVERDUE = 1, 2
"""Stages of a time limit, as `due_stage` has them. Each level of escalation after that adds one."""

HIDDEN_DUE_ON: Final = date.min
"""The value of `due_on` for a time limit that began when an anonymous person did something.

Its last day would show on which day that was, so only the schedule has it. In lists, `HIDDEN_DUE_ON` comes before every
other day: staff see no date there, so they should do this work first.
"""


@dataclass(frozen=True, slots=True)
class Ticket:
    """A ticket (a row of `matters`): a message to a department, or a rectification, the work that follows a bad rating.

    - `topic`: the kind of a message, such as `question`. For a rectification, it is always `rating`.
    - `number`: the case that it is about, if any.
    - `asker`: the account of the person who asked. If `is_anonymous`, nobody can see who that is, and there is no case.
    - `reviewer`: the department that may have to review the work. It is never the one that does it.
    - `due_on`: the last day of the present time limit, or `HIDDEN_DUE_ON`.
    - `channel` and `window`: where the rating was given, if the ticket follows one.
    - `township`: see `services.rating.townships`.
    - `counted_for`: the department in whose figures a rectification is, if that is not `department`.
    - `counted_fix`: whether its fix is counted as `in-time` or `late`. It is None while none is counted.
    """

    id: str
    kind: str
    topic: str
    status: str
    region: str
    created_at: datetime
    changed_at: datetime
    department: str | None = None
    reviewer: str | None = None
    item: str | None = None
    hall: str | None = None
    number: str | None = None
    asker: str | None = None
    is_anonymous: bool = False
    handler: str | None = None
    due_on: date | None = None
    due_stage: int = 0
    outcome: str | None = None
    closed_at: datetime | None = None
    sequence: int = 0
    channel: str | None = None
    window: str | None = None
    township: str | None = None
    counted_for: str | None = None
    counted_fix: str | None = None

    def find_responsible(self, successors: Successors) -> str | None:
        """Return the department that has the ticket today."""
        return self.department and successors.current(self.department, self.region, self.item)

    @property
    def last_day(self) -> date | None:
        """The last day of the present time limit. It is None if there is no limit, or if nobody may know the day."""
        return None if self.due_on == HIDDEN_DUE_ON else self.due_on


@dataclass(frozen=True, slots=True)
class Entry:
    """One entry in the history of a ticket. `actor` is the account of staff, also if a clerk has typed the text for the
    person who asked. The account of that person is never saved here."""

    sequence: int
    at: datetime
    action: str
    role: str
    department: str | None = None
    actor: str | None = None
    text: str | None = None

    @property
    def is_typed_by_clerk(self) -> bool:
        """Whether a clerk at a counter has typed it for the person who asked."""
        return self.role == "citizen" and self.actor is not None


@dataclass(frozen=True, slots=True)
class Step:
    """A step in the procedure of a ticket. It can be taken in one of the statuses `at`, by one of the roles in `by`,
    and leads to the status `to`.

    `days` is the name of the setting with the number of working days for the time limit that begins then. Without it,
    there is no limit afterwards, unless the step `keeps_limit`.
    """

    at: Collection[str]
    to: str
    by: Collection[str]
    days: str | None = None
    needs_text: bool = False
    keeps_limit: bool = False


def parties_of(actor: Actor, ticket: Ticket, joint_item: str | None = None) -> frozenset[str]:
    """Return the roles that an actor has in a message or rectification, such as `DEPARTMENT` or `ASKER`.

    Somebody who acts for the person who asked has none, because opinions are personal. If staff have written the
    message or given the rating themselves, they have only the role `ASKER`. `joint_item` is the bundle of the rated
    case (`rated_parts`).
    """
    if not actor.speaks_for_applicant or not actor.subject or actor.subject == actor.client:
        return frozenset()
    related = relation(actor, Target(ticket.asker or "", ticket.item or "", joint_item=joint_item))
    if related is Relation.APPLICANT:
        return frozenset({ASKER})
    # refusing an anonymous ticket would show the officer that its author is somebody whom they represent
    has_conflict = related is Relation.CONFLICT and not ticket.is_anonymous
    if has_conflict or related is Relation.OUT_OF_SCOPE:
        return frozenset()
    found = set()
    if actor.has_role("officer"):
        township = find_township(ticket.region, ticket.township)
        if is_competent(actor, ticket.department, ticket.region, ticket.item, township):
            found.add(DEPARTMENT)
            if actor.has_role("supervisor"):
                found.add(SUPERVISOR)
        elif is_competent(actor, ticket.reviewer, ticket.region, township=township) and actor.has_role("supervisor"):
            found.add(REVIEWER)
    return frozenset(found)


def allowed(steps: Mapping[str, Step], ticket: Ticket, parties: frozenset[str]) -> list[str]:
    """Return the actions that somebody with these roles may take now, in the order of the table `steps`."""
    return [name for name, step in steps.items() if ticket.status in step.at and not parties.isdisjoint(step.by)]


def require_step(
    steps: Mapping[str, Step],
    ticket: Ticket,
    action: str,
    parties: frozenset[str],
    is_left: Callable[[str], bool] = lambda _: True,
) -> Step:
    """Return the step that belongs to an action. Raise `NotPermitted` if nobody with these roles may take it, and
    `ActionNotAllowed` if the status forbids it.

    `is_left` says whether a step can still be taken, for rules that do not depend on the status alone.
    """
    step = steps.get(action)
    if step is None:
        raise InvalidInput([Fault(pointer="/action", rule="enum", value=list(steps))])
    if parties.isdisjoint(step.by):
        raise NotPermitted(action)
    if ticket.status not in step.at or not is_left(action):
        raise ActionNotAllowed(action, ticket.status, list(filter(is_left, allowed(steps, ticket, parties))))
    return step


def require_text(text: object, pointer: str, *, needed: bool = True, max_length: int = MAX_TEXT) -> str | None:
    """Check a text that somebody has typed, and return it without the spaces around it. Return None if it is empty and
    not `needed`. Raise `InvalidInput` if it is needed and missing, or too long."""
    if text is not None and not isinstance(text, str):
        raise InvalidInput([Fault(pointer=pointer, rule="type", value="string")])
    if text is not None and any(letter == "\0" or "\ud800" <= letter <= "\udfff" for letter in text):
        raise InvalidInput([Fault(pointer=pointer, rule="characters", value="no NUL, no lone surrogate")])
    written = typed.text(text) if text else ""
    if len(written) > max_length:
        raise InvalidInput([Fault(pointer=pointer, rule="maxLength", value=max_length)])
    if needed and not written:
        raise InvalidInput([Fault(pointer=pointer, rule="required", value=None)])
    return written or None
