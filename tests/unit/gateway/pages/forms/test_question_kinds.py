"""How pages read and show lists, decimals, periods, computed values and cells."""

from __future__ import annotations

from typing import Any

import pytest
from starlette.datastructures import FormData

from gateway.i18n import CATALOGUES
from gateway.pages.cases.approval_fields import granted_in, marker_value
from gateway.pages.forms.schema_form import FilledForm
from gateway.questions.answer_text import answer_in_words
from onehall.contracts.errors import Fault
from services.cases.documents.results.views import describe_value
from tests.support.cases.company_item import HOLDER_NUMBERS, company_answers, company_item, field
from tests.support.cases.subsidy_item import subsidy_item
from tests.support.gateway.fakes import CASE
from tests.support.gateway.staff_case import PAGE, staff

ZH = CATALOGUES["zh-Hans"]
ITEM = company_item(documents=[])


def test_applicants_read_each_row_with_units_and_masked_numbers() -> None:
    shown = {title: dict(lines) for title, lines in FilledForm.filled(ITEM, company_answers(), ZH).shown(masked=True)}
    assert list(shown["股东 2"].values()) == ["王建国", "自然人", "4405**********0014", "10 万元", "25%"]
    assert {"餐饮、零售", "2027年1月5日 08:30", "6222***********3446"} <= set(shown["公司"].values())
    assert not any(number in str(shown) for number in HOLDER_NUMBERS)


@pytest.mark.parametrize(
    ("pointer", "rule", "value", "name", "words"),
    [
        ("holders/1/capital", "minimum", "0.01", "holders-p1-capital", "0.01 万元"),
        ("holders", "maxItems", 50, "holders", "最多可以填写 50 项"),
        ("total", "minimum", "100", "total", "计算结果不能小于 100 万元"),
        ("open_to", "x-not-before", "2027-01-05T08:30", "open_to", "2027年1月5日 08:30"),
        ("card", "format", "bank-card", "card", "银行卡号"),
    ],
)
def test_an_error_is_explained_at_its_field(pointer: str, rule: str, value: Any, name: str, words: str) -> None:
    error = Fault(pointer=f"/form/{pointer}", rule=rule, value=value)
    (wrong,) = FilledForm.filled(ITEM, company_answers(), ZH).with_errors([error]).wrong_fields
    assert wrong.name == name
    assert words in wrong.fault


def test_a_long_list_is_searched_without_scripts() -> None:
    item = {"form": {"properties": {"at": field("地区", "Region", list="regions")}}, "layout": [{"fields": ["at"]}]}
    assert FilledForm.posted(item, FormData({"at": "广安区"}), ZH).content == {"at": "四川省广安市广安区"}
    error = Fault(pointer="/form/at", rule="x-list", value="regions")
    (wrong,) = FilledForm.posted(item, FormData({"at": "朝阳区"}), ZH).with_errors([error]).wrong_fields
    assert (wrong.fault, wrong.proposals) == (ZH("answer.proposals"), ["北京市朝阳区", "吉林省长春市朝阳区"])
    (shortened,) = FilledForm.posted(item, FormData({"at": "成都 武侯"}), ZH).answered
    assert (shortened.value, shortened.proposals) == ("成都 武侯", ["四川省成都市武侯区"])
    chosen = FormData([("at", "北京市朝阳区"), ("at", "朝阳区")])
    assert FilledForm.posted(item, chosen, ZH).content == {"at": "北京市朝阳区"}


@pytest.mark.parametrize(("area", "asked"), [("499.99", []), ("500", ["exits"])])
def test_a_comparison_works_without_scripts_and_across_pages(area: str, asked: list[str]) -> None:
    posted = FormData({"area": area})
    form = FilledForm.posted(ITEM | {"layout": [{"fields": ["area"]}, {"fields": ["exits"]}]}, posted, ZH)
    assert [each.name for each in (form.newly_asked(posted) or form).new_fields] == asked
    assert [each.name for part in form.page_of([2]).sections for each in part.fields if not each.depends_on] == asked


def test_an_officer_can_tick_each_cell_that_the_applicant_has_typed() -> None:
    case = CASE | {"status": "accepted", "form": company_answers()}
    page = staff(file={"item": ITEM, "case": case, "actions": ["approve", "request_correction"]})[1].get(PAGE).text
    assert HOLDER_NUMBERS[1] in page
    assert page.count('value="holders-p1-capital"') == 1
    assert 'value="holders-p1-share"' not in page
    assert "numbers.js" in page
    assert "numbers.js" not in staff()[1].get(PAGE).text


@pytest.mark.parametrize(("answers", "has_box"), [({}, True), ({"rate": 12}, False)])
def test_an_officer_gets_a_box_only_for_an_unknown_amount(answers: dict[str, int], has_box: bool) -> None:
    case = CASE | {"status": "accepted", "form": {"cost": "0.8", "has_refund": False, "own": "8000.00", **answers}}
    page = (
        staff(file={"item": subsidy_item() | {"documents": []}, "case": case, "actions": ["approve"]})[1].get(PAGE).text
    )
    assert ('name="granted.pay"' in page) == has_box
    assert (">960.00</output>" in page) != has_box
    assert 'name="granted.first"' not in page


def test_an_officer_can_grant_several_choices_and_an_entry_of_a_list() -> None:
    fields = {"scope": ITEM["form"]["properties"]["scope"], "at": field("地区", "Region", list="regions")}
    mark = marker_value({"result": {"granted": {"properties": fields}}})
    posted = FormData(
        [("_granted", mark), ("granted.scope", "food"), ("granted.scope", "retail"), ("granted.at", "广安区")]
    )
    assert granted_in(posted) == {"scope": ["food", "retail"], "at": "四川省广安市广安区"}


def test_a_result_prints_units_times_and_several_choices() -> None:
    plain, fields = {"format": None, "labels": {}}, ITEM["form"]["properties"]
    assert answer_in_words(describe_value(fields, {"scope": ["food", "retail"]}, "scope"), ZH) == "餐饮、零售"
    assert answer_in_words(describe_value(fields, {"total": "40"}, "total"), ZH) == "40 万元"
    assert answer_in_words(plain | {"value": "2027-01-05T08:30", "format": "day-time"}, ZH) == "2027年1月5日 08:30"


def test_a_long_list_proposes_its_entries_and_a_short_one_is_a_drop_down() -> None:
    fields = {"at": field("地区", "Region", list="regions"), "people": field("民族", "People", list="ethnic-groups")}
    item = ITEM | {"result": ITEM["result"] | {"granted": {"properties": fields}}}
    case = CASE | {"status": "accepted", "form": company_answers()}
    page = staff(file={"item": item, "case": case, "actions": ["approve"]})[1].get(f"{PAGE}?lang=zh-Hans").text
    assert 'list="granted.at-entries"' in page
    assert '<option value="四川省广安市广安区">' in page
    assert '<option value="汉族">汉族</option>' in page
