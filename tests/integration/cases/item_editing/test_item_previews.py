"""Editors see a draft on the real pages, and nothing that they do there is stored."""

import re

import pytest
from sqlalchemy import inspect, text

from onehall.contracts.actors import Actor
from services.cases.catalogue import yaml_loader
from tests.support.cases.city import Replica
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client

DEPARTMENT = "market-regulation"
EDITOR = Actor("sub-1", "web", roles=("officer", "editor"), department=DEPARTMENT)
VIEWS = ("service", "form", "officer", "result")


class Draft:
    def __init__(self, database, template="", name="", **changes):
        self.replica = Replica(database, base_url="http://localhost:8000")
        audience = "" if template else "individual"
        self.code = self.replica.call("begin_item_draft", name, "511602", template, "", audience, actor=EDITOR)
        draft = self.replica.call("get_item_draft", self.code, actor=EDITOR)
        self.replica.call("save_item_draft", self.code, draft["source"] | changes, draft["revision"], actor=EDITOR)
        self.client, self.url = staff_client(self.replica, DEPARTMENT), f"/department/items/{self.code}/preview/"

    def show(self, view):
        return self.client.get(self.url + view, headers=HEADERS).raise_for_status().text

    def post(self, page, **typed):
        data = PageForm(page, "application").fields | typed
        return self.client.post(self.url + "form", data=data, headers=HEADERS).raise_for_status().text


def everything_in(database):
    with database.transaction() as session:
        tables = inspect(session).get_table_names()
        return {each: session.scalars(text(f"SELECT t::text FROM {each} t ORDER BY 1")).all() for each in tables}  # noqa: S608


def test_the_previews_show_the_draft_lead_nowhere_and_store_nothing(cases_database):
    draft = Draft(cases_database, "sole-trader", '<b>摆摊</b> action="x"', fee=35)
    before = everything_in(cases_database)
    service, form, officer, result = pages = [draft.show(view) for view in VIEWS]
    assert "35元" in service
    assert "&lt;b&gt;摆摊&lt;/b&gt; action=&#34;x&#34;" in service
    assert all(each in form for each in ("参加经营的家庭成员姓名", "conditions.js"))
    assert all(each in officer for each in ("刘建国", "经营者身份证件"))
    assert all(each in result for each in ("营业执照（样张）", "统一社会信用代码 92100000MA0000000A", "image/png"))
    assert re.findall(r'<a [^>]*href="[^.#][^"]*|action="(?!#)[^"]*|drafts\.js|<b>摆摊', "".join(pages)) == []
    assert "没有提交或保存" in draft.client.post(draft.url + "officer", data={"action": "accept"}, headers=HEADERS).text
    assert everything_in(cases_database) == before


def test_rows_sums_and_checks_can_be_tried_out(cases_database):
    rows = {"title": "发票", "rows": {"amount": {"title": "金额", "kind": "amount"}}}
    asks = {"费用": {"bills": rows, "total": {"title": "合计", "sum": ["bills.amount"]}}}
    draft = Draft(cases_database, name="报销", asks=asks)
    page = draft.post(draft.show("form"), full_name="李桂芳")
    assert 'href="#id_number"' in page
    for amount in ("120", "30.5"):
        (row,) = PageForm(page, "application").buttons["_add_row"]
        page = draft.post(draft.post(page, _add_row=row), **{f"{row}-amount": amount})
    assert all(each in page for each in ("150.5", "numbers.js"))
    assert "没有提交或保存" in draft.post(page, id_number="11010519491231002X")


def test_an_unfinished_draft_is_shown_without_invented_limits_and_for_each_district(cases_database):
    documents = {"odd": {"name": "怪证明", "proofs": ["no-such-paper"], "source": "department"}}
    draft = Draft(cases_database, name="新事项", documents=documents, regions={"510104": {"fee": 12}})
    service, *_ = [draft.show(view) for view in VIEWS]
    assert not re.search("3660|12元", service)
    assert "12元" in draft.show("service?region=510104")


def test_a_form_that_cannot_work_shows_its_problem_instead(cases_database):
    draft = Draft(cases_database, name="新事项", asks={"犬": {"age": {"title": "犬龄", "if": {"gone": True}}}})
    assert all("条件里的问题已经删除" in draft.show(view) for view in VIEWS)


def test_only_a_preview_can_be_framed_and_only_its_editors_see_it(cases_database):
    draft = Draft(cases_database, name="新事项")
    own = draft.client.get(draft.url + "form")
    others = [staff_client(draft.replica, "civil-affairs"), staff_client(draft.replica, DEPARTMENT, ("officer",))]
    refused = [each.get(draft.url + "form", headers=HEADERS) for each in others]
    assert [each.status_code for each in refused] == [404, 403]
    assert "frame-ancestors 'self'" in own.headers["content-security-policy"]
    assert "frame-ancestors 'none'" in refused[0].headers["content-security-policy"]


@pytest.mark.parametrize("code", ["birth", "residence-permit"])
def test_a_bundle_and_an_item_with_evidence_and_a_photo_have_previews(cases_database, code):
    item = yaml_loader.shipped().get(code)
    client = staff_client(Replica(cases_database, base_url="http://localhost:8000"), item.department)
    pages = [client.get(f"/department/items/{code}/preview/{view}").raise_for_status().text for view in VIEWS]
    assert item.name["zh-Hans"] in pages[0]
    assert ("都有自己的审批页面" if item.is_joint else "样张") in pages[3]
