"""Rows, decimals, periods and computed values are filed in one spelling, or refused at their pointer."""

import json
from contextlib import suppress
from typing import Any

import pytest

from gateway.web.csrf_and_security_headers import MAX_BODY
from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import MAX_ROWS
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.rules import validation
from tests.support.cases.company_item import company_answers, company_item

ITEM = ServiceItem(company_item())
FIRST, SECOND = company_answers()["holders"]
NEW = FIRST | {"id": None}


def filed(item: ServiceItem = ITEM, **changes: Any) -> Any:
    form = validation.as_filed(company_answers(**changes), item.validator)
    return json.loads(validation.require_valid(form, item.validator))


def test_filing_computes_and_takes_its_own_result_again() -> None:
    form = filed(total="40.0万")
    assert (form["total"], [row["share"] for row in form["holders"]]) == ("40", ["75", "25"])
    assert filed(**form) == filed() == form


def test_row_ids_follow_from_the_position_and_avoid_given_ones() -> None:
    assert [row["id"] for row in filed(holders=[NEW, NEW, FIRST | {"id": "r1"}])["holders"]] == ["r4", "r2", "r1"]


@pytest.mark.parametrize(
    ("changes", "pointer", "rule", "value"),
    [
        ({"holders": [NEW] * 51}, "holders", "maxItems", 50),
        ({"holders": [NEW] * 5_000}, "holders", "maxItems", 50),
        ({"holders": []}, "holders", "required", True),
        ({"holders": [FIRST, FIRST]}, "holders/1/id", "uniqueId", True),
        ({"holders": [FIRST | {"id": "a-b"}]}, "holders/0/id", "pattern", "^[a-z0-9]{1,12}$"),
        ({"holders": ["k3", FIRST]}, "holders/0", "type", "object"),
        ({"holders": [FIRST, SECOND | {"share": "50"}]}, "holders/1/share", "x-computed", "25"),
        ({"holders": [FIRST | {"number": None}]}, "holders/0/number", "required", True),
        ({"holders": [FIRST | {"code": "91350100M000100Y43"}]}, "holders/0/code", "x-show-if", False),
        ({"total": "41"}, "total", "x-computed", "40"),
        ({"scope": ["food", "other"]}, "scope_other", "required", True),
        ({"scope": ["food", "food"]}, "scope", "uniqueItems", True),
        ({"area": "500"}, "exits", "required", True),
        ({"area": "0.99"}, "area", "minimum", "1"),
        ({"area": "10万", "exits": 2}, "area", "maximum", "99999"),
        ({"rent": "1.005"}, "rent", "x-decimals", 2),
        ({"rent": 0.1}, "rent", "type", "string"),
        ({"rent": "NaN"}, "rent", "format", "decimal"),
        ({"card": "4111111111111112"}, "card", "format", "bank-card"),
        ({"open_to": "2027-01-05T08:29"}, "open_to", "x-not-before", "2027-01-05T08:30"),
        ({"open_to": "2027-02-30T08:00"}, "open_to", "format", "day-time"),
    ],
)
def test_a_wrong_answer_has_one_error(changes: dict[str, Any], pointer: str, rule: str, value: Any) -> None:
    with pytest.raises(InvalidInput) as refused:
        filed(**changes)
    assert refused.value.faults == [{"pointer": f"/form/{pointer}", "rule": rule, "value": value}]


def test_no_question_takes_an_answer_of_another_shape() -> None:
    accepted = []
    for odd in ({"a": 1}, [[]], [{"id": []}], True, 1.5, "9" * 5_000):
        cells = ({"holders": [FIRST | {name: odd}]} for name in ("id", *ITEM.form.questions["holders"].columns))
        for changes in (*({name: odd} for name in ITEM.form.questions), *cells):
            with suppress(InvalidInput):
                accepted.append(filed(**changes))
    assert accepted == []


def test_limits_hold_for_computed_values() -> None:
    item = company_item()
    item["form"]["properties"]["total"]["x-minimum"] = "50"
    with pytest.raises(InvalidInput) as refused:
        filed(ServiceItem(item))
    assert refused.value.faults == [{"pointer": "/form/total", "rule": "minimum", "value": "50"}]


def test_the_size_limit_follows_the_rows_and_fits_a_request() -> None:
    item = ServiceItem(company_item())
    group = item.description["form"]["properties"]["holders"]
    group["maxItems"], group["items"]["properties"]["name"]["maxLength"] = MAX_ROWS, 1_000
    assert len(filed(item, holders=[NEW | {"name": "名" * 600}] * MAX_ROWS)["holders"]) == MAX_ROWS
    with pytest.raises(InvalidInput) as refused:
        filed(item, holders=[NEW | {"name": "名" * 1_000}] * MAX_ROWS)
    assert refused.value.faults == [{"pointer": "/form", "rule": "maxBytes", "value": item.validator.max_bytes}]
    # clients that escape Chinese characters send twice as many bytes
    assert 2 * item.validator.max_bytes < MAX_BODY


def test_a_corrected_row_needs_its_id_unless_it_is_surely_new() -> None:
    validation.require_row_ids(company_answers(holders=[NEW, SECOND, FIRST]), filed(), ITEM.validator)
    with pytest.raises(InvalidInput) as refused:
        validation.require_row_ids(company_answers(holders=[SECOND, NEW]), filed(), ITEM.validator)
    assert refused.value.faults == [{"pointer": "/form/holders/1/id", "rule": "required", "value": True}]
