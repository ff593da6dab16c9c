"""An approval meets the same checks, whoever sends it and whatever it leaves out."""

import uuid
from dataclasses import replace

import pytest

from onehall.contracts.errors import InvalidInput
from tests.support.cases.driver import OFFICER, Driver
from tests.support.cases.result_drafts import SUPERVISOR, Office, service, translate
from tests.support.factories.id_numbers import new_id_number

PAYS = {"name": "补贴核定书", "form": "payment", "effect": "pays", "concerns": "applicant"}
AMOUNT = {"amount": {"title": "补贴金额", "kind": "amount"}}
PARTS = {"made_up_of": {"title": "其中", "optional": True}}
DAYS = {"days_of_leave": {"title": "天数", "kind": "number"}}
PROGRAM = replace(SUPERVISOR, client="back-office")


@pytest.fixture(params=[SUPERVISOR, PROGRAM], ids=["page", "program"])
def open_office(request, cases_database):
    def open_office(**keys):
        item = service(f"s{uuid.uuid4().hex[:8]}", **keys)
        return Office(cases_database, [item]).given(item=item.code, officer=request.param, supplies=())

    return open_office


def list_faults(office, number, **details):
    """Return the code of each warning, and the pointer and rule of each other fault."""
    try:
        office.act(number, "accept_and_approve", **details)
    except InvalidInput as error:
        assert office.call("get_case", number)["decision"] is None
        return [
            fault["value"] if fault["rule"] == "confirm" else (fault["pointer"], fault["rule"])
            for fault in error.faults
        ]
    return []


def edit(office, number, **edits):
    return {"digest": office.draft(number)["digest"], **edits}


@pytest.mark.parametrize("sent", [{}, {"confirmed": []}, {"confirmed": ["all-warnings"]}], ids=str)
def test_one_refusal_names_every_unconfirmed_warning(open_office, sent):
    office = open_office(assurance=1, result=PAYS | {"asks": AMOUNT})
    office.citizen, office.account = (
        replace(office.citizen, acr=1),
        {"name": "陈大山", "documents": [], "verification": None},
    )
    granted = {"amount": "3000"}
    first = office.apply(office.item)
    assert list_faults(office, first, granted=granted, **sent) == ["unverified"]
    assert list_faults(office, first, granted=granted, confirmed=["unverified"]) == []

    second = office.apply(office.item)
    warnings = [f"granted-before:{first}", "unverified"]
    assert list_faults(office, second, granted=granted, **sent) == warnings
    assert list_faults(office, second, granted=granted, confirmed=warnings[1:]) == warnings[:1]
    assert list_faults(office, second, granted=granted, confirmed=warnings) == []
    assert "unconfirmed" not in office.call("get_case", second, actor=PROGRAM)


def test_a_required_value_cannot_be_left_out(open_office):
    office = open_office(result=PAYS | {"asks": AMOUNT})
    assert list_faults(office, office.apply(office.item)) == [("/granted/amount", "required")]


def test_a_payment_states_its_amount_and_whom_it_concerns(open_office):
    office = open_office(result=PAYS | {"concerns": "other"})
    number = office.apply(office.item)
    missing = [("/result/concerned/name", "required"), ("/result/payment/amount", "amountOrNoSum")]
    assert list_faults(office, number) == missing
    result = edit(office, number, no_sum=True, concerned={"name": "陈老汉"})
    assert list_faults(office, number, result=result) == []


def test_the_parts_add_up_to_an_amount_in_granted(open_office):
    office = open_office(result=PAYS | {"asks": AMOUNT | PARTS})
    number = office.apply(office.item)
    parts = {"made_up_of": "丧葬补助金 8000，抚恤金 20000"}
    assert list_faults(office, number, granted=parts | {"amount": "82000"}) == [("/granted/made_up_of", "paymentParts")]
    assert list_faults(office, number, granted=parts | {"amount": "28000"}) == []


def test_the_months_and_the_parts_fit_an_amount_in_result(open_office):
    office = open_office(result=PAYS | {"asks": DAYS | PARTS})
    number = office.apply(office.item)
    granted = {"days_of_leave": 98, "made_up_of": "1000 和 2000"}

    def pay(**payment):
        result = edit(office, number, payment={"amount": "3000", "period": "monthly"} | payment)
        return list_faults(office, number, granted=granted, result=result)

    assert ("/result/payment/first_month", "paymentStart") in pay()
    assert pay(first_month="2026-01", last_month="2026-12") == [("/result/payment/last_month", "paymentDays")]
    assert pay(first_month="2026-01", last_month="2026-04", amount="3100") == [("/granted/made_up_of", "paymentParts")]
    assert pay(first_month="2026-01", last_month="2026-04") == []


@pytest.mark.parametrize("officer", [OFFICER, replace(OFFICER, client="back-office")], ids=["page", "program"])
def test_no_confirmation_replaces_the_photo_of_a_card(cases_database, officer):
    office = Driver(cases_database).given(officer=officer, versions="*", supplies=())
    number = office.file()
    for sent in ({}, {"confirmed": ["photo-missing"]}):
        assert list_faults(office, number, **sent) == [("/documents/photo", "printed")]


def test_only_its_code_confirms_a_note_of_the_draft(open_office):
    office = open_office(result={"effect": "decides"})
    number = office.apply(office.item, full_name="司马秀兰", id_number=new_id_number())
    assert office.draft(number)["notes"] == ["other-person:form"]
    assert list_faults(office, number, result=edit(office, number)) == ["other-person:form"]
    assert list_faults(office, number, confirmed=["other-person:form"]) == []


def test_one_press_confirms_the_notes_that_the_page_has_shown(open_office):
    office = open_office(result={"effect": "decides"})
    number = office.apply(office.item, full_name="司马秀兰", id_number=new_id_number())
    page = office.open(number)
    assert translate("approval-warning.other-in-form") in page.text
    assert office.press(number, page=page).status_code == 303


def test_that_note_does_not_confirm_a_payment_for_somebody_else(open_office):
    office = open_office(result=PAYS | {"asks": AMOUNT})
    number = office.apply(office.item, full_name="司马秀兰", id_number=new_id_number())
    notes = office.draft(number)["notes"]
    assert list_faults(office, number, granted={"amount": "3000"}, confirmed=notes) == ["other-person"]


@pytest.mark.parametrize("name", ["高龄津贴申领", "食品经营许可证核发"])
def test_a_proposed_effect_is_a_warning_and_so_is_an_earlier_approval(open_office, name):
    office = open_office(name=name, kind="public-service")
    first = office.apply(office.item)
    assert office.draft(first)["notes"] == ["effect-proposed"]
    assert translate("approval-warning.effect-proposed") in office.open(first).text
    office.approve_anyway(first, action="accept_and_approve")

    # another account files for the same person
    office.citizen = replace(office.citizen, subject=str(uuid.uuid4()))
    second = office.apply(office.item)
    entries = {"no_sum": True, "concerns_nobody": True} if "津贴" in name else {}
    warnings = list_faults(office, second, result=edit(office, second, **entries))
    assert warnings == [f"granted-before:{first}", "effect-proposed"]
    assert first in office.open(second).text


@pytest.mark.parametrize(
    "keys",
    [{"name": "食品经营许可证核发", "result": {"effect": "decides"}}, {"name": "水井维修"}],
    ids=["said", "harmless"],
)
def test_a_service_without_a_proposal_is_approved_twice_without_a_warning(open_office, keys):
    office = open_office(kind="public-service", **keys)
    assert list_faults(office, office.apply(office.item)) == []
    assert list_faults(office, office.apply(office.item)) == []
