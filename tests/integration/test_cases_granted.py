"""What an office grants with an approval: it is checked, numbered, and on the result."""

import copy
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, date, datetime

import pytest

from contracts.actors import Actor
from contracts.errors import InvalidInput
from services.cases import commands
from services.cases import queries as case_queries
from services.cases.application import Application
from services.cases.catalogue.model import Catalogue, ServiceItem
from services.cases.cross_region import places
from services.cases.drafts import renewing
from services.cases.results import commands as downloads
from services.cases.results import numbering, queries
from services.cases.results.limits import ResultKeys
from tests.seals import KEY
from tests.transactions import SHIPPED, transaction

NOW = datetime(2026, 3, 2, 2, 0, tzinfo=UTC)
CLERK = Actor("carol", "hall", "hall", roles=("clerk",))
OFFICER = Actor("eve", "web", roles=("officer",), department="market-regulation")
REFUND, LICENCE = "medical-reimbursement", "sole-trader"
CODE = "92511602MA6B12345X"
KEYS = ResultKeys(KEY)


class Office:
    def __init__(self, database, catalogue=SHIPPED):
        self.database, self.catalogue = database, catalogue
        self.citizen = Actor(str(uuid.uuid4()), "web", acr=3)

    def do(self, actor, command, *arguments, at=NOW, **more):
        with self.database.transaction() as session:
            tx = transaction(session, actor, at, self.catalogue, places=places.read())
            return command(tx, *arguments, **more)

    def accepted(self, item=REFUND):
        filing = commands.prepare_filing(
            self.catalogue, self.citizen, Application(item, self.catalogue.get(item).description["example"])
        )
        number = self.do(self.citizen, commands.submit_case, filing)["number"]
        self.act(number, "accept", CLERK)
        return number

    def act(self, number, action, actor=OFFICER, at=NOW, **details):
        self.do(actor, commands.act_on_case, number, action, at=at, note="because", details=details or None)

    def approved(self, item=REFUND, at=NOW, **granted):
        number = self.accepted(item)
        self.act(number, "approve", at=at, granted=granted)
        return number

    def read(self, number):
        return self.do(self.citizen, queries.get_result, number, None)

    def faults(self, number, **details):
        with pytest.raises(InvalidInput) as refused:
            self.act(number, "approve", **details)
        return [(fault["pointer"], fault["rule"]) for fault in refused.value.faults]


@pytest.fixture
def office(cases_database):
    return Office(cases_database)


def changed(item, **result):
    """Return a catalogue in which the result of an item has other rules."""
    description = copy.deepcopy(SHIPPED.get(item).description)
    description["result"] |= result
    return Catalogue([*(each for each in SHIPPED.all() if each.code != item), ServiceItem(description)])


def test_the_refunded_sum_is_on_every_form_of_the_result(office):
    number = office.approved(amount="¥6,123.40")
    result = office.read(number)
    assert result["granted"]["amount"] == "6123.40"
    assert [each["value"] for each in result["fields"] if each["name"] == "amount"] == ["6123.40"]
    assert result["named"] == SHIPPED.get(REFUND).description["example"]["insured_name"]
    printed = office.do(office.citizen, downloads.download_result, KEYS, number, "en", None)
    assert ["Refunded amount (yuan)", "6123.40"] in [[each["title"]["en"], each["value"]] for each in printed["fields"]]
    file = office.do(office.citizen, case_queries.get_case_file, number)
    assert [each["value"] for each in file["result"]["granted"]] == list(result["granted"].values())
    assert office.do(office.citizen, queries.list_certificates, None, None)["items"][0]["granted"] == result["granted"]


@pytest.mark.bad_input("an approval without the granted sum, with a wrong one, or with a last day that has passed")
@pytest.mark.parametrize(
    ("granted", "wrong"),
    [
        ({}, [("/granted/amount", "required")]),
        ({"amount": "much"}, [("/granted/amount", "pattern")]),
        ({"amount": "1", "sum": "1"}, [("/granted/sum", "additionalProperties")]),
        # the platform alone gives numbers
        ({"amount": "1", "notice_number": "YB2026-000001"}, [("/granted/notice_number", "additionalProperties")]),
        ([], [("/granted", "type")]),
        ({"amount": "1\0"}, [("/granted/amount", "characters")]),
    ],
)
def test_a_wrong_answer_is_named_and_approves_nothing(office, granted, wrong):
    number = office.accepted()
    assert office.faults(number, granted=granted) == wrong
    office.act(number, "approve", granted={"amount": "0.50"})


def test_a_decision_in_one_go_takes_what_is_granted(office):
    filing = commands.prepare_filing(
        SHIPPED, office.citizen, Application(LICENCE, SHIPPED.get(LICENCE).description["example"])
    )
    number = office.do(office.citizen, commands.submit_case, filing)["number"]
    decide = {"note": None, "details": {"granted": {}}}
    with pytest.raises(InvalidInput) as refused:
        office.do(OFFICER, commands.decide_at_once, number, "accept_and_approve", **decide)
    assert [fault["pointer"] for fault in refused.value.faults] == ["/granted/credit_code"]
    typed = {"granted": {"credit_code": CODE.lower()}}
    office.do(OFFICER, commands.decide_at_once, number, "accept_and_approve", details=typed)
    result = office.read(number)
    assert result["granted"] == {"credit_code": CODE}
    # everybody may know the number of a business, and nothing else of the result
    verified = office.do(office.citizen, queries.verify, KEYS, result["code"])
    assert [(each["name"], each["value"]) for each in verified["fields"]] == [("credit_code", CODE)]


def test_programs_of_former_releases_approve_without_it_unless_the_item_needs_all(cases_database):
    number = (office := Office(cases_database)).accepted()
    office.act(number, "approve")
    assert list(office.read(number)["granted"]) == ["notice_number"]
    granted = SHIPPED.get(REFUND).description["result"]["granted"]
    strict = Office(cases_database, changed(REFUND, granted=granted, complete=True))
    assert strict.faults(strict.accepted()) == [("/granted/amount", "required")]


def test_whoever_grants_needs_the_photo(cases_database):
    item = copy.deepcopy(SHIPPED.get("elderly-card").description)
    office = Office(cases_database, Catalogue([ServiceItem(item | {"department": OFFICER.department})]))
    number = office.accepted("elderly-card")
    assert office.faults(number, granted={}) == [("/documents/photo", "printed")]
    office.act(number, "approve")


@pytest.mark.bad_input("an approval without the granted sum, with a wrong one, or with a last day that has passed")
def test_the_office_may_say_the_last_day(cases_database):
    until = {"x-title": {"zh-Hans": "至", "zh-Hant": "至", "en": "Until"}, "type": "string", "format": "date"}
    granted = {"properties": {"valid_until": until | {"maxLength": 10}}}
    office = Office(cases_database, changed(LICENCE, granted=granted, valid_months=12))
    number = office.accepted(LICENCE)
    assert office.faults(number, granted={"valid_until": "2026-03-01"}) == [("/granted/valid_until", "formatMinimum")]
    office.act(number, "approve", granted={"valid_until": "2026-03-02"})
    result = office.read(number)
    assert (result["valid_until"], result["granted"]) == ("2026-03-02", {})
    assert office.read(office.approved(LICENCE))["valid_until"] == date(2027, 3, 2).isoformat()


@pytest.fixture
def dated(cases_database):
    """An office that grants the last day of certificates that replace each other."""
    item = copy.deepcopy(SHIPPED.get(LICENCE).description)
    until = {"x-title": {"en": "Last day"}, "type": "string", "format": "date", "maxLength": 10}
    item["result"] |= {"granted": {"properties": {"valid_until": until}}, "replaces_by": ["trade_name"]}
    item.pop("counts_once")
    return Office(cases_database, Catalogue([ServiceItem(item)]))


def test_a_certificate_that_is_valid_again_keeps_the_last_day_that_was_granted(dated):
    days = ("2030-01-01", "2027-01-01", "2028-01-01")
    _, second, third = [dated.approved(LICENCE, valid_until=day) for day in days]
    dated.do(OFFICER, downloads.revoke_result, third, "error", "because")
    result = dated.read(second)
    assert (result["status"], result["valid_until"]) == ("valid", "2027-01-01")


def test_a_late_approval_of_an_older_application_changes_no_last_day_that_was_granted(dated):
    older = dated.accepted(LICENCE)
    newer = dated.approved(LICENCE, valid_until="2027-01-01")
    dated.act(older, "approve", granted={"valid_until": "2030-01-01"}, newer="keep")
    result = dated.read(newer)
    assert (result["status"], result["valid_until"]) == ("valid", "2027-01-01")


def numbered(pattern):
    """Return an item whose results have a number of this pattern."""
    description = copy.deepcopy(SHIPPED.get(REFUND).description)
    description["result"]["granted"]["properties"]["notice_number"]["x-number"] = pattern
    return ServiceItem(description)


def test_numbers_have_no_gaps_and_no_doubles(cases_database):
    item = numbered(f"T{uuid.uuid4().hex[:8]}-{{year}}-{{count:4}}")

    def take(attempt):
        with suppress(ZeroDivisionError), cases_database.transaction() as session:
            [number] = numbering.numbers_of(transaction(session), item, "-", 1, date(2026, 3, 2)).values()
            # every fifth decision fails after it has got a number
            return 1 / (attempt % 5) and number

    with ThreadPoolExecutor(20) as offices:
        given = sorted(filter(None, offices.map(take, range(200))))
    assert [int(number.rpartition("-")[2]) for number in given] == list(range(1, 161))
    assert given[0].endswith("-2026-0001")


def test_each_year_begins_a_series_and_a_case_keeps_its_number(cases_database):
    item = numbered(f"T{uuid.uuid4().hex[:8]}-{{year}}-{{count}}")
    office = Office(cases_database, Catalogue([*SHIPPED.all(), item]))
    first, second = (office.approved(amount="1.00") for _ in range(2))
    assert [office.read(each)["granted"]["notice_number"][-7:] for each in (first, second)] == ["-2026-1", "-2026-2"]
    for action in ("reopen", "refuse", "reopen"):
        office.do(OFFICER, commands.act_on_case, first, action, note="because", versions="*")
    later = datetime(2027, 1, 4, 2, 0, tzinfo=UTC)
    office.act(first, "approve", at=later, granted={"amount": "2.00"})
    result = office.read(first)
    assert (result["granted"]["amount"], result["granted"]["notice_number"][-7:]) == ("2.00", "-2026-1")
    assert office.read(office.approved(at=later, amount="1.00"))["granted"]["notice_number"].endswith("-2027-1")


def test_a_result_names_its_authority_with_its_place(office):
    result = office.read(office.approved(amount="1.00"))
    assert result["department"] == OFFICER.department
    assert result["department_name"]["zh-Hans"] == "广安市广安区医疗保障局"
    verified = office.do(office.citizen, queries.verify, KEYS, result["code"])
    assert verified["department_name"] == result["department_name"]


def test_who_approves_a_reopened_case_reads_what_was_granted_before(dated):
    supervisor = Actor("mei", "web", roles=("officer", "supervisor"), department=OFFICER.department)
    number = dated.approved(LICENCE, valid_until="2030-01-01")
    dated.do(supervisor, commands.act_on_case, number, "reopen", note="because", versions="*")
    assert dated.do(OFFICER, case_queries.get_case_file, number)["granted_before"] == {"valid_until": "2030-01-01"}
    assert "granted_before" not in dated.do(dated.citizen, case_queries.get_case_file, number)


def test_a_refusal_in_between_does_not_hide_what_was_granted(office):
    department = SHIPPED.get(REFUND).department
    supervisor = Actor("mei", "web", roles=("officer", "supervisor"), department=department)
    number = office.approved(amount="6123.40")
    for action in ("reopen", "refuse", "reopen"):
        office.do(supervisor, commands.act_on_case, number, action, note="because", versions="*")
    assert office.do(supervisor, case_queries.get_case_file, number)["granted_before"]["amount"] == "6123.40"


def test_a_renewal_loses_no_day_although_it_replaces_nothing(cases_database):
    item = copy.deepcopy(SHIPPED.get(LICENCE).description)
    item["result"] |= {"granted": {"properties": {}}, "valid_months": 12}
    item.pop("counts_once")
    office = Office(cases_database, Catalogue([ServiceItem(item)]))

    def last_day(at, key=None, **answers):
        application = Application(LICENCE, item["example"] | answers, key)
        filing = commands.prepare_filing(office.catalogue, office.citizen, application)
        number = office.do(office.citizen, commands.submit_case, filing)["number"]
        office.act(number, "accept", CLERK)
        office.act(number, "approve", at=at)
        return office.read(number)["valid_until"]

    first, in_time = office.approved(LICENCE), datetime(2027, 2, 10, 2, 0, tzinfo=UTC)
    assert office.read(first)["valid_until"] == "2027-03-02"
    assert last_day(datetime(2026, 6, 1, 2, 0, tzinfo=UTC)) == "2027-06-01", "it is too early for a renewal"
    assert last_day(in_time, trade_name="另一家店") == "2028-02-10", "it is about something else"
    assert last_day(in_time) == "2028-03-02"
    draft = office.do(office.citizen, renewing.renew_certificate, f"{first}-1", None, at=in_time)["draft"]
    assert last_day(in_time, draft, trade_name="改了名的店") == "2028-03-02"
    assert office.read(first)["status"] == "valid"


def test_a_result_has_official_labels_where_the_form_asks_in_everyday_words(office):
    labels = {"trade_name": {"zh-Hans": "字号"}}
    office.catalogue = changed(LICENCE, labels=labels)
    number = office.accepted(LICENCE)
    office.act(number, "refuse")
    printed = office.do(office.citizen, downloads.download_result, KEYS, number, "zh-Hans", None)
    assert [each["title"]["zh-Hans"] for each in printed["fields"][:2]] == ["经营者姓名", "字号"]


@pytest.mark.parametrize(
    ("result", "has_validity"),
    [({}, False), ({"form": "record"}, False), ({"valid_months": 6}, True), ({"form": "certificate"}, True)],
)
def test_a_statement_of_a_payment_says_nothing_of_its_validity(office, result, has_validity):
    office.catalogue = changed(REFUND, **result)
    assert office.read(office.approved(amount="1"))["has_validity"] is has_validity
