"""The schemas of webhooks."""

from __future__ import annotations

from datetime import datetime
from typing import Literal
from uuid import UUID

from pydantic import AnyUrl, Field

from gateway.api.lazy_model import LazyModel

DeliveryStatus = Literal["pending", "delivered", "failed"]


class Webhook(LazyModel):
    url: AnyUrl
    status: Literal["active", "resting", "disabled"] = Field(
        description="`resting`: waiting after failures; `disabled`: paused by you, or stopped after the response 410"
        " Gone, until you resume it"
    )
    failures: int = Field(description="how many attempts in a row have failed")
    rests_until: datetime | None
    disabled_at: datetime | None
    paused_at: datetime | None = Field(default=None, description="when you paused it")
    former_secret_until: datetime | None = Field(description="how long the previous secret signs events as well")
    pending: int = Field(description="events that wait to be delivered")
    failed: int = Field(description="events whose delivery was given up. You can send them again")


class Secret(LazyModel):
    secret: str = Field(description="`whsec_...`; only shown in this response")
    former_until: datetime = Field(description="how long the previous secret signs events as well")


class Attempt(LazyModel):
    id: int
    at: datetime
    status_code: int | None
    error: str | None = Field(description="why there was no response, in one word")
    milliseconds: int
    delivery: int
    delivery_status: DeliveryStatus
    next_attempt_at: datetime | None = Field(description="when the event is sent again, if its delivery is pending")
    event_id: UUID
    type: str
    subject: str
    sequence: int


class AttemptList(LazyModel):
    items: list[Attempt]
    next: str | None


class Delivery(LazyModel):
    id: int
    event_id: UUID
    replay: str | None = Field(description="the id of the replay, if the event was sent again from the history")
    type: str
    subject: str
    sequence: int
    status: DeliveryStatus
    attempts: int
    created_at: datetime
    next_attempt_at: datetime | None = Field(description="null while an earlier event of the case is pending")
    finished_at: datetime | None


class DeliveryList(LazyModel):
    items: list[Delivery]
    next: str | None


class TestEvent(LazyModel):
    id: int = Field(description="the id of the delivery, or 0 for a queue, which has no deliveries")
    event_id: UUID
