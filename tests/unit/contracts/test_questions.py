"""The typed model of forms: conditions, computed values, applicable documents, flattening and spelling."""

import json
from typing import Any

import pytest

from onehall.contracts.doubts import Doubt, find_doubts
from onehall.contracts.questions import Condition, Form, flatten, unflatten
from onehall.contracts.typed_forms import as_meant
from tests.support.cases.company_item import company_answers, company_item, field
from tests.support.repository import ROOT

ITEM = company_item()
FORM = Form.of(ITEM)
FIRST, SECOND = company_answers()["holders"]


def test_conditions_follow_the_table_that_the_browser_follows() -> None:
    cases = json.loads((ROOT / "tests/support/cases/condition_cases.json").read_text())
    found = {each["name"]: Condition.of(each | {"if": each["one_of"]}).is_met(each["answers"]) for each in cases}
    assert found == {each["name"]: each["is_met"] for each in cases}


def test_a_hidden_answer_counts_in_no_condition_sum_or_document() -> None:
    item = company_item()
    item["form"]["properties"]["holders"]["x-show-if"] = {"situation": ["new"]}
    item["form"]["properties"]["rent"]["x-show-within"] = {"total": {"from": "1"}}
    form, answers = Form.of(item), company_answers(situation="change", rent="5.00", total="40")
    assert answers.keys() - form.asked(answers).keys() == {"holders", "total", "rent"}
    assert [each.code for each in form.documents_for(answers)] == ["charter", "old-licence"]


def test_each_row_has_its_own_conditions_and_documents() -> None:
    answers = company_answers(area="500", holders=[FIRST | {"type": "firm"}, SECOND])
    assert ["number" in row for row in FORM.asked(answers)["holders"]] == [False, True]
    applicable = FORM.documents_for(answers)
    assert [each.code for each in applicable] == ["charter", "fire-plan", "holder-id--p1"]
    assert (applicable[-1].described["name"]["zh-Hans"], applicable[-1].described["required"]) == (
        "股东 2：身份证件",
        True,
    )


@pytest.mark.parametrize(
    ("operation", "a", "b", "result"),
    [
        ("sum", "0.1", "0.2", "0.3"),
        ("sum", "9007199254740992.01", 1, "9007199254740993.01"),
        ("sum", "5", None, "5"),
        ("sum", None, "many", None),
        ("product", "2.01", "0.5", "1.01"),
        ("product", "-0.01", "0.1", "0"),
        ("product", "5", None, None),
        ("difference", "0.3", "0.5", "-0.2"),
        ("difference", None, "5", None),
        ("quotient", "2000", "3", "666.67"),
        ("quotient", "5", "0", None),
        ("share", 2, 3, "66.67"),
        ("share", 2, 0, None),
    ],
)
def test_computing_is_exact_and_rounds_half_up(operation: str, a: Any, b: Any, result: str | None) -> None:
    computed = field("结果", "Result", kind="decimal", computed={operation: ["a", "b"]})
    assert Form.of({"form": {"properties": {"c": computed}}}).asked({"a": a, "b": b, "c": "7"}).get("c") == result


def test_a_flattened_form_means_the_same_whatever_the_order_of_stored_keys() -> None:
    item, flat = flatten(json.loads(json.dumps(ITEM, sort_keys=True)), company_answers())
    assert unflatten(ITEM, flat) == FORM.asked(company_answers())
    assert [(each.key, each.title, each.is_asked, each.is_required) for each in Form.of(item).walk(flat)] == [
        (each.key, each.title, each.is_asked, each.is_required) for each in FORM.walk(company_answers())
    ]
    assert Form.of(item).asked(flat | {"holders-p1-capital": "70"})["holders-k3-share"] == "30"
    assert flatten(item, flat) == (item, flat)


@pytest.mark.parametrize(
    ("name", "meant", "spellings"),
    [
        ("rent", "1000.50", ["¥1,000.5", "１，０００．５", "1000。5元", "01000.500", "人民币 1 000.5 元"]),
        ("rent", "50000.00", ["5万", "5 万元", "￥5萬", 50000]),
        ("total", "5", ["5", "5.0万", "5万元", "50000元", "¥50,000", "0.0005亿"]),
        ("area", "120", ["120平方米", "120 m²", "120㎡", "120.00"]),
        ("card", "6222020200112233446", ["6222 0202 0011 2233 446", "６２２２-0202-0011-2233-446"]),
        ("open_to", "2027-01-05T08:30", ["2027/1/5 8:30", "2027年1月5日8点30分", "2027-01-05T08：30:00"]),
    ],
)
def test_what_people_type_has_one_spelling(name: str, meant: str, spellings: list[Any]) -> None:
    assert {as_meant(FORM.questions[name].schema, each) for each in (meant, *spellings)} == {meant}


def test_what_is_ambiguous_stays_as_typed() -> None:
    unclear = {"rent": ["1,5", "5万3", "1e3", "$5", "万", "5万万"], "area": ["5亩", "¥5"], "open_to": ["2027-01-05"]}
    assert {
        name: [as_meant(FORM.questions[name].schema, each) for each in unclear[name]] for name in unclear
    } == unclear


def test_what_counts_once_is_doubted_in_a_second_row() -> None:
    item = ITEM | {"counts_once": [{"answers": ["company"]}, {"answers": ["holders.capital", "holders.name"]}]}
    rows = [{"id": key, "name": "李桂芳", "capital": capital} for key, capital in ("a1", "b2", "c1")]
    answers = company_answers(holders=[*rows, {"id": "d"}, {"id": "e"}])
    assert find_doubts(item, answers) == [Doubt("holders-c-name", "same-answer", "holders-a-name")]


def test_plausibility_checks_read_rows() -> None:
    assert find_doubts(ITEM, FORM.asked(company_answers())) == []
    assert find_doubts(ITEM, company_answers(holders=[FIRST, FIRST | {"id": "p1", "name": "同上"}])) == [
        Doubt("holders-p1-name", "no-words"),
        Doubt("holders-p1-number", "same-number", "holders-k3-number"),
    ]
