"""Describes offers for those who are listed, and for the officers who get their cases."""

from __future__ import annotations

from typing import Any

from chassis.domain.responses.offers import ComparedOffer, Field, OfferView
from services.cases.casework.offer_approval import find_free_row
from services.cases.casework.offer_names import compare_name
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in
from services.cases.core.offers import meaning, store
from services.cases.core.offers.domain import Offer
from services.cases.core.offers.matching import is_listed
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.results.views import describe_values
from services.cases.rules.workflow.states import OPEN


def describe_offer(tx: Transaction, offer: Offer) -> OfferView:
    return {
        "item": offer.item,
        "item_name": tx.catalogue.name_of(offer.item),
        "title": offer.title,
        "last_day": offer.last_day.isoformat(),
        "listed": describe_listed(tx, offer),
    }


def describe_listed(tx: Transaction, offer: Offer) -> list[Field]:
    return describe_values(granted_in(tx.item(offer.item, offer.item_version).description), offer.entitlement.granted)


def fit_to_item(tx: Transaction, offer: Offer, item: ServiceItem) -> dict[str, Any] | None:
    listed = tx.item(offer.item, offer.item_version)
    return meaning.fit_granted(offer.entitlement.granted, listed.description, item.description)


def describe_for_staff(tx: Transaction, found: LoadedCase, item: ServiceItem) -> ComparedOffer | None:
    if not is_listed(tx.catalogue, item):
        return None
    offer = store.load_for_case(tx, found.case.number)
    if offer is None and found.case.status in OPEN:
        offer = find_free_row(tx, found)
    if offer is None:
        return None
    name = compare_name(tx, found, item, offer.entitlement)
    # the amount beside another name is probably not this applicant's, so the officer's form does not begin with it
    granted = None if name.comparison == "differs" else fit_to_item(tx, offer, item)
    return {
        **describe_offer(tx, offer),
        "line": offer.line,
        "name": offer.entitlement.name,
        "name_comparison": name.comparison,
        "known_name": name.known,
        "number": offer.entitlement.number,
        "is_cancelled": offer.is_cancelled,
        "is_free": offer.case != found.case.number,
        "granted": granted or {},
    }
