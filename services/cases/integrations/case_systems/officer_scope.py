"""Access control: which of a department's cases and service items an officer is competent for."""

from __future__ import annotations

from chassis.domain.department_filter import department_values
from onehall.contracts.actors import Actor
from onehall.contracts.regions import area_of, is_competent
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction


def scope_of(actor: Actor) -> dict[str, str | None]:
    """Return the department and the area of the officer, as the statements of `store` need them."""
    return {**department_values(actor), "area": area_of(actor)}


def own_items(tx: Transaction) -> list[ServiceItem]:
    """Return the items for which cases can be filed here, and for which the officer is competent. A joint item has no
    cases of its own."""
    return [
        item
        for item in tx.catalogue.all()
        if item.is_online and not item.parts and is_competent(tx.actor, item.department, item.region)
    ]
