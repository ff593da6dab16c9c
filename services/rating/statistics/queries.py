"""Reads the public statistics about ratings. Everybody may see them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.small_count_suppression import Suppression
from onehall.contracts.errors import InvalidInput
from services.rating import domain
from services.rating.statistics import store
from services.rating.statistics.region_rows import sum_districts, sum_own
from services.rating.statistics.validation import MONTHS, Known, before, errors_of, month_of
from services.rating.statistics.views import item_statistics_view, ranked, row_view
from services.rating.transaction import Transaction

ITEM_FILTERS: Final = frozenset({"item", "department"})
"""The filters of the statistics by item. A request that has only these gets no error for an unknown department, but a
response without statistics."""


def get_statistics(tx: Transaction, filters: Mapping[str, str | None]) -> dict[str, Any]:
    """Return the public statistics twice: by item in `items`, and in `figures` as pages show them.

    Both come from the same snapshot. Raise `InvalidInput` for a filter value without statistics, unless the request has
    only `ITEM_FILTERS`.
    """
    by_item = list_item_statistics(tx, filters.get("item"), filters.get("department"))
    statistics = get_figures(tx, filters)
    errors = statistics.pop("faults")
    if errors and any(value for name, value in filters.items() if name not in ITEM_FILTERS):
        raise InvalidInput(errors)
    return by_item | {"figures": None if errors else statistics}


def list_item_statistics(tx: Transaction, item: str | None, department: str | None) -> dict[str, Any]:
    """Return the public statistics by item, from the counts of the current snapshot. Items with too few ratings are
    left out, like those without any."""
    if not all(domain.is_name(name) for name in (item, department) if name is not None):
        return {"items": [], "next": None}
    counts = store.count_items(tx.session, item or None, department or None)
    hiding = Suppression(tx.settings.figures_smallest_count)
    shown = [statistics for statistics in domain.statistics_of(counts) if hiding.shown(statistics.count)]
    return {"items": [item_statistics_view(statistics, hiding) for statistics in shown], "next": None}


def get_figures(tx: Transaction, filters: Mapping[str, str | None]) -> dict[str, Any]:
    """Return the public statistics of one month or of the last twelve. `filters` may have any of `store.COLUMNS`.

    Wrong values are listed in `faults` and otherwise ignored, so that a page can show the errors together with
    statistics.
    """
    given = {name: value for name, value in filters.items() if value}
    present = tx.today.replace(day=1)
    first = min(store.get_first_month(tx.session) or present, present)
    month = month_of(given.get("month"))
    until = month if month and first <= month <= present else present
    known = Known(*store.list_known(tx.session, before(until, MONTHS - 1), until), first, present)
    errors = errors_of(given, known)
    wrong = {error["pointer"].strip("/") for error in errors}
    chosen = {name: None if name in wrong else given.get(name) for name in store.COLUMNS}
    since = until if chosen.pop("month") else before(until, MONTHS - 1)
    hiding = Suppression(tx.settings.figures_smallest_count)
    groups = store.load_statistics(tx.session, since, until, chosen)
    (total,) = groups.pop(store.TOTAL)
    by_region = groups.pop(store.REGION_HALLS)
    return {
        "faults": errors,
        "from": f"{since:%Y-%m}",
        "until": f"{until:%Y-%m}",
        "smallest_count": hiding.smallest,
        # they will count in the month in which an auditor has reviewed them
        "held": hiding.shown(store.count_held(tx.session, chosen["department"], chosen["region"]))
        if until == present
        else None,
        "total": row_view(total, (), hiding),
        "months": [
            row_view(row, ("month",), hiding) for row in sorted(groups.pop("months"), key=lambda row: row["month"])
        ],
        **{name: ranked(rows, store.GROUPS[name], hiding) for name, rows in groups.items()},
        "regions": ranked(sum_own(by_region), ("region",), hiding),
        "districts": ranked(sum_districts(by_region, chosen["region"]), ("district",), hiding),
        "known": {"departments": known.departments, "regions": known.regions, "months": known.months},
    }
