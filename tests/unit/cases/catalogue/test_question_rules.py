"""An item that misuses a kind of question is refused, with the place and the reason."""

from typing import Any

import pytest

from services.cases.catalogue.rules_without_wording import rules_of
from services.cases.catalogue.validation import item_rules
from tests.support.cases.company_item import company_item, text

FIELD, GRANTED = "form.properties", "result.granted.properties"
CELL = f"{FIELD}.holders.items.properties"
GROUP = company_item()["form"]["properties"]["holders"]
VALID_PARTS: set[bytes] = set()


def changed(path: str, value: Any) -> dict[str, Any]:
    item = company_item()
    part: Any = item
    *parents, last = path.split(".")
    for name in parents:
        part = part[int(name) if name.isdecimal() else name]
    part[last] = value
    return item


def test_an_item_with_every_kind_is_valid() -> None:
    assert item_rules.errors_of(company_item(), VALID_PARTS) == []


@pytest.mark.parametrize(
    ("path", "value", "reason"),
    [
        (f"{FIELD}.company.x-decimals", 2, "x-decimals does not apply"),
        (f"{FIELD}.area.maximum", 5, "maximum does not apply"),
        (f"{FIELD}.area.type", "integer", "needs type: string"),
        (f"{FIELD}.area.x-minimum", "100000", "lower limit of area"),
        (f"{FIELD}.scope.uniqueItems", False, "uniqueItems: true"),
        (f"{FIELD}.scope.x-labels", {}, "must have a label"),
        (f"{FIELD}.company.x-kind", "rows", "needs type: array"),
        (f"{FIELD}.holders.minItems", 51, "lower limit of holders"),
        (f"{FIELD}.holders.maxItems", 201, "200"),
        (f"{FIELD}.holders.items.x-order", ["name"], "x-order must list"),
        (f"{FIELD}.holders.items.required", 5, "array"),
        (f"{FIELD}.exits.x-show-within", {"company": {"from": "5"}}, "company must be another question for a number"),
        (f"{FIELD}.exits.x-show-within", {"area": {"from": "2027-01-01"}}, "area must be"),
        (f"{FIELD}.exits.x-show-within", {"area": {"from": "10", "to": "9"}}, "lower limit of area"),
        (f"{FIELD}.exits.x-show-if", {"type": ["firm"]}, "type is not another field"),
        (f"{FIELD}.open_from.x-until", "area", "the end, area"),
        (f"{FIELD}.total.readOnly", False, "readOnly: true"),
        (f"{FIELD}.total.x-computed", {"sum": ["holders.name"]}, "cannot compute with holders.name"),
        (f"{FIELD}.total.x-computed", {"sum": ["holders.capital", "rent"]}, "units differ (万元, 元)"),
        (f"{CELL}.capital.x-computed", {"sum": ["total"]}, "depends on the next"),
        (f"{CELL}.name.x-known", "name", "x-known does not work for rows"),
        (f"{CELL}.name.x-shown-by", "nothing", "nothing"),
        (f"{CELL}.name", GROUP, "name has rows"),
        (f"{GRANTED}.months", GROUP, "months has rows"),
        (f"{GRANTED}.subsidy.x-computed", {"product": ["months", "rate"]}, "cannot compute with rate"),
        (f"{GRANTED}.subsidy.x-at-most", "total", "units differ"),
        ("result.fields", ["company", "holders"], "holders has rows"),
        ("counts_once", [{"answers": ["holders.number", "staff.number"]}], "of the same rows"),
        ("named_by", "scope", "scope takes several choices"),
        ("documents.1.only_if", {"situation": ["end"]}, "use one of: new, change"),
        ("documents.1.required", True, "required: false"),
        ("documents.3.for_each", "scope", "scope is not a question with rows"),
        ("documents.3.is_own_id", True, "is_own_id does not work for rows"),
        ("documents.0.code", "holder-id--k3", "may contain --"),
    ],
)
def test_a_misuse_is_refused(path: str, value: Any, reason: str) -> None:
    assert reason in "\n".join(each.reason for each in item_rules.errors_of(changed(path, value), VALID_PARTS))


def test_a_cell_may_depend_on_an_answer_outside_its_row() -> None:
    assert item_rules.errors_of(changed(f"{CELL}.share.x-show-if", {"situation": ["change"]})) == []


def test_another_unit_is_no_mere_rewording() -> None:
    assert rules_of(changed(f"{FIELD}.area.x-unit", text("亩", "mu"))) != rules_of(company_item())
    assert rules_of(changed(f"{FIELD}.area.x-unit", text("平方米", "sq m"))) == rules_of(company_item())
