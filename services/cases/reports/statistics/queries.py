"""Statistics about a department's cases for its officers and API clients, and about all cases for operators."""

from __future__ import annotations

from collections import defaultdict
from datetime import date
from typing import Any, Final

from chassis.domain.working_days import day_of
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.region_code import RegionCode
from onehall.contracts.regions import code_prefix
from onehall.contracts.successors import ANY_REGION
from services.cases.catalogue.district_selection import short_names
from services.cases.city.code_labels import get_names
from services.cases.core.transaction import Transaction
from services.cases.reports.fairness import store as fairness
from services.cases.reports.fairness.comparison import compare
from services.cases.reports.statistics import evidence, store, subregions
from services.cases.reports.statistics.calculations import counts_of, times_of
from services.cases.reports.statistics.params import read_month, region_for
from services.cases.rules.validation import field_error, require_text
from services.cases.rules.workflow import roles, states

MONTHS_SHOWN: Final = 12
MAX_MONTHS: Final = 120
OPERATOR: Final = "operator"


def get_statistics(
    tx: Transaction,
    department: object = None,
    item: object = None,
    since: object = None,
    until: object = None,
    region: object = None,
) -> dict[str, Any]:
    """Return the statistics of a period.

    `since` and `until` are months such as `2026-11`, both included; the default is the last twelve months. `region`
    includes all places in it. An officer of a region's hall gets the statistics of that region only. Raise
    `NotPermitted` for anybody but officers, API clients and operators, and `InvalidInput` for an invalid month or a
    period that is too long.
    """
    whose = _department(tx.actor, require_text(department, "/department", 64))
    code = require_text(item, "/item", 64)
    begin, end = _period(since, until, day_of(tx.now))
    where = region_for(tx.actor, require_text(region, "/region", 64), "get_statistics")
    area = code_prefix(where) if where else None
    values = {"department": whose, "item": code, "area": area, "since": begin, "until": end}
    rows = store.load_events(tx.session, values)
    timed = store.load_decisions(tx.session, values)
    decisions = [row for row in timed if row.item is not None]
    groups = fairness.load(tx.session, values, day_of(tx.now).replace(day=1))
    by_item = [row for row in rows if row.item is not None]
    return {
        "department": whose,
        "region": where,
        "region_name": tx.places.name_of(where) if where else None,
        "from": f"{begin:%Y-%m}",
        "until": f"{end:%Y-%m}",
        "as_of": time_view(tx.now),
        "is_counting": store.is_counting(tx.session),
        "now": _now(store.load_open(tx.session, values, tx.places.successors)),
        "total": counts_of(by_item) | times_of(decisions),
        "months": [{"month": f"{month:%Y-%m}", **counts} for month, counts in _grouped(rows, "month", begin, end)],
        "recent_times": {
            f"{month:%Y-%m}": times_of(group) for month, group in _group_by(timed, "month").items() if month
        },
        "regions": [
            {"region": code, "region_name": tx.places.name_of(code), **counts}
            for code, counts in _grouped(rows, "region")
        ],
        "subregions": _subregions(tx, rows, where),
        "departments": _departments(tx, by_item, decisions),
        "channels": [{"channel": name, **counts} for name, counts in _grouped(rows, "channel")],
        "items": _items(tx, by_item, decisions),
        "evidence": evidence.statistics_of(tx, values),
        "fairness": compare(groups, tx.catalogue),
    }


def _department(actor: Actor, requested: str | None) -> str | None:
    """Return the department whose statistics the actor gets. Operators may choose; others get their own department, or
    a closed one whose work it has inherited."""
    if actor.act is not None or actor.mandate is not None:
        raise NotPermitted("get_statistics")
    is_officer = actor.has_role(states.OFFICER) or (roles.is_api_client(actor) and actor.has_scope("cases"))
    if is_officer and actor.department and requested in (None, actor.department):
        return actor.department
    if is_officer and requested and actor.works_for(requested, ANY_REGION):
        return requested
    if actor.has_role(OPERATOR):
        return requested
    raise NotPermitted("get_statistics")


def _period(since: object, until: object, today: date) -> tuple[date, date]:
    end = read_month(until, "/until") or today.replace(day=1)
    begin = read_month(since, "/from") or _before(end, MONTHS_SHOWN - 1)
    if begin > end:
        raise InvalidInput([field_error("/until", "minimum", f"{begin:%Y-%m}")])
    if _before(end, MAX_MONTHS - 1) > begin:
        raise InvalidInput([field_error("/from", "minimum", f"{_before(end, MAX_MONTHS - 1):%Y-%m}")])
    return begin, end


def _before(month: date, count: int) -> date:
    total = month.year * 12 + month.month - 1 - count
    return date(max(total // 12, 1), total % 12 + 1, 1)


def _now(rows: list[store.OpenCount]) -> dict[str, Any]:
    status: dict[str, int] = dict.fromkeys(states.OPEN, 0)
    due: dict[str, int] = dict.fromkeys(("running", "due_soon", "overdue", "escalated", "stopped", "none"), 0)
    for row in rows:
        status[row.status] += row.cases
        due[row.due] += row.cases
    return {"open": sum(status.values()), "status": status, "due": due}


def _grouped(
    rows: list[Any], column: str, begin: date | None = None, end: date | None = None
) -> list[tuple[Any, dict[str, int]]]:
    """Return counts by region, by channel, or by month. Months without events are included."""
    groups: dict[Any, list[Any]] = defaultdict(list)
    while begin is not None and end is not None and begin <= end:
        groups[begin] = []
        begin = _before(begin, -1)
    for row in rows:
        if getattr(row, column) is not None:
            groups[getattr(row, column)].append(row)
    return [(key, counts_of(group)) for key, group in sorted(groups.items())]


def _subregions(tx: Transaction, rows: list[Any], area: str | None) -> list[dict[str, Any]]:
    by_region = [row for row in rows if row.region is not None]
    counties = {RegionCode(row.region).county for row in by_region}
    if area is None and len(counties) == 1:
        area = counties.pop()
    parts = subregions.divide(area, (row.region for row in by_region))
    groups: dict[subregions.Subregion, list[Any]] = defaultdict(list)
    for row in by_region:
        groups[parts[row.region]].append(row)
    names = short_names((part.code for part in groups), tx.places.name_of)
    return [
        {"region": code, "region_name": names[code], "is_own": is_own} | counts_of(group)
        for (code, is_own), group in sorted(groups.items())
    ]


def _departments(tx: Transaction, rows: list[Any], decisions: list[Any]) -> list[dict[str, Any]]:
    timed = _group_by(decisions, "department")
    departments: list[dict[str, Any]] = [
        {"department": code, "department_name": tx.catalogue.department_name(code)}
        | counts_of(group)
        | times_of(timed[code])
        for code, group in _group_by(rows, "department").items()
    ]
    return sorted(departments, key=lambda row: (-row["filed"], row["department"]))


def _items(tx: Transaction, rows: list[Any], decisions: list[Any]) -> list[dict[str, Any]]:
    counted, timed = _group_by(rows, "item"), _group_by(decisions, "item")
    labels = get_names(tx.catalogue, tx.places, items=list(counted))["items"]
    items: list[dict[str, Any]] = [
        {"item": code, "item_name": tx.catalogue.name_of(code), "item_label": labels.get(code)}
        | counts_of(group)
        | times_of(timed[code])
        for code, group in counted.items()
    ]
    return sorted(items, key=lambda item: (-item["filed"], item["item"]))


def _group_by(rows: list[Any], column: str) -> dict[str, list[Any]]:
    groups: dict[str, list[Any]] = defaultdict(list)
    for row in rows:
        groups[getattr(row, column)].append(row)
    return groups
