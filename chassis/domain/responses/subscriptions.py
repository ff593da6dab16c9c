"""What the pages of a department's subscriptions show. Times are in ISO 8601."""

from __future__ import annotations

from typing import Any, TypedDict


class ItemChoice(TypedDict):
    code: str
    name: dict[str, str]
    region: str


class AgreementChoice(TypedDict):
    reference: str
    ends_at: str


class SubscriptionChoices(TypedDict):
    """What an owner can subscribe to, of its own cases or under one agreement."""

    agreements: list[AgreementChoice]
    filter: dict[str, list[str]]
    """The widest filter that is allowed."""
    types: list[str]
    items: list[ItemChoice]
    omitted_items: int


class LatestDelivery(TypedDict):
    id: int
    type: str
    subject: str
    case: str | None
    at: str
    status: str
    is_replay: bool
    attempts: int
    """All attempts, also those before it was sent again."""
    next_attempt_at: str | None
    status_code: int | None
    """Of the last attempt, like `error`."""
    error: str | None


class LatestDeliveries(TypedDict):
    items: list[LatestDelivery]
    next: str | None


class QueuedEvent(TypedDict):
    type: str
    case: str | None
    at: str
    position: int | None
    """Its place in the history. A test event has none."""
    is_queued: bool
    """False until the relay has put it into the queue."""


class QueueActivity(TypedDict):
    waiting: int | None
    """None, like `readers`, if there is no recent count."""
    readers: int | None
    counted_at: str | None
    events: list[QueuedEvent]
    since: str | None
    """The time before which no event was looked for, if there may be earlier ones."""


class SubscriptionDetails(TypedDict):
    subscription: dict[str, Any]
    item_names: dict[str, dict[str, str]]
    replays: list[dict[str, Any]]
    webhook: dict[str, Any] | None
    deliveries: LatestDeliveries | None
    activity: QueueActivity | None
