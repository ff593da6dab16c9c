"""People file an unedited imported guide without a document that they do not have, and the city learns from it."""

import json
import uuid

import pytest

from chassis.domain.text_placeholders import ERASED
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.catalogue import cache
from services.cases.catalogue.data_import.importer import ListReader
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_validation import check_files
from tests.support.cases.driver import LiveDriver
from tests.support.cases.erasures import erase
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client

ANN = Actor("ann", "web", scopes=("cases",), acr=2)
COMPANY = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act="bob", acr=2)
OFFICER = Actor("otto", "web", roles=("officer", "supervisor"), department="civil-affairs")
REASON = "我<未婚>"


def read_guides(*rows):
    header = "实施编码,事项名称,材料名称,材料必要性,实施主体,行政区划代码,法定办结时限,承诺办结时限\n"
    lines = "".join(f"{row},民政局,511602,20个工作日,5个工作日\n" for row in rows)
    return ListReader().read([("list.csv", (header + lines).encode())]).sources


class AbsenceDriver(LiveDriver):
    def begin_with_example(self, item, actor=ANN):
        """Return a draft, and the code of its first document."""
        described = self.call("get_item", item, actor=actor)
        return self.begin(item, actor, **described["example"]), described["documents"][0]["code"]

    def file_without(self, item, actor=ANN):
        draft, document = self.begin_with_example(item, actor)
        self.call("save_absent_documents", draft, {document: REASON}, actor=actor)
        return self.call("submit_from_draft", draft, actor=actor)["case"]["number"], document

    def count_documents(self, smallest=1):
        self.sql("UPDATE outbox SET position = id WHERE position IS NULL")
        self.replica.call("count_documents")
        return self.replica.call("get_document_figures", {"since": "2000-01", "until": "2999-01"}, smallest, {})


@pytest.fixture(scope="module")
def city(cases_database):
    city = AbsenceDriver(cases_database, ANN)
    city.publish(*read_guides("fund,公积金提取,结婚证或离婚证,", "rent,租房补贴,收入证明,", "loan,贷款,暂住证,必要"))
    return city


def test_a_reason_replaces_the_file_until_it_is_taken_back(city):
    draft, document = city.begin_with_example("fund")
    pages = staff_client(city.replica, None, (), ANN.subject)

    def press(fields):
        return pages.post(f"/drafts/{draft}/check", data=fields, headers=HEADERS).text

    assert "请写明没有这份材料的原因" in press({"_save_absence": document, f"_absent.{document}": " "})
    assert "我&lt;未婚&gt;" in press({f"_absent.{document}": REASON})
    assert city.call("list_documents", {"draft": draft}, actor=ANN)["missing"] == []
    assert city.call("list_own_drafts", actor=ANN)[0]["absent_documents"] == {document: REASON}
    assert "我没有这份材料" in press({"_remove_absence": document})
    with pytest.raises(InvalidInput, match=document):
        city.call("submit_from_draft", draft, actor=ANN)


def test_a_reason_is_taken_only_from_the_owner_and_where_necessity_was_guessed(city):
    draft, document = city.begin_with_example("loan")
    with pytest.raises(InvalidInput, match="mayBeAbsent"):
        city.call("save_absent_documents", draft, {document: REASON}, actor=ANN)
    draft, document = city.begin_with_example("fund")
    with pytest.raises(NotFound):
        city.call("save_absent_documents", draft, {document: REASON}, actor=COMPANY)
    for reasons in ({document: "长" * 301}, {document: REASON, "unknown": REASON}):
        with pytest.raises(InvalidInput):
            city.call("save_absent_documents", draft, reasons, actor=ANN)
    assert city.call("get_draft", draft, actor=ANN)["documents"]["missing"] == [document]


def test_two_officers_can_erase_a_reason(city):
    number, _ = city.file_without("fund")
    (target,) = city.call("get_erasures", number, actor=OFFICER)["targets"]
    erase(city, number, target["key"], OFFICER)
    page = staff_client(city.replica, "civil-affairs").get(f"/cases/{number}").text
    assert "未婚" not in page
    assert ERASED in page
    assert city.call("get_erasures", number, actor=OFFICER)["targets"] == []


def test_the_officer_reads_the_reason_first_and_can_still_ask(city):
    number, document = city.file_without("fund")
    page = staff_client(city.replica, "civil-affairs").get(f"/cases/{number}").text
    first = page.partition('id="first-title"')[2].partition("</section>")[0]
    assert "我&lt;未婚&gt;" in first
    assert f'value="{document}"' in first
    assert "checked" not in first

    city.call("act_on_case", number, "request_correction", actor=OFFICER, details={"missing": [{"document": document}]})
    assert city.call("list_documents", {"number": number}, actor=ANN)["missing"] == [document]
    with pytest.raises(InvalidInput, match=document):
        city.call("act_on_case", number, "correct", actor=ANN)


def test_each_part_of_a_bundle_gets_its_own_reasons(city, tmp_path):
    path = tmp_path / "home.yaml"
    bundle = {"code": "home", "name": "安居", "department": "civil-affairs", "region": "511602", "summary": "一次办好"}
    path.write_text(json.dumps(bundle | {"parts": [{"item": "fund"}, {"item": "rent"}]}))
    with city.database.transaction() as session:
        report = check_files([path], [item.description for item in cache.load(session).all()])
    city.apply(publishing.plan_files(city.database, report.files))
    draft, _ = city.begin_with_example("home")
    codes = city.call("get_draft", draft, actor=ANN)["documents"]["may_be_absent"]
    city.call("save_absent_documents", draft, dict(zip(codes, ("未婚", "无业"), strict=True)), actor=ANN)
    joint = city.call("submit_from_draft", draft, actor=ANN)["case"]
    assert city.call("list_documents", {"joint": joint["number"]}, actor=ANN)["missing"] == []
    parts = [city.call("list_documents", {"number": part["number"]}, actor=OFFICER) for part in joint["parts"]]
    assert [list(part["absent"].values()) for part in parts] == [["未婚"], ["无业"]]


def test_decided_cases_are_counted_once_for_the_public_and_the_editor(city):
    (guide,) = read_guides("shop,开店,租赁合同,")
    guide["documents"] |= {
        "licence": {"name": "营业执照", "proofs": ["company-licence"], "holder": "applicant"},
        "plan": {"name": "平面图", "optional": True},
    }
    city.publish(guide)
    for action in ("approve", "approve", "approve", "refuse"):
        number, document = city.file_without("shop", COMPANY)
        city.call("act_on_case", number, "accept", actor=OFFICER, details={"seen": ["licence"] * (action == "refuse")})
        details = {"confirmed": ["no-subject"]} if action == "approve" else None
        decided = city.call("act_on_case", number, action, actor=OFFICER, note="已核实", details=details, versions="*")
    city.file_without("shop", COMPANY)

    figures = city.count_documents()
    assert (figures["total"]["needed"], figures["total"]["spared"]) == (8, 3)
    assert [*figures["months"].values(), figures["departments"]["civil-affairs"]] == [figures["total"]] * 2
    city.sql("DELETE FROM document_figures_counted")
    assert city.count_documents() == figures
    hidden = city.count_documents(5)["total"]
    assert (hidden["needed"], hidden["spared"]) == (10, None)

    editor = staff_client(city.replica, "civil-affairs")
    url = "/department/items/shop/documents"
    page = editor.get(url).text
    assert "4 个已决定办件中，3 个" in page
    editor.post(url, data=PageForm(page, "editor").fields | {"do": f"absent-{document}:drop"}, headers=HEADERS)
    assert list(city.call("get_item_draft", "shop", actor=OFFICER)["source"]["documents"]) == ["licence", "plan"]
    assert len(city.call("get_item", "shop", actor=ANN)["documents"]) == 3

    city.call("act_on_case", number, "reopen", actor=OFFICER, note="误操作", versions=[decided["sequence"]])
    assert city.count_documents()["total"]["needed"] == 6


def test_circles_and_dead_ends_are_published_and_reported(city):
    def service(code, needs, result, effect):
        (guide,) = read_guides(f"{code},办理{code},证件,")
        guide["documents"] = {"needed": {"name": "证件", "proofs": [needs], "holder": "applicant"}}
        guide["result"] = {"code": result, "name": "证件", "form": "certificate", "electronic": True, "effect": effect}
        return guide

    first, second, third = [code for code in shipped_types() if code.startswith("cn-")][:3]
    guides = [service("hen", first, second, "issues"), service("egg", second, first, "issues")]
    city.apply(publishing.plan_import(city.database, [*guides, service("change", third, third, "replaces")]))
    report = city.call("get_document_report", actor=OFFICER)
    assert [[need["services"][0]["code"] for need in circle] for circle in report["circles"]] == [["egg", "hen"]]
    assert [material["name"] for material in report["discontinued"]] == ["暂住证"]
    assert "收入证明" in [material["name"] for material in report["committee"]]
    url = "/department/document-links/report"
    assert "办理hen" in staff_client(city.replica, None, ("operator",)).get(url).text
    assert "办理hen" not in staff_client(city.replica, "commerce", OFFICER.roles).get(url).raise_for_status().text
    with pytest.raises(NotPermitted):
        city.call("get_document_report", actor=ANN)

    guides[0]["situations"] = [{"code": "usual", "name": "一般"}, {"code": "first", "name": "首次"}]
    guides[0]["documents"]["needed"]["if"] = {"situation": ["usual"]}
    city.apply(publishing.plan_import(city.database, guides))
    assert city.call("get_document_report", actor=OFFICER)["circles"] == []
