"""Tells which earlier grants paid another period than a row of a list. They neither refer a case nor warn."""

from __future__ import annotations

from collections.abc import Collection

from services.cases.core.offers import list_store, store
from services.cases.core.offers.domain import Offer, OfferList
from services.cases.core.transaction import Transaction


def find_other_periods(tx: Transaction, number: str, grants: Collection[str]) -> set[str]:
    """`grants` are the numbers of other cases. Return those that are ticked for the row which case `number` holds."""
    offer = store.load_for_case(tx, number) if grants else None
    if offer is None or offer.is_cancelled:
        return set()
    lists = list_store.load_for_cases(tx.session, [number, *grants])
    if number not in lists:
        # a confirmation has taken the row meanwhile
        return set()
    return {grant for grant in grants if is_other_period(lists[number], offer, grant, lists.get(grant))}


def is_other_period(own: OfferList, offer: Offer, grant: str, granted_from: OfferList | None) -> bool:
    if own.ticked is not None or own.approved_at is None:
        return grant in offer.ticked_cases
    # An approver who was not asked saw the other lists, and approved each by itself.
    if granted_from is None or granted_from.id == own.id or granted_from.status == "cancelled":
        return False
    is_earlier = granted_from.approved_at is not None and granted_from.approved_at < own.approved_at
    return is_earlier or granted_from.ticked is None
