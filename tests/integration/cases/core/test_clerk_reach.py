"""A clerk browses only their hall's cases. Others need the person's visit, or their whole phone or ID number."""

import json
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import OTHER_HALL, NotFound, NotPermitted, TooManyAttempts
from services.cases.casework.progress.by_number import PROGRESS_CLERK
from services.cases.core import clerk_reach
from services.cases.core.clerk_reach import LOOKUP_LASTS
from services.cases.rules.workflow import roles
from tests.support.cases.driver import NOW, Driver
from tests.support.cases.places import read_places
from tests.support.checks.sql_counter import counting

LOCAL = Actor("carol", "hall", "hall", roles=("clerk",), hall="civic-centre")


class Province(Driver):
    """A citizen of Guang'an, and a clerk in Chengdu."""

    places = read_places()
    item = "birth-registration"

    def __init__(self, database):
        super().__init__(database)
        self.far = replace(LOCAL, subject=f"clerk-{self.citizen.subject}", hall="chengdu-centre")

    def visit(self, clerk):
        return Actor(self.citizen.subject, "hall", "hall", act=clerk.subject, acr=3, hall=clerk.hall)

    def listed(self, actor, **filters):
        return [case["number"] for case in self.call("list_cases", None, 100, filters, actor=actor)["items"]]

    def found(self, accounts, reference=None):
        return [case["number"] for case in self.call("list_cases_of", accounts, reference, actor=self.far)["items"]]

    def can_open(self, number, actor=None, at=None):
        try:
            self.read_case(number, actor or self.far, at)
        except NotPermitted as refusal:
            if OTHER_HALL not in refusal.args:
                raise
            return False
        return True


@pytest.fixture
def province(cases_database):
    return Province(cases_database)


@pytest.mark.attack("a clerk browses another city's cases")
def test_no_list_or_search_shows_the_cases_of_another_city(province):
    number = province.file()
    filed_here = province.file(actor=province.visit(province.far))
    for case in (number, filed_here):
        province.call("add_note", case, "zeppelin", actor=LOCAL)
    for filters in (
        {"q": number[:8]},
        {"q": number[:8], "item": [province.item, "elderly-card"]},
        {"q": number[:8], "department": "civil-affairs", "sort": "limit", "status": "submitted", "channel": "hall"},
        {"q": "zeppelin"},
        {"from": "2026-03-02", "until": "2026-03-02"},
    ):
        listed = province.listed(province.far, **filters)
        assert number not in listed, filters
        assert filed_here in listed or "sort" in filters, filters
    assert number not in province.listed(province.far)
    for query in (number, number[-6:]):
        assert province.listed(LOCAL, q=query) == [number]
        assert province.listed(province.far, q=query) == []
    assert province.found(["nobody"], number[-6:]) == []
    assert province.can_open(number, LOCAL)
    assert province.can_open(filed_here)
    assert not province.can_open(number)


def test_a_clerk_who_is_also_an_officer_exports_no_more(province):
    number = province.file()
    both = replace(province.far, roles=("clerk", "officer"), department="civil-affairs")
    assert province.call("list_case_rows", {"q": number}, None, actor=both)["items"] == []
    assert province.call("list_case_rows", {"q": number}, None, actor=replace(both, hall=LOCAL.hall))["items"]


def test_a_case_number_alone_shows_only_the_progress(province):
    number = province.file()
    file = province.upload({"number": number}, "household-register")
    for call in (
        ("get_case", number),
        ("get_history", number),
        ("list_notes", number),
        ("add_note", number, "seen"),
        ("get_attachment", file),
        ("act_on_case", number, "accept"),
    ):
        with pytest.raises((NotPermitted, NotFound)):
            province.call(*call, actor=province.far)
    progress = province.call("get_progress_by_number", number, actor=province.far)
    assert progress["status"] == "submitted"
    assert province.citizen.subject not in json.dumps(progress)
    assert not province.can_open(number)
    with pytest.raises(NotFound):
        province.call("get_progress_by_number", number, actor=Actor("stranger", "web"))


def test_numbers_cannot_be_counted_through(province):
    number = province.file()
    for _ in range(PROGRESS_CLERK.burst):
        province.call("get_progress_by_number", number, actor=province.far)
    with pytest.raises(TooManyAttempts):
        province.call("get_progress_by_number", number, actor=province.far)


def test_a_joint_case_is_out_of_reach_with_its_parts(province):
    number = province.file("birth")
    assert province.call("get_joint_case", number, actor=LOCAL)
    with pytest.raises(NotFound):
        province.call("get_joint_case", number, actor=province.far)


def test_a_whole_phone_or_id_number_opens_the_cases_to_this_clerk_for_a_while(province):
    number = province.file()
    assert province.found([province.citizen.subject]) == [number]
    assert province.can_open(number)
    assert not province.can_open(number, replace(province.far, subject="colleague"))
    assert not province.can_open(number, at=NOW + LOOKUP_LASTS + timedelta(seconds=1))
    assert province.listed(province.far, q=number) == []


def test_the_public_name_of_a_company_opens_nothing(province):
    number, company = province.file(), f"company:{province.citizen.subject}"
    province.sql("UPDATE cases SET applicant = :company WHERE number = :number", company=company, number=number)
    assert province.found([company]) == []
    assert not province.can_open(number)
    assert province.call("list_cases_of", [company], actor=LOCAL)["items"]


def test_a_clerk_can_undo_what_they_entered_for_a_visitor_from_another_city(province):
    number = province.file()
    province.act(number, "request_correction", missing=[{"document": "household-register"}])
    visit = province.visit(province.far)
    assert [entry["next"] for entry in province.call("get_counter", actor=visit)] == ["take"]
    sequence = province.act(number, "correct", visit, seen=["household-register"])["sequence"]
    province.call("undo_entry", number, sequence, actor=province.far)
    assert province.read_case(number, province.far)["case"]["status"] == "correction_requested"


def test_a_hall_that_is_not_in_the_directory_has_only_what_it_files(province):
    clerk = replace(province.far, hall="misspelt")
    number = province.file()
    assert not province.can_open(number, clerk)
    assert province.listed(clerk) == []
    assert province.can_open(province.file(actor=province.visit(clerk)), clerk)


def test_the_own_cases_of_a_hall_cost_no_further_statement(province):
    number = province.file()
    with counting(province.database) as statements:
        province.read_case(number, LOCAL)
    assert not any("looked_up_cases" in str(statement) for statement in statements)


@pytest.mark.parametrize("hall_region", ["510000", "511600", "511602", "510100", "510104", "650100", None])
def test_sql_and_the_rule_agree(province, hall_region):
    clerk = replace(LOCAL, region=hall_region)
    with province.transaction() as tx:
        for region in ("510000", "511600", "511602", "511602001000", "511603", "510104", "650000"):
            for filed_hall in (None, clerk.hall, "another"):
                row = "(SELECT CAST(:region AS text) AS region, CAST(:hall AS text) AS filed_hall) AS cases"
                values = clerk_reach.bind_reach(clerk) | {"region": region, "hall": filed_hall}
                in_sql = tx.session.scalar(text(f"SELECT {clerk_reach.IN_REACH} FROM {row}"), values)  # noqa: S608
                made = SimpleNamespace(region=region, filed_hall=filed_hall)
                assert bool(in_sql) == roles.is_in_reach(clerk, made), (region, filed_hall)


def test_a_clerk_who_was_given_no_hall_needs_the_person_or_their_number(province):
    number = province.file()
    province.far = replace(province.far, hall=None)
    assert province.listed(province.far) == []
    assert province.listed(province.far, q=number) == []
    assert province.found(["nobody"], number[-6:]) == []
    assert not province.can_open(number)
    assert province.call("get_progress_by_number", number, actor=province.far)["status"] == "submitted"
    assert province.found([province.citizen.subject]) == [number]
    assert province.can_open(number)


def test_a_clerk_without_a_hall_who_is_also_an_officer_lists_the_departments_cases(province):
    number = province.file()
    both = replace(province.far, hall=None, roles=("clerk", "officer"), department="civil-affairs")
    assert province.listed(both, q=number) == [number]
    assert province.listed(replace(both, department="market-regulation"), q=number) == []


def test_a_clerk_needs_no_hall_while_all_halls_are_in_one_region(province):
    number = province.file()
    province.places = replace(province.places, halls={LOCAL.hall: province.places.halls[LOCAL.hall]})
    assert province.listed(replace(LOCAL, hall=None), q=number) == [number]
