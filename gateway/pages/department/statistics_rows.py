"""The names of the rows in the statistics of cases, for their page and their workbook."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from gateway.i18n import Catalogue


def name_item(row: Mapping[str, Any], translate: Catalogue) -> str:
    return translate.pick(row["item_label"] or row["item_name"])


def name_region(row: Mapping[str, Any], translate: Catalogue) -> str:
    name = translate.pick(row["region_name"])
    return translate("public-figures.own", region=name) if row.get("is_own") else name


def name_department(row: Mapping[str, Any], translate: Catalogue) -> str:
    if row["department_name"]:
        return translate.pick(row["department_name"])
    return translate.word("department", row["department"])
