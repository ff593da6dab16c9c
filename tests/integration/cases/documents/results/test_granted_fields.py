"""What an office grants with an approval: it is checked, numbered, and on the result."""

import copy
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from functools import partial

import pytest
from sqlalchemy import text

from cli.upgrade import result_numbers
from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.errors import InvalidInput
from onehall.contracts.id_numbers import with_check_digit
from services.cases.casework import case_file
from services.cases.casework.case_file import get_history
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.core.encryption import ciphers_of
from services.cases.core.handling import assignable_officers, notes
from services.cases.core.holdings.index import backfill_holders
from services.cases.diagnostics import wrongly_issued_results
from services.cases.documents import verification
from services.cases.documents.results import (
    backfill,
    granted_fields,
    number_blind_index,
    numbering,
    queries,
    uniqueness,
)
from services.cases.documents.results import commands as downloads
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import renewal
from services.cases.integrations.case_system_officials import commands as officials
from services.cases.lists import person_search
from services.cases.lists import queries as lists
from tests.support.cases.company_item import company_item
from tests.support.cases.driver import NOW, Driver
from tests.support.cases.places import read_places
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.subsidy_item import subsidy_item, subsidy_source
from tests.support.cases.transactions import SHIPPED, opened, transaction
from tests.support.conversions import convert_all
from tests.support.diagnostics import find_in
from tests.support.factories.encryption_keys import CIPHERS, KEY
from tests.support.factories.id_numbers import new_credit_code, new_invoice_number

OFFICER = Actor("eve", "web", roles=("officer",), department="market-regulation")
REFUND, LICENCE = "medical-reimbursement", "sole-trader"
CODE = "92511602MA6B12345X"
CLERK = Actor("carol", "hall", "hall", roles=("clerk",), hall="civic-centre", region="511602")
KEYS = ResultKeys(KEY)


class GrantDriver(Driver):
    places = read_places()
    officer = OFFICER

    def __init__(self, database, catalogue=SHIPPED):
        super().__init__(database)
        self.catalogue = catalogue

    def accepted(self, item=REFUND, **answers):
        if item == REFUND:
            answers.setdefault("invoice_number", new_invoice_number())
        number = self.file(item, **answers)
        self.act(number, "accept", CLERK)
        return number

    def approved(self, item=REFUND, at=NOW, **granted):
        number = self.accepted(item)
        self.approve_anyway(number, at=at, granted=granted)
        return number

    def read(self, number):
        return self.do(queries.get_result, number, None)

    def approval_errors(self, number, **details):
        with pytest.raises(InvalidInput) as refused:
            self.act(number, "approve", **details)
        return [(error["pointer"], error["rule"]) for error in refused.value.faults]


@pytest.fixture
def office(cases_database):
    return GrantDriver(cases_database)


def changed(item, **result):
    """Return a catalogue in which the result of an item has other rules."""
    description = copy.deepcopy(SHIPPED.get(item).description)
    description["result"] |= result
    return Catalogue([*(each for each in SHIPPED.all() if each.code != item), ServiceItem(description)])


def test_a_granted_amount_is_computed_from_what_the_officer_enters_and_from_the_answers(cases_database):
    # other tests read all results of this database with the shipped catalogue
    item = ServiceItem(company_item(code=LICENCE, version=SHIPPED.get(LICENCE).version, documents=[]))
    office = GrantDriver(cases_database, Catalogue([item]))
    number = office.accepted(LICENCE)
    assert office.approval_errors(number, granted={"months": 3, "subsidy": "1"}) == [("/granted/subsidy", "x-computed")]
    office.act(number, "approve", granted={"months": 3})
    assert office.read(number)["granted"] == {"months": 3, "subsidy": "4518.75"}


@pytest.fixture
def subsidies(cases_database):
    own = {"code": LICENCE, "version": SHIPPED.get(LICENCE).version, "example": {"cost": "0.8", "has_refund": False}}
    return GrantDriver(cases_database, Catalogue([ServiceItem(subsidy_item() | own)]))


@pytest.mark.parametrize("details", [{"granted": {}}, {}], ids=["current client", "released client"])
def test_a_payment_states_the_amount_that_follows_from_the_application(subsidies, details):
    number = subsidies.accepted(LICENCE, rate=12)
    subsidies.approve_anyway(number, **details)
    assert subsidies.read(number)["granted"] == {"pay": "960.00", "first": "480.00"}


def test_an_officer_enters_an_unknown_amount_within_its_limits(subsidies):
    number = subsidies.accepted(LICENCE)
    for amount, rule in ((None, "required"), ("20001", "maximum"), ("-1", "minimum"), ("many", "format")):
        assert subsidies.approval_errors(number, granted={"pay": amount}) == [("/granted/pay", rule)]
    subsidies.approve_anyway(number, granted={"pay": "¥1,000"})
    assert subsidies.read(number)["granted"] == {"pay": "1000.00", "first": "500.00"}


def limited_by(cases_database, limit, stated=("own",)):
    """Return an office that pays a tenth of the costs, but no more than this answer."""
    source = subsidy_source()
    pay = {"title": "补助金额", "kind": "amount", "product": ["own", 0.1], "schema": {"x-at-most": limit}}
    source["result"]["asks"] = {"pay": pay}
    source["result"]["fields"] = list(stated)
    own = {"code": LICENCE, "version": SHIPPED.get(LICENCE).version, "example": {"cost": "0.8", "has_refund": False}}
    item = compile_item(source, "subsidy", online=True) | own | {"online": True}
    catalogue = Catalogue([ServiceItem(item)])
    # other tests have filed cases under this code with another form
    backfill_holders(cases_database, catalogue, CIPHERS)
    return GrantDriver(cases_database, catalogue)


@pytest.mark.parametrize("limit", ["aid", "audit_cost"], ids=["unknown", "hidden by an unknown value"])
def test_no_amount_passes_an_unknown_limit_unnoticed(cases_database, limit):
    office = limited_by(cases_database, limit)
    confirmed, without_values = office.accepted(LICENCE), office.accepted(LICENCE)
    assert office.approval_errors(confirmed, granted={}, confirmed=[]) == [("/confirmed", "confirm")]
    office.act(confirmed, "approve", granted={}, confirmed=["unknown-limit:pay"])
    assert office.read(confirmed)["granted"] == {"pay": "800.00"}
    approval = office.do(get_history, confirmed, actor=OFFICER)["items"][-2]
    assert approval["details"] == {"unknown_limit": "confirmed"}
    assert ("/confirmed", "confirm") in office.approval_errors(without_values)


@pytest.mark.parametrize(("limit", "answers"), [("aid", {"rate": 12}), ("half_refund", {}), ("refund", {})])
def test_a_limit_that_is_kept_or_not_asked_blocks_nothing(cases_database, limit, answers):
    office = limited_by(cases_database, limit)
    number = office.accepted(LICENCE, **answers)
    office.act(number, "approve", granted={}, confirmed=[])
    assert office.read(number)["granted"] == {"pay": "800.00"}


def test_a_result_lacks_an_unknown_value_only_after_a_confirmation(cases_database):
    office = limited_by(cases_database, "refund", stated=["aid", "half_refund"])
    number = office.accepted(LICENCE)
    assert office.approval_errors(number, granted={}, confirmed=[]) == [("/confirmed", "confirm")]
    office.act(number, "approve", granted={}, confirmed=["unknown-value:aid"])
    assert [field["name"] for field in office.read(number)["fields"]] == ["pay"]
    another = limited_by(cases_database, "refund", stated=["aid", "half_refund"])
    another.act(another.accepted(LICENCE, rate=12), "approve", granted={}, confirmed=[])


def test_a_negative_amount_is_granted_only_after_a_confirmation(cases_database):
    office = limited_by(cases_database, "refund")
    number = office.accepted(LICENCE, has_refund=True, refund="9000")
    assert office.approval_errors(number, granted={}, confirmed=[]) == [("/confirmed", "confirm")]
    office.act(number, "approve", granted={}, confirmed=["negative:pay"])
    assert office.read(number)["granted"] == {"pay": "-100.00"}


def test_a_value_that_identifies_a_person_is_never_public(cases_database):
    fields = {name: {"title": name, "public": True, "identifies": name == "holder"} for name in ("holder", "scope")}
    source = subsidy_source()
    source["result"]["asks"] = fields
    own = {"code": LICENCE, "version": SHIPPED.get(LICENCE).version, "example": {"cost": "0.8", "has_refund": False}}
    item = compile_item(source, "subsidy", online=True) | own | {"online": True}
    office = GrantDriver(cases_database, Catalogue([ServiceItem(item)]))
    result = office.read(office.approved(LICENCE, holder="E12345678", scope="retail"))
    verified = office.do(verification.verify, KEYS, result["code"])
    assert [field["name"] for field in verified["fields"]] == ["result_name", "scope"]


def test_the_refunded_sum_is_on_every_form_of_the_result(office):
    number = office.approved(amount="¥6,123.40")
    result = office.read(number)
    assert result["granted"]["amount"] == "6123.40"
    assert [each["value"] for each in result["fields"] if each["name"] == "amount"] == ["6123.40"]
    assert result["named"] == SHIPPED.get(REFUND).description["example"]["insured_name"]
    printed = office.do(downloads.download_result, KEYS, number, "en", None)
    assert ["Refunded amount (yuan)", "6123.40"] in [[each["title"]["en"], each["value"]] for each in printed["fields"]]
    file = office.do(case_file.get_case_file, number)
    assert [each["value"] for each in file["result"]["granted"]] == list(result["granted"].values())
    assert office.do(queries.list_certificates, None, None)["items"][0]["granted"] == result["granted"]


@pytest.mark.bad_input("an approval with a missing or invalid amount, or with an expiry date in the past")
@pytest.mark.parametrize(
    ("granted", "wrong"),
    [
        ({}, [("/granted/amount", "required")]),
        ({"amount": "much"}, [("/granted/amount", "pattern")]),
        ({"amount": "612340"}, [("/granted/amount", "x-at-most")]),
        ({"amount": "8642.51"}, [("/granted/amount", "x-at-most")]),
        ({"amount": "1", "sum": "1"}, [("/granted/sum", "additionalProperties")]),
        # the platform alone gives numbers
        ({"amount": "1", "notice_number": "YB2026-000001"}, [("/granted/notice_number", "additionalProperties")]),
        ([], [("/granted", "type")]),
        ({"amount": "1\0"}, [("/granted/amount", "characters")]),
    ],
)
def test_a_wrong_answer_is_named_and_approves_nothing(office, granted, wrong):
    number = office.accepted()
    assert office.approval_errors(number, granted=granted) == wrong
    office.approve_anyway(number, granted={"amount": "0.50"})


def test_a_decision_in_one_go_takes_what_is_granted(office):
    filing = application_checks.prepare_filing(
        SHIPPED, office.citizen, Application(LICENCE, SHIPPED.get(LICENCE).description["example"])
    )
    number = office.do(submission.submit_case, filing)["number"]
    decide = {"note": None, "details": {"granted": {}}}
    with pytest.raises(InvalidInput) as refused:
        office.do(act_as_staff, number, "accept_and_approve", actor=OFFICER, versions="*", **decide)
    assert [error["pointer"] for error in refused.value.faults] == ["/granted/credit_code"]
    typed = {"granted": {"credit_code": CODE.lower()}}
    office.do(act_as_staff, number, "accept_and_approve", actor=OFFICER, details=typed, versions="*")
    result = office.read(number)
    assert result["granted"] == {"credit_code": CODE}
    # everybody may know the number of a business, and nothing else of the result
    verified = office.do(verification.verify, KEYS, result["code"])
    assert [(each["name"], each["value"]) for each in verified["fields"]] == [("credit_code", CODE)]


def test_an_approval_without_granted_lacks_the_required_values(office):
    assert office.approval_errors(office.accepted()) == [("/granted/amount", "required")]


def test_whoever_grants_needs_the_photo(cases_database):
    item = copy.deepcopy(SHIPPED.get("elderly-card").description)
    office = GrantDriver(cases_database, Catalogue([ServiceItem(item | {"department": OFFICER.department})]))
    number = office.accepted("elderly-card")
    assert office.given(supplies=()).approval_errors(number) == [("/documents/photo", "printed")]


@pytest.mark.bad_input("an approval with a missing or invalid amount, or with an expiry date in the past")
def test_the_office_may_set_the_expiry_date(cases_database):
    until = {"x-title": {"zh-Hans": "至", "zh-Hant": "至", "en": "Until"}, "type": "string", "format": "date"}
    granted = {"properties": {"valid_until": until | {"maxLength": 10}}}
    office = GrantDriver(cases_database, changed(LICENCE, granted=granted, valid_months=12))
    number = office.accepted(LICENCE)
    assert office.approval_errors(number, granted={"valid_until": "2026-03-01"}) == [
        ("/granted/valid_until", "formatMinimum")
    ]
    office.approve_anyway(number, granted={"valid_until": "2026-03-02"})
    result = office.read(number)
    assert (result["valid_until"], result["granted"]) == ("2026-03-02", {})
    assert office.read(office.approved(LICENCE))["valid_until"] == date(2027, 3, 2).isoformat()


@pytest.fixture
def dated(cases_database):
    """An office that grants the last day of certificates that replace each other."""
    item = copy.deepcopy(SHIPPED.get(LICENCE).description)
    until = {"x-title": {"zh-Hans": "有效期至", "en": "Last day"}, "type": "string", "format": "date", "maxLength": 10}
    item["result"] |= {"granted": {"properties": {"valid_until": until}}, "replaces_by": ["trade_name"]}
    item.pop("counts_once")
    return GrantDriver(cases_database, Catalogue([ServiceItem(item)]))


def test_a_certificate_that_is_valid_again_keeps_the_last_day_that_was_granted(dated):
    days = ("2030-01-01", "2027-01-01", "2028-01-01")
    _, second, third = [dated.approved(LICENCE, valid_until=day) for day in days]
    dated.do(downloads.revoke_result, third, "error", "because", actor=OFFICER)
    result = dated.read(second)
    assert (result["status"], result["valid_until"]) == ("valid", "2027-01-01")


def test_a_late_approval_of_an_older_application_changes_no_last_day_that_was_granted(dated):
    older = dated.accepted(LICENCE)
    newer = dated.approved(LICENCE, valid_until="2027-01-01")
    dated.approve_anyway(older, granted={"valid_until": "2030-01-01"}, newer="keep")
    result = dated.read(newer)
    assert (result["status"], result["valid_until"]) == ("valid", "2027-01-01")


def test_an_earlier_last_day_needs_a_question_and_after_reopening_alone_a_colleague(dated):
    dated = dated.given(supplies=("confirm",))
    short, colleague = {"valid_until": "2026-03-02"}, replace(OFFICER, subject="colleague")
    first, second = dated.approved(LICENCE, valid_until="2031-01-01"), dated.accepted(LICENCE)
    assert dated.approval_errors(second, granted=short, newer="ask") == [("/newer", "shorter")]
    dated.act(second, "refuse", colleague)
    dated.act(second, "reopen", OFFICER, versions="*")
    assert dated.approval_errors(second, granted=short) == [("/granted/valid_until", "reopenedShorter")]
    assert dated.read(first)["status"] == "valid"
    dated.act(second, "approve", colleague, granted=short, newer="keep")
    assert dated.read(first)["status"] == "superseded"


def numbered(pattern):
    """Return an item whose results have a number of this pattern."""
    description = copy.deepcopy(SHIPPED.get(REFUND).description)
    description["result"]["granted"]["properties"]["notice_number"]["x-number"] = pattern
    return ServiceItem(description)


def test_numbers_have_no_gaps_and_no_duplicates(cases_database):
    patterns = {"number": f"T{uuid.uuid4().hex[:8]}-{{year}}-{{count:4}}"}

    def take(attempt):
        with suppress(ZeroDivisionError), cases_database.transaction() as session:
            [number] = numbering.numbers_of(transaction(session), patterns, date(2026, 3, 2)).values()
            # every fifth decision fails after it has got a number
            return 1 / (attempt % 5) and number

    with ThreadPoolExecutor(20) as offices:
        given = sorted(filter(None, offices.map(take, range(200))))
    assert [int(number.rpartition("-")[2]) for number in given] == list(range(1, 161))
    assert given[0].endswith("-2026-0001")


def test_each_year_begins_a_series_and_a_case_keeps_its_number(cases_database):
    item = numbered(f"T{uuid.uuid4().hex[:8]}-{{year}}-{{count}}")
    office = GrantDriver(cases_database, Catalogue([*SHIPPED.all(), item]))
    first, second = (office.approved(amount="1.00") for _ in range(2))
    assert [office.read(each)["granted"]["notice_number"][-7:] for each in (first, second)] == ["-2026-1", "-2026-2"]
    for action in ("reopen", "refuse", "reopen"):
        office.act(first, action, OFFICER, versions="*")
    later = datetime(2027, 1, 4, 2, 0, tzinfo=UTC)
    office.approve_anyway(first, at=later, granted={"amount": "2.00"})
    result = office.read(first)
    assert (result["granted"]["amount"], result["granted"]["notice_number"][-7:]) == ("2.00", "-2026-1")
    assert office.read(office.approved(at=later, amount="1.00"))["granted"]["notice_number"].endswith("-2027-1")


def test_a_result_names_its_authority_with_its_region(office):
    result = office.read(office.approved(amount="1.00"))
    assert result["department"] == OFFICER.department
    assert result["department_name"]["zh-Hans"] == "广安市广安区医疗保障局"
    verified = office.do(verification.verify, KEYS, result["code"])
    assert verified["department_name"] == result["department_name"]


def test_who_approves_a_reopened_case_reads_what_was_granted_before(dated):
    supervisor = Actor("mei", "web", roles=("officer", "supervisor"), department=OFFICER.department)
    number = dated.approved(LICENCE, valid_until="2030-01-01")
    dated.act(number, "reopen", supervisor, versions="*")
    assert dated.do(case_file.get_case_file, number, actor=OFFICER)["granted_before"] == {"valid_until": "2030-01-01"}
    assert "granted_before" not in dated.do(case_file.get_case_file, number)


def test_a_refusal_in_between_does_not_hide_what_was_granted(office):
    department = SHIPPED.get(REFUND).department
    supervisor = Actor("mei", "web", roles=("officer", "supervisor"), department=department)
    number = office.approved(amount="6123.40")
    for action in ("reopen", "refuse", "reopen"):
        office.act(number, action, supervisor, versions="*")
    assert office.do(case_file.get_case_file, number, actor=supervisor)["granted_before"]["amount"] == "6123.40"


def test_a_renewal_loses_no_day_although_it_replaces_nothing(cases_database):
    item = copy.deepcopy(SHIPPED.get(LICENCE).description)
    item["result"] |= {"granted": {"properties": {}}, "valid_months": 12}
    item.pop("counts_once")
    office = GrantDriver(cases_database, Catalogue([ServiceItem(item)]))

    def last_day(at, key=None, **answers):
        application = Application(LICENCE, item["example"] | answers, key)
        filing = application_checks.prepare_filing(office.catalogue, office.citizen, application)
        number = office.do(submission.submit_case, filing)["number"]
        office.act(number, "accept", CLERK)
        office.approve_anyway(number, at=at)
        return office.read(number)["valid_until"]

    first, in_time = office.approved(LICENCE), datetime(2027, 2, 10, 2, 0, tzinfo=UTC)
    assert office.read(first)["valid_until"] == "2027-03-02"
    assert last_day(datetime(2026, 6, 1, 2, 0, tzinfo=UTC)) == "2027-06-01", "it is too early for a renewal"
    assert last_day(in_time, trade_name="另一家店") == "2028-02-10", "it is about something else"
    assert last_day(in_time) == "2028-03-02"
    draft = office.do(renewal.renew_certificate, f"{first}-1", None, at=in_time)["draft"]
    assert last_day(in_time, draft, trade_name="改了名的店") == "2028-03-02"
    assert office.read(first)["status"] == "valid"


def test_a_result_has_official_labels_where_the_form_asks_in_everyday_words(office):
    labels = {"trade_name": {"zh-Hans": "字号"}}
    office.catalogue = changed(LICENCE, labels=labels)
    number = office.accepted(LICENCE)
    office.act(number, "refuse")
    printed = office.do(downloads.download_result, KEYS, number, "zh-Hans", None)
    assert [each["title"]["zh-Hans"] for each in printed["fields"][:2]] == ["经营者姓名", "字号"]


@pytest.mark.parametrize(
    ("result", "has_validity"),
    [({}, False), ({"form": "record"}, False), ({"valid_months": 6}, True), ({"form": "certificate"}, True)],
)
def test_a_payment_statement_shows_no_validity(office, result, has_validity):
    office.catalogue = changed(REFUND, **result)
    assert office.read(office.approved(amount="1"))["has_validity"] is has_validity


@pytest.mark.parametrize(("typed", "stored"), [("6123.4", "6123.40"), ("0100", "100.00"), ("8642.5", "8642.50")])
def test_amounts_are_normalized(office, typed, stored):
    number = office.accepted(total_amount="8642.5")
    office.approve_anyway(number, granted={"amount": typed})
    result = office.read(number)
    printed = {each["name"]: each["value"] for each in result["fields"]}
    assert (result["granted"]["amount"], printed["amount"], printed["total_amount"]) == (stored, stored, "8642.50")


def without(item, name, keyword):
    """Return a catalogue in which a granted field lacks a keyword, as in the previous release."""
    granted = copy.deepcopy(SHIPPED.get(item).description["result"]["granted"])
    del granted["properties"][name][keyword]
    return changed(item, granted=granted)


def test_a_new_limit_covers_the_cases_that_are_running(office):
    previous = without(REFUND, "amount", "x-at-most").get(REFUND)
    assert office.do(granted_fields.restrictions, previous, "x-at-most", actor=OFFICER) == {"amount": "total_amount"}


def reopen(office, number, at=NOW):
    office.act(number, "reopen", OFFICER, versions="*", at=at)


def test_two_businesses_never_have_one_credit_code(office):
    office = office.given(supplies=("confirm",))
    code = new_credit_code()
    first = office.approved(LICENCE, credit_code=code)
    second = office.accepted(LICENCE, trade_name="另一家店")
    with pytest.raises(InvalidInput) as refused:
        office.act(second, "approve", granted={"credit_code": code.lower()})
    assert refused.value.faults == [{"pointer": "/granted/credit_code", "rule": "x-unique", "value": first}]
    reopen(office, first)
    office.act(first, "approve", granted={"credit_code": code})
    # the first case had it by mistake
    reopen(office, first)
    office.act(second, "approve", granted={"credit_code": code})
    assert office.approval_errors(first, granted={"credit_code": code}) == [("/granted/credit_code", "x-unique")]


def test_a_certificate_that_replaces_another_may_keep_its_number(cases_database):
    office, code = GrantDriver(cases_database, changed(LICENCE, replaces_by=["trade_name"])), new_credit_code()
    first, second = (office.approved(LICENCE, credit_code=code) for _ in range(2))
    assert [office.read(each)["status"] for each in (first, second)] == ["superseded", "valid"]
    stranger = GrantDriver(cases_database, office.catalogue)
    assert stranger.approval_errors(stranger.accepted(LICENCE), granted={"credit_code": code})


@pytest.mark.no_retry
def test_only_one_of_concurrent_approvals_gets_the_credit_code(office):
    code, numbers = new_credit_code(), [office.accepted(LICENCE) for _ in range(4)]

    def approve(number):
        with suppress(InvalidInput):
            office.approve_anyway(number, granted={"credit_code": code})
            return number

    with ThreadPoolExecutor(len(numbers)) as officers:
        assert len(list(filter(None, officers.map(approve, numbers)))) == 1


def approve_as_system(office, notice_number):
    system = Actor("insurer", "insurer", department=OFFICER.department, scopes=(WORK_SCOPE,))
    number = office.accepted()
    office.do(assignable_officers.remember, actor=system)
    office.act(number, "assign", OFFICER, details={"to": system.subject}, versions="*", note=None)
    details, official = {"granted": {"amount": "1.00", "notice_number": notice_number}}, {"id": "1", "name": "欧阳明"}
    act = partial(office.do, officials.act_for_official, number, "approve", official, actor=system, versions="*")
    with pytest.raises(InvalidInput, match="confirm") as warned:
        act(details=details)
    act(details=details | {"confirmed": [fault["value"] for fault in warned.value.faults]})


def test_a_system_cannot_send_a_number_that_was_given(office):
    first = office.approved(amount="1.00")
    given = office.read(first)["granted"]["notice_number"]
    # a case keeps the number of a series while it is reopened
    reopen(office, first)
    for spelled in (given, given.lower().replace("-", " ")):
        with pytest.raises(InvalidInput) as refused:
            approve_as_system(office, spelled)
        assert refused.value.faults == [{"pointer": "/granted/notice_number", "rule": "x-unique", "value": first}]
    approve_as_system(office, f"yb2026-{int(given[-6:]) + 1:06}")
    assert office.read(office.approved(amount="1.00"))["granted"]["notice_number"][-6:] == f"{int(given[-6:]) + 2:06}"


def found_by(office, search, actor=OFFICER):
    """Return the cases that the search box finds. The list of cases must find the same."""
    found = [each["number"] for each in office.do(person_search.list_cases_of, [], search, actor=actor)["items"]]
    assert found == [
        each["number"] for each in office.do(lists.list_cases, None, None, {"q": search}, actor=actor)["items"]
    ]
    return found


def test_staff_find_a_case_by_every_number_of_its_result(office):
    invoice, code = new_invoice_number(), new_credit_code()
    refund, licence = office.accepted(invoice_number=invoice), office.approved(LICENCE, credit_code=code)
    office.approve_anyway(refund, granted={"amount": "6123.40"})
    result = office.read(refund)
    for search in (result["number"], f"No. {refund}-1", result["code"], result["granted"]["notice_number"], invoice):
        assert found_by(office, search) == [refund], search
    assert found_by(office, code.lower()) == [licence]
    assert office.do(number_blind_index.find_cases, f"统一社会信用代码：{code}", actor=OFFICER) == [licence]
    assert found_by(office, code, replace(OFFICER, department="civil-affairs")) == []
    for search in (f"{refund}-2", SHIPPED.get(REFUND).description["example"]["id_number"]):
        assert found_by(office, search) == []


def test_numbers_are_found_after_key_rotation(office):
    code, new_key = new_credit_code(), "B" * 43
    number = office.approved(LICENCE, credit_code=code)

    def find(tx):
        return number_blind_index.find_cases(replace(tx, ciphers=ciphers_of(new_key)), code)

    assert office.do(find, actor=OFFICER) == []
    try:
        backfill.rehash(office.database, SHIPPED, ciphers_of(new_key, KEY))
        assert office.do(find, actor=OFFICER) == [number]
    finally:
        backfill.rehash(office.database, SHIPPED, CIPHERS)


class Upgrade:
    """Makes results look as the previous release stored them, and asks `onehall doctor` about them."""

    def __init__(self, database):
        self.database = database

    def execute(self, statement, number):
        with self.database.transaction() as session:
            session.execute(text(statement), {"number": number})

    def run(self, *numbers):
        for number in numbers:
            self.execute("UPDATE results SET number_hashes = NULL WHERE number = :number", number)
        convert_all(result_numbers.IndexResults.convert, lambda: opened(self.database))

    def findings(self, cases):
        found = [
            each
            for each in find_in(self.database, wrongly_issued_results.find)
            if cases in each.values.get("cases", "").split(", ")
        ]
        assert all(cases in each.to_line().says for each in found)
        return [each.code for each in found]


@pytest.fixture
def upgrade(cases_database, monkeypatch):
    monkeypatch.setattr(result_numbers, "BATCH_SIZE", 1)
    return Upgrade(cases_database)


def test_duplicate_numbers_are_listed_until_an_officer_has_reopened_one(office, upgrade):
    previous, code = GrantDriver(office.database, without(LICENCE, "credit_code", "x-unique")), new_credit_code()
    older, newer = (previous.approved(LICENCE, at, credit_code=code) for at in (NOW, NOW + timedelta(minutes=1)))
    upgrade.run(older, newer)
    assert found_by(office, code) == [newer, older]
    assert upgrade.findings(f"{newer} / {older}") == ["numbers-doubled"]
    assert [previous.read(each)["status"] for each in (older, newer)] == ["valid", "valid"]
    reopen(office, older)
    assert upgrade.findings(f"{newer} / {older}") == []


def test_duplicates_are_listed_when_a_field_becomes_unique(office, upgrade, monkeypatch):
    monkeypatch.setattr(backfill, "BATCH_SIZE", 10)
    previous, code = GrantDriver(office.database, without(LICENCE, "credit_code", "x-unique")), new_credit_code()
    older, newer = (previous.approved(LICENCE, at, credit_code=code) for at in (NOW, NOW + timedelta(minutes=1)))
    for catalogue, codes in ((previous.catalogue, []), (SHIPPED, ["numbers-doubled"])):
        assert not backfill.check_unique(lambda: opened(office.database), catalogue)
        assert upgrade.findings(f"{newer} / {older}") == codes


def test_a_printed_number_is_found_without_its_label(office):
    digits = str(uuid.uuid4().int % 10**12 + 10**12)
    number = office.accepted(invoice_number=f"NO00{digits}")
    office.approve_anyway(number, granted={"amount": "1.00"})
    assert found_by(office, f"00{digits}") == found_by(office, digits) == [number]


def test_a_case_with_a_duplicate_serial_number_gets_a_new_one(office, upgrade, monkeypatch):
    older, later = office.approved(amount="1.00"), NOW + timedelta(minutes=1)
    given = office.read(older)["granted"]["notice_number"]
    with monkeypatch.context() as previous:
        previous.setattr(uniqueness, "unique_in", lambda *_: {})
        previous.setattr(numbering, "_next", lambda *_: given)
        newer = office.approved(at=later, amount="1.00")
    upgrade.run(older, newer)
    assert upgrade.findings(f"{newer} / {older}") == ["numbers-doubled"]
    reopen(office, newer, later)
    office.approve_anyway(newer, at=later, granted={"amount": "1.00"})
    assert office.read(newer)["granted"]["notice_number"] != given


ENTRY = """
    INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject, details)
    SELECT number, 100, issued_at - interval '{before}', '{event}', 'web', 'officer', 'eve', '{details}'
    FROM results WHERE number = :number
"""


@pytest.mark.parametrize(
    ("event", "details", "before", "codes"),
    [
        ("case.step-finished", "{}", "0", ["steps-skipped"]),
        ("case.step-finished", "{}", "1 second", []),
        ("case.declaration-checked", '{"outcome": "untrue"}', "1 day", ["approved-after-untrue"]),
    ],
)
def test_doubtful_approvals_are_listed_until_an_officer_writes_a_note(office, upgrade, event, details, before, codes):
    number = office.approved(amount="1.00")
    upgrade.execute(ENTRY.format(event=event, details=details, before=before), number)
    upgrade.run(number)
    after = datetime.now(UTC) + timedelta(days=1)
    office.do(notes.add_note, number, "The applicant has called.", actor=CLERK, at=after)
    assert upgrade.findings(number) == codes
    office.do(notes.add_note, number, "The inspection took place.", actor=OFFICER, at=after)
    assert upgrade.findings(number) == []


def test_a_valid_certificate_on_an_untrue_declaration_is_listed_until_it_is_revoked(office, upgrade):
    number = office.approved(LICENCE, credit_code=new_credit_code())
    upgrade.execute(
        "INSERT INTO declaration_checks (number, applicant, department, region, due_on, outcome, checked_at,"
        " checked_by) SELECT number, applicant, department, region, current_date, 'untrue', now(), 'eve' FROM cases"
        " WHERE number = :number",
        number,
    )
    assert upgrade.findings(number) == ["certificates-restored-wrongly"]
    supervisor = replace(OFFICER, roles=("officer", "supervisor"))
    office.do(downloads.revoke_result, number, "false-statement", "because", actor=supervisor)
    assert upgrade.findings(number) == []


@pytest.mark.parametrize(
    ("prefix", "card"), [("110101", "居民身份证"), ("820000", "港澳居民居住证"), ("830000", "台湾居民居住证")]
)
def test_a_result_names_one_identity_document(office, prefix, card):
    number = office.accepted(id_document="id_number", id_number=with_check_digit(f"{prefix}19800101001"))
    office.act(number, "refuse")
    printed = office.do(downloads.download_result, KEYS, number, "zh-Hans", None)
    [row] = [each for each in printed["fields"] if each["name"] == "id_document"]
    assert row["labels"][row["value"]]["zh-Hans"] == card
