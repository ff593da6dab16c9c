"""The table of granted cases shows a case as new at most once, and leaves out nothing that an office must know."""

import io
import itertools
from dataclasses import replace
from datetime import timedelta

import pytest
from openpyxl import load_workbook

from chassis.util import clock
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.catalogue.item_result import ItemResult
from services.cases.core.for_whom.domain import BankAccount, ConcernedPerson
from services.cases.documents.results import store
from services.cases.documents.results.drafts import completion
from services.cases.documents.results.particulars import Particulars, Payment
from services.cases.lists.granted_cases import queries
from tests.support.cases import offers
from tests.support.cases.driver import CLERK, NOW, OFFICER, SUPERVISOR
from tests.support.cases.grounds import stored_as_unconfirmed
from tests.support.cases.places import read_places
from tests.support.cases.results import ResultDriver
from tests.support.checks.sql_counter import counting
from tests.support.factories.encryption_keys import RESULTS
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.old_schemas import migrate_again

WEEKS = itertools.count()
INVOICES = itertools.count(10_000_000)


class Office(ResultDriver):
    """Each test has a week of its own, whose days are counted from 0."""

    item = "medical-reimbursement"
    versions = "*"

    def __init__(self, database):
        super().__init__(database)
        self.patient = new_id_number()
        self.now = NOW + timedelta(weeks=next(WEEKS))

    @property
    def officer(self):
        return replace(SUPERVISOR, department=self.catalogue.get(self.item).department)

    def on(self, day):
        return self.now + timedelta(days=day)

    def date(self, day):
        return self.on(day).date().isoformat()

    def grant(self, amount="100"):
        number = self.file(invoice_number=str(next(INVOICES)), id_number=self.patient)
        self.act(number, "accept")
        self.approve(number, 0, amount)
        return number

    def approve(self, number, day, amount):
        self.approve_anyway(number, at=self.on(day), **({"granted": {"amount": amount}} if amount else {}))

    def reopen(self, number, day):
        self.act(number, "reopen", at=self.on(day))

    def revoke_on(self, number, day):
        self.call("revoke_result", number, "ground-gone", "because", actor=self.officer, at=self.on(day))

    def restate(self, number, particulars):
        result, content = self.newest(number)
        self.sql("DELETE FROM decision_grounds WHERE result = :id", id=result.id)
        self.sql("DELETE FROM results WHERE id = :id", id=result.id)
        with self.database.transaction() as session:
            store.insert(session, RESULTS, result, replace(content, particulars=particulars))

    def table(self, day, actor=None):
        days = (self.date(day), self.date(day))
        reader = {"actor": actor or self.officer, "at": self.on(day + 1)}
        numbers = self.call("list_granted_cases", self.item, *days, **reader)["numbers"]
        return self.call("list_granted_rows", numbers, *days, **reader)

    def kinds(self, day):
        return [row["kind"] for row in self.table(day)["rows"]]


@pytest.fixture
def office(cases_database):
    return Office(cases_database)


def download(city, actor, item, first, last):
    days = {"item": item, "from": first, "until": last}
    response = offers.open_pages(city, actor).get("/work/granted/export.xlsx", params=days).raise_for_status()
    assert response.headers["Cache-Control"] == "no-store"
    return load_workbook(io.BytesIO(response.content))


def read_rows(sheet):
    headings, *rows = sheet.values
    return [dict(zip(headings, row, strict=True)) for row in rows]


def test_a_corrected_case_is_new_only_once(office):
    number = office.grant()
    assert office.kinds(0) == ["new"]
    office.reopen(number, 1)
    assert office.kinds(1) == ["revoked"]
    office.approve(number, 2, "120")
    [row] = office.table(2)["rows"]
    assert (row["kind"], row["corrects"]) == ("correction", f"{number}-1")
    assert [office.kinds(day) for day in (0, 1, 3)] == [["replaced"], ["replaced"], []]


@pytest.mark.parametrize("day", [0, 2])
def test_an_approval_that_no_table_has_shown_does_not_keep_the_case_from_being_paid(office, day):
    number = office.grant("1000")
    office.reopen(number, 0)
    office.approve(number, day, "100")
    rows = [row for each in range(4) for row in office.table(each)["rows"]]
    assert [(row["kind"], row["document"]) for row in rows] == [("replaced", f"{number}-1"), ("new", f"{number}-2")]


def test_an_approval_after_a_refusal_is_new(office):
    number = office.decide(office.item, "refuse", at=office.now)
    office.reopen(number, 1)
    office.approve(number, 1, "100")
    assert [office.kinds(0), office.kinds(1)] == [[], ["new"]]


@pytest.mark.parametrize("taker", [{"to": "civil-affairs"}, {"region": "511603"}])
def test_a_row_stays_with_the_office_that_has_granted(office, taker):
    payer = replace(office.officer, region="511602")
    number = office.grant()
    office.reopen(number, 1)
    office.given(places=read_places()).act(
        number, "transfer", at=office.on(1), details={"to": payer.department} | taker
    )
    other = replace(payer, department=taker.get("to", payer.department), region=taker.get("region", payer.region))

    def read(day, actor):
        return [(row["kind"], row["document"]) for row in office.table(day, actor)["rows"]]

    assert read(1, payer) == [("revoked", f"{number}-1")]
    assert read(1, other) == []
    office.approve_anyway(number, other, at=office.on(2), granted={"amount": "120"})
    assert [read(day, payer) for day in (0, 1, 2)] == [[("revoked", f"{number}-1")]] * 2 + [[]]
    assert [read(day, other) for day in (0, 1, 2)] == [[], [], [("transferred", f"{number}-2")]]
    with office.database.transaction() as session:
        session.exec_driver_sql("ALTER TABLE results DROP COLUMN region")
        migrate_again(session, "cases", "regions_of_results")
    assert [len(read(0, actor)) for actor in (payer, other)] == [1, 0]


def test_a_revocation_is_in_the_table_of_its_day_and_has_no_account(office):
    office.revoke_on(office.grant(), 3)
    [row] = office.table(3)["rows"]
    assert (row["kind"], row["revoked_on"], row["account"]) == ("revoked", office.date(3), None)
    assert [office.kinds(0), office.kinds(2)] == [["revoked"], []]


def test_a_renewal_revokes_nothing_and_hides_no_later_revocation(office):
    office.item = "residence-permit"
    first = office.decide(at=office.on(0))
    office.decide(at=office.on(1))
    assert office.rows(first) == [(1, "superseded", "renewed")]
    assert office.kinds(0) == ["new"]
    office.revoke_on(first, 3)
    assert [office.kinds(1), office.kinds(3)] == [["new"], ["revoked"]]


def test_a_day_ends_at_the_citys_midnight(office):
    number = office.grant()
    office.act(number, "reopen", at=office.now.replace(hour=16))
    office.approve(number, 2, "100")
    assert [office.kinds(1), office.kinds(2)] == [["replaced"], ["correction"]]


def test_a_payment_without_an_amount_stands_apart(office, monkeypatch):
    # an approval of 0 is refused, but earlier releases have stored such results
    monkeypatch.setattr(completion, "_list_zero_payment", lambda _: ())
    office.grant("0")
    assert office.kinds(0) == ["no-amount"]


def test_an_account_without_an_amount_stands_apart_although_nobody_has_said_that_the_service_pays(office):
    office.item = "residence-permit"
    office.restate(office.decide(at=office.now), Particulars(account=BankAccount(offers.CARD)))
    assert office.kinds(0) == ["no-amount"]


def test_a_change_of_a_payment_stands_apart(office, monkeypatch):
    office.grant()
    monkeypatch.setattr(ItemResult, "effect_for", lambda *_: "replaces")
    assert office.kinds(0) == ["change"]


def test_a_result_that_cannot_be_decrypted_stands_apart(office):
    office.sql("UPDATE results SET content = content || 'x' WHERE number = :number", number=office.grant())
    assert office.kinds(0) == ["unreadable"]


def test_the_workbook_has_what_results_state_and_text_stays_text(office):
    older = office.given(account=offers.Person(office).account).grant("88.5")
    entered, revoked = office.grant(None), office.grant()
    office.restate(older, None)
    particulars = Particulars(
        concerned=ConcernedPerson("王老", "110101194001010011"),
        granted_line="=1+1",
        payment=Payment("1200.50", "monthly", "2026-04"),
        account=BankAccount("0012345678901234567", "王芳"),
    )
    office.restate(entered, particulars)
    office.revoke_on(revoked, 1)
    book = download(offers.OfferDriver(office.database), office.officer, office.item, office.date(0), office.date(1))
    assert book.sheetnames == ["新增准予（2）", "另行核对（1）"]
    [first, second], [apart] = map(read_rows, book)
    assert (first["报销金额（元）"], first["收款账号"]) == (88.5, office.example()["account_number"])
    assert (first["账户填写人"], second["账户填写人"]) == ("申请人", "不详")
    assert (second["金额（元）"], second["发放频次"], second["起始月份"]) == (1200.5, "每月", "2026-04")
    assert (second["涉及人员"], second["收款账号"], second["准予内容"]) == ("王老", "0012345678901234567", "=1+1")
    assert not [cell for row in book.active for cell in row if cell.data_type == "f"]
    assert apart["办件编号"] == revoked
    assert "收款账号" not in apart


def test_a_case_from_an_offer_stands_apart(cases_database):
    city = offers.OfferDriver(cases_database)
    city.publish_subsidy(offers.ITEM)
    ann = offers.Person(city)
    city.offer(ann)
    number = ann.file()["number"]
    day = (clock.now() - timedelta(days=2)).date().isoformat()
    city.sql("UPDATE results SET issued_on = :day WHERE number = :number", day=day, number=number)
    [], [row] = map(read_rows, download(city, offers.OFFICER, offers.ITEM, day, day))
    assert row["处理说明"].startswith("免申即享")
    assert offers.CARD not in row.values()


def test_a_case_that_the_officer_may_not_open_has_only_its_number(office):
    number = office.grant()
    applicant = replace(office.officer, subject=office.citizen.subject)
    agent = replace(office.officer, represents=(office.citizen.subject,))
    logged = office.access_events()
    assert office.table(0, agent) == {"rows": [], "withheld": [number]}
    book = download(offers.OfferDriver(office.database), applicant, office.item, office.date(0), office.date(0))
    [], [row] = map(read_rows, book)
    assert [heading for heading, cell in row.items() if cell] == ["处理说明", "办件编号"]
    assert office.access_events() == logged


def test_only_the_offices_own_officers_get_rows(office):
    number = office.grant()
    days = (office.date(0), office.date(0))
    for actor in (office.citizen, CLERK):
        for call in (("services",), ("cases", office.item, *days), ("rows", [number], *days)):
            with pytest.raises(NotPermitted):
                office.call(f"list_granted_{call[0]}", *call[1:], actor=actor)
    for actor in (replace(OFFICER, department="transport"), replace(office.officer, region="110101")):
        assert office.call("list_granted_services", actor=actor)["services"] == []
        with pytest.raises(NotFound):
            office.table(0, actor)
        assert office.call("list_granted_rows", [number], *days, actor=actor, at=office.on(1))["rows"] == []


def test_each_row_is_logged_and_costs_no_statement(office):
    office.grant()
    with counting(office.database) as for_one:
        office.table(0)
    office.grant()
    office.grant()
    logged = len(office.access_events())
    with counting(office.database) as for_three:
        office.table(0, replace(office.officer, subject="colleague"))
    assert len(for_three) == len(for_one)
    assert len(office.access_events()) == logged + 3


@pytest.mark.parametrize(
    ("first", "last", "rule"),
    [
        ("2026-03-01", "2026-03-02", "formatMaximum"),
        ("2026-03-01", "2026-02-28", "periodReversed"),
        ("2025-02-28", "2026-03-01", "formatMinimum"),
        ("", "2026-03-01", "format"),
        ("0001-01-01", "0001-01-01", "format"),
    ],
)
def test_a_range_is_at_most_a_year_of_completed_days(office, first, last, rule):
    with pytest.raises(InvalidInput) as invalid:
        office.call("list_granted_cases", office.item, first, last, actor=office.officer, at=NOW)
    assert invalid.value.faults[0]["rule"] == rule


def test_the_page_offers_the_offices_services_and_refuses_a_table_that_would_be_cut_off(office, monkeypatch):
    office.grant()
    pages = offers.open_pages(offers.OfferDriver(office.database), office.officer)
    assert f'value="{office.item}"' in pages.get("/work/granted").text
    monkeypatch.setattr(queries, "MAX_CASES", 0)
    asked = {"item": office.item, "from": office.date(0), "until": office.date(1)}
    response = pages.get("/work/granted/export.xlsx", params=asked)
    assert response.status_code == 422
    assert "请缩短日期范围" in response.text
    assert f'value="{office.date(1)}"' in response.text


def test_the_list_of_services_costs_one_statement(office):
    office = office.given(item="residence-permit")
    office.file()
    office.file("elderly-card")
    with counting(office.database) as statements:
        assert len(office.call("list_granted_services", actor=office.officer)["services"]) > 1
    assert len(statements) == 1


def test_a_payment_whose_warning_nobody_has_confirmed_is_to_be_checked(office):
    first = office.grant()
    with stored_as_unconfirmed(f"granted-before:{first}"):
        second = office.given(citizen=offers.Person(office).actor).grant()
    book = download(offers.OfferDriver(office.database), office.officer, office.item, office.date(0), office.date(0))
    [new], [apart] = map(read_rows, book)
    assert (new["办件编号"], apart["办件编号"]) == (first, second)
    assert apart["未确认的提示"] == f"其他办件已经批准过这项给付。 {first}"
