"""The first and the last day of a result, where the application or the officer names them."""

from __future__ import annotations

from calendar import monthrange
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from onehall.contracts.errors import Fault
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import GIVES_DOCUMENT
from services.cases.catalogue.result_fields import VALID_UNTIL
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.case_number import filing_day


@dataclass(frozen=True, slots=True)
class Period:
    first: date | None = None
    last: date | None = None

    def add_to(self, granted: Mapping[str, Any]) -> Mapping[str, Any]:
        """The rules for a last day that the office has granted then hold for this one, too."""
        return {**granted, VALID_UNTIL: self.last.isoformat()} if self.last else granted

    def is_over(self, today: date) -> bool:
        """Return whether no valid day is left, which is also so if it ends before it begins."""
        return self.last is not None and self.last < max(today, self.first or today)


def find_period(plan: ResultPlan, answers: Mapping[str, Any], granted: Mapping[str, Any]) -> Period:
    if plan.item.result is None or plan.item.result.effect_for(answers) not in (None, *GIVES_DOCUMENT):
        return Period()
    names = plan.day_fields
    values = {**answers, **granted}
    first = values.get(names.get("from", ""))
    # a department's own system may always send a last day
    last = granted.get(VALID_UNTIL) or values.get(names.get("until", ""))
    return Period(_first_day(first) if first else None, _last_day(last) if last else None)


def is_over_at_approval(tx: Transaction, item: ServiceItem, number: str, granted: Mapping[str, Any]) -> bool:
    if "validity" not in item.description.get("result", {}):
        return False
    return find_period(ResultPlan.of(item), cases.load_form(tx, number), granted).is_over(filing_day(tx.now))


def list_granted_errors(plan: ResultPlan, granted: Mapping[str, Any], today: date) -> list[Fault]:
    names = plan.granted_days
    name = VALID_UNTIL if VALID_UNTIL in granted else names.get("until", "")
    earliest = max(today.isoformat(), granted.get(names.get("from", ""), ""))
    if granted.get(name, earliest) >= earliest:
        return []
    return [Fault(pointer=f"/granted/{name}", rule="formatMinimum", value=earliest)]


def _first_day(answer: str) -> date:
    """The answer is a month, a day, or a day with a time."""
    return date.fromisoformat(f"{answer}-01"[:10])


def _last_day(answer: str) -> date:
    day = _first_day(answer)
    is_month = answer.count("-") == 1
    return day.replace(day=monthrange(day.year, day.month)[1]) if is_month else day
