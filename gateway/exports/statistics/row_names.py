"""The names of the rows in the statistics of cases, for their page and their workbook."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from gateway.i18n import Catalogue


def name_items(rows: Sequence[Mapping[str, Any]], translate: Catalogue) -> dict[str, str]:
    """Map the code of each service to its name. Services of the same name get their region's, too."""
    uses = Counter(translate.pick(row["item_name"]) for row in rows)
    names = {}
    for row in rows:
        name = translate.pick(row["item_name"])
        if uses[name] > 1 and row.get("region_name"):
            name = translate("figures.item-in-region", item=name, region=translate.pick(row["region_name"]))
        names[row["item"]] = name
    return names


def list_regions(statistics: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    # Version skew with 0.6: its services respond without `subregions`
    return list(statistics.get("subregions", statistics.get("regions", ())))


def name_region(row: Mapping[str, Any], translate: Catalogue) -> str:
    name = translate.pick(row["region_name"])
    return translate("figures.own-services", region=name) if row.get("is_own") else name


def name_department(row: Mapping[str, Any], translate: Catalogue) -> str:
    if row["department_name"]:
        return translate.pick(row["department_name"])
    return translate.word("department", row["department"])
