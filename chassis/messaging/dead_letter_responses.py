"""What operators see of a queue's dead letters. There is no event's data in it, and no subject but a case number.

These types are not in `chassis.domain.responses`, because the relay builds some of them and imports no domain.
"""

from __future__ import annotations

from typing import Literal, TypedDict

Cause = Literal["unreadable", "delivery-limit", "rejected", "failed"]
"""Why an event became a dead letter. A department's subscriber has `rejected` it, or a service's handler has
`failed`."""


class ListedDeadLetter(TypedDict):
    """One dead letter. A field is None if the message does not tell it. `error` is the class of an exception."""

    id: str
    type: str | None
    case: str | None
    sequence: int | None
    time: str | None
    attempts: int | None
    cause: Cause
    error: str | None


class Listing(TypedDict):
    """The first of the `total` dead letters that a queue had at `listed_at`."""

    listed_at: str
    total: int
    letters: list[ListedDeadLetter]


class Redrive(TypedDict):
    """A request to send dead letters again. `done` of them were sent so far."""

    requested_at: str
    finished_at: str | None
    done: int


class QueueDeadLetters(TypedDict):
    """`listing_requested_at` is set until the relay has made a new listing. `redrives` are the recent ones, the newest
    first."""

    listing: Listing | None
    listing_requested_at: str | None
    redrives: list[Redrive]
