"""Linked documents of imported guides come from certificates and registers, and only the applicant's own."""

import json
import re
import uuid
from functools import partial

import pytest

from chassis.db.job_scheduler import Due
from chassis.util import clock
from cli.local.fakes.population_registry import Register
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.catalogue import cache
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_validation import check_files
from services.cases.core.grounds.domain import Check, Ground, Source
from services.cases.documents.evidence.commands import pass_limit
from services.cases.documents.registries.kind_lookup import KindLookup
from services.cases.item_editing.linking import commands as linking
from tests.support.cases.grounds import load_issued
from tests.support.cases.library import OFFICER, Applicant, LibraryDriver, guide
from tests.support.cases.registries import serving
from tests.support.cases.transactions import transaction
from tests.support.factories.companies import new_credit_code
from tests.support.gateway.item_editing import PageForm, staff_client

LICENCE = {
    "code": "cn-mining-licence",
    "name": "采矿许可证",
    "form": "certificate",
    "electronic": True,
    "effect": "issues",
}


BUS_CARD = {"effect": "decides", "fields": ["full_name", "registered_address"]}
AUTOMATIC = {"automatic": {"assurance": 2}, "result": {"effect": "decides"}}
GUIDES = [
    guide("bus", "户口簿", audience="individual", applicant=["registered_address"], **AUTOMATIC | {"result": BUS_CARD}),
    guide("pass", "社保卡", audience="individual", **AUTOMATIC),
    guide("named", "统一社会信用代码证书", applicant=["company_name", "credit_code"], **AUTOMATIC),
    guide("nameless", "统一社会信用代码证书", applicant=["credit_code"], **AUTOMATIC),
    guide("aid", "户口簿", "社会保障卡", audience="individual"),
    guide("club", "统一社会信用代码证书", "申请人社保卡"),
    guide("card", "社保卡", audience="individual"),
    guide("others", "配偶户口簿", "申请人身份证", "申请人学历证书"),
    guide("mine", result=LICENCE),
    guide("blasting", "采矿许可证"),
]
BUNDLE = {"code": "both", "name": "联办", "summary": "联办", "department": "agriculture", "region": "511602"}


@pytest.fixture(scope="module")
def imported(cases_database):
    register = Register()
    with serving(register) as url:
        city = LibraryDriver(cases_database, register, url)
        city.publish(*GUIDES)
        linking.confirm_all_sure(cases_database, "olga")
        city.refresh()
        yield city


@pytest.fixture
def city(imported):
    imported.sql("DELETE FROM registry_questions; DELETE FROM document_type_sources")
    kinds = [f"--kind={kind}" for kind in ("household-register", "social-security-card", "resident-identity-card")]
    assert imported.run("add", "library", "--library", "--owner=agriculture", f"--url={imported.url}", *kinds) == 0
    return imported


def test_one_consent_fetches_all_by_type_code_and_verified_number(city, monkeypatch):
    sent = []
    answer = city.library.answer
    monkeypatch.setattr(city.library, "answer", lambda body, key: sent.append(json.loads(body)) or answer(body, key))
    assert city.run("type", "social-security-card", "--national-code=12") != 0
    assert city.run("type", "social-security-card", f"--national-code={'0' * 21}") == 0
    ann = Applicant(city, "aid")
    assert ann.call("get_item", "aid")["spared"] == {"m-0": "register", "m-1": "register"}
    for _ in range(2):
        assert ann.choose({"m-0": None, "m-1": None}) == ann.documents()["missing"] == ["m-0", "m-1"]
    city.ask_library()
    assert [request["keys"] for request in sent] == [{"id_number": ann.form["id_number"]}] * 2
    assert {request.get("national_code") for request in sent} == {None, "0" * 21}
    assert ann.documents()["missing"] == []
    assert ann.statuses(ann.file()) == ["used", "used"]


def test_no_applicant_waits_for_the_worker_to_load_the_catalogue(city, monkeypatch):
    ann = Applicant(city, "aid")
    ann.choose({"m-0": None, "m-1": None})
    with monkeypatch.context() as patch:
        patch.setattr(cache, "load", lambda *_, **__: pytest.fail("the catalogue is loaded"))
        city.ask_library()
    assert ann.documents()["missing"] == []


def test_an_item_outside_a_family_says_which_fields_its_result_has(city):
    kinds = KindLookup(city.database, cache.LiveCatalogue())
    assert "holder_name" in kinds.find("cn-driving-licence").fields
    result = {"code": "cn-driving-licence", "name": "驾驶证", "form": "certificate", "electronic": True}
    city.publish(guide("driving", result=result))
    assert "full_name" in kinds.find("cn-driving-licence").fields


@pytest.mark.parametrize("born", [1892, 1893], ids=["down", "nothing"])
def test_without_a_response_the_upload_works_and_nobody_gets_a_request(city, born):
    ann = Applicant(city, "card", born)
    ann.choose({"m-0": None})
    city.ask_library()
    with pytest.raises(InvalidInput, match="/documents/m-0"):
        ann.file()
    ann.upload("m-0")
    assert city.requests(ann.file()) == []
    assert city.sql("SELECT count(*) FROM registry_questions WHERE outcome IS NULL") == [0]


def test_consent_with_the_filing_asks_only_the_register(city):
    ann = Applicant(city, "card", 1892)
    number = ann.file(consents=["m-0"])
    (evidence,) = ann.call("list_evidence", number)["items"]
    with pytest.raises(NotFound):
        city.replica.call("get_evidence_request", evidence["id"], actor=OFFICER)
    with city.database.transaction() as session:
        pass_limit(transaction(session), Due(evidence["id"], clock.now(), {}))
    assert ann.call("list_documents", {"number": number})["missing"] == ["m-0"]
    assert city.requests(number) == []
    assert city.sql("SELECT sequence FROM evidence WHERE number = :number", number=number) == [0]


def test_staff_are_asked_only_if_their_department_has_opted_in(city):
    city.run("end", "library")
    ann = Applicant(city, "card")
    assert "offers" not in ann.documents()
    assert ann.call("get_item", "card")["spared"] == {}
    with pytest.raises(InvalidInput, match=r"evidence\.choice"):
        ann.choose({"m-0": None})
    assert city.run("type", "social-security-card", "--answered-by=agriculture") == 0
    assert ann.choose({"m-0": None}) == []
    assert len(city.requests(ann.file())) == 1


def test_nothing_is_fetched_for_another_holder_or_by_a_typed_number(city):
    assert "offers" not in Applicant(city, "others").documents()
    unverified = Applicant(city, "card")
    unverified.account["documents"] = []
    ann = Applicant(city, "card")
    ann.choose({"m-0": None})
    city.ask_library()
    ann.call("save_draft", ann.draft, "card", {"id_number": unverified.form["id_number"]}, None)
    for applicant in (ann, unverified):
        with pytest.raises(InvalidInput, match=r"evidence\.own"):
            applicant.choose({"m-0": None})
        with pytest.raises(InvalidInput, match="/documents/m-0"):
            applicant.file(consents=["m-0"])


def test_a_company_is_found_by_its_code_and_gets_nothing_of_its_member(city):
    kinds = ("--kind=cn-credit-code-certificate", "--kind=social-security-card")
    assert city.run("add", "library", "--library", "--owner=province", f"--url={city.url}", *kinds) == 0
    club = Applicant(city, "club")
    company = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act=club.subject, acr=2)
    club.call = partial(city.replica.call, actor=company)
    club.account["company"] = {"name": "棋社", "credit_code": new_credit_code()}
    club.draft = club.call("save_draft", str(uuid.uuid4()), "club", club.form, 0)["id"]
    club.choose({"m-0": None})
    city.ask_library()
    (offer,) = club.documents()["offers"]
    assert offer["evidence"]["fields"]["holder_name"] == "示例单位"


def file_with_fetched(city, applicant):
    """Return why an officer has got the case, and what they read about the comparison."""
    applicant.choose({"m-0": None})
    city.ask_library()
    number = applicant.file()
    (evidence,) = city.replica.call("list_evidence", number, actor=OFFICER)["items"]
    compared = {field["field"]: field["outcome"] for field in evidence["check"]["fields"]}
    return number, city.replica.call("get_case_file", number, actor=OFFICER)["referral_reasons"], compared


@pytest.mark.parametrize(
    ("address", "reasons", "outcome"),
    [("四川省广安市广安区建安北路8号", [], "same"), ("北京市东城区示范街1号", ["differs:m-0"], "differs")],
)
def test_a_known_fact_is_compared_although_the_item_names_no_field(city, address, reasons, outcome):
    ann = Applicant(city, "bus")
    ann.call("save_draft", ann.draft, "bus", {"registered_address": address, "remark": None}, None)
    assert file_with_fetched(city, ann)[1:] == (reasons, {"id_number": "same", "registered_address": outcome})


def test_an_approval_records_how_each_document_and_answer_was_proved(city):
    ann = Applicant(city, "bus")
    ann.call(
        "save_draft", ann.draft, "bus", {"registered_address": "四川省广安市广安区建安北路8号", "remark": None}, None
    )
    grounds = load_issued(city, file_with_fetched(city, ann)[0]).content.grounds
    assert grounds.checks.keys() == set(Check)
    assert (grounds.checks["documents"], grounds.checks["conditions"]) == ("passed", "nothing-to-check")
    assert grounds.documents == {"m-0": "fetched"}
    assert grounds.values == {"full_name": Ground(Source.ACCOUNT), "registered_address": Ground(Source.DOCUMENT, "m-0")}


@pytest.mark.parametrize(
    ("name", "reasons", "outcome"), [("陈大山", [], "same"), ("陈小山", ["differs:m-0"], "differs")]
)
def test_the_holder_of_a_persons_certificate_is_compared(city, name, reasons, outcome):
    ann = Applicant(city, "pass")
    ann.account["name"] = name
    ann.call("save_draft", ann.draft, "pass", {"full_name": name, "remark": None}, None)
    assert file_with_fetched(city, ann)[1:] == (reasons, {"full_name": outcome})


@pytest.mark.parametrize(
    ("item", "name", "reasons", "compared"),
    [
        ("named", "示例单位", [], {"company_name": "same"}),
        ("named", "棋社", ["differs:m-0"], {"company_name": "differs"}),
        ("nameless", "棋社", ["not-compared:m-0"], {}),
    ],
)
def test_a_companys_certificate_proves_nothing_unless_its_holder_is_the_same(city, item, name, reasons, compared):
    kind = "--kind=cn-credit-code-certificate"
    assert city.run("add", "library", "--library", "--owner=province", f"--url={city.url}", kind) == 0
    club = Applicant(city, item)
    company = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act=club.subject, acr=2)
    club.call = partial(city.replica.call, actor=company)
    club.account["company"] = {"name": name, "credit_code": new_credit_code(), "is_deregistered": False, "address": ""}
    club.account["agent"] = {"name": "陈大山", "verification": club.account["verification"]}
    answers = {"company_name": name, "credit_code": club.account["company"]["credit_code"]}
    form = {key: answers.get(key, value) for key, value in club.form.items() if key != "remark"}
    club.draft = club.call("save_draft", str(uuid.uuid4()), item, form, 0)["id"]
    number, *found = file_with_fetched(city, club)
    assert found == [reasons, compared]
    page = staff_client(city.replica, "agriculture").get(f"/cases/{number}").text
    assert ("持有人无法与申请表比对" in page) == (not compared)


@pytest.mark.parametrize("then", [(), ("upload",), ("upload", None)])
def test_an_objection_stops_the_automatic_approval_whatever_follows(city, then):
    ann = Applicant(city, "pass")
    ann.call("save_draft", ann.draft, "pass", {"remark": None}, None)
    ann.choose({"m-0": None})
    city.ask_library()
    ann.call("object_to_evidence", {"draft": ann.draft}, "m-0", [], "卡号不对")
    for choice in then:
        ann.choose({"m-0": choice})
        city.ask_library()
    if then == ("upload",):
        ann.upload("m-0")
    file = city.replica.call("get_case_file", ann.file(), actor=OFFICER)
    assert file["case"]["status"] == "submitted"
    assert "disputed:m-0" in file["referral_reasons"]
    assert file["evidence"][0]["objection"]["note"] == "卡号不对"


def test_a_withdrawal_or_an_upload_drops_what_was_fetched(city):
    ann = Applicant(city, "aid")
    ann.choose({"m-0": None, "m-1": None})
    city.ask_library()
    ann.choose({"m-0": "upload"})
    assert ann.documents()["missing"] == ["m-0"]
    ann.upload("m-0")
    ann.upload("m-1")
    assert ann.statuses(ann.file()) == ["wanted", "wanted"]


def test_the_holder_of_several_certificates_chooses_a_valid_one(city):
    ann = Applicant(city, "blasting")
    held = []
    for name in ("陈大山", "陈大山", "陈老汉"):
        number = ann.call("submit_application", "mine", ann.form | {"full_name": name}, account=ann.account)["number"]
        city.approve_anyway(number, OFFICER, action="accept_and_approve")
        held.append(f"{number}-1")
    assert [choice["id"] for choice in ann.documents()["offers"][0]["choices"]] == [held[1], held[0]]
    pages = staff_client(city.replica, None, (), ann.subject)
    assert re.findall('value="m-0:([^"]+)"', pages.get(f"/drafts/{ann.draft}/check").text) == [held[1], held[0]]
    for applicant, choice in ((ann, None), (Applicant(city, "blasting"), held[0])):
        with pytest.raises(InvalidInput, match=r"evidence\.choice"):
            applicant.choose({"m-0": choice})
    ann.choose({"m-0": held[1]})
    revoke = "UPDATE results SET status = 'revoked', ended_at = now(), end_reason = 'at-request' WHERE number = :number"
    city.sql(revoke, number=held[1].removesuffix("-1"))
    with pytest.raises(InvalidInput, match="/documents/m-0"):
        ann.file()
    ann.choose({"m-0": None})
    number = ann.file()
    (evidence,) = city.replica.call("list_evidence", number, actor=OFFICER)["items"]
    assert (evidence["origin"], evidence["fields"]["result_number"]) == ("certificate", held[0])

    page = staff_client(city.replica, "agriculture").get(f"/cases/{number}").text
    assert held[0] in page
    assert 'value="m-0"' in page
    details = {"missing": [{"document": "m-0"}]}
    city.replica.call("act_on_case", number, "request_correction", "不是这个矿的证", details=details, actor=OFFICER)
    assert ann.call("list_documents", {"number": number})["missing"] == ["m-0"]
    assert held[0] in PageForm(pages.get(f"/cases/{number}").text, "evidence-form-m-0").buttons["_choice"]
    assert ann.call("consent_to_evidence", number, "m-0", None, held[0])["status"] == "used"


def test_each_part_of_a_bundle_gets_its_documents(city, tmp_path):
    path = tmp_path / "both.yaml"
    path.write_text(json.dumps(BUNDLE | {"audience": "individual", "parts": [{"item": "card"}, {"item": "aid"}]}))
    with city.database.transaction() as session:
        report = check_files([path], [item.description for item in cache.load(session).all()])
    city.apply(publishing.plan_files(city.database, report.files))
    ann = Applicant(city, "both")
    ann.choose(dict.fromkeys(ann.documents()["missing"]))
    city.ask_library()
    parts = ann.call("get_joint_case", ann.file())["parts"]
    assert [ann.statuses(part["number"]) for part in parts] == [["used"], ["used", "used"]]

    ann.call("object_to_evidence", {"number": parts[0]["number"]}, "m-0", [], "卡号不对")
    disputed = [(own["item"], own["document"]) for own in ann.call("list_own_objections")]
    assert sorted(disputed) == [("aid", "m-1"), ("card", "m-0")]


def test_an_earlier_file_fits_by_type_and_holder_without_a_confirmed_link(city):
    guides = [
        guide("before", "广东省居民户口簿", "护照或驾驶证", audience="individual"),
        guide("after", "户口本", "配偶的户口本", "护照", "驾驶证或护照或居住证", audience="individual"),
    ]
    city.publish(*guides)
    ann = Applicant(city, "before")
    ann.upload("m-0")
    ann.upload("m-1")
    ann.file()
    draft = ann.call("save_draft", str(uuid.uuid4()), "after", {}, 0)["id"]
    assert ann.call("list_earlier_files", {"draft": draft}).keys() == {"m-0", "m-3"}
