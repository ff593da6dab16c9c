"""Describes dead letters for the operators' page, without personal data."""

from __future__ import annotations

from chassis.messaging.dead_letter_responses import Cause, ListedDeadLetter
from chassis.messaging.dead_letters import DeadLetter
from onehall.contracts import topology
from onehall.contracts.events.base import CaseNotice
from onehall.contracts.events.cases import CaseEvent

MAX_LISTED = 100
"""How many dead letters of a queue a listing has. Only these are read for it."""

_PLAUSIBLE_YEARS = range(2000, 3000)
"""A sender outside the platform can write a time that overflows in another time zone."""


def describe(letter: DeadLetter) -> ListedDeadLetter:
    cause = _find_cause(letter)
    listed: ListedDeadLetter = {
        "id": letter.event_id,
        "type": None,
        "case": None,
        "sequence": None,
        "time": None,
        "attempts": _count_attempts(letter, cause),
        "cause": cause,
        "error": letter.error if cause == "failed" else None,
    }
    if envelope := letter.envelope:
        listed["type"] = envelope.type
        if envelope.time.year in _PLAUSIBLE_YEARS:
            listed["time"] = envelope.time.isoformat()
        # other subjects may identify a person, or be a code that only they know
        if isinstance(envelope.data, CaseEvent | CaseNotice):
            listed["case"] = envelope.data.number
            listed["sequence"] = envelope.sequence
    return listed


def _find_cause(letter: DeadLetter) -> Cause:
    if letter.envelope is None:
        return "unreadable"
    if letter.is_over_delivery_limit:
        return "delivery-limit"
    return "rejected" if letter.queue.is_subscription else "failed"


def _count_attempts(letter: DeadLetter, cause: Cause) -> int | None:
    if cause == "delivery-limit":
        return topology.DELIVERY_LIMIT
    # a department's subscriber retries in its own process, and does not tell how often
    return letter.retries + 1 if letter.retries else None
