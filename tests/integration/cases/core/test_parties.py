"""A case and its result name the company as it is now, whatever the form asks. A typed company is never trusted."""

import json
import uuid
from dataclasses import replace
from functools import partial

import pytest

from cli.upgrade import companies
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound
from onehall.contracts.events import CompanyChanged
from services.cases.casework import case_file
from services.cases.casework.progress.standing import list_standing
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.core.beneficiary_name import list_masked_names
from services.cases.core.handling import notes
from services.cases.core.parties import company_copies
from services.cases.core.store import load_case
from services.cases.diagnostics import wrongly_issued_results
from services.cases.documents.applicant_identity import applicant_label
from services.cases.documents.results.queries import get_result
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.documents.verification import verify
from services.cases.lists.person_search import list_cases_of
from tests.support.cases.driver import Driver
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import opened
from tests.support.conversions import convert_all
from tests.support.diagnostics import find_in
from tests.support.factories.companies import new_credit_code
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_id_number

NAME = "青竹餐饮有限公司"
NEW_NAME = "翠竹餐饮有限公司"
GUIDE = {
    "name": "食品许可",
    "department": "market-regulation",
    "region": "511602",
    "audience": "organisation",
    "promised_days": 5,
    "statutory_days": 10,
    "fee": 0,
}
SOURCES = {
    "silent": {"result": {"form": "certificate", "electronic": True, "replaces_by": ["id_number"]}},
    "asking": {"applicant": ["company_name", "credit_code"]},
    "changing": {
        "asks": {"公司": {"firm": {"title": "名称"}, "credit_code": {"title": "代码", "known": "credit-code"}}},
        "result": {"fields": ["firm"]},
    },
    "supplier": {"asks": {"供货": {"credit_code": {"title": "供货商代码", "kind": "credit-code"}}}},
}
CATALOGUE = Catalogue(
    [ServiceItem(compile_item(GUIDE | source | {"code": code}, code, online=True)) for code, source in SOURCES.items()]
)
OFFICER = Actor("officer-1", "web", roles=("officer",), department="market-regulation", scopes=("cases",))
PERSON = Actor("person", "web", scopes=("cases",), acr=2)
HANDLER = {"full_name": "李桂芳", "id_number": "11010519491231002X"}
WORKER = {"full_name": "王铁柱", "id_number": "440524188001010014"}
COLLEAGUE = {"full_name": "陈晓明", "id_number": "110101189001010016"}


class Hall(Driver):
    catalogue = CATALOGUE
    now = None
    officer = OFFICER
    note = None

    def __init__(self, database, member, code):
        super().__init__(database)
        self.member, self.code = member, code

    def announce(self, version=1, name=NAME, state="registered", members="-"):
        event = CompanyChanged("notice", self.member.subject, version, self.code, name, "青竹路1号", state, members)
        with self.database.transaction() as session:
            company_copies.save_announced(session, event)

    def known_facts(self, name=NAME):
        facts = {"name": name, "credit_code": self.code, "address": "青竹路1号", "is_deregistered": False}
        return {"name": "李桂芳", "documents": [], "company": facts}

    def verified(self, person):
        agent = {"name": person["full_name"], "verification": {"method": "counter", "at": "2026-01-05T02:00:00+00:00"}}
        documents = [["id_number", person["id_number"]]]
        return self.known_facts() | agent | {"agent": agent, "is_name_confirmed": True, "documents": documents}

    def example(self, item, **answers):
        given = {"company_name": NAME, "credit_code": self.code} | answers
        return {name: given.get(name, value) for name, value in CATALOGUE.get(item).description["example"].items()}

    def correct(self, actor, number, account=None, **answers):
        self.act(number, "request_correction", OFFICER, note="sign it")
        self.act(number, "correct", actor, form=self.example("asking", **answers), account=account)

    def approve(self, number, **details):
        self.approve_anyway(number, OFFICER, action="accept_and_approve", details=details)
        return self.do(get_result, number, actor=OFFICER)

    def verify(self, result):
        return self.do(verify, ResultKeys("k" * 43), result["code"], actor=PERSON)

    def parties(self, number):
        return {party["role"]: party for party in self.do(case_file.get_case, number, actor=OFFICER)["parties"]}

    def find(self, account="nobody", code=None):
        return [case["number"] for case in self.do(list_cases_of, account, code, actor=OFFICER)["items"]]

    def notices(self):
        events = map(json.loads, self.sql("SELECT body FROM outbox WHERE body LIKE '%company.stated%'"))
        return [event["data"]["item"] for event in events if event["data"]["company"] == self.member.subject]


@pytest.fixture
def hall(cases_database):
    member = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act="member", acr=2)
    return Hall(cases_database, member, new_credit_code())


def printed(result):
    return [field["value"] for field in result["fields"]]


@pytest.mark.parametrize("item", ["silent", "asking"])
def test_a_result_keeps_the_name_that_the_company_had_at_the_decision(hall, item):
    number = hall.file(item, hall.member)
    hall.announce(2, NEW_NAME)
    hall.announce(1)
    hall.announce(2, NEW_NAME)
    party = hall.parties(number)["applicant"]
    assert (party["name"], party["credit_code"], party["former_names"]) == (NEW_NAME, hall.code, [NAME])
    with opened(hall.database, catalogue=CATALOGUE) as tx:
        rows = applicant_label.SOURCES.execute(tx.session, {"labelled": [number]}).mappings()
        assert applicant_label.list_labels(tx, rows) == {number: NEW_NAME}
    result = hall.approve(number, confirmed=[])
    assert printed(result) == [NEW_NAME, hall.code]
    hall.announce(3, "紫竹餐饮有限公司")
    assert hall.do(get_result, number, actor=OFFICER) == result
    assert hall.verify(result)["holder"] == NEW_NAME


def test_a_filing_names_its_company_before_it_is_announced(hall):
    number = hall.file("silent", hall.member, account=hall.known_facts())
    assert hall.parties(number)["applicant"]["state"] == "unknown"
    assert printed(hall.approve(number)) == [NAME, hall.code]


def test_a_correction_may_keep_the_former_name(hall):
    number = hall.file("asking", hall.member, account=hall.known_facts())
    hall.announce(1, NEW_NAME)
    hall.correct(hall.member, number, hall.known_facts(NEW_NAME))
    assert printed(hall.approve(number)) == [NEW_NAME, hall.code]


def test_a_colleagues_certificate_replaces_one_that_names_an_employee(hall):
    older = hall.approve(hall.file("silent", hall.member))
    hall.announce()
    hall.approve(hall.file("silent", hall.member, id_number="440524188001010014"))
    assert hall.verify(older)["status"] == "superseded"


def test_a_company_holds_a_certificate_for_each_employee_whom_it_names(hall):
    people = [WORKER, COLLEAGUE, HANDLER, WORKER]
    results = [
        hall.approve(hall.file("silent", hall.member, account=hall.verified(HANDLER), **person)) for person in people
    ]
    assert printed(results[0])[:3] == [NAME, hall.code, "王铁柱"]
    assert WORKER["id_number"] in printed(results[0])
    assert printed(results[2]) == [NAME, hall.code]
    assert [hall.verify(result)["status"] for result in results] == ["superseded", "valid", "valid", "valid"]
    assert "铁柱" not in str(hall.verify(results[3]))


@pytest.mark.parametrize(
    ("item", "typed"),
    [("silent", {"full_name": "李桂方"}), ("silent", {"id_number": WORKER["id_number"]}), ("asking", WORKER)],
)
def test_a_typing_error_or_another_handler_is_no_beneficiary(hall, item, typed):
    number = hall.file(item, hall.member, account=hall.verified(HANDLER), **HANDLER | typed)
    assert printed(hall.approve(number)) == [NAME, hall.code]


@pytest.mark.parametrize(("typed", "warning"), [(WORKER, "employee"), ({}, "other-person")])
def test_the_officer_is_asked_about_the_employee_and_not_about_the_verified_member(hall, typed, warning):
    typed = typed | {"id_number": new_id_number()}
    number = hall.file("silent", hall.member, account=hall.verified(HANDLER), **HANDLER | typed)

    def approve(*confirmed):
        with opened(hall.database, actor=OFFICER, catalogue=CATALOGUE, verified_identity="required") as tx:
            act_as_staff(tx, number, "accept_and_approve", details={"confirmed": list(confirmed)}, versions="*")

    with pytest.raises(InvalidInput) as asked:
        approve()
    assert [fault["value"] for fault in asked.value.faults] == [warning]
    approve(warning)
    history = hall.do(case_file.get_history, number, actor=OFFICER)["items"]
    (approval,) = [entry for entry in history if entry["event"] == "case.approved"]
    assert approval["details"] == {"other_person": "confirmed"}


@pytest.mark.parametrize(
    ("item", "typed", "warnings"),
    [("silent", WORKER, ["employee:form"]), ("silent", {}, ["other-person:form"]), ("asking", WORKER, [])],
    ids=["employee", "typing-error", "other-handler"],
)
def test_the_warnings_include_the_person_in_a_companys_form(hall, item, typed, warnings):
    typed = typed | {"id_number": new_id_number()}
    number = hall.file(item, hall.member, account=hall.verified(HANDLER), **HANDLER | typed)
    with opened(hall.database, actor=OFFICER, catalogue=CATALOGUE) as tx:
        act_as_staff(tx, number, "accept_and_approve", details={"confirmed": warnings}, versions="*")
    kinds = hall.do(case_file.get_case_file, number, actor=OFFICER)["result"]["grounds"]["warnings"]
    assert kinds == [warning.removesuffix(":form") for warning in warnings]


@pytest.mark.parametrize("how", [{}, {"channel": "hall", "act": "clerk", "visitor": "member"}], ids=["web", "counter"])
def test_staff_learn_that_the_member_who_filed_has_left(hall, how):
    number = hall.file("silent", replace(hall.member, **how), account=hall.verified(HANDLER), **HANDLER)
    assert hall.parties(number)["agent"]["is_member"] is None
    hall.announce(members="owner member")
    assert hall.parties(number)["agent"]["is_member"] is True
    hall.announce(2, members="owner")
    assert hall.parties(number)["agent"]["is_member"] is False


def test_a_colleagues_correction_keeps_the_handlers_answers_confirmed(hall):
    number = hall.file("silent", hall.member, account=hall.verified(HANDLER), **HANDLER)
    hall.act(number, "request_correction", OFFICER, note="sign it")
    colleague = replace(hall.member, act="colleague")
    form = hall.example("silent", remark="signed", **HANDLER)
    hall.act(number, "correct", colleague, form=form, account=hall.verified(COLLEAGUE))
    compared = hall.do(case_file.get_case, number, actor=OFFICER)["filed_by"]["comparisons"]
    assert (compared["full_name"], compared["id_number"]) == ("same", "same")
    assert printed(hall.approve(number)) == [NAME, hall.code]


def test_messages_do_not_mask_a_companys_name_like_a_persons(hall):
    numbers = [hall.file(item, hall.member, account=hall.known_facts()) for item in ("silent", "asking")]
    numbers.append(hall.file("silent", PERSON))
    names = hall.do(
        lambda tx: list_masked_names(tx, [load_case(tx.session, number) for number in numbers]), actor=OFFICER
    )
    assert names == {numbers[2]: "李桂*"}


def save_item_versions(hall):
    for item in CATALOGUE.all():
        hall.sql(
            "INSERT INTO item_versions VALUES (:code, :version, 'file', :content, '', now())"
            " ON CONFLICT DO NOTHING RETURNING 1",
            code=item.code,
            version=item.version,
            content=json.dumps(item.description),
        )


def test_an_older_result_stays_as_it_is_and_is_listed_for_review(hall):
    save_item_versions(hall)
    unnamed = hall.approve(hall.file("supplier", hall.member))
    others = [hall.approve(hall.file("asking", hall.member)), hall.approve(hall.file("supplier", PERSON))]
    hall.announce()
    others.append(hall.approve(hall.file("supplier", hall.member)))
    assert hall.do(get_result, unnamed["case"], actor=OFFICER) == unnamed
    assert hall.verify(unnamed).items() >= {"holder": "李**", "company_name": NAME}.items()
    find = partial(wrongly_issued_results.find_unnamed_companies, lambda: CIPHERS)
    findings = str(find_in(hall.database, find))
    assert [result for result in (unnamed, *others) if result["case"] in findings] == [unnamed]
    hall.do(notes.add_note, unnamed["case"], "checked", actor=OFFICER)
    assert unnamed["case"] not in str(find_in(hall.database, find))


def test_a_note_from_before_the_upgrade_is_no_review_on_a_platform_that_skipped_0_6(hall):
    save_item_versions(hall)
    number = hall.approve(hall.file("supplier", hall.member))["case"]
    hall.do(notes.add_note, number, "about something else", actor=OFFICER)
    hall.sql("DELETE FROM finished_releases")
    hall.sql(
        "INSERT INTO finished_releases VALUES ('0.5.0', 'epoch'), ('2.0.0', (SELECT max(at) FROM case_notes) + '1 s')"
    )
    find = partial(wrongly_issued_results.find_unnamed_companies, lambda: CIPHERS)
    assert number in str(find_in(hall.database, find))
    hall.sql("UPDATE case_notes SET at = at + '2 s'")
    assert number not in str(find_in(hall.database, find))


@pytest.mark.parametrize(("warning", "state"), [("deregistered", "deregistered"), ("stated-company", "registered")])
def test_a_change_after_the_filing_needs_a_confirmation_with_a_reason(hall, warning, state):
    actor = hall.member if warning == "deregistered" else PERSON
    hall.announce(members=PERSON.subject)
    number = hall.file("asking", actor)
    hall.announce(2, state=state)
    with pytest.raises(InvalidInput, match=warning):
        hall.approve(number, confirmed=[])
    with pytest.raises(InvalidInput, match="/confirmed_reason"):
        hall.approve(number, confirmed=[warning], confirmed_reason=" ")
    hall.approve(number, confirmed=[warning], confirmed_reason="saw the papers")
    assert "saw the papers" in str(hall.do(case_file.list_notes, number, actor=OFFICER))
    assert "saw the papers" not in str(hall.do(case_file.get_case_file, number, actor=actor))


def test_a_company_learns_of_an_outsider_but_the_case_stays_the_persons(hall):
    hall.announce()
    number = hall.file("asking", PERSON)
    hall.correct(PERSON, number, full_name="王小红")
    assert hall.notices() == ["asking"]
    assert hall.parties(number)["stated-company"]["is_member"] is False
    own = hall.do(case_file.get_case, number, actor=PERSON)
    assert "parties" not in own
    assert hall.member.subject not in str(own)
    with pytest.raises(NotFound):
        hall.do(case_file.get_case, number, actor=hall.member)
    assert hall.verify(hall.approve(number)).items() >= {"holder": "王**", "is_held_by_person": True}.items()


def test_a_person_holds_a_result_that_does_not_print_the_stated_code(hall):
    result = hall.approve(hall.file("changing", PERSON, firm=NAME))
    assert printed(result) == [NAME]
    assert hall.verify(result).items() >= {"holder": "李**", "is_held_by_person": True}.items()


def test_a_member_and_a_suppliers_code_warn_nobody(hall):
    hall.announce(members=PERSON.subject)
    hall.approve(hall.file("asking", PERSON), confirmed=[])
    assert list(hall.parties(hall.file("supplier", replace(PERSON, subject="other")))) == ["applicant"]
    assert hall.notices() == []


def test_a_correction_states_another_company(hall):
    hall.announce()
    before = new_credit_code()
    number = hall.file("asking", PERSON, credit_code=before)
    hall.correct(PERSON, number)
    assert (hall.find(code=before), hall.find(hall.member.subject), hall.notices()) == ([], [number], ["asking"])


def test_a_company_that_gets_its_account_later_is_linked(hall):
    number = hall.file("asking", PERSON)
    assert hall.parties(number)["stated-company"].items() >= {"state": "unknown", "is_member": None}.items()
    assert hall.find(code=hall.code) == [number]
    hall.announce()
    with pytest.raises(NotFound):
        hall.do(case_file.get_case, number, actor=replace(OFFICER, represents=(hall.member.subject,)))


def test_the_upgrade_finds_the_codes_of_open_cases(hall, monkeypatch):
    monkeypatch.setattr(companies, "BATCH_SIZE", 1)
    earlier, closed, first, second = (hall.file("asking", PERSON) for _ in range(4))
    hall.approve(closed)
    hall.sql("UPDATE cases SET stated_code = NULL WHERE stated_code = :code RETURNING 1", code=hall.code)
    hall.announce()
    convert_all(companies.RecordCreditCodes.convert, lambda: opened(hall.database, catalogue=CATALOGUE), earlier)
    assert (hall.find(hall.member.subject), hall.notices()) == ([second, first], [])


def test_a_companys_phone_is_that_of_the_member_at_the_counter_until_they_leave(hall):
    sender = Actor("notify", "notify", scopes=("contacts",))
    clerk = replace(hall.member, client="hall", channel="hall", act="clerk", visitor="member", acr=3)
    hall.announce(members="member")
    account = hall.known_facts() | {"verification": None}
    numbers = [hall.file("silent", actor, account=account, telephone="13900001234") for actor in (clerk, hall.member)]

    def phones():
        standing = hall.do(list_standing, numbers, actor=sender)
        return [standing[number]["phone"] for number in numbers]

    assert phones() == ["+8613900001234", ""]
    corrected = hall.example("silent", telephone="13900005678")
    hall.act(numbers[0], "request_correction", OFFICER, note="the phone")
    hall.act(numbers[0], "correct", clerk, form=corrected, account=account)
    assert phones() == ["+8613900005678", ""]
    hall.announce(2, members="successor")
    assert phones() == ["", ""]
