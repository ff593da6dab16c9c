"""What a service declares to pay only once."""

from __future__ import annotations

from typing import Any

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.validation.item_rules import errors_of


def compile_payment(result: dict[str, Any], **more: Any) -> dict[str, Any]:
    source = {
        "code": "allowance",
        "name": {"zh-Hans": "补贴申领", "en": "Claim an allowance"},
        "region": "330106",
        "department": "civil-affairs",
        "promised_days": 5,
        "statutory_days": 10,
        "asks": {"费用": {"invoice": {"title": {"zh-Hans": "票据号码", "en": "Invoice number"}}}},
        "translations": {"费用": {"en": "Costs"}},
        "result": {"effect": "pays", **result},
    }
    return compile_source(source | more, online=True)[0]


def list_faults(description: dict[str, Any]) -> list[str]:
    return [error.json_path for error in errors_of(description) if error.json_path.startswith("$.result.once_per")]


def test_a_payment_for_a_death_always_names_the_deceased():
    item = ServiceItem(compile_payment({"once_per": "death", "benefit": "survivor-benefit"}))

    assert item.result is not None
    assert (item.result.once_per, item.result.benefit, item.result.concerns) == ("death", "survivor-benefit", "other")
    assert item.relations == {"deceased"}


def test_a_payment_for_an_invoice_needs_its_number_to_count_only_once():
    rule = {"once_per": "invoice"}

    assert list_faults(compile_payment(rule))
    assert list_faults(compile_payment(rule, counts_once=[{"answers": ["id_number"]}]))
    assert not list_faults(compile_payment(rule, counts_once=[{"answers": ["invoice"]}]))
