"""A service with a list, and the person and the account that are named beside its form."""

import uuid
from dataclasses import replace

import pytest

from chassis.formats.spreadsheets.table_reader import tables
from onehall.contracts.errors import InvalidInput
from tests.support.cases.offers import AT_COUNTER, CARD, EDITOR, ITEM, OFFICER, OfferDriver, Person, open_pages
from tests.support.factories.id_numbers import new_credit_code, new_id_number

CHILD = {"relation": "child", "person": {"name": "陈宝"}}
APPROVAL = {"granted": {"amount": "600"}, "confirmed": ["not-listed", "other-person"]}


@pytest.fixture(scope="module")
def city(cases_database):
    city = OfferDriver(cases_database)
    city.publish_subsidy(ITEM, asks_for_card=False)
    return city


@pytest.fixture
def ann(city):
    person = Person(city)
    del person.form["card"]
    return person


def file(person, for_whom):
    return person.call(
        "submit_application", ITEM, person.form, None, options={"for_whom": for_whom}, account=person.account
    )


def correct(person, case, for_whom):
    person.city.act(case["number"], "request_correction", missing=[{"field": "full_name"}])
    person.call("act_on_case", case["number"], "correct", None, person.form, {"for_whom": for_whom}, "*")


def test_an_account_that_a_clerk_has_typed_is_shown_with_a_warning(city, ann):
    typed = {"forWhom": "self", "payeeAccount": CARD, "payeeHolder": "王外人"}
    clerk = replace(ann.actor, **AT_COUNTER)
    draft = city.call("begin_draft", str(uuid.uuid4()), ITEM, ann.account, typed, actor=clerk)["id"]
    city.offer(ann)
    assert ann.call("get_draft", draft)["foreign_accounts"] == ["payeeAccount"]
    assert ann.call("get_offer_page", ann.account)["form"] is None


def test_an_implausible_account_goes_to_an_officer(city, ann):
    city.offer(ann)
    case = file(ann, {"account": {"number": "1" * 16, "holder": "陈大山"}})
    assert city.case_file(case).get("referral_reasons") == ["doubt"]


def test_the_sheet_to_pay_has_the_account(city, ann):
    offer_list = city.offer(ann)
    case = file(ann, {"relation": "self", "account": {"number": CARD, "holder": "陈小山"}})
    assert case["decision"] is None
    city.approve_anyway(case["number"], confirmed=["other-person"], action="accept_and_approve")
    granted, *_ = tables(open_pages(city, EDITOR).get(f"/department/offers/{offer_list}/export.xlsx").content)
    row = dict(zip(*(cells for _, cells in granted.rows), strict=False))
    assert (row.get("银行账号"), row.get("户名")) == (CARD, "陈小山")


def test_a_case_for_somebody_else_holds_their_row_and_not_the_applicants(city, ann):
    father = Person(city)
    offer_list = city.offer(ann, father)
    file(ann, CHILD)
    case = file(ann, {"relation": "deceased", "person": {"name": "陈大山", "id_number": father.row["number"]}})
    assert [row["case"] for row in city.read(offer_list)["rows"]] == [None, case["number"]]
    correct(ann, case, CHILD)
    assert [row["case"] for row in city.read(offer_list)["rows"]] == [None, None]


def test_members_get_an_employees_number_masked_and_can_send_it_back(city, ann):
    number = new_id_number()
    employee = {"relation": "employee", "person": {"name": "李四", "id_number": number}}
    ann.act_for(new_credit_code()).account["company"]["representative"] = "陈大山"
    case = file(ann, employee)
    shown = ann.call("get_case", case["number"])["for_whom"]
    assert shown["person"]["id_number"] == "*" * 14 + number[-4:]
    assert number not in str(ann.call("get_case_file", case["number"]))
    correct(ann, case, shown)
    assert city.call("get_case", case["number"], actor=OFFICER)["for_whom"] == employee


def test_a_row_is_compared_with_the_name_of_the_person_whom_the_case_is_for(city, ann):
    father = Person(city)
    city.offer(father)
    case = file(ann, {"relation": "deceased", "person": {"name": "王外人", "id_number": father.row["number"]}})
    with pytest.raises(InvalidInput) as error:
        city.act(case["number"], "accept_and_approve", granted={"amount": "600"})
    assert "listed-name" in [fault["value"] for fault in error.value.faults]


@pytest.mark.parametrize("corrected", [None, {"relation": "self"}])
def test_a_payment_to_a_listed_applicant_uses_their_row_whomever_they_have_named(city, ann, corrected):
    offer_list = city.offer(ann)
    case = file(ann, CHILD)
    if corrected:
        correct(ann, case, corrected)
    shown = city.case_file(case)["list_offer"]
    assert (shown["number"], shown["name_comparison"]) == (ann.row["number"], "same")
    assert "准予后即算已使用" in open_pages(city, OFFICER).get(f"/cases/{case['number']}").text
    assert ann.offers()
    city.act(case["number"], "accept_and_approve", **APPROVAL)
    assert [row["state"] for row in city.read(offer_list)["rows"]] == ["granted"]
    assert not ann.offers()


def test_a_second_claim_for_a_listed_relative_leaves_the_applicants_row(city, ann):
    father = Person(city)
    city.offer(ann, father)
    for_father = {"relation": "deceased", "person": {"name": "陈大山", "id_number": father.row["number"]}}
    city.act(file(ann, for_father)["number"], "accept_and_approve", **APPROVAL)
    assert city.case_file(file(ann, for_father))["list_offer"] is None


def test_an_approval_leaves_the_row_of_a_later_list(city, ann):
    case = file(ann, {"relation": "self"})
    city.offer(ann)
    city.act(case["number"], "accept_and_approve", **APPROVAL)
    assert ann.offers()


def test_a_claim_for_another_adult_leaves_the_applicants_row(city, ann):
    city.offer(ann)
    case = file(ann, {"relation": "adult", "person": {"name": "陈小山"}})
    city.act(case["number"], "accept_and_approve", **APPROVAL)
    assert ann.offers()


def test_a_claim_for_a_child_leaves_the_row_of_an_unverified_open_case(city, ann):
    city.offer(ann)
    ann.account |= {"is_name_confirmed": False, "documents": [], "verification": None}
    file(ann, {"relation": "self"})
    assert city.case_file(file(ann, CHILD))["list_offer"] is None
