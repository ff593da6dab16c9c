"""The event types and service items from which an owner chooses for a new subscription."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from chassis.domain.responses.subscriptions import SubscriptionChoices
from chassis.util.timestamps import time_view
from onehall.contracts.errors import NotFound
from onehall.contracts.filters import TYPES, EventFilter
from services.cases.core.transaction import Transaction
from services.cases.integrations.subscriptions import domain, store
from services.cases.integrations.subscriptions.filters import filter_to_dict, passes

MAX_ITEMS: Final = 1_000


def get_choices(tx: Transaction, agreement: str | None) -> SubscriptionChoices:
    """Return what the agreement with this reference allows, or without one, the choices for the owner's own cases."""
    offers = tx.catalogue.all()
    owner = domain.owner_of(tx.actor, offers)
    agreements = {valid.reference: valid for valid in store.list_valid_agreements(tx.session, owner.name, tx.now)}
    if agreement is None:
        widest = EventFilter(departments=(owner.name,))
        types = list(TYPES)
    elif agreement in agreements:
        widest = agreements[agreement].filter
        types = [name for name in TYPES if widest.covers(replace(widest, types=(name,)))]
    else:
        raise NotFound("agreement", "")
    items = sorted((item for item in offers if passes(item, widest)), key=lambda item: item.code)
    return {
        "agreements": [
            {"reference": valid.reference, "ends_at": time_view(valid.ends_at)} for valid in agreements.values()
        ],
        "filter": filter_to_dict(widest),
        "types": types,
        "items": [
            {"code": item.code, "name": item.description["name"], "region": item.region} for item in items[:MAX_ITEMS]
        ],
        "omitted_items": max(len(items) - MAX_ITEMS, 0),
    }
