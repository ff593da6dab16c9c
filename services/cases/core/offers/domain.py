"""The rules of offers. The right follows the verified number and name; an account only says whom to show it to."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any, Final

from chassis.domain.responses.offers import ListStatus, OfferState
from onehall.contracts.actors import IN_PERSON, OWN_CLIENTS, Actor

UNPROVED: Final = "offer-unproved"
USED: Final = "offer-used"

_CARD_SEEN: Final = frozenset({"id-number", "counter"})


@dataclass(frozen=True, slots=True)
class OfferList:
    """`totals` has the sum of each amount, without the rows that were cancelled one by one. `ticked` has the groups of
    earlier grants that the approver has said paid another period. It is None if the approver was not asked."""

    id: str
    item: str
    item_version: int
    title: str
    last_day: date
    status: ListStatus
    row_count: int
    totals: Mapping[str, str]
    uploaded_by: str
    uploaded_at: datetime
    approved_by: str | None = None
    approved_at: datetime | None = None
    cancelled_by: str | None = None
    ticked: Sequence[str] | None = None


@dataclass(frozen=True, slots=True)
class Entitlement:
    """The encrypted content of a row. It is empty if its key was lost."""

    name: str = ""
    number: str = ""
    is_company: bool = False
    granted: Mapping[str, Any] = field(default_factory=dict)

    @property
    def key(self) -> str:
        return make_key(self.number, is_company=self.is_company)


@dataclass(frozen=True, slots=True)
class Offer:
    """`is_available` says that whoever proves the name and number can use the row, even if another case holds it.
    `ticked_cases` are the earlier grants of this row that the approver has ticked. `has_other_name` says that a
    person's number belonged to an account with another name at the upload."""

    id: str
    line: int
    account: str | None
    case: str | None
    state: OfferState
    is_cancelled: bool
    is_available: bool
    item: str
    item_version: int
    title: str
    last_day: date
    list_id: str
    approved_by: str | None
    approved_at: datetime | None
    ticked_cases: Sequence[str]
    has_other_name: bool
    entitlement: Entitlement


def make_key(number: str, *, is_company: bool) -> str:
    return f"offer\0{'company' if is_company else 'person'}\0{number}"


def list_verified_keys(account: Mapping[str, Any] | None) -> list[str]:
    """`account` is the response of `identity.get_known_facts`. For a company it has the handler's documents, which do
    not count."""
    if not account:
        return []
    if company := account.get("company"):
        return [make_key(company["credit_code"], is_company=True)]
    if not account.get("verification"):
        return []
    return [make_key(number, is_company=False) for _, number in account["documents"]]


def can_see(actor: Actor) -> bool:
    return actor.client in OWN_CLIENTS and is_checked_in_person(actor)


def is_checked_in_person(actor: Actor) -> bool:
    """A stranger who knows a name and a number can reach level 2, so only level 3 learns of an offer."""
    if actor.acr < IN_PERSON:
        return False
    if actor.act is not None and actor.channel == "hall":
        # every visit has level 3, also one that began with a code from a phone
        return not _CARD_SEEN.isdisjoint(actor.checks)
    return actor.is_company or not actor.is_for_another
