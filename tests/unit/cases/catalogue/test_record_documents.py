"""What a service's file may say about a record."""

import pytest

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.validation.automatic_rules import list_obstacles
from services.cases.catalogue.validation.record_documents import errors_of

RECORD = {"type": "provident-fund", "fields": ["employer", "balance"]}


def compile_with(record, holder="applicant", **more):
    source = {"code": "fund", "name": "提取", "department": "housing-fund", "region": "511602", **more}
    source |= {"promised_days": 3, "statutory_days": 3, "fee": 0}
    source["asks"] = {"情况": {"unit": {"title": "单位"}, "wished": {"title": "金额", "kind": "amount"}}}
    source["documents"] = {"proof": {"name": "缴存证明", "holder": holder, "record": RECORD | record}}
    return compile_item(source, "fund", online=True)


def list_errors(description):
    return [path for path, _ in errors_of(description["documents"][0], description, "$")]


@pytest.mark.parametrize(
    ("record", "errors"),
    [
        ({"fills": {"unit": "employer"}, "balance": "balance"}, []),
        ({"fills": {"unit": "balance"}}, ["$.record.fills.unit"]),
        ({"fills": {"wished": "employer"}}, ["$.record.fills.wished"]),
        ({"fills": {"unknown": "employer"}}, ["$.record.fills"]),
        ({"balance": "base"}, ["$.record.fields"]),
    ],
)
def test_a_record_prefills_no_amount_and_uses_only_its_stored_fields(record, errors):
    assert list_errors(compile_with(record)) == errors


def test_nobody_elses_record_is_fetched():
    assert list_errors(compile_with({}, "spouse")) == ["$.record"]


@pytest.mark.parametrize("record", [{}, {"balance": "balance"}])
def test_a_payment_from_a_balance_is_never_automatic(record):
    item = ServiceItem(compile_with(record, automatic={"assurance": 3}))
    assert ("balance" in list_obstacles(item, item.automatic)) == bool(record)
