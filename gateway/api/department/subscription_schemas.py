"""The schemas of subscriptions."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import AnyUrl, BeforeValidator, ConfigDict, Field, WithJsonSchema
from pydantic.types import JsonValue

from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import TIME_FORMAT, Body, Code, Text
from onehall.contracts.filters import ANY, MOST_VALUES, TYPES


def _listed(value: Any) -> Any:
    """Return a single value as a list with one element, and a list unchanged."""
    return [value] if isinstance(value, str) else value


Values = Annotated[list[Code], BeforeValidator(_listed), Field(min_length=1, max_length=MOST_VALUES)]
Time = Annotated[Text, Field(max_length=40, json_schema_extra=TIME_FORMAT)]
Link = Annotated[Text, Field(max_length=2_000, json_schema_extra={"format": "uri"})]
TimeOrWord = Annotated[
    Text,
    Field(max_length=40),
    WithJsonSchema({"anyOf": [{"type": "string", "format": "date-time"}, {"type": "string", "maxLength": 40}]}),
]

_EXAMPLE: dict[str, JsonValue] = {
    "name": "permits",
    "filter": {"types": ["case.submitted", "case.closed"], "items": ["residence-permit"]},
    "delivery": "amqp",
    "start": "beginning",
}
_CHANGE: dict[str, JsonValue] = {"filter": {"items": ["residence-permit", "elderly-card"], "types": None}}
_RANGE: dict[str, JsonValue] = {"from": "2026-11-01T00:00:00Z", "until": "2026-11-02T00:00:00Z"}
_REPLAY: dict[str, JsonValue] = {
    "id": "1b4e28ba-2fa1-4d3b-a3f5-ef19b5a7633b",
    "kind": "start",
    "requested_at": "2026-11-24T07:15:00Z",
    "finished_at": None,
    "remaining": 120,
}
_SUBSCRIPTION: dict[str, JsonValue] = {
    "id": "6ba7b810-9dad-41d1-80b4-00c04fd430c8",
    "name": "permits",
    "owner": "civil-affairs",
    "filter": {
        "types": ["case.closed", "case.submitted"],
        "departments": ["civil-affairs"],
        "regions": [ANY],
        "kinds": [ANY],
        "items": ["residence-permit"],
    },
    "delivery": "amqp",
    "queue": "dept.civil-affairs.permits",
    "url": None,
    "start": "beginning",
    "status": "starting",
    "created_at": "2026-11-24T07:15:00Z",
    "ends_at": None,
    "ended_at": None,
    "end_reason": None,
    "replay": _REPLAY,
    "waiting": None,
    "dead": 2,
    "dead_since": "2026-11-24T23:40:05Z",
}
_TRIGGERED: dict[str, JsonValue] = {
    "type": "case.submitted",
    "subject": "202611240000012",
    "case": "202611240000012",
    "passes_filter": True,
}
_SETTLING: dict[str, JsonValue] = {
    "id": "8d9f2a16-5b0c-4c57-9a0e-2f6b1c7d3e48",
    "action": "retry",
    "events": None,
    "requested_at": "2026-11-25T07:15:00Z",
    "finished_at": "2026-11-25T07:15:01Z",
    "done": 2,
}


class EventFilter(Body):
    """You get an event if it matches every part of the filter. `*` matches any value, and so does a part that you leave
    out.

    A single value may also come without a list, but the types of generated clients do not show this.
    """

    types: Values = Field(default=[ANY], description=f"any of {', '.join(TYPES)}")
    departments: Values = Field(
        default=[ANY], description="the competent departments. If a department leaves this out, it gets its own events"
    )
    regions: Values = Field(default=[ANY], description="codes of regions, as in the service items")
    kinds: Values = Field(default=[ANY], description="kinds of item, as in the service items")
    items: Values = Field(default=[ANY], description="codes of service items")


class SubscriptionRequest(Body):
    model_config = ConfigDict(extra="forbid", json_schema_extra={"examples": [_EXAMPLE]})

    name: Text = Field(
        max_length=40,
        description="lower-case letters, digits and hyphens; part of the queue's name",
        json_schema_extra={"pattern": "^[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?$"},
    )
    filter: EventFilter = Field(default_factory=EventFilter)
    delivery: Literal["amqp", "webhook"] = Field(default="amqp", description="`amqp` if you leave it out")
    url: Link | None = Field(default=None, description="the URL that a webhook's events are posted to")
    start: TimeOrWord = Field(
        default="now", description="`now`, `beginning`, or a time in the past; `now` if you leave it out"
    )


class FilterChange(Body):
    """A JSON Merge Patch (RFC 7396): a part that you leave out does not change, and null resets it to its default."""

    types: Values | None = None
    departments: Values | None = None
    regions: Values | None = None
    kinds: Values | None = None
    items: Values | None = None


class SubscriptionChange(Body):
    model_config = ConfigDict(extra="forbid", json_schema_extra={"examples": [_CHANGE]})

    filter: FilterChange | None = Field(
        default=None,
        description="the changed filter, for everything that happens after the response. Null resets every part to its"
        " default",
    )
    url: Link | None = Field(default=None, description="a new URL for a webhook")


class ReplayRequest(Body):
    model_config = ConfigDict(extra="forbid", json_schema_extra={"examples": [_RANGE]})

    from_: TimeOrWord = Field(alias="from", description="`beginning`, or a time in the past")
    until: Time | None = Field(default=None, description="a later time in the past; the present if you leave it out")


class Replay(LazyModel):
    model_config = ConfigDict(json_schema_extra={"examples": [_REPLAY]})

    id: UUID = Field(description="the id that each repeated message has in its header `onehall-replay`")
    kind: Literal["start", "repeat"]
    requested_at: datetime
    finished_at: datetime | None
    remaining: int = Field(description="how many events of the whole history must still be checked against the filter")


class ReplayList(LazyModel):
    items: list[Replay]
    next: str | None


class SettlingRequest(Body):
    model_config = ConfigDict(extra="forbid", json_schema_extra={"examples": [{"action": "retry"}]})

    action: Literal["retry", "drop"] = Field(
        description="`retry` puts the events back into the queue, `drop` gives them up for good"
    )
    events: list[Code] | None = Field(
        default=None,
        min_length=1,
        max_length=1_000,
        description="the ids of the events; all of them if you leave it out",
    )


class Settling(LazyModel):
    model_config = ConfigDict(json_schema_extra={"examples": [_SETTLING]})

    id: UUID
    action: Literal["retry", "drop"]
    events: list[str] | None
    requested_at: datetime
    finished_at: datetime | None
    done: int = Field(description="how many events were put back or dropped")


class TriggerRequest(Body):
    model_config = ConfigDict(extra="forbid", json_schema_extra={"examples": [{"type": "case.submitted"}]})

    type: Code = Field(description="any type that can be subscribed to, even if the filter does not name it")


class Triggered(LazyModel):
    model_config = ConfigDict(json_schema_extra={"examples": [_TRIGGERED]})

    type: str
    subject: str = Field(description="what the event is about")
    case: str
    passes_filter: bool = Field(
        description="false if the filter would not let a real event like this one pass. This one is sent all the same"
    )


class Subscription(LazyModel):
    model_config = ConfigDict(json_schema_extra={"examples": [_SUBSCRIPTION]})

    id: UUID
    name: str
    owner: str
    filter: dict[str, list[str]] = Field(description="all parts of the filter; `*` matches any value")
    delivery: Literal["amqp", "webhook"]
    queue: str | None = Field(description="the queue that an AMQP subscriber reads")
    url: AnyUrl | None = Field(description="the URL that a webhook's events are posted to")
    webhook_status: Literal["active", "resting", "disabled"] | None = Field(
        default=None, description="the `status` of the webhook; null for a queue"
    )
    failed: int | None = Field(default=None, description="how many real events failed for good; null for a queue")
    paused_at: datetime | None = Field(default=None, description="when you paused the webhook")
    secret: str | None = Field(
        default=None, description="the key that signs the webhook's events. Only the response that created it shows it"
    )
    start: str
    status: Literal["starting", "active", "ended"] = Field(
        description="`starting`: events from the history are being sent, and new ones follow them"
    )
    created_at: datetime
    ends_at: datetime | None = Field(description="when the agreement that allows the subscription ends")
    ended_at: datetime | None
    end_reason: Literal["owner", "agreement", "operator"] | None
    replay: Replay | None = Field(description="the part of the history that is being sent now")
    waiting: int | None = Field(description="how many messages were in the queue when the platform last checked")
    dead: int = Field(description="how many events your client had dead-lettered when the platform last checked")
    dead_since: datetime | None = Field(
        description="when the platform first saw events that your client had dead-lettered"
    )


class SubscriptionList(LazyModel):
    items: list[Subscription]
    next: str | None
