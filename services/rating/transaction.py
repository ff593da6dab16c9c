"""The context that commands and queries of this service get. The entrypoint that opens the database transaction creates
it (`base.RatingBase`).

Functions that only apply rules do not get this context. They get the values that they need, one by one.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import Self

from chassis.db.database import Session
from chassis.domain.calendars import Calendars
from chassis.domain.places import Places
from chassis.domain.working_days import add_days, day_of
from onehall.contracts.actors import Actor
from onehall.contracts.successors import HandoverHistory
from services.rating.encryption import Ciphers
from services.rating.settings import RatingSettings
from services.rating.texts.codec import TextCodec


@dataclass(frozen=True, slots=True)
class Transaction:
    """A database transaction and what belongs to it: who acts (`actor`), the time (`now`), the settings and the
    calendars. Everything in it is done, or nothing."""

    session: Session
    actor: Actor
    now: datetime
    calendars: Calendars
    settings: RatingSettings
    ciphers: Ciphers
    places: Places = field(default_factory=Places)
    handovers: HandoverHistory = field(default_factory=HandoverHistory)

    @property
    def texts(self) -> TextCodec:
        return TextCodec(self.ciphers.texts)

    @property
    def today(self) -> date:
        return day_of(self.now)

    def working_day(self, region: str, days: int) -> date:
        """Return the day that is `days` working days from today in a region. Today does not count."""
        return add_days(self.calendars.of(region), self.today, days)

    def acting_as(self, actor: Actor) -> Self:
        """Return the context of the same transaction with another actor."""
        return replace(self, actor=actor)
