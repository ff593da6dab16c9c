"""A damaged form fails only its own case, and hides no earlier payment or licence."""

from datetime import timedelta

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, UnreadableForm
from tests.support.cases.damage import damaged_form
from tests.support.cases.joint import INSURANCE, REGISTRATION, Birth
from tests.support.cases.result_drafts import CHINESE, SUPERVISOR, Office, service

STALL = {"code": "stall", "name": "摊点证", "form": "certificate", "electronic": True}
PAYMENT = {"amount": "7000", "period": "once"}


def stall(code, effect):
    result = STALL | {"effect": effect, "fields": ["full_name", "place"]}
    return service(code, kind="licence", asks={"摊点": {"place": "经营地点"}}, result=result)


ITEMS = [
    service("aid", applicant=["bank", "bank_account"], result={"effect": "pays", "concerns": "applicant"}),
    stall("issue", "issues"),
    stall("change", "replaces"),
]


@pytest.fixture
def office(cases_database):
    return Office(cases_database, ITEMS)


def claim(office):
    return office.file("aid", **office.form)


def pay(office):
    number = claim(office)
    assert office.approve(number, payment=PAYMENT) == {}
    return number


def issue(office, place):
    number = office.apply("issue", place=place)
    assert office.approve(number) == {}
    return number


def list_warnings(office, number, **edits):
    result = {"digest": office.draft(number)["digest"], **edits}
    with pytest.raises(InvalidInput) as refusal:
        office.act(number, "accept_and_approve", result=result)
    return [fault["value"] for fault in refusal.value.faults if fault["rule"] == "confirm"]


def test_its_page_says_what_is_wrong_and_a_stranger_learns_nothing(office):
    number = claim(office)
    with damaged_form(office, number):
        page = office.client.get(f"/cases/{number}", headers=CHINESE | {"Accept": "text/html"})
        assert page.status_code == 500
        assert "申请表无法读取" in page.text
        with pytest.raises(UnreadableForm):
            office.act(number, "accept_and_approve")
        for entrypoint in ("get_case", "get_case_file"):
            with pytest.raises(NotFound):
                office.call(entrypoint, number, actor=Actor("stranger", "web"))


def test_the_table_of_payments_names_it_and_has_the_others(office):
    damaged = pay(office)
    office.become("李小梅")
    intact = pay(office)
    later = office.given(now=office.now + timedelta(days=3))
    with damaged_form(office, damaged):
        table = later.call("list_granted_rows", [damaged, intact], "2026-03-01", "2026-03-03", actor=SUPERVISOR)
    rows = {row["case"]: (row["kind"], row["account"] is not None) for row in table["rows"]}
    assert rows == {damaged: ("unreadable", False), intact: ("new", True)}


def test_a_second_claim_opens_and_is_warned_of_the_payment(office):
    first = pay(office)
    with damaged_form(office, first):
        second = claim(office)
        assert first in office.open(second).text
        assert any(first in warning for warning in list_warnings(office, second, payment=PAYMENT))


def test_a_second_licence_opens_and_is_warned_of_the_first(office):
    first = issue(office, "北街5号")
    with damaged_form(office, first):
        second = office.apply("issue", place="北街5号")
        assert first in office.open(second).text
        assert any(first in warning for warning in list_warnings(office, second))


def test_its_licence_is_still_listed_verified_and_changed(office):
    first = issue(office, "北街5号")
    code = office.printed(first)["code"]
    with damaged_form(office, first):
        assert [row["number"] for row in office.call("list_certificates", None, 20)["items"]] == [f"{first}-1"]
        assert office.call("get_verification", code)["status"] == "valid"
        change = office.apply("change", first, place="南街19号")
        office.open(change)
        office.approve_anyway(change, action="accept_and_approve")
    assert office.rows(change)["经营地点"] == "南街19号"


def test_the_applicants_data_and_a_search_for_them_have_all_cases(office):
    damaged, intact = claim(office), issue(office, "北街5号")
    with damaged_form(office, damaged):
        exported = office.call("list_own_cases", None, 20)["items"]
        found = office.call("list_cases_of", [office.citizen.subject], office.form["id_number"], actor=SUPERVISOR)
    assert {case["number"]: case["form"] is None for case in exported} == {damaged: True, intact: False}
    assert damaged in str(found)
    assert intact in str(found)


def test_the_other_parts_of_a_bundle_go_on(cases_database):
    family = Birth(cases_database)
    family.number = family.file()["number"]
    family.decide(REGISTRATION)
    parts = family.parts()
    with damaged_form(family, parts[REGISTRATION]["number"]):
        assert family.parts().keys() == parts.keys()
        family.decide(INSURANCE)
    assert family.parts()[INSURANCE]["decision"] == "approved"
