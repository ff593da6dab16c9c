"""Which questions of a form a person's record can answer."""

from __future__ import annotations

from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.record_rules import list_rules


def list_filled_by_records(catalogue: Catalogue, item: ServiceItem) -> list[str]:
    """Return the questions that a record of the applicant can answer, under a bundle's own names."""
    names = _list_fills(item)
    for part in item.parts:
        if part.item in catalogue:
            names += [part.fields[name] for name in _list_fills(catalogue.get(part.item)) if name in part.fields]
    return names


def _list_fills(item: ServiceItem) -> list[str]:
    return [name for rule in list_rules(item.description).values() for name in rule.fills]
