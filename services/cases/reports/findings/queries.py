"""Monthly findings for a department to improve on: what went wrong in a month with ten cases or more."""

from __future__ import annotations

from datetime import date
from typing import Any, Final

from chassis.domain.working_days import day_of
from chassis.messaging.event_history import after
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from onehall.contracts.regions import significant
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.hall_queue.statistics import long_waits
from services.cases.reports.failed_searches import queries as searches
from services.cases.reports.findings import totals
from services.cases.reports.findings.domain import DOCUMENT, SLOW, Key
from services.cases.reports.statistics.calculations import percentile
from services.cases.reports.statistics.params import read_month, region_for
from services.cases.rules.validation import require_text
from services.cases.rules.workflow.states import SUPERVISOR

OPERATOR: Final = "operator"

_ACTION: Final = "get_findings"


def get_findings(
    tx: Transaction, month: object = None, department: object = None, max_shown: int | None = None
) -> dict[str, Any]:
    """Return what went wrong in a month with ten cases or more, most cases first.

    `month` is one such as `2026-11`; the default is the last whole month. `found` is the name of a finding for lists of
    cases, which then have the cases that were counted. `days` is the median of a slow step. `changed` compares the
    cases that were filed before and after the item's last new version. `filed` counts all filings of the item in the
    month, and `outcomes` the finding's cases by their decision, their status or `open`. Supervisors get the findings of
    their department, or of their region if they work at its hall. Raise `NotPermitted` for anybody but supervisors and
    operators. A caller that shows only the `max_shown` largest findings gets no `outcomes` for the others.
    """
    whose = _department(tx.actor, require_text(department, "/department", 64))
    first_day = read_month(month, "/month") or after(day_of(tx.now).replace(day=1), -1)
    region = region_for(tx.actor, None, _ACTION)
    scope = totals.Scope(whose, significant(region) if region else None)
    findings = totals.load_findings(tx.session, scope, first_day, totals.MAX_OUTCOMES, max_shown=max_shown)
    return {
        "month": f"{first_day:%Y-%m}",
        "department": whose,
        "region": region,
        "region_name": tx.places.name_of(region) if region else None,
        "as_of": time_view(tx.now),
        "findings": [describe_finding(tx, row, first_day) for row in findings],
        "waits": long_waits(tx, whose, region, first_day),
        "searches": searches.list_failed(tx, whose, region, first_day),
    }


def _department(actor: Actor, requested: str | None) -> str | None:
    """Return the department whose findings the actor gets. Operators may choose; supervisors get their own."""
    if not actor.is_for_another:
        if actor.has_role(SUPERVISOR) and actor.department and requested in (None, actor.department):
            return actor.department
        if actor.has_role(OPERATOR):
            return requested
    raise NotPermitted(_ACTION)


def describe_finding(tx: Transaction, row: Any, month: date) -> dict[str, Any]:
    item = tx.item(row.item, row.version)
    of_kind = {SLOW: _slow, DOCUMENT: _document}.get(row.kind)
    return {
        "found": str(Key(month, row.kind, row.item, row.what)),
        "kind": row.kind,
        "item": row.item,
        "item_name": tx.catalogue.name_of(row.item),
        **(of_kind(item, row) if of_kind else {}),
        "count": row.count,
        "filed": row.filed,
        "outcomes": row.outcomes or {},
        "month_before": row.month_before,
        "year_before": row.year_before,
        "changed": totals.change_of(row),
    }


def _slow(item: ServiceItem, row: Any) -> dict[str, Any]:
    step, awaited, *whom = row.what.split(".")
    return {
        "step": step,
        "step_name": name_in(item, "steps", step),
        "awaited": awaited,
        "whom": whom[0] if whom else None,
        "days": percentile({int(days): count for days, count in row.days.items()}, 50),
        "allowed_days": item.procedure.steps[step].days,
        "day_unit": item.procedure.get_day_unit(step),
    }


def _document(item: ServiceItem, row: Any) -> dict[str, Any]:
    document, why = row.what.split(".")
    return {"document": document, "document_name": name_in(item, "documents", document), "why": why}


def name_in(item: ServiceItem, part: str, code: str) -> dict[str, str]:
    named = (each["name"] for each in item.description.get(part, ()) if each["code"] == code)
    return next(named, {"zh-Hans": code})
