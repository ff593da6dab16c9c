"""The fees of an application. The page that files it shows them before the button."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.items import Cost
from services.cases.catalogue.in_memory import Catalogue, ServiceItem


def costs_of(catalogue: Catalogue, item: ServiceItem, form: Mapping[str, Any]) -> list[Cost]:
    """Return the fee of the item, or of each part of a joint item."""
    parts = [
        (catalogue.get(part.item), part.is_asked(form), bool(part.only_if))
        for part in item.parts
        if part.item in catalogue
    ]
    return [
        {
            "item": each.code,
            "name": each.name,
            "fee": each.description.get("fee"),
            "fee_note": each.description.get("guide", {}).get("fee"),
            "is_chosen": is_chosen,
            "is_optional": is_optional,
        }
        for each, is_chosen, is_optional in parts or [(item, True, False)]
    ]
