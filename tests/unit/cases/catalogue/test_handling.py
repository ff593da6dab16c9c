"""How far a service is online: what lists say about it, and what that compiles to."""

import pytest

from services.cases.catalogue.data_import.importer import ListReader
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.source.decompiler import lift
from services.cases.catalogue.validation import item_rules
from services.cases.rules.workflow.action_rules import ACTIONS
from tests.support.factories.official_lists import as_csv

DOG = {"事项名称": "养犬登记", "实施主体": "公安局", "区划": "511602", "承诺时限": "3工作日", "法定时限": "9工作日"}


def imported(cells, **edits):
    row = DOG | cells
    (source,) = ListReader().read([("list", as_csv([row], tuple(row)))]).sources
    (description,) = compile_source(source | edits, online=True)
    assert not item_rules.errors_of(description)
    return ServiceItem(description)


@pytest.mark.parametrize(
    ("cells", "handling", "allows_agents"),
    [
        ({}, None, True),
        ({"是否网办": "是", "办理形式": "窗口办理,网上办理"}, None, True),
        ({"网办深度": "4", "到办事现场次数": "视情况"}, None, True),
        ({"是否网办": "否", "到办事现场次数": "0"}, "counter", True),
        ({"办理形式": "1^3"}, "counter", True),
        ({"网办深度": "Ⅱ级"}, "visit", True),
        ({"网办深度": "互联网咨询,全程网办"}, "online", True),
        ({"网办深度": "全程网办", "到办事现场次数": "1次"}, "visit", True),
        ({"到办事现场次数": "0", "是否可代办": "否"}, "online", False),
        ({"事项名称": "内地居民离婚登记", "是否网办": "是"}, "visit", False),
        ({"事项名称": "普通护照签发"}, "visit", True),
        ({"事项名称": "居民身份证换领", "到办事现场次数": "0"}, "online", True),
        ({"事项名称": "婚姻登记档案查询"}, None, True),
    ],
)
def test_the_strictest_column_counts_and_silence_claims_nothing(cells, handling, allows_agents):
    item = imported(cells)
    assert (item.handling, item.allows_agents) == (handling, allows_agents)
    assert item.is_filed_at("web") == (handling != "counter")


def test_scope_and_audience_are_known_only_if_the_list_states_them():
    stated = imported({"通办范围": "不通办", "服务对象": "自然人,企业法人"})
    assert stated.description["cross_region"] == {"scope": "none"}
    assert not stated.is_audience_unknown
    assert imported({}).is_audience_unknown


def test_no_company_gets_divorced_unless_the_list_says_so():
    divorce = {"事项名称": "内地居民离婚登记"}
    assert imported(divorce).description["audience"] == "individual"
    assert imported(divorce | {"服务对象": "自然人,企业法人"}).description["audience"] == "any"


def test_the_visit_precedes_the_decision_and_skips_none_of_its_rules():
    steps = [{"name": "核查", "code": "inspect"}, {"name": "审批", "min_days": 1}]
    item = imported({}, handling="visit", steps=steps)
    visit = item.procedure.usual_after(item.procedure.steps["inspect"])
    assert (visit.in_person, visit.next) == (True, ("decide",))
    assert not ACTIONS["approve"].is_allowed_in(visit, item.procedure, "accepted", "officer")
    assert compile_source(lift(item.description), online=True) == [item.description]


def test_a_promised_visit_needs_its_step():
    (error,) = item_rules.errors_of(imported({}).description | {"handling": "visit"})
    assert error.json_path == "$.handling"
