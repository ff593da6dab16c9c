"""Events about changes of service items, the things that people can apply for."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event, ItemEvent


@dataclass(frozen=True, slots=True)
class ItemChanged(ItemEvent):
    """A newer version of a service item was published. `changes` names what differs from the version before.

    The event's sequence is the item's version. Versions without a change that people are notified of have no event. So
    the sequence has gaps, and an event is handled without waiting for earlier ones.
    """

    type = "item.changed"
    source = "cases"
    needs_no_turn = True
    is_private = True

    item: str
    department: str
    region: str
    kind: str
    changes: str

    @property
    def subject(self) -> str:
        return self.item


@dataclass(frozen=True, slots=True)
class ItemReviewWanted(Event):
    """Tells `account` that a change to a service item was submitted, and that they can review it."""

    type = "work.item-review-wanted"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    item: str
    blank: str = "-"
    """The SHA-256 of a blank, if the change is to its questions. Then `item` is one of the services that use it."""

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class ItemReviewEnded(Event):
    """Tells `account` what has become of a change to a service item that they have written or approved. `outcome` is
    `published`, `returned` or `failed`."""

    type = "work.item-review-ended"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    item: str
    outcome: str
    blank: str = "-"
    """The SHA-256 of a blank, if the change is to its questions. Then `item` is one of the services that use it."""

    @property
    def subject(self) -> str:
        return self.notice
