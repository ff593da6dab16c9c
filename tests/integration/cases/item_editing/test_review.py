"""A colleague reviews and publishes an edited item, on the real pages with the real service."""

import json
import re
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from html import unescape

import pytest
from sqlalchemy import text

from chassis.domain.working_days import day_of
from chassis.util import clock
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ItemNotOnline, NotFound, NotPermitted, TextChanged
from services.cases.catalogue import store, yaml_loader
from services.cases.catalogue.publishing import seed
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_validation import check_files
from services.cases.diagnostics import unprovided_documents
from services.cases.item_editing.review import impact
from tests.support.cases.city import Replica
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.diagnostics import find_in_catalogue
from tests.support.gateway.item_editing import HEADERS, staff_client

ROLES = {"eve": ("officer", "editor"), "otto": ("officer",), "sue": ("officer", "supervisor")}
DOG = {"size": {"title": "体型", "choices": {"small": "小型", "large": "大型"}}, "colour": "毛色"}
DOG |= {"born": {"title": "犬只生日", "kind": "date"}}


class Parks:
    """A new department with one imported service, which is open in version 2. Eve edits it, and Otto reviews."""

    def __init__(self, replica):
        self.replica, self.database, self.department = replica, replica.database, f"d{uuid.uuid4().hex[:8]}"
        self.code = f"{self.department}-dog"
        self.guide = {"code": self.code, "name": "养犬登记", "department": self.department, "department_name": "园林局"}
        self.guide |= {"region": "511602", "promised_days": 3, "statutory_days": 20, "fee": 20, "assurance": 2}
        self.guide |= {"generated": True, "asks": {"犬只": DOG}}
        self.import_guide()
        self.call("sue", "set_items_online", True, self.code)
        self.example = self.item()["example"]

    def import_guide(self, **changes):
        plan = publishing.plan_import(self.database, [self.guide | changes])
        with self.database.transaction() as session:
            publishing.apply(session, plan, clock.now())

    def call(self, who, method, *arguments, **changes):
        actor = Actor(who, "web", roles=ROLES.get(who, ()), department=self.department if who in ROLES else None, acr=2)
        self.replica.call("refresh_catalogue")
        options = {"versions": changes.pop("versions")} if "versions" in changes else {}
        return self.replica.call(method, *arguments, actor=replace(actor, **changes), **options)

    def draft(self):
        return self.call("eve", "get_item_draft", self.code, False)

    def edit(self, who="eve", **changes):
        draft = self.draft()
        self.call(who, "save_item_draft", self.code, draft["source"] | changes, draft["revision"])

    def act(self, who, action, *more, **changes):
        return self.call(who, "review_item_draft", self.code, action, self.draft()["revision"], *more, **changes)

    def publish(self, day="", **changes):
        self.edit(**changes)
        assert self.act("eve", "submit") == "submitted", self.page("eve")
        assert self.act("otto", "approve", day) == ("approved" if day else "unchanged")

    def stop(self, who, action, reason=""):
        [change] = self.call(who, "get_item_review", self.code)["scheduled"]
        self.call(who, "review_item_draft", self.code, action, change["revision"], "", reason)

    def appoint(self, account, department, hall=None):
        insert = "INSERT INTO staff_posts (account, roles, department, hall, changed_at) VALUES (:a, :r, :d, :h, now())"
        with self.database.transaction() as session:
            session.execute(text(insert), {"a": account, "r": ["officer"], "d": department, "h": hall})

    def item(self):
        return self.call("ann", "get_item", self.code)

    def file(self, **answers):
        return self.call("ann", "submit_application", self.code, self.example | answers)["number"]

    def html(self, who, path="review", status=200, **posted):
        client = staff_client(self.replica, self.department, ROLES[who], who)
        url = f"/department/items/{self.code}/{path}{'&' if '?' in path else '?'}revision={self.draft()['revision']}"
        response = client.request("POST" if posted else "GET", url, data=posted, headers=HEADERS)
        response = client.get(response.headers["location"]) if response.is_redirect else response
        assert response.status_code == status
        return response.text

    def page(self, *arguments, **posted):
        return unescape(re.sub("<[^>]*>", "", self.html(*arguments, **posted).partition("<main")[2]))

    def notified(self, outcome):
        with self.database.transaction() as session:
            events = [json.loads(each)["data"] for each in session.execute(text("SELECT body FROM outbox")).scalars()]
        events = [event for event in events if "notice" in event]
        return {each["account"] for each in events if (each.get("item"), each.get("outcome")) == (self.code, outcome)}

    def wait(self, days):
        then = clock.now() + timedelta(days=days)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(clock, "now", lambda: then)
            self.replica.call("on_item_publication_due")


@pytest.fixture(scope="module")
def replica(cases_database):
    return Replica(cases_database, base_url="http://localhost:8000")


@pytest.fixture
def parks(replica):
    return Parks(replica)


def in_days(days):
    return (day_of(clock.now()) + timedelta(days=days)).isoformat()


def test_the_reviewer_reads_the_difference_and_what_the_last_applications_would_have_met(parks, monkeypatch):
    monkeypatch.setattr(impact, "MAX_REPLAYED", 3)
    for size, born in (("large", -9), ("large", -9), ("large", -900), ("small", -900)):
        parks.file(size=size, born=in_days(born), colour="黑白相间" if size == "small" else "黑")
    parks.call("bob", "save_draft", str(uuid.uuid4()), parks.code, {"size": "small"}, 0)
    parks.edit(
        fee=0,
        assurance=1,
        documents={"permit": {"name": "<b>训练证明", "if": {"size": "large"}}},
        asks={"犬只": DOG | {"colour": {"title": "毛色", "max": 3}, "vet": {"title": "兽医电话", "kind": "phone"}}},
        conditions=[{"field": "born", "months_ago": 3, "otherwise": "满三个月才能登记。"}],
    )
    assert "等待审核" in parks.page("eve", do="submit")
    page = parks.page("otto")
    expected = (
        *("费用：20元 → 不收费", "材料：新增 <b>训练证明", "仅当：体型：大型", "兽医电话 可识别个人", "身份核验放宽了"),
        *("4 件在办", "1 份还没提交", "最近 3 件", "2 件会缺少材料", "3 件需要多回答", "1 件填写的", "1 件不再符合"),
    )
    assert [each for each in expected if each not in page] == []
    assert "黑白相间" not in str(parks.call("otto", "get_item_review", parks.code))
    assert parks.item()["fee"]["amount"] == "20"
    assert "已发布。" in parks.page("otto", do="approve")
    assert (parks.item()["fee"]["amount"], parks.item()["online"], parks.notified("published")) == ("0", True, {"eve"})


@pytest.mark.no_retry
def test_only_a_competent_officer_who_wrote_nothing_approves_what_they_have_read(parks):
    parks.edit("sue", fee=1)
    parks.edit(regions={"510104": {}})
    with pytest.raises(NotPermitted):
        parks.act("otto", "submit")
    parks.act("eve", "submit")
    for who, changes in (("eve", {}), ("sue", {}), ("ann", {}), ("otto", {"hall": "chengdu-centre"})):
        with pytest.raises(NotPermitted):
            parks.act(who, "approve", **changes)
    with pytest.raises(NotFound):
        parks.act("otto", "approve", department="police")
    read = parks.draft()["revision"]
    parks.act("eve", "take-back")
    parks.edit(fee=99)
    parks.act("eve", "submit")
    with pytest.raises(TextChanged):
        parks.call("otto", "review_item_draft", parks.code, "approve", read)
    assert parks.item()["version"] == 2


def test_bad_input_changes_nothing_and_a_return_has_a_reason(parks):
    parks.edit(promised_days=30)
    assert "改好这些问题才能提交" in parks.page("eve", do="submit")
    assert "没有执行" in parks.page("otto", status=409, do="approve")
    parks.edit(promised_days=2)
    parks.act("eve", "submit")
    for day in ("soon", in_days(-1), in_days(400)):
        assert "一年以内" in parks.page("otto", status=422, do="approve", publish_on=day)
    assert "请写明" in parks.page("otto", status=422, do="return", reason=" ")
    parks.page("otto", do="return", reason="两天办不完")
    parks.edit(promised_days=4)
    assert "两天办不完" in parks.page("eve")
    assert (parks.item()["version"], parks.notified("returned")) == (2, {"eve"})


@pytest.mark.parametrize(
    "taken",
    [
        {"authority": "police"},
        {"result": {"code": "residence-permit-card", "form": "certificate", "electronic": True, "shared": True}},
    ],
)
def test_an_editor_issues_nothing_of_another_department(parks, taken):
    parks.edit(**taken)
    assert "只能由运维人员设置" in parks.page("eve", do="submit")
    assert parks.draft()["status"] == "draft"


@pytest.mark.parametrize("event", ["另有更新", "已经下线"])
def test_what_has_become_wrong_by_its_day_is_not_published_and_both_are_notified(parks, event):
    parks.publish(in_days(2), fee=5)
    if event == "另有更新":
        parks.import_guide(promised_days=1)
    else:
        parks.call("sue", "set_item_withdrawn", parks.code, True)
    parks.wait(2)
    assert (parks.item()["fee"]["amount"], parks.notified("failed")) == ("20", {"eve", "otto"})
    assert re.search(f"没有发布：.*{event}", parks.page("otto"), re.DOTALL)
    assert parks.draft()["source"]["fee"] == 5


def test_taking_back_ends_the_approval_for_its_day(parks):
    parks.publish(in_days(2), fee=5)
    parks.stop("eve", "take-back")
    parks.publish(in_days(5), fee=6)
    parks.wait(2)
    assert parks.item()["fee"]["amount"] == "20"
    parks.call("sue", "set_items_online", False, parks.code)
    parks.wait(5)
    assert (parks.item()["fee"]["amount"], parks.item()["online"]) == ("6", False)


def test_a_scheduled_change_neither_blocks_nor_undoes_others(parks):
    parks.publish(in_days(30), fee=5)
    assert "费用：20元 → 5元" in parks.page("otto")
    assert "另有定时发布的修改" in parks.page("eve", "service")
    parks.edit(promised_days=2, fee=10)
    assert "发布的修改也改了这里" in parks.page("eve")
    parks.publish()
    assert (parks.item()["fee"]["amount"], parks.item()["promised_days"]) == ("10", 2)
    parks.edit(statutory_days=15)
    parks.act("eve", "submit")
    parks.wait(30)
    item = parks.item()
    assert (item["fee"]["amount"], item["promised_days"], item["statutory_days"]) == ("5", 2, 20)
    assert parks.act("otto", "approve") == "unchanged"
    assert (parks.item()["fee"]["amount"], parks.item()["statutory_days"]) == ("5", 15)


@pytest.mark.parametrize("outcome", ["returned", "failed"])
def test_a_stopped_change_waits_until_the_other_draft_is_finished(parks, outcome):
    parks.publish(in_days(2), promised_days=15)
    if outcome == "failed":
        parks.edit(statutory_days=10)
        assert "后一次将无法发布" in parks.page("eve")
        parks.publish()
    parks.edit(fee=5)
    if outcome == "returned":
        parks.stop("otto", "return", "文件还没有下发")
    parks.wait(2)
    assert "eve" in parks.notified(outcome)
    assert "已停止" in parks.page("eve")
    with pytest.raises(NotPermitted):
        parks.stop("eve", "take-back")
    parks.publish()
    parks.stop("eve", "take-back")
    source = parks.draft()["source"]
    assert (source["promised_days"], source["fee"], parks.item()["promised_days"]) == (15, 5, 3)


def test_steps_need_officers_and_time_and_the_competent_reviewers_are_notified(parks):
    parks.appoint(f"near-{parks.code}", parks.department)
    parks.appoint(f"far-{parks.code}", parks.department, "chengdu-centre")
    other = f"{parks.department}-police"
    parks.appoint(f"far-{other}", other, "chengdu-centre")
    parks.edit(steps=[{"name": "公示", "min_days": 5, "department": other}, "审批"])
    assert "procedure?at=promised_days" in parks.html("eve", do="submit")
    assert parks.draft()["status"] == "draft"
    parks.edit(promised_days=10)
    assert "办理“公示”的部门在本区划没有审批人员" in parks.page("eve", do="submit")
    assert "procedure?at=steps&amp;at=0&amp;at=department" in parks.html("eve")
    assert not parks.notified(None)
    parks.appoint(f"near-{other}", other)
    assert "没有让申请人缴费的环节" in parks.page("eve", do="submit")
    assert parks.notified(None) == {f"near-{parks.code}"}


def test_removing_a_district_withdraws_it_and_adding_it_brings_it_back(parks):
    sibling = f"{parks.code}-510104"
    parks.publish(regions={"510104": {}, "511603": {}}, online=True)
    number = parks.call("ann", "submit_application", sibling, parks.example)["number"]
    parks.edit(regions={"511603": {}})
    page = parks.page("eve", do="submit")
    assert "下线。在办的办件照常办理" in page
    assert sibling not in page
    parks.act("otto", "approve")
    with pytest.raises(ItemNotOnline):
        parks.call("bob", "submit_application", sibling, parks.example)
    parks.call("otto", "act_on_case", number, "accept")
    parks.publish(regions={"510104": {"promised_days": 1}})
    item = parks.call("ann", "get_item", sibling)
    assert (item["online"], item["promised_days"]) == (True, 1)


def test_an_import_keeps_the_edit_and_its_difference_is_shown(parks):
    parks.publish(fee=5)
    parks.import_guide()
    assert "指南有更新" not in parks.page("eve")
    parks.import_guide(promised_days=1)
    assert (parks.item()["fee"]["amount"], parks.item()["promised_days"]) == ("5", 3)
    assert "指南有更新" in parks.page("eve", "questions")
    assert "承诺办结天数：3 → 1" in parks.page("eve", seen="of an earlier import")
    digest = parks.call("eve", "get_item_review", parks.code)["guide"]["digest"]
    assert "指南有更新" not in parks.page("eve", seen=digest)


def test_an_upgrade_keeps_the_edit_of_a_shipped_item_and_its_old_version_comes_back(parks):
    parks.code, parks.department = "elderly-card", "civil-affairs"
    [shipped] = [each for each in yaml_loader.read_shipped() if each["code"] == parks.code]
    parks.publish(fee=5)
    with parks.database.transaction() as session:
        seed(session, [shipped | {"version": shipped["version"] + 5}], clock.now())
    assert "费用：5元 → 不收费" in parks.page("eve", f"versions?version={shipped['version']}", go="back")
    parks.publish()
    with parks.database.transaction() as session:
        assert store.load_last_open(session, parks.code)[0] == shipped | {"version": shipped["version"] + 2}


@pytest.mark.no_retry
def test_while_people_file_every_case_keeps_its_version_and_no_answer_is_lost(parks):
    begun, answers, filed = str(uuid.uuid4()), {"size": "large", "colour": "黑"}, {}
    parks.call("bob", "save_draft", begun, parks.code, answers, 0)

    def go_back():
        parks.page("eve", "versions?version=2", go="back")
        parks.publish()

    def file():
        case = parks.call("ann", "get_case", parks.file(**answers))
        filed[case["number"]] = case["item_version"]

    steps = (
        lambda: parks.publish(asks={"犬只": DOG | {"chip": {"title": "芯片号", "optional": True}}}),
        lambda: parks.publish(in_days(1), fee=0),
        lambda: parks.wait(1),
        go_back,
    )
    with parks.replica.as_this_process(), ThreadPoolExecutor(1) as pool:
        for step in steps:
            file()
            running = pool.submit(step)
            while not running.done():
                file()
            running.result()
    file()
    assert set(filed.values()) == {2, 3, 4, 5}

    parks.page("eve", "withdrawal", 403, sure="yes")
    assert "确定下线" in parks.page("sue", "withdrawal", do="withdraw")
    assert "重新上线" in parks.page("sue", "withdrawal", sure="yes")
    with pytest.raises(ItemNotOnline):
        parks.file()
    for number, version in filed.items():
        case = parks.call("ann", "get_case", number)
        assert (case["item_version"], case["form"]["size"], case["form"]["colour"]) == (version, "large", "黑")
    for action in ("accept", "approve"):
        parks.call("otto", "act_on_case", min(filed), action, versions="*")
    parks.page("sue", "withdrawal", do="restore")
    draft = parks.call("bob", "get_draft", begun)["draft"]
    assert (draft["form"], draft["is_withdrawn"]) == (answers, False)


def test_a_required_document_that_nobody_provides_is_refused_in_the_editor_and_not_promised_from_a_file(
    parks, tmp_path, monkeypatch
):
    documents = {"book": {"name": "户口簿", "source": "department", "proofs": ["household-register"]}}
    parks.edit(documents=documents)
    assert parks.act("eve", "submit") == "draft"
    assert "平台调取不到“户口簿”" in parks.page("eve")

    path = tmp_path / f"{parks.code}.yaml"
    path.write_text(json.dumps(parks.guide | {"documents": documents, "fee": 0}))
    report = check_files([path], [])
    assert not report.errors
    assert [warning.json_path for warning in report.warnings] == ["$.documents[0].source"]
    plan = publishing.plan_files(parks.database, report.files)
    with parks.database.transaction() as session:
        publishing.apply(session, plan, clock.now())
    assert parks.item()["unprovided"] == ["book"]
    page = staff_client(parks.replica, parks.department, ROLES["eve"], "eve").get(f"/items/{parks.code}").text
    assert "可能还会请您提供：户口簿" in page
    assert "替您取" not in page
    assert f"{parks.code} (户口簿)" in str(find_in_catalogue(parks.database, unprovided_documents.find))


def test_only_the_notifier_reads_the_name_of_an_unpublished_service(parks):
    notifier = Actor("notify", "notify", scopes=("contacts",))
    code = parks.call("eve", "begin_item_draft", "养猫登记", "511602", "", "", "individual")
    name = parks.replica.call("get_item_draft_name", code, actor=notifier)
    assert (name["zh-Hans"], name["zh-Hant"]) == ("养猫登记", "養貓登記")
    assert parks.replica.call("get_item_draft_name", "unknown", actor=notifier) == {}
    for other in (replace(notifier, subject="li"), replace(notifier, scopes=("cases",))):
        with pytest.raises(NotPermitted):
            parks.replica.call("get_item_draft_name", code, actor=other)


def test_the_version_that_withdraws_a_service_says_so(parks):
    parks.call("sue", "set_item_withdrawn", parks.code, True)
    client = staff_client(parks.replica, parks.department, ROLES["sue"])
    page = client.get(f"/department/items/{parks.code}/versions", headers=HEADERS).text
    assert "· 事项已下线" in page
    assert "草稿不能提交" not in page


NEITHER = {"result": {"effect": "decides"}}
AUTOMATIC_LICENCE = {"fee": 0, "automatic": {"assurance": 2}, "result": {"effect": "issues", "name": "养犬证"}}


@pytest.mark.parametrize("changes", [NEITHER, AUTOMATIC_LICENCE], ids=["neither", "automatic"])
@pytest.mark.attack("officers get around their office's signing rule")
def test_only_a_signer_frees_a_service_from_its_signature(parks, changes):
    set_rule(parks.database, signers=["sue"], department=parks.department)
    parks.publish(fee=10)
    version = parks.item()["version"]
    parks.edit(**changes)
    assert parks.act("eve", "submit") == "submitted", parks.page("eve")
    assert parks.call("otto", "get_item_review", parks.code)["actions"] == ["return"]
    assert "没有参与编写的签发人" in parks.page("otto")
    assert parks.act("otto", "approve") == "draft"
    assert parks.item()["version"] == version

    parks.act("eve", "submit")
    assert parks.act("sue", "approve") == "unchanged"
    assert parks.item()["version"] == version + 1
    parks.edit(promised_days=2)
    assert parks.call("otto", "get_item_review", parks.code)["needs_signer"] == ("automatic" in changes)


def test_only_signers_are_asked_to_review_what_frees_a_service_from_its_signature(parks):
    officer, signer = f"officer-{parks.department}", f"signer-{parks.department}"
    for account in (officer, signer):
        parks.appoint(account, parks.department)
    set_rule(parks.database, signers=[signer], department=parks.department)
    parks.edit(**NEITHER)
    parks.act("eve", "submit")
    assert parks.notified(None) == {signer}


def test_a_change_that_no_signer_may_approve_for_all_its_districts_is_not_submitted(parks):
    parks.publish(regions={"511603": {}})
    first, second = f"first-{parks.department}", f"second-{parks.department}"
    for account, region in ((first, "511602"), (second, "511603")):
        parks.appoint(account, parks.department)
        set_rule(parks.database, signers=[account], department=parks.department, region=region)
    parks.edit(**AUTOMATIC_LICENCE)

    assert parks.act("eve", "submit") == "draft"
    assert "共同的签发人" in parks.page("eve")

    set_rule(parks.database, signers=[first, second], department=parks.department, region="511602")
    assert parks.act("eve", "submit") == "submitted", parks.page("eve")
    assert second in parks.notified(None)


def test_a_scheduled_change_that_is_older_than_the_signing_rule_frees_no_service(parks):
    parks.publish(in_days(2), **NEITHER)
    set_rule(parks.database, signers=["sue"], department=parks.department)
    parks.wait(2)
    assert "effect" not in parks.item()["result"]
    assert parks.notified("failed") == {"eve", "otto"}


def test_a_service_leads_to_another_site_only_after_closing_and_its_cases_continue(parks):
    number = parks.file()
    parks.edit(external={"name": "犬管平台", "url": "https://dogs.example/"})
    assert parks.act("eve", "submit") != "submitted"
    assert "请先让主管在事项列表里关闭它" in parks.page("eve")
    assert parks.item()["online"]

    parks.call("sue", "set_items_online", False, parks.code)
    assert parks.act("eve", "submit") == "submitted"
    review = parks.page("otto")
    assert "https://dogs.example/" in review
    assert "开通网办" not in review
    assert "发布后，群众将前往其他网站办理" in review
    parks.act("otto", "approve", "")
    assert (parks.item()["online"], parks.item()["external"]["url"]) == (False, "https://dogs.example/")
    assert parks.call("sue", "set_items_online", True, parks.code)["codes"] == []
    with pytest.raises(ItemNotOnline):
        parks.file()
    assert parks.call("ann", "get_case", number)["status"] == "submitted"


def test_a_service_in_the_long_form_leads_to_another_site_by_its_review(parks):
    """No supervisor can close it first."""
    parks.code, parks.department = "residence-permit", "civil-affairs"
    parks.example = parks.item()["example"]
    assert parks.call("sue", "set_items_online", False, parks.code)["codes"] == []

    parks.publish(external={"name": "公安平台", "url": "https://police.example/"})
    assert (parks.item()["online"], parks.item()["external"]["url"]) == (False, "https://police.example/")
    with pytest.raises(ItemNotOnline):
        parks.file()
