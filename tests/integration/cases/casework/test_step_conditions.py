"""Steps that depend on answers, that are not passed, or that a supervisor takes back: pages and API."""

from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ANOTHER_OFFICER, ActionNotAllowed, NotPermitted
from services.cases.rules.workflow import step_conditions
from tests.support.cases.served_case import ServedCase
from tests.support.cases.step_rules import item_with
from tests.support.gateway.item_editing import PageForm

pytestmark = pytest.mark.no_retry

ASKS = {"树木": {"age": {"title": "树龄", "kind": "number", "example": 30}}}
ANCIENT = {"if": {"age": {"from": 100}}}
COUNTY = {"name": "县级审核", "code": "county", "department": "education"}
INSPECTION = {
    "name": "现场核查",
    "code": "inspect",
    "asks": {"passed": {"title": "是否合格", "kind": "yes-no"}},
    "not_passed": {"if": {"passed": False}},
}
OLGA = Actor("olga", "web", roles=("officer",), department="education")


def read(office, actor=None):
    return office.call("get_case_file", office.number, actor=actor or office.dan)


def correct(office, age, officer=None):
    office.act("request_correction", officer, missing=[{"field": "age"}])
    form = read(office)["case"]["form"] | {"age": age}
    return office.call("act_on_case", office.number, "correct", None, form, None, "*")


def test_a_case_skips_the_step_that_its_answers_do_not_call_for(cases_database):
    office = ServedCase(cases_database, asks=ASKS, steps=[COUNTY | ANCIENT, "审批"])
    assert "accept_and_approve" in read(office)["decisions"]
    assert "县级审核" not in office.page(office.dan).text
    assert office.act("accept")["step"] == "decide"
    assert "return_to_step" not in read(office)["actions"]
    assert "本件不需要：县级审核" in office.page(office.dan).text
    assert office.act("approve")["decision"] == "approved"


def test_an_unknown_answer_skips_nothing():
    item = item_with(asks=ASKS, steps=[COUNTY | ANCIENT, "审批"])
    assert step_conditions.resolve(item.procedure, item.form, {"age": 99}).skipped == {"county"}
    assert not step_conditions.resolve(item.procedure, item.form, {}).skipped


def test_a_correction_takes_the_case_back_to_a_step_and_out_of_it(cases_database):
    office = ServedCase(cases_database, asks=ASKS, steps=[COUNTY | ANCIENT, {"name": "审批", "another_officer": True}])
    due = office.act("accept")["due"]
    moved = correct(office, 300)
    assert (moved["step"], moved["due"]) == ("county", due)
    events = [entry["event"] for entry in read(office)["history"]]
    assert events[-3:] == ["case.corrected", "step.changed", "case.delegated"]
    assert "已按您修改的内容调整" in office.page(office.citizen).text
    with pytest.raises(NotPermitted):
        office.act("approve", office.eve)

    assert correct(office, 30, OLGA)["step"] == "decide"
    with pytest.raises(NotPermitted, match=ANOTHER_OFFICER):
        office.act("approve")
    assert correct(office, 200)["step"] == "county"
    office.act("finish_step", OLGA)
    assert correct(office, 250)["step"] == "decide"


def test_a_correction_does_not_make_the_applicant_pay_again(cases_database):
    pay = {"name": "缴费", "code": "pay", "by": "applicant"}
    office = ServedCase(cases_database, asks=ASKS, steps=[COUNTY | ANCIENT, pay])
    assert "写明金额和缴款码" in office.page(office.dan).text
    office.act("accept")
    office.act("finish_step", office.citizen)
    correct(office, 300)
    assert correct(office, 30, OLGA)["step"] == "decide"
    correct(office, 300)
    assert office.act("finish_step", OLGA)["step"] == "decide"


def test_an_approval_answers_a_step_that_was_not_passed_even_if_it_is_no_longer_needed(cases_database):
    office = ServedCase(cases_database, asks=ASKS, steps=[INSPECTION | ANCIENT, "审批"])
    correct(office, 300)
    office.act("accept")
    office.record(office.dan, {"passed": False}).raise_for_status()
    assert office.api(office.dan, "GET", "steps").json()["items"][0]["has_passed"] is False
    assert correct(office, 30)["step"] == "decide"
    assert "“现场核查”未通过" in office.page(office.dan).text
    assert "confirm" in office.refused("approve")

    form = PageForm(office.page(office.dan).text, "acts").fields | {"action": "approve"}
    assert "有环节没有通过" in office.page(office.dan, "/actions", data=form).text
    form["_confirmed"] = ["not-passed", "unverified"]
    assert "请填写仍予批准的理由" in office.page(office.dan, "/actions", data=form).text
    office.page(office.dan, "/actions", data=form | {"confirmed_reason": "已当场整改"}, follow_redirects=False)
    assert read(office)["case"]["decision"] == "approved"
    assert "已当场整改" in str(read(office)["notes"])
    assert "已当场整改" not in str(read(office, office.citizen))


def test_a_step_that_is_passed_the_second_time_needs_no_reason(cases_database):
    office = ServedCase(cases_database, steps=[INSPECTION, "审批"])
    office.act("accept")
    office.record(office.dan, {"passed": False})
    office.act("finish_step")
    office.act("return_to_step", to="inspect")
    office.record(office.dan, {"passed": True})
    office.act("finish_step")
    assert "须写明理由" not in office.page(office.dan).text
    assert office.act("approve")["decision"] == "approved"


def test_only_the_owning_supervisor_takes_a_case_back(cases_database):
    office = ServedCase(cases_database, steps=[COUNTY, "审批"])
    supervisor = replace(office.eve, roles=("officer", "supervisor"))
    office.act("accept")
    office.act("claim", OLGA)
    office.act("suspend", OLGA, reason="other-case")
    for actor in (office.dan, replace(OLGA, roles=supervisor.roles)):
        with pytest.raises(ActionNotAllowed):
            office.act("take_back", actor)

    assert 'value="take_back"' in office.page(supervisor).text
    form = {"action": "take_back", "_version": str(read(office)["case"]["sequence"])}
    assert office.page(supervisor, "/actions", data=form).status_code == 422
    office.page(supervisor, "/actions", data=form | {"note": "已收到书面意见"}, follow_redirects=False)
    assert "由负责人收回" in office.page(office.dan).text
    with pytest.raises(NotPermitted):
        office.act("resume", OLGA)
    assert office.act("resume")["step"] == "county"
    assert office.act("finish_step")["step"] == "decide"
