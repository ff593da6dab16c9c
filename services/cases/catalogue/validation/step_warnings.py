"""Finds what the valid steps of an item do not allow for: its promised limit, and its fee."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal
from typing import Any, Final

from onehall.contracts.questions import Condition, Form
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.validation.error_messages import item_error
from services.cases.rules.workflow.procedure import Procedure, Step

ALWAYS_LATE: Final = "always-late"


def list_warnings(description: Mapping[str, Any]) -> Iterator[ItemError]:
    procedure = Procedure.of(description)
    days = _count_least_days(procedure, Form.of(description))
    if days and days >= description["promised_days"]:
        yield item_error(description["code"], "$.promised_days", ALWAYS_LATE, days=str(days))
    has_fee = "fee" in description.get("guide", {})
    if "fee" in description:
        has_fee = Decimal(description["fee"]["amount"]) > 0
    if has_fee and not any(procedure.waits(step) and not step.in_person for step in procedure.steps.values()):
        yield item_error(description["code"], "$.fee", "fee-without-step")


def _count_least_days(procedure: Procedure, form: Form) -> int:
    """Return the days of a slow case that the answers allow. Steps that branch are left to those who choose them."""
    lasting = sorted((step for step in procedure.line if step.min_days), key=lambda step: -(step.min_days or 0))
    totals = [0]
    for first in lasting:
        together = [first]
        for step in lasting:
            if step is not first and not any(_exclude(step, other, form) for other in together):
                together.append(step)
        totals.append(sum(step.min_days or 0 for step in together))
    return max(totals)


def _exclude(step: Step, other: Step, form: Form) -> bool:
    """Return whether no case needs both steps."""
    if not (step.needed_if and other.needed_if):
        return False
    for name, values in step.needed_if.one_of.items():
        if form.questions[name].kind != "choices" and set(values).isdisjoint(other.needed_if.one_of.get(name, values)):
            return True
    for name in step.needed_if.within.keys() & other.needed_if.within.keys():
        ranges = (step.needed_if.within[name], other.needed_if.within[name])
        # two ranges that overlap both contain one of their bounds
        tests = [Condition(within={name: bounds}) for bounds in ranges]
        ends = [end for bounds in ranges for end in bounds.values()]
        if not any(all(test.is_met({name: end}) for test in tests) for end in ends):
            return True
    return False
