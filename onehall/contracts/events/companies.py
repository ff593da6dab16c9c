"""Events about companies, and who may act for them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from onehall.contracts.events.base import Event, LongText

REJOINS: Final = "rejoins"


@dataclass(frozen=True, slots=True)
class CompanyMembersChanged(Event):
    """The place of the person `account` in a company has changed. The events of a company, in their order, give its
    members. One event with all members and their items could exceed the size limit.

    `change` is `invited` (no member yet), `joined` (a member with this `role` and these `items` from now on) or `left`.
    Somebody who joins as `representative` is the new one. `items` are separated by spaces, and `-` stands for all.
    `cause` says that somebody has left because they were `removed` by a manager, or `replaced` as the representative.
    With `rejoins`, the next event makes the same person a member again. With `changed`, they have joined because a
    manager has changed their rights.
    """

    type = "company.members-changed"
    source = "identity"
    is_private = True

    company: str
    account: str
    change: str
    role: str
    items: LongText
    cause: str = "-"

    @property
    def subject(self) -> str:
        return self.company


@dataclass(frozen=True, slots=True)
class CompanyChanged(Event):
    """A company as it is now, for the services that keep a copy. The highest `version` is the newest.

    Code, name and address are public in the company register. `state` is `registered` or `deregistered`. `members` are
    accounts, separated by spaces, or `-`.
    """

    type = "company.changed"
    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    company: str
    version: int
    credit_code: str
    company_name: str
    company_address: str
    state: str
    members: LongText

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class CompanyStated(Event):
    """Somebody who is no member has stated the company's credit code in their own application for `item`. The case is
    not the company's, so the event names neither it nor the person."""

    type = "company.stated"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    company: str
    item: str

    @property
    def subject(self) -> str:
        return self.notice
