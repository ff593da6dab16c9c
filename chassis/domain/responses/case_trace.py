"""What each service has stored about the way of one case's events. It has no personal data, and is for operators."""

from __future__ import annotations

from typing import TypedDict


class WebhookDelivery(TypedDict):
    status: str
    attempts: int
    finished_at: str | None
    next_attempt_at: str | None
    is_disabled: bool


class TracedEvent(TypedDict):
    id: str
    sequence: int
    type: str
    at: str
    """when it was written to the outbox. The time of publishing is not stored"""
    position: int | None
    """its place in the event history, or None until the broker has confirmed it"""
    request: str | None
    trace: str | None
    subscribers: dict[str, WebhookDelivery | None]
    """the queues of the subscriptions that get it, each with its delivery if a webhook has one"""


class StoredQueue(TypedDict):
    """What the relay has saved about a queue. All numbers but `waiting` are positions in the event history."""

    counted_at: str
    counted_until: int
    waiting: int
    handled_until: int
    """every event up to here has surely left the queue. Those in `dead` were dead letters then"""
    dead: list[int]
    replaying_after: int | None
    """the queue is being filled from the history, and has not got the events after this position yet"""
    is_webhook: bool
    is_oldest_known: bool
    """False if the oldest waiting event may be too far back for the relay to find it"""


class CaseEvents(TypedDict):
    read_at: str
    events: list[TracedEvent]
    omitted: int
    """how many earlier events are stored, but over the limit of the response"""
    queues: dict[str, StoredQueue]
    parts: list[str]
    """the cases that belong to a joint case, which has no events of its own"""


class InboxProgress(TypedDict):
    """A service has handled a case's events up to the sequence number `done`. `parked` have arrived, and wait for an
    earlier one."""

    done: int
    parked: list[int]


class TracedMessage(TypedDict):
    id: str
    event_id: str
    event: str
    channel: str
    status: str
    reason: str | None
    attempts: int
    at: str
    sent_at: str | None


class CaseMessages(TypedDict):
    progress: InboxProgress
    messages: list[TracedMessage]
    is_complete: bool
    """False if there may be older messages than the response can have"""
