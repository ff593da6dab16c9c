"""A company's drafts, cases and certificates are its own, whichever member acts."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import (
    DEREGISTERED,
    OWN_CASE,
    PERSONS_ONLY,
    InvalidInput,
    NotFound,
    NotPermitted,
    TooManyDrafts,
)
from services.cases.casework import case_actions, case_file
from services.cases.casework.progress import store as progress
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.beneficiary_name import list_named, named_view
from services.cases.core.handling import advisers, assignable_officers
from services.cases.core.store import load_case, load_form, load_to_show
from services.cases.documents.attachments import domain as attachments
from services.cases.documents.attachments.begin_upload import begin_attachment
from services.cases.documents.evidence import consent
from services.cases.documents.evidence.domain import Source
from services.cases.documents.prefilling.queries import get_known_answers
from services.cases.documents.results.queries import get_result, list_certificates
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.documents.verification import verify
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts.queries import get_draft, list_drafts
from services.cases.filing.drafts.renewal import renew_certificate
from services.cases.lists import queries as lists
from services.cases.lists.my_cases import queries as overview
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import opened

CODE, NAME = "91350100M000100Y43", "青竹餐饮有限公司"
FACTS = {
    "name": NAME,
    "credit_code": CODE,
    "address": "青竹路1号",
    "representative": "王建国",
    "is_deregistered": False,
}
A = {"name": "李桂芳", "phone": "+8613912340987", "documents": [["id_number", "11010519491231002X"]], "company": FACTS}
B = {"name": "", "documents": [], "company": FACTS}
GUIDE = {
    "code": "food",
    "name": "食品许可",
    "department": "market-regulation",
    "region": "511602",
    "audience": "organisation",
    "promised_days": 5,
    "statutory_days": 10,
    "fee": 0,
}
RESULT = {"form": "certificate", "electronic": True, "valid_months": 12}
SOURCE = GUIDE | {"applicant": ["company_name", "credit_code"], "result": RESULT}
LICENCE = {"name": "营业执照", "proofs": ["company-licence"], "keys": {"credit_code": "credit_code"}}
IMPORTED = GUIDE | {"code": "imported", "generated": True, "documents": {"licence": LICENCE}}
FORM = {"company_name": NAME, "credit_code": CODE}
PAPERLESS = GUIDE | {"code": "paperless", "generated": True}
ITEMS = [ServiceItem(compile_item(each, each["code"], online=True)) for each in (SOURCE, IMPORTED, PAPERLESS)]
CATALOGUE = Catalogue([*shipped().all(), *ITEMS])
OFFICER = Actor("officer-1", "web", roles=("officer",), department="market-regulation", scopes=("cases",))


@pytest.fixture
def do(cases_database):
    def run(actor, command, *arguments, account=None, now=None, **more):
        with opened(cases_database, actor=actor, catalogue=CATALOGUE, id_number=CODE, account=account, now=now) as tx:
            return command(tx, *arguments, **more)

    return run


@pytest.fixture
def handler():
    return Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act="b", acr=2)


@pytest.fixture
def number(do, handler):
    """A case that a colleague of `handler` has filed."""
    draft = str(uuid.uuid4())
    do(replace(handler, act="a"), drafts.begin_draft, draft, "food", A, {})
    return do(replace(handler, act="a"), submit_draft, draft)["number"]


def test_a_colleague_takes_over_and_the_company_gets_the_certificate(do, handler, number):
    do(OFFICER, act_as_staff, number, "request_correction", note="sign it")
    do(handler, case_actions.act_on_case, number, "correct")
    do(OFFICER, act_as_staff, number, "accept_and_approve", versions="*")
    assert [each["named"] for each in do(handler, list_certificates, None, None)["items"]] == [NAME]
    with pytest.raises(NotFound):
        do(Actor("a", "web"), case_file.get_case, number)
    assert not do(handler, lambda tx: progress.list_access(tx.session, [number]))[number].is_open


@pytest.mark.parametrize(("items", "count"), [(("road", "food"), 1), (("road", "tax"), 0)])
def test_a_handler_lists_only_the_cases_of_their_services(do, handler, number, items, count):
    limited = replace(handler, mandate=Mandate(items=items))
    assert len(do(limited, lists.list_cases, None, 10)["items"]) == count
    assert len(do(limited, overview.list_by_state)["under_way"]["items"]) == count


@pytest.mark.parametrize(("prefix", "expected"), [("company:", NAME), ("", A["name"])])
def test_an_imported_services_case_is_named_after_its_applicant(do, prefix, expected):
    actor = Actor(f"{prefix}{uuid.uuid4()}", "web", scopes=("cases",), act="a" if prefix else None, acr=2)
    form = CATALOGUE.get("paperless").description["example"] | FORM | {"full_name": A["name"]}
    filing = application_checks.prepare_filing(CATALOGUE, actor, Application("paperless", form))
    number = do(actor, submission.submit_case, filing)["number"]
    assert do(actor, list_named, [number]) == {number: expected}
    assert do(actor, lambda tx: named_view(tx, load_to_show(tx, number)))["named"] == expected


def test_a_colleague_corrects_without_reading_the_handlers_id_number(do, handler):
    draft, whole = str(uuid.uuid4()), A["documents"][0][1]
    do(replace(handler, act="a"), drafts.begin_draft, draft, "paperless", A, {})
    assert [each["named"] for each in do(handler, list_drafts)["items"]] == [NAME]
    shown = do(handler, get_draft, draft)["draft"]
    saved = do(handler, drafts.save_draft, draft, None, shown["form"], 0)
    number = do(replace(handler, act="a"), submit_draft, draft)["number"]
    do(OFFICER, act_as_staff, number, "request_correction", note="sign it")
    case, file = do(handler, case_file.get_case, number), do(handler, case_file.get_case_file, number)
    assert whole not in str([shown, saved, case, file | {"item": None}])
    do(handler, case_actions.act_on_case, number, "correct", form=case["form"])
    assert do(OFFICER, case_file.get_case, number)["form"]["id_number"] == whole
    do(OFFICER, case_actions.act_on_case, number, "request_correction", details={"missing": [{"text": "sign it"}]})
    do(handler, case_actions.act_on_case, number, "correct", form=case["form"] | {"full_name": "王小红"})
    [change] = do(handler, case_file.get_answer_changes, number)["items"]
    assert change["changed"] == ["full_name"]
    assert whole not in str(change)
    assert do(OFFICER, case_file.get_answer_changes, number)["items"][0]["before"]["id_number"] == whole


def test_a_new_form_has_nothing_of_a_colleague(do, handler, number):
    assert do(handler, get_known_answers, "food", B)["answers"] == FORM


def test_a_company_cannot_apply_for_what_is_for_persons(do, handler):
    with pytest.raises(NotPermitted, match=PERSONS_ONLY):
        application_checks.prepare_filing(CATALOGUE, handler, Application("elderly-card", {}))
    with pytest.raises(NotPermitted, match=PERSONS_ONLY):
        do(handler, drafts.begin_draft, str(uuid.uuid4()), "elderly-card", A, {})


def test_a_deregistered_company_cannot_file(do, handler):
    filing = application_checks.prepare_filing(
        CATALOGUE, handler, Application("food", CATALOGUE.get("food").description["example"])
    )
    account = A | {"company": FACTS | {"is_deregistered": True}}
    with pytest.raises(NotPermitted, match=DEREGISTERED):
        do(handler, submission.submit_case, filing, account=account)


def filing_of(actor, item, answers, **more):
    form = CATALOGUE.get(item).description["example"] | FORM | answers
    return application_checks.prepare_filing(CATALOGUE, actor, Application(item, form, **more))


@pytest.mark.parametrize(("field", "other"), [("credit_code", "91511602MA0000001P"), ("company_name", "别家有限公司")])
def test_a_company_neither_files_nor_corrects_in_anothers_name(do, handler, number, field, other):
    do(OFFICER, act_as_staff, number, "request_correction", note="sign it")
    filed = do(handler, lambda tx: load_form(tx, number))
    with pytest.raises(InvalidInput) as filing:
        do(handler, submission.submit_case, filing_of(handler, "food", {field: other}), account=A)
    with pytest.raises(InvalidInput) as correction:
        do(handler, case_actions.act_on_case, number, "correct", form=filed | {field: other}, account=A)
    refusal = [{"pointer": f"/form/{field}", "rule": "ownCompany", "value": True}]
    assert filing.value.faults == correction.value.faults == refusal
    assert len(do(handler, lists.list_cases, None, 10)["items"]) == 1
    assert do(handler, lambda tx: load_form(tx, number)) == filed
    do(handler, case_actions.act_on_case, number, "correct", form=filed | {"full_name": "王小红"}, account=A)


def test_verifying_names_the_company_only_if_it_holds_the_certificate(do, handler, number):
    person = Actor("a", "web", scopes=("cases",), acr=2)
    own = do(person, submission.submit_case, filing_of(person, "food", {}), account=A | {"company": None})["number"]
    for actor, case in ((handler, number), (person, own)):
        do(OFFICER, act_as_staff, case, "accept_and_approve", versions="*")
        verified = do(person, verify, ResultKeys("k" * 43), do(actor, get_result, case)["code"])
        assert (verified["holder"] == NAME) is actor.is_company
        for view in (verified, do(actor, get_result, case)):
            assert view.get("company_name") == (NAME if actor.is_company else None)


def test_a_renewal_has_the_companys_new_name_and_nothing_of_a_colleague(do, handler, number):
    do(OFFICER, act_as_staff, number, "accept_and_approve", versions="*")
    renamed, later = B | {"company": FACTS | {"name": "翠竹餐饮有限公司"}}, datetime.now(UTC) + timedelta(days=360)
    draft = do(handler, renew_certificate, do(handler, get_result, number)["number"], renamed, now=later)["draft"]
    assert do(handler, get_draft, draft)["draft"]["form"] == FORM | {"company_name": "翠竹餐饮有限公司"}


def test_a_consent_replaces_the_upload_of_an_imported_services_licence(do, handler):
    with pytest.raises(InvalidInput, match="/documents/licence"):
        do(handler, submission.submit_case, filing_of(handler, "imported", {}), is_whole=True, account=A)
    filing = filing_of(handler, "imported", {}, consents=["licence"])
    assert not do(handler, submission.submit_case, filing, is_whole=True, account=A).get("unused_consents")


def test_a_company_has_ten_times_a_persons_drafts(do, handler, monkeypatch):
    monkeypatch.setattr(drafts, "MAX_DRAFTS", 1)
    for _ in range(10):
        do(handler, drafts.begin_draft, str(uuid.uuid4()), "food", A, {})
    with pytest.raises(TooManyDrafts):
        do(handler, drafts.begin_draft, str(uuid.uuid4()), "food", A, {})


def test_a_company_has_ten_times_a_persons_room_for_files(do, handler, monkeypatch):
    monkeypatch.setattr(attachments, "MAX_UNFILED_BYTES", 100)
    draft = str(uuid.uuid4())
    do(handler, drafts.begin_draft, draft, "imported", A, {})
    do(handler, begin_attachment, {"draft": draft}, "licence", "front.png", 1000)
    with pytest.raises(InvalidInput, match=r"file\.total"):
        do(handler, begin_attachment, {"draft": draft}, "licence", "back.png", 1)


def test_a_member_does_not_work_on_the_case_as_an_officer(do, handler, number):
    member = replace(OFFICER, subject="officer-2", represents=(handler.subject,))
    for officer in (member, replace(OFFICER, subject="officer-3")):
        do(officer, assignable_officers.remember)
    with pytest.raises(NotPermitted, match=OWN_CASE):
        do(member, case_file.get_case_file, number, tells=True)
    with pytest.raises(InvalidInput):
        do(OFFICER, case_actions.act_on_case, number, "assign", details={"to": member.subject}, versions="*")
    offered = do(OFFICER, lambda tx: advisers.list_advisers(tx, load_case(tx.session, number)))
    assert [each["subject"] for each in offered.colleagues] == ["officer-3"]


def test_only_the_companys_own_licence_is_fetched(do, handler):
    source = Source("licence", "company-licence", "department", "market-regulation", {"credit_code": "code"})
    assert do(handler, consent.is_own, handler.subject, source, {"code": CODE})
    assert not do(handler, consent.is_own, handler.subject, source, {"code": "91511602MA0000001P"})
    assert not do(Actor("a", "web"), consent.is_own, "a", source, {"code": CODE})


def test_an_imported_business_service_begins_with_the_company_but_needs_none():
    item = compile_item(GUIDE | {"generated": True}, "food", online=True)
    assert item["layout"][0]["fields"] == ["company_name", "credit_code", "company_address", "representative"]
    assert item["form"]["required"] == ["full_name", "id_number"]


@pytest.mark.no_retry
@pytest.mark.parametrize("read", [case_file.get_case, case_file.get_case_file, case_file.get_history, get_result])
def test_only_a_handler_of_the_service_reads_the_case(do, handler, number, read):
    do(OFFICER, act_as_staff, number, "accept_and_approve", versions="*")
    assert do(replace(handler, mandate=Mandate(items=("road", "food"))), read, number)
    of_other_service, ex_member = replace(handler, mandate=Mandate(items=("road",))), Actor("a", "web")
    for actor in (of_other_service, ex_member, replace(OFFICER, represents=(handler.subject,))):
        with pytest.raises(NotFound):
            do(actor, read, number)
