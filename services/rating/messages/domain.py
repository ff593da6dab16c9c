"""The rules for messages to departments: what people may write, and who may do what in which status.

This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from types import MappingProxyType
from typing import Any, Final

from onehall.contracts.actors import IN_PERSON, Actor
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, StepUpRequired
from onehall.contracts.record_access import can_read_record, find_record_refusal
from services.rating.feedback_tickets.domain import (
    ASKER,
    DEPARTMENT,
    MAX_TEXT,
    OVERDUE,
    UNANSWERED,
    Step,
    Ticket,
    allowed,
    parties_of,
    require_step,
    require_text,
)

KINDS: Final = ("question", "help", "complaint", "report", "suggestion", "praise")
"""The kinds of messages to departments. In Chinese, in the same order: 咨询, 求助, 投诉, 举报, 建议, 表扬."""

OPEN, MERGED, ANSWERED, CLOSED = UNANSWERED, "merged", "answered", "closed"
"""The statuses of a message. A merged message waits for the answer to another one about the same thing."""

SOLVED, UNSOLVED, SILENCE, REFERRED, WITHDRAWN = "solved", "unsolved", "silence", "referred", "withdrawn"
"""The ways in which a message can end. `SILENCE` means that the writer did not say whether their question was solved,
so it is counted separately."""
OUTCOMES: Final = (SOLVED, UNSOLVED, SILENCE, REFERRED, WITHDRAWN)

PRIVATE, WISHED, PUBLISHED, REFUSED = "private", "wished", "published", "refused"
"""Whether everybody may read a message.

The writer chooses first: `PRIVATE`, or `WISHED` if they agree that it is published. An officer then decides:
`PUBLISHED` or `REFUSED`. A further answer makes a published message `WISHED` again.
"""

MAX_ADDRESS: Final = 200
MAX_COMPETENT: Final = 200
SCORES: Final = (1, 2, 3, 4, 5)
MAX_BAD_SCORE: Final = 2


@dataclass(frozen=True, slots=True)
class Message:
    """The data that only messages have, and rectifications do not.

    - `competent`: the office outside of the platform that is competent, if no department of the platform is.
    - `is_at_front_office`: no department was found for the message, or the one that had it has given it back. So a
      front office passes it on.
    - `is_objection`: it disputes a fetched document. The answer is about one person's data, so it is never merged.
    - `is_restricted`: it disputes a record or a listed document, so its writer reads it under the rule for records.
    - `own_due_on`, `own_due_stage`: the time limit that a message had when it was merged into another one, or another
      one into it. It has this limit again if the two are separated.
    """

    id: str
    publication: str = PRIVATE
    latitude: float | None = None
    longitude: float | None = None
    address: str | None = None
    is_handed_on: bool = False
    is_prolonged: bool = False
    merged_into: str | None = None
    competent: str | None = None
    score: int | None = None
    is_at_front_office: bool = False
    own_due_on: date | None = None
    own_due_stage: int = 0
    is_objection: bool = False
    is_restricted: bool = False


@dataclass(frozen=True, slots=True)
class Written:
    """The content of a new message after it was checked."""

    kind: str
    text: str
    is_public: bool = False
    latitude: float | None = None
    longitude: float | None = None
    address: str | None = None


def _steps(days: str) -> Mapping[str, Step]:
    return MappingProxyType(
        {
            "claim": Step((OPEN,), OPEN, (DEPARTMENT,), keeps_limit=True),
            "answer": Step((OPEN,), ANSWERED, (DEPARTMENT,), needs_text=True),
            "correct": Step((ANSWERED, CLOSED), "", (DEPARTMENT,), needs_text=True, keeps_limit=True),
            "refer": Step((OPEN,), CLOSED, (DEPARTMENT,)),
            "hand_on": Step((OPEN,), OPEN, (DEPARTMENT,), needs_text=True, keeps_limit=True),
            "prolong": Step((OPEN,), OPEN, (DEPARTMENT,), needs_text=True, keeps_limit=True),
            "merge": Step((OPEN,), MERGED, (DEPARTMENT,)),
            "ask": Step((OPEN, MERGED, ANSWERED, CLOSED), OPEN, (ASKER,), days=days, needs_text=True),
            "close": Step((ANSWERED,), CLOSED, (ASKER,)),
            "withdraw": Step((OPEN, MERGED), CLOSED, (ASKER,)),
            # these three decide who may read the message; they do not change its status
            "publish": Step((ANSWERED, CLOSED), "", (DEPARTMENT,), keeps_limit=True),
            "refuse_publication": Step((OPEN, ANSWERED, CLOSED), "", (DEPARTMENT,), needs_text=True, keeps_limit=True),
            "keep_private": Step((OPEN, MERGED, ANSWERED, CLOSED), "", (ASKER,), keeps_limit=True),
        }
    )


_STEPS: Final = _steps("message_days")
_STEPS_OF_COMPLAINTS: Final = _steps("message_complaint_days")
ACTIONS: Final = tuple(_STEPS)


def steps_of(kind: str) -> Mapping[str, Step]:
    """Return the steps that are possible with a message of this kind. Complaints and reports have a time limit of their
    own."""
    return _STEPS_OF_COMPLAINTS if kind in ("complaint", "report") else _STEPS


def first_step(kind: str) -> Step:
    return replace(steps_of(kind)["ask"], at=(), by=())


def actions_of(actor: Actor, ticket: Ticket, message: Message) -> list[str]:
    """Return the actions on a message that are possible for the actor now."""
    possible = allowed(steps_of(ticket.topic), ticket, parties_of(actor, ticket))
    return [action for action in possible if _is_left(action, ticket, message)]


def require_action(actor: Actor, ticket: Ticket, message: Message, action: str) -> Step:
    """Return the step that belongs to an action on a message. Raise `NotPermitted` or `ActionNotAllowed` if the actor
    cannot take it now.

    If the action does not change the status, `to` of the step is the present status.
    """
    step = require_step(
        steps_of(ticket.topic), ticket, action, parties_of(actor, ticket), lambda name: _is_left(name, ticket, message)
    )
    if action == "ask" and ticket.status == OPEN:
        # an additional question does not extend the time limit of an open message
        return replace(step, keeps_limit=True)
    return step if step.to else replace(step, to=ticket.status)


def _is_left(action: str, ticket: Ticket, message: Message) -> bool:
    """Return whether an action on a message can still be taken. Some can be taken only once, or only before the time
    limit has passed."""
    return {
        "hand_on": message.is_at_front_office or not message.is_handed_on,
        "prolong": not message.is_prolonged and ticket.due_stage < OVERDUE,
        "merge": not message.is_objection,
        "correct": message.publication == PUBLISHED or ticket.outcome not in (REFERRED, WITHDRAWN),
        "publish": message.publication == WISHED and ticket.outcome not in (REFERRED, WITHDRAWN),
        "refuse_publication": message.publication in (WISHED, PUBLISHED),
        "keep_private": message.publication in (WISHED, PUBLISHED),
    }.get(action, True)


def is_withheld(actor: Actor, ticket: Ticket, message: Message) -> bool:
    """Return whether the actor is the writer, but in a session that may not read the record which the message is about.
    An impostor can reach level 2."""
    return message.is_restricted and ASKER in parties_of(actor, ticket) and not can_read_record(actor)


def require_not_withheld(actor: Actor, ticket: Ticket, message: Message) -> None:
    if not is_withheld(actor, ticket, message):
        return
    if find_record_refusal(actor) == "level":
        raise StepUpRequired(IN_PERSON)
    raise NotPermitted("read_message")


def require_writer(actor: Actor) -> str:
    """Return the account of the writer of a message. People can write only for themselves or their company. Raise
    `NotPermitted` for API clients, and for handlers of named services, who must not read the company's messages."""
    if not actor.subject or not actor.speaks_for_applicant or actor.mandate or actor.subject == actor.client:
        raise NotPermitted("write_message")
    return actor.subject


def require_writer_at_counter(actor: Actor) -> str:
    """Return the account of the person at a counter for whom a clerk types a message. Raise `NotPermitted` for
    everybody but such a clerk: other people who act for somebody cannot write in their name."""
    if actor.act is None or actor.mandate is not None or actor.channel != "hall" or actor.is_absent:
        raise NotPermitted("write_message")
    return actor.subject


def require_written(message: Mapping[str, Any]) -> Written:
    """Validate a new message and return its content. Raise `InvalidInput` with every error."""
    errors: list[Fault] = []

    def read(value: object, pointer: str, *, needed: bool, max_length: int = MAX_TEXT) -> str | None:
        try:
            return require_text(value, pointer, needed=needed, max_length=max_length)
        except InvalidInput as error:
            errors.extend(error.faults)
            return None

    kind, location = message.get("kind"), message.get("place") or {}
    if kind not in KINDS:
        errors.append(Fault(pointer="/kind", rule="enum", value=list(KINDS)))
    text = read(message.get("text"), "/text", needed=True)
    address, point = (
        read(location.get("address"), "/place/address", needed=False, max_length=MAX_ADDRESS),
        location.get("point"),
    )
    if point is not None and not _is_point(point):
        errors.append(Fault(pointer="/place/point", rule="point", value=None))
    if errors:
        raise InvalidInput(errors)
    latitude, longitude = (float(point["latitude"]), float(point["longitude"])) if point else (None, None)
    return Written(str(kind), text or "", message.get("public") is True, latitude, longitude, address)


def _is_point(point: object) -> bool:
    """Return whether a value is a point on Earth, in degrees (WGS 84). 0, 0 is refused, because devices send it when
    they do not know their position."""
    if not isinstance(point, Mapping) or set(point) != {"latitude", "longitude"}:
        return False
    latitude, longitude = point["latitude"], point["longitude"]
    are_numbers = all(type(value) in (int, float) for value in (latitude, longitude))
    return are_numbers and abs(latitude) <= 90 and abs(longitude) <= 180 and bool(latitude or longitude)


def require_opinion(solved: object, score: object) -> tuple[bool, int]:
    """Check what a writer says about an answer, and return it: whether it has solved the problem, and a score for how
    satisfied they are. Raise `InvalidInput` for anything else."""
    if type(solved) is bool and type(score) is int and score in SCORES:
        return solved, score
    errors = [] if type(solved) is bool else [Fault(pointer="/solved", rule="required", value=None)]
    if type(score) is not int or score not in SCORES:
        errors.append(Fault(pointer="/score", rule="enum", value=list(SCORES)))
    raise InvalidInput(errors)
