"""A company's drafts, cases and certificates are its own, whichever member acts."""

import uuid
from dataclasses import replace

import pytest

from contracts.actors import Actor, Mandate
from contracts.errors import DEREGISTERED, OWN_CASE, PERSONS_ONLY, InvalidInput, NotFound, NotPermitted
from services.cases import commands, queries
from services.cases.application_payload import Application
from services.cases.casework import advisers, assignable_officers
from services.cases.catalogue.model import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.yaml_loader import shipped
from services.cases.drafts import commands as drafts
from services.cases.evidence import consent
from services.cases.evidence.domain import Source
from services.cases.lists import queries as lists
from services.cases.overview import queries as overview
from services.cases.prefilling.queries import get_known_answers
from services.cases.progress import store as progress
from services.cases.results.queries import get_result, list_certificates
from services.cases.store import load_case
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
SOURCE = GUIDE | {"applicant": ["company_name", "credit_code"], "result": {"form": "certificate", "electronic": True}}
CATALOGUE = Catalogue([*shipped().all(), ServiceItem(compile_item(SOURCE, "food", online=True))])
OFFICER = Actor("officer-1", "web", roles=("officer",), department="market-regulation", scopes=("cases",))


@pytest.fixture
def do(cases_database):
    def run(actor, command, *arguments, **more):
        with opened(cases_database, actor=actor, catalogue=CATALOGUE, id_number=CODE) as tx:
            return command(tx, *arguments, **more)

    return run


@pytest.fixture
def handler():
    return Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act="b", acr=2)


@pytest.fixture
def number(do, handler):
    """A case that one member has drafted, and another has filed."""
    draft = str(uuid.uuid4())
    do(replace(handler, act="a"), drafts.begin_draft, draft, "food", A, {})
    return do(handler, commands.submit_draft, draft)["number"]


def test_a_colleague_takes_over_and_the_company_gets_the_certificate(do, handler, number):
    do(OFFICER, commands.act_on_case, number, "request_correction", note="sign it")
    do(handler, commands.act_on_case, number, "correct")
    do(OFFICER, commands.act_or_decide, number, "accept_and_approve")
    assert [each["named"] for each in do(handler, list_certificates, None, None)["items"]] == [NAME]
    with pytest.raises(NotFound):
        do(Actor("a", "web"), queries.get_case, number)
    assert not do(handler, lambda tx: progress.list_access(tx.session, [number]))[number].is_open


@pytest.mark.parametrize(("items", "count"), [(("road", "food"), 1), (("road", "tax"), 0)])
def test_a_handler_lists_only_the_cases_of_their_services(do, handler, number, items, count):
    limited = replace(handler, mandate=Mandate(items=items))
    assert len(do(limited, lists.list_cases, None, 10)["items"]) == count
    assert len(do(limited, overview.list_by_state)["under_way"]["items"]) == count


def test_a_new_form_has_nothing_of_a_colleague(do, handler, number):
    assert do(handler, get_known_answers, "food", B)["answers"] == {"company_name": NAME, "credit_code": CODE}


def test_a_company_cannot_apply_for_what_is_for_persons(do, handler):
    with pytest.raises(NotPermitted, match=PERSONS_ONLY):
        commands.prepare_filing(CATALOGUE, handler, Application("elderly-card", {}))
    with pytest.raises(NotPermitted, match=PERSONS_ONLY):
        do(handler, drafts.begin_draft, str(uuid.uuid4()), "elderly-card", A, {})


def test_a_deregistered_company_cannot_file(do, handler):
    filing = commands.prepare_filing(
        CATALOGUE, handler, Application("food", CATALOGUE.get("food").description["example"])
    )
    account = A | {"company": FACTS | {"is_deregistered": True}}
    with pytest.raises(NotPermitted, match=DEREGISTERED):
        do(handler, lambda tx: commands.submit_case(replace(tx, account=account), filing))


def test_a_member_does_not_work_on_the_case_as_an_officer(do, handler, number):
    member = replace(OFFICER, subject="officer-2", represents=(handler.subject,))
    for officer in (member, replace(OFFICER, subject="officer-3")):
        do(officer, assignable_officers.remember)
    with pytest.raises(NotPermitted, match=OWN_CASE):
        do(member, queries.get_case_file, number, tells=True)
    with pytest.raises(InvalidInput):
        do(OFFICER, commands.act_on_case, number, "assign", details={"to": member.subject}, versions="*")
    offered = do(OFFICER, lambda tx: advisers.list_advisers(tx, load_case(tx.session, number)))
    assert [each["subject"] for each in offered.colleagues] == ["officer-3"]


def test_only_the_companys_own_licence_is_fetched(do, handler):
    source = Source("licence", "business-licence", "department", "market-regulation", {"credit_code": "code"})
    assert do(handler, consent.is_own, handler.subject, source, {"code": CODE})
    assert not do(handler, consent.is_own, handler.subject, source, {"code": "91511602MA0000001P"})
    assert not do(Actor("a", "web"), consent.is_own, "a", source, {"code": CODE})


def test_an_imported_business_service_begins_with_the_company_but_needs_none():
    item = compile_item(GUIDE | {"generated": True}, "food", online=True)
    assert item["layout"][0]["fields"] == ["company_name", "credit_code", "company_address", "representative"]
    assert item["form"]["required"] == ["full_name", "id_number"]


@pytest.mark.no_retry
@pytest.mark.parametrize("read", [queries.get_case, queries.get_case_file, queries.get_history, get_result])
def test_only_a_handler_of_the_service_reads_the_case(do, handler, number, read):
    do(OFFICER, commands.act_or_decide, number, "accept_and_approve")
    assert do(replace(handler, mandate=Mandate(items=("road", "food"))), read, number)
    of_other_service, ex_member = replace(handler, mandate=Mandate(items=("road",))), Actor("a", "web")
    for actor in (of_other_service, ex_member, replace(OFFICER, represents=(handler.subject,))):
        with pytest.raises(NotFound):
            do(actor, read, number)
