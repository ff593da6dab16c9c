"""The base classes of all events, and the fields by which departments can filter them."""

from __future__ import annotations

from dataclasses import dataclass, fields
from typing import Any, ClassVar, Final

ROUTED_BY: Final = ("department", "region", "kind", "item")
"""The parts of a routing key that come after the event type. Departments can filter events by them
(`contracts.filters`)."""

Sealed = str
"""The type of an encrypted field, which only one service can decrypt. It may be longer than others."""

LongText = str
"""The type of a field that only the size of the event limits."""


@dataclass(frozen=True, slots=True)
class Event:
    """The base class of all events. `subject` is what the event is about: a case number, or the `sub` of an account.

    Events about the same subject are numbered. A class with no fields of its own is not declared as a `dataclass`,
    because this would delay the start of each process by a millisecond.
    """

    type: ClassVar[str]
    source: ClassVar[str]
    is_alone: ClassVar[bool] = False
    """Whether there is only one event about its subject. Then its number (`sequence`) is always 1."""
    needs_no_turn: ClassVar[bool] = False
    """Whether the event can be handled as soon as it arrives, without waiting for earlier ones. Either it depends on
    none, or its `sequence` was not counted."""
    is_private: ClassVar[bool] = False
    """Whether the event is left out of the shared history of cases, because it is a notification for one person or for
    everybody. Departments cannot subscribe to such events."""

    @property
    def subject(self) -> str:
        raise LookupError(f"{type(self).__name__} names no subject")

    @property
    def routing_key(self) -> str:
        """The key by which the broker sends the event to queues: `<type>.<department>.<region>.<kind>.<item>`. A part
        that does not apply is `-`."""
        return f"{self.type}.-.-.-.-"

    def to_data(self) -> dict[str, Any]:
        # the fields are strings and integers, so the slow deep copy of `asdict` is not needed
        return {field.name: getattr(self, field.name) for field in fields(self)}


@dataclass(frozen=True, slots=True)
class CaseNotice(Event):
    """A notice about a case for one person.

    It is no step of the case. So each notice is a `subject` of its own, and has its own sequence.
    """

    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    number: str
    item: str

    @property
    def subject(self) -> str:
        return self.notice


class ItemEvent(Event):
    """An event about a service item. Departments can filter such events by four fields (`ROUTED_BY`)."""

    @property
    def routing_key(self) -> str:
        return ".".join((self.type, *(str(getattr(self, part)) for part in ROUTED_BY)))
