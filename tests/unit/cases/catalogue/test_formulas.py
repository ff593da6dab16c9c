"""Computed amounts are in their own unit, and an unknown one is never taken for zero."""

import pytest

from onehall.contracts.doubts import Doubt, find_doubts
from onehall.contracts.questions import Form, flatten
from onehall.contracts.questions.form import FiledApplication
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.source.joint_proposal import complete
from services.cases.catalogue.validation import joint_items
from services.cases.item_editing.validation_errors import check
from services.cases.rules import validation
from tests.support.cases.subsidy_item import subsidy_item, subsidy_source

ANSWERS = {"cost": "0.8", "has_refund": False}


def number(unit="", **keys):
    return {"title": "数值", "kind": "decimal", **({"unit": unit} if unit else {}), **keys}


def file_form(item, **answers):
    validator = validation.validator(item["form"])
    form = validation.as_filed(ANSWERS | answers, validator)
    return form, [(error["pointer"], error["rule"]) for error in validation.errors_in(form, validator)]


@pytest.mark.parametrize(
    ("operation", "first", "second", "result"),
    [
        ("product", "5000 元", "12 %", "600 元"),
        ("product", "5000 元", "12 ％", "600 元"),
        ("product", "5 万元", "3 ‰", "150 元"),
        ("product", "5 万元", "0.1 ", "5000 元"),
        ("product", "5 人民币万元", "12 %", "6000 元"),
        ("product", "5 千美元", "7 元/美元", "3.5 万元"),
        ("product", "5000 元/月", "12 月", "6 万元"),
        ("product", "2 亿元", "30 元/万元", "60 万元"),
        ("product", "2 千克", "30 元/千克", "60 元"),
        ("product", "50 %", "12 %", "6 %"),
        ("quotient", "600 元", "12 %", "5000 元"),
        ("quotient", "1 万元", "4 人", "2500 元"),
        ("quotient", "600 元", "5000 元", "12 %"),
        ("share", "600 元", "3 万元", "2 %"),
        ("share", "600 元", "3 万元", "20 ‰"),
        ("sum", "1 万元", "2 千元", "12000 元"),
        ("difference", "1 万元", "500 元", "0.95 万元"),
    ],
)
def test_units_are_converted(operation, first, second, result):
    (a, a_unit), (b, b_unit), (c, c_unit) = (term.split(" ") for term in (first, second, result))
    formula = number(c_unit, convert_units=True, **{operation: ["a", "b"]})
    report = check(subsidy_source(a=number(a_unit), b=number(b_unit), c=formula))
    assert (report.errors, report.warnings) == ([], [])
    assert file_form(report.descriptions[0], a=a, b=b)[0]["c"] == c


def test_rows_convert_alike_when_they_are_filed_and_on_pages():
    columns = {"price": number("万元"), "part": number("元", product=["price", "rate"], convert_units=True)}
    total = number("元", sum=["things.price"], convert_units=True)
    item = subsidy_item(things={"title": "设备", "rows": columns}, total=total)
    form, _ = file_form(item, rate=10, things=[{"price": "2"}, {"price": "3"}])
    assert (form["things"][0]["part"], form["total"]) == ("2000", "50000")
    flat_item, flat = flatten(item, form)
    assert Form.of(flat_item).asked(flat) == flat


@pytest.mark.parametrize(
    ("formula", "errors", "warnings", "value"),
    [
        ({"product": ["own", "rate"]}, ["units-unconverted"], [], "96000"),
        ({"product": ["own", "rate", 2]}, ["units-unconverted"], [], "192000"),
        ({"product": ["cost", 0.1]}, ["units-unconverted"], [], "0.08"),
        ({"sum": ["own", "cost"]}, ["units-unconverted"], [], "8000.8"),
        ({"sum": ["own", "half_refund"], "unit": "%", "convert_units": True}, ["units"], [], "800000"),
        ({"product": ["own", "rate", 0.01]}, [], [], "960"),
        ({"quotient": ["own", 10000], "unit": "万元"}, [], [], "0.8"),
        ({"product": ["cost", 1000]}, [], ["units-perhaps-converted"], "800"),
        ({"product": ["cost", 0.1], "convert_units": False}, [], [], "0.08"),
        ({"product": ["own", "rate", 0.01], "convert_units": True}, [], ["units-converted-twice"], "9.6"),
        ({"product": ["own", "refund"]}, [], ["operand-unasked"], None),
        ({"product": ["own", "refund"], "if": {"has_refund": True}}, [], [], None),
    ],
)
def test_a_formula_keeps_its_arithmetic_but_a_doubtful_one_is_reported(formula, errors, warnings, value):
    report = check(subsidy_source(c=number("元") | formula))
    assert [error.translations.key for error in report.errors] == errors
    assert [warning.translations.key for warning in report.warnings] == warnings
    assert file_form(report.descriptions[0], rate=12)[0].get("c") == value


@pytest.mark.parametrize(
    ("operation", "first", "second", "is_refused"),
    [
        ("sum", number("年", kind="number"), number("个月", kind="number"), True),
        ("difference", number("年"), number("天", kind="number"), True),
        ("share", number(title="自留地（亩）"), number("平方米"), True),
        ("sum", number("个月", kind="number"), number("月", kind="number"), False),
        ("sum", number(title="职工（男）", kind="number"), number(title="职工（女）", kind="number"), False),
        ("product", number("吨", kind="number"), number("天", kind="number"), False),
    ],
)
def test_whole_numbers_in_different_measures_are_not_added(operation, first, second, is_refused):
    formula = {"title": "合计", "convert_units": True, operation: ["a", "b"]}
    report = check(subsidy_source(a=first, b=second, c=formula))
    assert [error.translations.key for error in report.errors] == (["units"] if is_refused else [])


@pytest.mark.parametrize(
    ("title", "keys", "is_reported"),
    [
        ("投入（万元）", {}, True),
        ("注册资本（单位：万元人民币）", {}, True),
        ("外资（美元）", {}, True),
        ("投入（元）", {"unit": "万元"}, True),
        ("投入（人民币万元）", {"unit": "万元"}, False),
        ("租金（元/月）", {}, False),
        ("投入（不超过5万元）", {}, False),
        ("投入（万元以下不填）", {}, False),
    ],
)
def test_an_amount_whose_title_has_another_unit_is_refused(title, keys, is_reported):
    amount = {"title": title, "kind": "amount", **keys}
    expected = ["unit-in-title"] if is_reported else []
    alone = check(subsidy_source(a=amount))
    assert ([error.translations.key for error in alone.errors], alone.warnings) == (expected, [])


@pytest.mark.parametrize(
    ("first", "second", "formula", "is_reported"),
    [
        ("万美元", "%", {"product": ["a", "b"]}, True),
        ("元/月", "年", {"product": ["a", "b"]}, True),
        ("元/月", "年", {"product": ["a", "b", 0.5]}, True),
        ("元/亩", "㎡", {"product": ["a", "b"]}, True),
        ("元", "年", {"quotient": ["a", "b"], "unit": "元/月"}, True),
        ("元/月", "年", {"product": ["a", "b", 12]}, False),
        ("元/月", "年", {"product": ["a", "b"], "convert_units": False}, False),
        ("元/月", "个月", {"product": ["a", "b"]}, False),
        ("平方米", "月", {"product": ["a", "b", 12.5]}, False),
    ],
)
def test_a_product_of_measures_that_nothing_converts_gets_a_warning(first, second, formula, is_reported):
    result = number("元", convert_units=True) | formula
    report = check(subsidy_source(a=number(first), b=number(second, kind="number"), c=result))
    assert report.errors == []
    assert [warning.translations.key for warning in report.warnings] == (["units-left-over"] if is_reported else [])


@pytest.mark.parametrize(
    ("refund", "keys", "is_doubted"), [("9000", {}, True), ("8000", {}, False), ("9000", {"min": -5000}, False)]
)
def test_a_negative_amount_gets_a_warning_unless_its_minimum_allows_it(refund, keys, is_doubted):
    item = subsidy_item(own=subsidy_source()["asks"]["费用"]["own"] | keys)
    form, _ = file_form(item, has_refund=True, refund=refund)
    assert find_doubts(item, form) == ([Doubt("own", "negative")] if is_doubted else [])


def test_a_subtrahend_that_is_not_asked_counts_as_zero():
    assert file_form(subsidy_item()) == (ANSWERS | {"own": "8000.00"}, [])
    assert file_form(subsidy_item(), cost="9")[1] == [("/form/own", "maximum")]


@pytest.mark.parametrize(
    ("formula", "answers", "rule"),
    [
        ({"product": ["own", "a"]}, {}, "computable"),
        ({"difference": ["a", "own"]}, {}, "computable"),
        ({"quotient": ["own", "a"]}, {"a": "0"}, "computable"),
        ({"sum": ["own", "aid"]}, {}, "computable"),
        ({"difference": ["own", "aid"]}, {}, "computable"),
        ({"sum": ["own", "audit_cost"]}, {}, "computable"),
        ({"sum": ["a", "refund"]}, {}, "minimum"),
        ({"sum": ["own", "half_refund"]}, {}, None),
        ({"difference": ["refund", "half_refund"]}, {}, None),
    ],
)
def test_an_unknown_value_passes_no_limit_and_an_unasked_one_blocks_nothing(formula, answers, rule):
    item = subsidy_item(a=number(optional=True), c=number(min=1, **formula))
    assert file_form(item, **answers)[1] == ([("/form/c", rule)] if rule else [])


def test_a_missing_answer_is_reported_only_at_its_own_question():
    assert file_form(subsidy_item(), has_refund=True)[1] == [("/form/refund", "required")]


def test_a_limit_holds_under_a_rule_that_only_json_schema_reads():
    item = subsidy_item(a=number(optional=True), c=number(max=1, product=["own", "a"]))
    item["form"]["allOf"].append({"if": {"not": {"required": ["cost"]}}, "then": {"required": ["a"]}})
    assert file_form(item)[1] == [("/form/c", "computable")]


def test_an_unknown_value_waives_no_document():
    form = Form.of(subsidy_item())
    assert [document.code for document in form.documents_for(ANSWERS)] == ["audit", "receipt"]
    assert form.documents_for(ANSWERS | {"rate": 12}) == []


def test_nothing_is_granted_from_a_value_that_was_filed_empty():
    item = subsidy_item()
    application = FiledApplication(Form.of(item), ANSWERS | {"cost": "9", "rate": 12})
    granted = Form(Form.of({"form": item["result"]["granted"]}).questions, application=application)
    assert [(answer.value, answer.needs_entry) for answer in granted.walk({})] == [(None, True), (None, False)]


@pytest.mark.parametrize("key", ["convert_units", "identifies"])
def test_a_bundle_follows_the_safeguards_of_its_parts(key):
    question = number("元", product=["cost", 0.1])
    other = subsidy_item(c=question) | {"code": "other"}
    head = {name: subsidy_source()[name] for name in ("name", "department", "region", "applicant")}

    def bundle_with(part):
        source = head | {"code": "both", "parts": [{"item": "other"}, {"item": "subsidy"}]}
        return compile_item(complete(source, {"subsidy": part, "other": other}), "both", online=True) | {"online": True}

    changed = subsidy_item(c=question | {key: True})
    (error,) = joint_items.errors_of([bundle_with(subsidy_item(c=question)), changed, other])
    assert key.replace("_", "-") in error.reason
    assert list(joint_items.errors_of([bundle_with(changed), changed, other])) == []
