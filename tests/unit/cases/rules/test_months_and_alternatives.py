"""A month, "not in the past", "or" and the number of rows: from the editor to validation and pages."""

import json

import pytest

from chassis.util import clock
from gateway.i18n import CATALOGUES
from gateway.pages.forms.schema_form import FilledForm
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.source.decompiler import lift
from services.cases.rules import validation
from services.cases.rules.case_number import filing_day
from tests.support.gateway.item_editor import Drafts

EITHER = {"any-of": {"rented": True, "count": {"from": 2}}}
ASKS = {
    "人员": {
        "since": {"title": "参保年月", "kind": "month", "not_past": True, "optional": True},
        "staff": {"title": "员工", "rows": {"post": "岗位"}, "optional": True},
        "count": {"title": "人数", "sum": ["staff"]},
    },
    "场所": {"rented": {"title": "是否租用", "kind": "yes-no"}, "plan": {"title": "方案", "if": EITHER}},
}


@pytest.fixture(scope="module")
def item():
    drafts = Drafts(asks=ASKS, applicant=False, documents={"lease": {"name": "合同", "if": EITHER}})
    assert drafts.errors == []
    return ServiceItem(compile_source(drafts.source, online=True)[0])


def errors(item, answers, filed=None):
    form = validation.as_filed({"rented": False, **answers}, item.validator)
    return [(error["pointer"], error["rule"]) for error in validation.errors_in(form, item.validator, "", filed)]


def test_a_month_is_typed_freely_and_may_pass_after_the_filing(item):
    today = filing_day(clock.now())
    assert errors(item, {"since": f"{today.year}年{today.month}月"}) == []
    assert errors(item, {"since": "2099-13"}) == [("/since", "format")]
    assert errors(item, {"since": "2020.3"}, filed={"since": "2020-04"}) == [("/since", "x-not-past")]
    assert errors(item, {"since": "202003"}, filed={"since": "2020-03"}) == []
    assert CATALOGUES["zh-Hans"].typed_day("2020-03") == "2020年3月"


@pytest.mark.parametrize(
    ("rented", "rows", "is_asked"), [(False, 0, False), (False, 1, False), (False, 2, True), (True, 0, True)]
)
def test_either_answer_is_enough(item, rented, rows, is_asked):
    answers = validation.as_filed({"rented": rented, "staff": [{"post": "厨师"}] * rows}, item.validator)
    assert answers["count"] == str(rows)
    assert errors(item, answers) == [("/plan", "required")] * is_asked
    assert bool(item.form.documents_for(answers)) == is_asked
    plan = FilledForm.filled(item.description, answers, CATALOGUES["en"]).page_of([2]).sections[0].fields[1]
    assert (plan.is_asked, plan.depends_on) == (is_asked, set() if rows == 2 else {"rented"})


def test_a_description_with_alternatives_becomes_a_source_again(item):
    source = lift(item.description)
    assert source["asks"]["场所"]["plan"]["if"].keys() == source["documents"]["lease"]["if"].keys() == {"any-of"}


def test_the_editor_adds_and_removes_an_alternative():
    flags = {code: {"title": code, "kind": "yes-no"} for code in ("a", "b")}
    drafts = Drafts(asks={"场所": flags | {"plan": {"title": "方案", "if": {"a": True}}}})
    page = drafts.open("questions", "question-plan").send({"question-plan.if.any-of": json.dumps({"b": True})})
    assert (drafts.source["asks"]["场所"]["plan"]["if"], drafts.errors) == ({"any-of": {"a": True, "b": True}}, [])
    assert "a = 是 或 b = 是" in page.html
    page.send({"question-plan.if.any-of.a": [], "question-plan.if.any-of.b": []})
    assert drafts.source["asks"]["场所"]["plan"] == {"title": "方案"}
