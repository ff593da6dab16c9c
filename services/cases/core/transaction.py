"""The unit of work: the context of commands and queries. The entrypoint that opens the transaction creates it
(`base.CasesBase`).

Functions that only apply rules do not get this context. They get the values that they need, one by one.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Self

from chassis.db.database import Session
from chassis.domain.calendars import WEEKDAYS_EVERYWHERE, Calendars
from onehall.contracts.actors import Actor
from onehall.contracts.identity_verification import Requirement
from services.cases.catalogue.cache import VERSIONS
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION, Places
from services.cases.core.clerk_reach import with_lookups
from services.cases.core.encryption import Ciphers
from services.cases.core.grounds.domain import Grounds
from services.cases.core.proposal import ProposalRun
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import RULES, Rules

TransactionFactory = Callable[[], AbstractContextManager["Transaction"]]
"""A function that opens a separate transaction, for work that must not run in the current one."""


@dataclass(frozen=True, slots=True)
class Transaction:
    """One transaction. Everything in it is done by `actor` at `now`, or not at all.

    `has_seals` says whether the city has a service that puts official seals on results. `front_office` is the
    department that is set as the one for what fits no other.

    `id_number` is the applicant's ID number as `identity` has confirmed it. Consents to fetch evidence need it.
    `account` is the response of `identity.get_known_facts` for the applicant. The form is compared with it. `asked_by`
    is the officer who has asked for what the actor confirms now (`second_officer`).
    """

    session: Session
    actor: Actor
    now: datetime
    ciphers: Ciphers
    read_catalogue: Callable[[], Catalogue]
    """A function that returns the catalogue. Within a transaction, it always returns the same one."""
    calendars: Calendars = WEEKDAYS_EVERYWHERE
    rules: Rules = RULES
    places: Places = EVERYWHERE_ONE_REGION
    has_seals: bool = False
    front_office: str = ""
    verified_identity: Requirement | None = None
    """What the city has chosen for the items that make no exception."""
    confirmation_assurance: int = 1
    id_number: str | None = None
    account: Mapping[str, Any] | None = None
    asked_by: str | None = None
    automatic_grounds: Grounds | None = None
    """What an automatic approval has found. It is no detail of the action, because API clients send those."""
    proposal: ProposalRun | None = None
    """Set while a decision is proposed, reviewed or signed."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "actor", with_lookups(self.session, self.actor, self.now))

    @property
    def catalogue(self) -> Catalogue:
        return self.read_catalogue()

    def item(self, code: str, version: int) -> ServiceItem:
        """Return an item in the version under which something was filed or begun."""
        return VERSIONS.get(self.session, self.catalogue, code, version)

    def find_items(self, cases: Collection[Case]) -> dict[str, ServiceItem]:
        """Return the item of each case, by its number. Most cases of a list have the same few."""
        versions = {(case.item, case.item_version) for case in cases}
        items = {version: self.item(*version) for version in versions}
        return {case.number: items[case.item, case.item_version] for case in cases}

    def open_item(self, code: str, version: int | None) -> ServiceItem | None:
        """Return an item in this version if its form can still be filed, although there may be a newer one."""
        return VERSIONS.find_open(self.session, self.catalogue, code, version) if version else None

    def as_author(self) -> Self:
        """Return the transaction of the officer whose decision runs. At a signature, they have proposed it."""
        return self.acting_as(self.proposal.author) if self.proposal else self

    def acting_as(self, actor: Actor) -> Self:
        """Return the same transaction with another actor."""
        return replace(self, actor=actor)
