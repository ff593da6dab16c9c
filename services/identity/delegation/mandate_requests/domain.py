"""The rules for mandate requests (requests to act for another person): how long they wait, and how long the permission
lasts. This module needs no clock and no database."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.filters import is_part

ANSWER_PERIOD: Final = timedelta(days=14)
"""How long a person can agree to a request that somebody may act for them."""

RETENTION: Final = timedelta(days=30)
"""How long a request without an answer stays in the database. Until then, the person who made it can see that it has
lapsed."""

COUNTER_PERIOD: Final = timedelta(days=45)
"""How long a request to act for somebody in everything waits for a clerk, after the person has agreed. Such a request
needs a clerk's confirmation."""

ITEM_MANDATE_LIFETIME: Final = timedelta(days=90)
"""How long a person may act for another one if the request was about one service item. Most cases take no longer."""

GENERAL_MANDATE_LIFETIME: Final = timedelta(days=365)

AGREED: Final = "agreed"
DECLINED: Final = "declined"
TAKEN_BACK: Final = "taken-back"


@dataclass(frozen=True, slots=True)
class MandateRequest:
    """A request to act for another person. `agent` asks the owner of a phone number for permission to act for them.
    `item` is the service item, or None for everything.

    `phone_index` is the blind index of the phone number. So the request can wait for a person who has no account yet,
    and nobody has to look up whether there is one. `named` is the masked number. `principal` is the person who has
    agreed.
    """

    id: str
    agent: str
    phone_index: bytes
    named: str
    item: str | None
    asked_at: datetime
    answered_at: datetime | None = None
    answer: str | None = None
    principal: str | None = None
    mandate: str | None = None

    def is_open(self, now: datetime) -> bool:
        return self.answer is None and now < self.asked_at + ANSWER_PERIOD

    def needs_counter(self, now: datetime) -> bool:
        """Return whether the request still needs a clerk. This is so if the person has agreed that somebody acts for
        them in everything, but no clerk has seen the documents yet."""
        is_agreed = self.answer == AGREED and self.mandate is None
        return is_agreed and self.answered_at is not None and now < self.answered_at + COUNTER_PERIOD

    def status(self, now: datetime) -> str:
        """Return the state of the request: `waiting` for the person's answer, waiting for a clerk (`counter`),
        `agreed`, `declined`, `taken-back` or `lapsed`."""
        if self.is_open(now):
            return "waiting"
        if self.needs_counter(now):
            return "counter"
        return self.answer if self.answer and (self.mandate or self.answer != AGREED) else "lapsed"


def mandate_lifetime(item: str | None) -> timedelta:
    """Return how long a person may act for another one after a request about this service item. None stands for
    everything."""
    return GENERAL_MANDATE_LIFETIME if item is None else ITEM_MANDATE_LIFETIME


def require_item(item: object) -> str | None:
    """Return the service item that a request names, or None if it is about everything. Raise `InvalidInput`."""
    if item is None or (isinstance(item, str) and is_part(item)):
        return item
    raise InvalidInput([Fault(pointer="/item", rule="format", value=None)])
