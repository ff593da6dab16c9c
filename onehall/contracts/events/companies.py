"""Events about who may act for a company."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event, LongText


@dataclass(frozen=True, slots=True)
class CompanyMembersChanged(Event):
    """The place of the person `account` in a company has changed. The events of a company, in their order, give its
    members. One event with all members and their items could exceed the size limit.

    `change` is `invited` (no member yet), `joined` (a member with this `role` and these `items` from now on) or `left`.
    Somebody who joins as `representative` is the new one. `items` are separated by spaces, and `-` stands for all.
    """

    type = "company.members-changed"
    source = "identity"
    is_private = True

    company: str
    account: str
    change: str
    role: str
    items: LongText

    @property
    def subject(self) -> str:
        return self.company
