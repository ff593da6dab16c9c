"""The page for objections names who gets the message, and shows what is sent."""

from __future__ import annotations

from typing import Any

import pytest

from onehall.contracts.errors import Fault, InvalidInput
from tests.support.gateway.department_messages import FOUND
from tests.support.gateway.sessions import acting, acting_for_company, signed_in

URL = "/cases/202701040000000417/evidence/marriage/objection"
DATE = {"name": "married_on", "title": {"zh-Hans": "登记日期"}}
OBJECTION = {"fields": [DATE], "note": "<b>20日</b>", "at": "2027-01-04T01:30:00Z"}
SENT = {"id": "k7mq-4xhd-w2pn", "department": "civil-affairs", "due_on": "2027-01-13"}


def make_answers(source_kind: str = "department", front_office: str | None = None) -> dict[str, Any]:
    evidence = {
        "id": "e-1",
        "source_kind": source_kind,
        "source": "civil-affairs",
        "source_name": {"zh-Hans": "民政局"},
        "fields": {"married_on": "2008-05-02"},
        "labels": {"married_on": {"title": DATE["title"], "values": {}}},
    }
    disputable = {"evidence": evidence, "name": {"zh-Hans": "结婚证"}, "number": "J-417", "fields": [DATE]}
    disputable["is_restricted"] = False
    disputable["source_department"] = "civil-affairs" if source_kind == "department" else None
    disputable["front_office"] = front_office
    return {
        "cases.get_disputable": disputable,
        "cases.object_to_evidence": disputable | {"evidence": evidence | {"objection": OBJECTION}},
        "cases.list_items": FOUND,
        "identity.get_known_facts": {"name": "沈柏舟"},
        "rating.write_message": SENT,
    }


@pytest.mark.parametrize(
    ("source_kind", "department", "name"),
    [("department", "civil-affairs", "民政局"), ("organisation", "market-regulation", "市场监督管理局")],
)
def test_button_and_receipt_name_the_recipient_and_what_it_gets(source_kind: str, department: str, name: str) -> None:
    rpc, gateway = signed_in(make_answers(source_kind, front_office="market-regulation"))
    page = gateway.get(URL).raise_for_status().text
    receipt = gateway.post(URL, data={"fields": "married_on", "note": OBJECTION["note"]}).raise_for_status().text
    assert f"发给{name}核对" in page
    assert f"已发给{name}" in receipt
    [(message, recipient, case, _)] = rpc.of("rating.write_message")
    assert (recipient["department"], case) == (department, None)
    assert recipient.get("is_front_office", False) == (source_kind == "organisation")
    *heading, fields, _ = message["text"].splitlines()
    assert heading[1:] == ["姓名或名称：沈柏舟", "号码：J-417"]
    assert all(line in page for line in heading)
    assert fields == "有误的内容：登记日期"
    assert "&lt;b&gt;20日" in receipt


def test_without_a_recipient_the_objection_stays_and_both_pages_say_whom_to_contact() -> None:
    rpc, gateway = signed_in(make_answers("organisation"))
    page = gateway.get(URL).text
    receipt = gateway.post(URL, data={"fields": "married_on"}).text
    assert "已随申请保存" in receipt
    assert "联系民政局" in page
    assert "联系民政局" in receipt
    assert rpc.of("rating.write_message") == []


def test_an_agents_objection_stays_in_the_case() -> None:
    rpc, gateway = acting(make_answers())
    assert "不会发给提供单位" in gateway.get(URL).text
    assert "已随申请保存" in gateway.post(URL, data={"fields": "married_on", "acting": "m-1"}).text
    assert (len(rpc.of("cases.object_to_evidence")), rpc.of("rating.write_message")) == (1, [])


def test_a_refused_objection_keeps_its_note_and_sends_nothing() -> None:
    too_long = InvalidInput([Fault(pointer="/note", rule="maxLength", value=500)])
    rpc, gateway = signed_in(make_answers() | {"cases.object_to_evidence": too_long})
    response = gateway.post(URL, data={"note": "错" * 501})
    assert (response.status_code, rpc.of("rating.write_message")) == (422, [])
    assert "错" * 501 in response.text


def test_a_member_is_told_who_reads_the_companys_objection() -> None:
    _, gateway = acting_for_company(make_answers() | {"identity.get_known_facts": {"company_name": "好味餐饮"}})
    assert "经办人都能看到" in gateway.get(URL).text
    receipt = gateway.post(URL, data={"fields": "married_on", "acting": "m-1"}).raise_for_status().text
    assert "企业成员都能看到答复" in receipt
    assert "只有您" not in receipt
