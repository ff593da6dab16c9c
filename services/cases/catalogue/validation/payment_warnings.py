"""Finds items that have not said enough for the check for earlier payments."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final

from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.result_fields import granted_in, select_amounts
from services.cases.catalogue.validation.error_messages import item_error
from services.cases.rules.online_forms import ADDED

RULE_MISSING: Final = "once-per-missing"


def list_warnings(description: Mapping[str, Any]) -> Iterator[ItemError]:
    result = description.get("result", {})
    effects = [result.get("effect"), *result.get("situation_effects", {}).values()]
    if "once_per" not in result and ("pays" in effects or result.get("form") == "payment"):
        yield item_error(description["code"], "$.result.once_per", RULE_MISSING)
    if decides_with_amount(description):
        yield item_error(description["code"], "$.result.effect", "decides-with-amount")


def decides_with_amount(description: Mapping[str, Any]) -> bool:
    """The amounts of ready-made forms that only decide are premiums and balances."""
    result = description.get("result", {})
    if result.get("effect") != "decides" or "situation_effects" in result or result["form"] == "payment":
        return False
    granted = granted_in(description)
    return any(not granted[name].get(ADDED) for name in select_amounts(granted))
