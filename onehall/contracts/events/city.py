"""The event by which other services follow the city's directory and site settings."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event, LongText


@dataclass(frozen=True, slots=True)
class CityAnnounced(Event):
    """A part of the city's directory and site settings, as they are now. All of it is public.

    The `content` of all `parts` together is one JSON document, which may be larger than an event. It is complete in
    itself, and replaces every document with a lower `edition`. So the events can be handled in any order.
    """

    type = "city.announced"
    source = "cases"
    needs_no_turn = True
    is_private = True

    edition: int
    part: int
    parts: int
    content: LongText

    @property
    def subject(self) -> str:
        return f"city-{self.edition}"
