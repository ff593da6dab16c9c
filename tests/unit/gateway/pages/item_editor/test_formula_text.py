"""The editor converts units, and shows what a formula does."""

from onehall.contracts.questions import Form
from services.cases.catalogue.source.compiler import compile_item
from tests.support.gateway.item_editor import Drafts

NUMBERS = {"base": {"title": "基数", "kind": "amount"}, "rate": {"title": "比例", "kind": "decimal", "unit": "%"}}


def test_a_new_formula_converts_and_is_an_error_without_the_tick():
    drafts = Drafts(asks={"缴存": NUMBERS | {"due": "月缴存额"}})
    page = drafts.open("questions", "question-due").send({"question-due.due.kind": "product"})
    page = page.send({"question-due.operand0": "base", "question-due.kind": "amount"})
    page = page.send({"question-due.operand1": "rate"})
    assert "= 基数 × 比例" in page.html
    assert "5000 元 × 12% = 600.00 元" in page.html
    assert drafts.errors == []
    page = page.send({"question-due.convert_units": []})
    assert "5000 元 × 12% = 60000.00 元" in page.html
    assert "请勾选“自动换算单位”" in page.html


def test_the_example_has_the_units_and_places_that_the_compiler_derives():
    asks = {
        "things": {
            "title": "设备",
            "rows": {"price": {"title": "价格", "kind": "amount", "unit": "万元", "example": 5}},
        },
        "total": {"title": "总价", "sum": ["things.price"]},
        "paid": {"title": "已付", "kind": "amount", "example": 1},
        "rest": {"title": "未付", "difference": ["total", "paid"], "convert_units": True},
    }
    drafts = Drafts(asks={"设备": asks})
    item = compile_item(drafts.source, drafts.source["code"], online=True)
    assert Form.of(item).asked(item["example"])["rest"] == "4.9999"
    assert "5 万元 − 1 元 = 4.9999 万元" in drafts.open("questions", "question-rest").html


def test_a_broken_formula_can_be_opened_to_correct_it():
    asks = {"a": {"title": "甲", "sum": ["b"]}, "b": {"title": "乙", "sum": ["a"]}}
    asks |= {"c": {"title": "丙", "quotient": ["b", 0]}, "d": {"title": "丁", "share": ["a"]}}
    assert "5 ÷ 0 = —" in Drafts(asks={"数": asks}).open("questions", ",".join(f"question-{q}" for q in asks)).html


def test_an_amount_that_becomes_a_product_is_still_money():
    drafts = Drafts(asks={"缴存": NUMBERS | {"due": {"title": "月缴存额", "kind": "amount"}}})
    page = drafts.open("questions", "question-due").send({"question-due.due.kind": "product"})
    page = page.send({"question-due.operand0": "base"}).send({"question-due.operand1": "rate"})
    assert "5000 元 × 12% = 600.00 元" in page.html
