"""Data classes for an attempt to send a delivery, and for its outcome."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from services.notify.deliveries import DeliveryType
from services.notify.domain import TicketFacts


@dataclass(frozen=True, slots=True)
class Listed:
    """One notification that a digest lists."""

    event: str
    number: str | None
    item: str | None
    department: str | None
    ticket: TicketFacts | None = None


@dataclass(frozen=True, slots=True)
class Claim:
    """A delivery that this process has claimed. It may try to send it until `locked_until`, the end of its lease.

    - `attempts`: how many attempts there were, this one included.
    - `text_version`: the version of the text, if an operator tests one. Otherwise, it is found when the message is
      sent.
    - `quiet`: the recipient's quiet hours.
    - `zone`: the time zone that the recipient has chosen.
    - `happened_at`: the time of the event.
    - `is_over`: another notification has superseded this one, or its booking has changed.
    - `held_until`: set while a text message waits for the other events of its request (`sms_coalescing`).
    - `waits_until`: set if an earlier notification of the same case waits for the morning.
    - `token`: switches off the topic, if the recipient may do so.
    - `listed`: the notifications in a digest.
    - `reference`: what the provider has returned at an earlier attempt.
    - `is_unclear`: nobody knows the result of the last attempt. Its process or connection died, or our code did not
      understand the response.
    - `unanswered`: the number of attempts after which the message may have been sent.
    - `codes_ahead`: for a text message, the challenges whose codes wait to be sent, to any phone.
    - `correlation_id`: the id of the request that caused the message.
    - `traceparent`: the span in which the delivery was created, if traces are switched on.
    - `company_name`: the company as whose member the recipient gets it. `on_behalf_of` is its account, or that of
      the person for whom they act.
    """

    id: str
    event: str
    recipient: str
    channel: str
    number: str | None
    item: str | None
    attempts: int
    created_at: datetime
    locked_until: datetime
    locale: str | None
    department: str | None = None
    text_version: int | None = None
    quiet: Mapping[str, str] | None = None
    zone: str | None = None
    happened_at: datetime | None = None
    is_over: bool = False
    waits_until: datetime | None = None
    token: str | None = None
    listed: Sequence[Listed] = ()
    reference: str | None = None
    is_unclear: bool = False
    unanswered: int = 0
    correlation_id: str | None = None
    codes_ahead: Sequence[str] = ()
    ticket: TicketFacts | None = None
    answer_by: date | None = None
    company_name: str | None = None
    on_behalf_of: str | None = None
    traceparent: str | None = None
    held_until: datetime | None = None

    @property
    def delivery_type(self) -> DeliveryType:
        return DeliveryType.of(self.channel)


@dataclass(frozen=True, slots=True)
class Outcome:
    """The outcome of an attempt to send a delivery. If `status` is pending, the delivery is tried again at
    `next_attempt_at`.

    Without that time, it is tried again at once, and the attempt does not count. `reference` is the provider's id of
    the message.
    """

    status: str
    next_attempt_at: datetime | None = None
    error: str | None = None
    provider: str | None = None
    reference: str | None = None
    text_version: int | None = None
    sent_at: datetime | None = None
