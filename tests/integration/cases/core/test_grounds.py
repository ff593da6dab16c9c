"""Each decision stores its grounds, the case file prints them, and a result marks what nobody has checked."""

import json
import uuid
from dataclasses import replace
from datetime import date, timedelta

import pytest

from chassis.util import clock
from gateway.i18n import CATALOGUES
from gateway.pages.cases.grounds import describe_grounds
from gateway.printing.certificates.template_context import template_data
from onehall.contracts.actors import Actor
from services.cases.casework import earlier_payments
from services.cases.catalogue.data_import.importer import ListReader
from services.cases.core.grounds import warnings
from services.cases.core.grounds.domain import DocumentProof
from services.cases.documents.results import grounds_view, value_grounds
from services.cases.documents.results.access import issuer_in
from services.cases.documents.results.views import printed_view
from services.cases.item_editing.linking import commands as linking
from tests.support.cases.archive import make_archive_system
from tests.support.cases.driver import LiveDriver
from tests.support.cases.grounds import list_sources, load_issued
from tests.support.cases.served_case import FAILED, ServedCase
from tests.support.checks.case_packages import open_package
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.fakes import make_gateway_client, web_session
from tests.support.gateway.item_editing import PageForm, ReplicaRpc

OFFICER = Actor("otto", "web", roles=("officer",), department="civil-affairs")
INSPECTION = {
    "name": "现场核查",
    "code": "inspect",
    "asks": {"passed": {"title": "是否合格", "kind": "yes-no"}, "defects": "问题"},
    "not_passed": {"if": {"passed": False}},
}
MINE = {"asks": {"矿山": {"site": "矿区地址", "ore": "矿种"}}, "automatic": {}}
LICENCE = {
    "code": "cn-mining-licence",
    "name": "采矿许可证",
    "form": "certificate",
    "electronic": True,
    "fields": ["full_name", "id_number", "site", "ore"],
}
ANSWERS = {"site": "北京市示范街1号", "ore": "石灰岩"}
RECEIPT = {"name": "回执", "effect": "decides"}
HOME = {"applicant": ["registered_address"], "automatic": {}}
HOME_FIELDS = ["full_name", "id_number", "registered_address"]
FEED = {
    "asks": {
        "养殖": {
            "heads": {"title": "头数", "kind": "number"},
            "until": {"title": "养殖到", "kind": "date"},
            "pens": {"title": "圈舍", "rows": {"place": "位置"}},
        }
    },
    "automatic": {},
    "result": {
        "name": "备案回执",
        "form": "certificate",
        "electronic": True,
        "effect": "issues",
        "fields": ["full_name", "heads"],
        "annex": ["pens.place"],
        "validity": {"until": "until"},
        "asks": {
            "quota": {"title": "饲料配额", "kind": "amount", "product": ["heads", 20]},
            "base": {"title": "基础配额", "kind": "amount", "sum": [100]},
        },
    },
}
GRADED = {
    "asks": {
        "补贴": {
            "severe": {"title": "是否重度", "kind": "yes-no"},
            "rate": {"title": "重度标准", "kind": "amount", "sum": [800], "if": {"severe": True}},
        }
    },
    "automatic": {},
    "result": {
        "name": "核定书",
        "effect": "decides",
        "fields": ["full_name", "id_document", "id_number", "rate"],
        "asks": {"amount": {"title": "全年金额", "kind": "amount", "product": ["rate", 12]}},
    },
}
STALL = {"code": "stall-permit", "name": "摊位证", "form": "certificate", "electronic": True, "fields": ["full_name"]}
STALL_UNTIL = {
    "asks": {"期限": {"until": {"title": "经营到", "kind": "date"}}},
    "result": STALL | {"effect": "issues", "validity": {"until": "until"}, "renewable_days_before_end": 30},
}
WITHOUT_STALL = {"conditions": [{"lacks": "stall-permit", "otherwise": "已有摊位"}], "automatic": {}, "result": RECEIPT}


def read_guide(code, *materials):
    header = "实施编码,事项名称,材料名称,实施主体,行政区划代码,法定办结时限,承诺办结时限\n"
    rows = "".join(f"{code},{code}备案,{name},民政局,511602,20个工作日,5个工作日\n" for name in materials or [""])
    return ListReader().read([("list.csv", (header + rows).encode())]).sources[0]


class GroundsDriver(LiveDriver):
    officer = OFFICER
    note = "理由"
    versions = "*"

    def print(self, number):
        issued = load_issued(self, number)
        issuer = self.do(issuer_in, issued.result, issued.item)
        printed = printed_view(issued.result, issued.content, issued.item, issuer)
        return json.dumps(template_data(printed, CATALOGUES["zh-Hans"], ""), ensure_ascii=False)

    def open_page(self, number):
        session = web_session(roles=["officer"], department="civil-affairs")
        answers = {"identity.get_web_session": session, "rating.list_encounters": {"items": []}}
        client = make_gateway_client(ReplicaRpc(self.replica, answers | {"rating.get_work_counts": {}}))
        client.cookies.set("onehall_web", "w-1")
        return client.get(f"/cases/{number}").raise_for_status().text

    def forget_grounds(self, number):
        """Release 0.6 has saved none."""
        self.sql("DELETE FROM decision_grounds USING results WHERE result = id AND number = :number", number=number)


class Miner:
    def __init__(self, city):
        self.city = city
        self.actor = Actor(str(uuid.uuid4()), "web", scopes=("cases",), acr=3)
        self.form = {"full_name": "陈大山", "id_number": new_id_number(date(1970, 1, 1))}
        self.account = dict.fromkeys(("phone", "email", "postal_address", "language")) | {
            "name": "陈大山",
            "is_name_confirmed": True,
            "documents": [["id_number", self.form["id_number"]]],
            "verification": {"method": "counter", "at": clock.now().isoformat()},
        }

    def call(self, method, *arguments, **options):
        return self.city.call(method, *arguments, actor=self.actor, **options)

    def file(self, item, **answers):
        return self.call("submit_application", item, self.form | answers, account=self.account)["number"]


@pytest.fixture(scope="module")
def city(cases_database):
    city = GroundsDriver(cases_database)
    city.publish(
        read_guide("quarry", "申请人身份证") | MINE | {"result": LICENCE | {"effect": "issues"}},
        read_guide("quarry-blast", "采矿许可证") | {"automatic": {}, "result": RECEIPT},
        read_guide("quarry-home") | HOME | {"result": LICENCE | {"effect": "issues", "fields": HOME_FIELDS}},
        read_guide("quarry-blast-home", "采矿许可证") | HOME | {"result": RECEIPT | {"fields": HOME_FIELDS}},
        # only a value that is marked as a fact is changed automatically
        *(
            read_guide(f"pit-{effect}")
            | MINE
            | {
                "applicant": ["address"],
                "result": LICENCE
                | {"code": "pit", "name": "矿坑证", "effect": effect, "fields": [*LICENCE["fields"], "address"]},
            }
            for effect in ("issues", "replaces")
        ),
        read_guide("feed") | FEED,
        read_guide("graded") | GRADED,
        read_guide("stall") | STALL_UNTIL | {"automatic": {}},
        read_guide("stall-renewal") | {"automatic": {}, "result": STALL | {"effect": "renews", "valid_months": 12}},
        read_guide("stall-lottery") | WITHOUT_STALL,
    )
    linking.confirm_all_sure(cases_database, "olga")
    city.refresh()
    return city


def test_an_automatic_result_says_what_was_checked_and_marks_the_rest(city):
    ann = Miner(city)
    number = ann.file("quarry", **ANSWERS)
    sources = {"full_name": "account", "id_number": "account", "site": "statement", "ore": "statement"}
    assert list_sources(city, number) == sources
    document = city.print(number)
    assert '"北京市示范街1号（申请人自述）"' in document
    assert '"陈大山"' in document
    assert "已核验：申请人身份" in document
    assert "没有发现" not in document
    assert [field["name"] for field in ann.call("get_result", number)["fields"] if "is_statement" in field] == [
        *ANSWERS
    ]
    page = city.open_page(number)
    for line in ("申请人身份：通过", "年龄、期限和持证条件：没有可核验的内容", "免于提交", "矿区地址：申请人自述"):
        assert line in page
    (exported,) = ann.call("list_own_cases", None, None)["items"]
    assert exported["grounds"][f"{number}-1"]["is_automatic"]


def test_what_is_computed_from_a_statement_is_one_and_so_are_its_period_and_annex(city):
    number = Miner(city).file("feed", heads=7, until="2099-01-01", pens=[{"place": "东坡"}])
    sources = list_sources(city, number)
    assert {name for name in sources if sources[name] == "statement"} == {"heads", "quota", ":period", ":annex:pens"}
    assert sources["base"] == "office"
    assert city.print(number).count("（申请人自述）") == 5


def test_an_amount_that_a_statement_switches_on_is_one(city):
    sources = list_sources(city, Miner(city).file("graded", severe=True))
    assert (sources["rate"], sources["amount"]) == ("statement", "statement")


def test_the_kind_of_a_verified_document_is_no_statement(city):
    assert (
        list_sources(city, Miner(city).file("graded", severe=True, id_document="id_number"))["id_document"] == "account"
    )


def test_a_renewal_that_counts_from_a_stated_last_day_stays_marked(city):
    ann = Miner(city)
    first = ann.file("stall", until=(clock.now() + timedelta(days=20)).date().isoformat())
    assert list_sources(city, ann.file("stall-renewal", held_licence=f"{first}-1"))[":period"] == "statement"


def test_a_new_account_does_not_prove_that_somebody_lacks_a_certificate(city):
    ann = Miner(city)
    assert city.read_case(Miner(city).file("stall-lottery"))["referral_reasons"] == []
    ann.file("stall", until="2099-01-01")
    ann.actor = replace(ann.actor, subject=str(uuid.uuid4()))
    assert city.read_case(ann.file("stall-lottery"))["referral_reasons"] == ["condition"]


def test_a_company_that_the_form_does_not_ask_for_has_its_account_as_ground(city):
    issued = load_issued(city, Miner(city).file("quarry", **ANSWERS))
    result = replace(issued.result, company={"name": "东山矿业", "credit_code": "91350100M000100Y43"})
    values = grounds_view.describe_grounds(result, issued.content, issued.item, {})["values"]
    sources = {value["title"]["zh-Hans"]: value["source"] for value in values}
    assert (sources["企业名称"], sources["统一社会信用代码"]) == ("account", "account")


def test_the_document_of_a_row_is_printed_by_its_name(city):
    issued = load_issued(city, Miner(city).file("quarry", **ANSWERS))
    (card,) = issued.item.documents
    grounds = replace(issued.content.grounds, documents={f"{card.code}--r1": DocumentProof.UNREAD})
    described = grounds_view.describe_grounds(issued.result, replace(issued.content, grounds=grounds), issued.item, {})
    assert [document["name"] for document in described["documents"]] == [card.name]


def test_a_result_of_release_0_6_prints_as_it_did(city):
    number = Miner(city).file("quarry", **ANSWERS)
    city.forget_grounds(number)
    document = city.print(number)
    assert "申请人自述" not in document
    assert "没有发现需要人工审核的情况" in document
    assert "未记录" in city.open_page(number)


def test_without_its_key_nothing_of_a_result_counts_as_checked(city):
    number = Miner(city).file("quarry", **ANSWERS)
    city.sql(
        "UPDATE decision_grounds SET content = results.content FROM results WHERE result = id AND number = :number",
        number=number,
    )
    assert city.print(number).count("（申请人自述）") == 4


@pytest.mark.parametrize("is_recorded", [True, False])
@pytest.mark.parametrize(("acr", "changed"), [(3, "statement"), (2, "office")])
def test_a_statement_stays_one_in_a_successor(city, is_recorded, acr, changed):
    ann = Miner(city)
    first = ann.file("pit-issues", **ANSWERS, address="北街66号")
    if not is_recorded:
        city.forget_grounds(first)
    ann.actor = replace(ann.actor, acr=acr)
    second = ann.file("pit-replaces", held_licence=f"{first}-1", **ANSWERS, address="南街88号")
    if changed == "office":
        city.act(second, "accept_and_approve")
    sources = list_sources(city, second)
    assert (sources["site"], sources["address"]) == ("statement", changed)
    assert sources["full_name"] in ("account", "predecessor")


@pytest.mark.parametrize("is_recorded", [True, False])
def test_a_statement_is_not_shared_as_evidence(city, is_recorded):
    ann = Miner(city)
    number = ann.file("quarry", **ANSWERS)
    if not is_recorded:
        city.forget_grounds(number)
    draft = city.begin("quarry-blast", ann.actor, **ann.form)
    (document,) = ann.call("list_documents", {"draft": draft})["missing"]
    ann.call("choose_documents", draft, {document: None}, ann.account)
    case = ann.call("submit_from_draft", draft, account=ann.account)["case"]
    (evidence,) = city.read_case(case["number"])["evidence"]
    assert evidence["fields"]["full_name"] == "陈大山"
    assert not evidence["fields"].keys() & ANSWERS.keys()


def test_a_statement_that_release_0_6_has_copied_into_a_draft_proves_nothing(city, monkeypatch):
    ann = Miner(city)
    home = {"registered_address": "北京市示范街1号"}
    ann.file("quarry-home", **home)
    draft = city.begin("quarry-blast-home", ann.actor, **ann.form | home)
    (document,) = ann.call("list_documents", {"draft": draft})["missing"]
    with monkeypatch.context() as release_0_6:
        release_0_6.setattr(value_grounds, "select_grounded", lambda issued: dict(issued.content.fields))
        ann.call("choose_documents", draft, {document: None}, ann.account)
    case = ann.call("submit_from_draft", draft, account=ann.account)["case"]
    assert list_sources(city, case["number"])["registered_address"] == "statement"


def fetch_package(office):
    return open_package(office.api(make_archive_system(office.department), "GET", "package", params={"internal": True}))


@pytest.mark.slow
def test_the_case_file_prints_a_failed_step_and_only_a_reason_that_was_written_for_it(cases_database):
    office = ServedCase(cases_database, steps=[INSPECTION, "审批"])
    office.act("accept")
    office.record(office.dan).raise_for_status()
    office.act("finish_step")
    office.act("approve", confirmed=["not-passed", "unverified"], confirmed_reason="局长打过招呼")
    office.act("reopen", replace(office.eve, roles=("officer", "supervisor")))
    form = PageForm(office.page(office.dan).text, "acts").fields | {"action": "approve"}
    question = office.page(office.dan, "/actions", data=form).text
    assert "理由将写入案卷" in question
    assert question.count("<textarea") == 1
    assert 'value="print-reason"' in question
    office.act("approve", confirmed=["not-passed", "unverified", "print-reason"], confirmed_reason="已当场整改")

    package = fetch_package(office)
    assert [result["grounds"]["reason"] for result in package.record["results"]] == [None, "已当场整改"]
    assert "未通过的环节现场核查仍予批准的理由理由存为内部备注" in package.text
    assert "未通过的环节现场核查仍予批准的理由已当场整改" in package.text
    for secret in ("局长打过招呼", FAILED["defects"]):
        assert secret not in package.text + package.files["case.json"].decode()


@pytest.mark.slow
def test_only_internal_records_have_a_warning_that_is_not_on_the_allowlist(cases_database, monkeypatch):
    repeat = "repeat:202603020000017"
    monkeypatch.setattr(earlier_payments, "_check_repeats", lambda *_: [repeat])
    office = ServedCase(cases_database, steps=["审批"])
    office.act("accept_and_approve", confirmed=["unverified", repeat])
    package = fetch_package(office)
    assert set(package.record["results"][0]["grounds"]["warnings"]) <= warnings.PRINTED
    assert package.internal["confirmed_warnings"] == {f"{office.number}-1": ["repeat"]}
    sentence = "其他办件填写了只能使用一次的相同内容"
    assert sentence not in package.text
    assert sentence in package.read("internal/internal.pdf")
    assert office.read_case()["result"]["internal_warnings"] == ["repeat"]
    own = [office.read_case(office.citizen)["result"], office.call("list_own_cases", None, None)]
    assert "repeat" not in json.dumps(own)


def test_old_grounds_without_warnings_are_not_shown_as_having_none(cases_database):
    office = ServedCase(cases_database, steps=["审批"])
    office.act("accept_and_approve")
    grounds = office.read_case()["result"]["grounds"] | {"warnings": None}
    ((_, words),) = describe_grounds(grounds, "approved", CATALOGUES["zh-Hans"], str, str)
    assert words == "不详。部门系统批准时没有查询提示。"
