"""Gives a paying service the `once_per` and `benefit` of its confirmed effect, or else of its ready-made form.

What the source says itself wins.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from services.cases.catalogue.additions.model import ReadyForm
from services.cases.catalogue.form_library import find_benefit
from services.cases.catalogue.item_result import ItemResult
from services.cases.catalogue.links.model import ResultLink
from services.cases.catalogue.validation.item_rules import counts_invoices


def add_payment_rule(item: dict[str, Any], link: ResultLink | None, form: ReadyForm | None) -> None:
    """`item` is a compiled description. A rule that no longer fits it is left out, so that an import goes on."""
    effects = ItemResult.of(item["result"]).effects
    if effects and "pays" not in effects:
        return
    rules = []
    benefits = []
    if link:
        rules.append(link.once_per)
        benefits.append(link.benefit)
    if form:
        rules.append(form.result.get("once_per", ""))
        benefits.append(find_benefit(form.code, item["name"]["zh-Hans"]))
    for rule in rules:
        if _can_apply(rule, item):
            item["result"].setdefault("once_per", rule)
    for benefit in filter(None, benefits):
        item["result"].setdefault("benefit", benefit)


def _can_apply(rule: str, item: Mapping[str, Any]) -> bool:
    if rule == "invoice":
        return counts_invoices(item)
    return bool(rule)
