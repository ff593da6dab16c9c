"""Events about drafts, by which their owners get a notice."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event


@dataclass(frozen=True, slots=True)
class DraftEvent(Event):
    """An event about a draft, by which its owner gets a notice.

    A draft has no history. So each of these events is a `subject` of its own.
    """

    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    draft: str
    item: str
    applicant: str

    @property
    def subject(self) -> str:
        return self.notice


class DraftExpiring(DraftEvent):
    """A draft was not changed for a long time, and will be deleted in some days."""

    type = "draft.expiring"


class DraftExpired(DraftEvent):
    """A draft was deleted, because it was not changed for too long."""

    type = "draft.expired"


@dataclass(frozen=True, slots=True)
class DraftItemWithdrawn(DraftEvent):
    """The service item of a draft was withdrawn, so the draft cannot be filed. `successor` is the item that people use
    instead, or `-`."""

    type = "draft.item-withdrawn"

    successor: str = "-"
