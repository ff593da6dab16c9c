"""Rows, sums, periods and conditions in short sources. The example is the manual's."""

import re

import pytest

from onehall.contracts.questions import Form
from services.cases.catalogue.source import templates
from services.cases.catalogue.source.file_validation import check_files
from services.cases.rules import validation
from tests.support.repository import ROOT

SOURCE = re.findall(r"```yaml\n(.*?)```", (ROOT / "docs/editors/questions.md").read_text(), re.DOTALL)[0]


@pytest.fixture
def check(tmp_path):
    def check(text):
        (tmp_path / "restaurant.yaml").write_text(text)
        return check_files([tmp_path / "restaurant.yaml"], [])

    return check


def test_the_manuals_form_asks_computes_and_wants_what_it_says(check):
    report = check(SOURCE)
    assert (report.errors, report.warnings) == ([], [])
    (item,) = report.descriptions
    form = Form.of(item)
    holders = [{"id": "a", "name": "李桂芳", "amount": "0.0003"}, {"id": "b", "name": "王建国", "amount": "0.0001"}]
    changes = {"holders": holders, "area": "500", "dishes": ["热食", "其他"], "lease_to": "2020-01-01"}
    answers = form.asked(item["example"] | changes)
    assert (answers["capital"], [row["share"] for row in answers["holders"]]) == ("0.0004", ["75", "25"])
    errors = validation.errors_in(answers, validation.validator(item["form"]))
    assert {each["pointer"] for each in errors} == {"/form/dishes_other", "/form/exits", "/form/lease_to"}
    applicable = [
        (each.code, each.described["required"], "is_own_id" in each.described) for each in form.documents_for(answers)
    ]
    assert applicable == [(code, True, False) for code in ("plan", "holder-id--a", "holder-id--b")]
    assert [each.code for each in form.documents_for(answers | {"situation": "moved", "area": "499.99"})] == [
        "old-licence"
    ]
    assert Form.of({"form": item["result"]["granted"]}).asked(answers | {"months": 3})["subsidy"] == "18750.00"


@pytest.mark.parametrize(
    ("right", "wrong", "words"),
    [
        ("sum: [holders.amount]", "sum: [holders.amout]", "amount?"),
        ("share: [amount,", "share: [name,", "name"),
        ("[months, area,", "[months, aera,", "area?"),
        ("if: {situation: new}", "if: {situation: nwe}", "new, moved"),
        ("if: {area: {from: 500}}", "if: {area: '>500'}", "from and to"),
        ("for_each: holders", "if: {name: 甲}", "for_each"),
        ("sum: [holders.amount]", "difference: [holders.amount, area]", "平方米"),
        ("title: 股东", "title: [股东, 发起人]", "not a list"),
        ("if: {situation: moved}", "if: {situaton: moved}", "situation?"),
        ("if: {area: {from: 500}}", "if: {area: {form: 500}}", "from?"),
        ("if: {area: {from: 500}}", "if: {area: {from: 五百}}", "area"),
        ("for_each: holders", "for_each: holder", "holders?"),
        ("list: banks", "list: bank", "import-list"),
        ("list: banks", "list: banks, choices: [甲]", "does not go with list"),
        ("list: banks", "several: true", "needs choices"),
        ("bank: {", "lease_to: {", "lease_to already"),
        ("name: 姓名", "id: 编号", "rename"),
        ("name: 姓名", "name: {title: 姓名, rows: {part: 字}}", "rows cannot be here"),
        ("title: 股东", "max: 201\n      title: 股东", "200"),
        ("min: 1}", "min: 1.5, max: 1}", "1.5"),
    ],
)
def test_an_error_is_named_once_at_its_line(check, right, wrong, words):
    report = check(SOURCE.replace(right, wrong, 1))
    line, errors = SOURCE.partition(right)[0].count("\n") + 1, report.describe(report.errors, "en")
    assert [(int(each.split(":")[1]), words in each.split(": ", 2)[2]) for each in errors] == [(line, True)], errors


def test_the_unit_of_a_column_reaches_what_is_computed_from_its_total(check):
    (item,) = check(SOURCE + "    gap: {title: 差额, difference: [100, capital]}").descriptions
    gap = item["result"]["granted"]["properties"]["gap"]
    assert (gap["x-kind"], gap["x-unit"]["zh-Hans"], gap["x-decimals"]) == ("amount", "万元", 4)


def test_no_name_is_proposed_for_a_word_of_the_message(check):
    (error,) = check(SOURCE.replace("sum: [holders.amount]", "sum: [holders.name]")).errors
    assert "id_number" not in error.reason


def test_steps_that_break_the_promise_or_have_unsplit_choices_get_warnings(check):
    report = check(SOURCE + "steps: [{name: 公示, min_days: 5, asks: {seen: {title: 异议, choices: [有，无]}}}]")
    places = [each.split(": ")[1] for each in report.describe(report.warnings, "en")]
    assert places == ["promised_days", "steps[0].asks.seen.choices"]


def test_an_amount_is_a_decimal_whatever_else_the_form_asks(check):
    (item,) = check(SOURCE.partition("asks:")[0] + "asks: {店铺: {rent: {title: 租金, kind: amount}}}").descriptions
    assert item["form"]["properties"]["rent"]["x-kind"] == "amount"


@pytest.mark.parametrize("template", templates.names())
def test_a_short_template_is_valid_in_any_city(check, template):
    report = check(templates.text_of_copy(template, {"code": "restaurant", "department": "mzj", "region": "330106"}))
    assert (report.errors, report.warnings) == ([], [])
