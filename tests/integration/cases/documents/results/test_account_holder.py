"""The money of a payment has somewhere to go, and that is the applicant's account."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest

from gateway.pages.results.granted_xlsx import GrantedWorkbook
from onehall.contracts.errors import InvalidInput
from tests.support.cases.result_drafts import SUPERVISOR, Office, service, translate

CARD = "6222020200112230"
PAYS = {"effect": "pays", "concerns": "applicant"}
PAYMENT = {"amount": "100", "period": "once"}
BANK = {"card": {"title": "银行卡号", "kind": "bank-card"}}
COMPANY = {"company_name": "青山商贸有限公司", "credit_code": "92511602MA6B12345X"}
ITEMS = [
    service("aid", result=PAYS),
    service("card", asks={"收款": BANK}, result=PAYS),
    service("named-card", asks={"收款": BANK | {"owner": "户名"}}, result=PAYS),
    service("subsidy", audience="organisation", applicant=list(COMPANY), result=PAYS),
]


@pytest.fixture
def office(cases_database):
    return Office(cases_database, ITEMS)


def file(office, item, holder=None, **answers):
    for_whom = {"relation": "self"}
    if holder:
        for_whom["account"] = {"number": CARD, "holder": holder}
    office.become("陈大山")
    form = office.form | answers
    return office.call("submit_application", item, form, None, options={"for_whom": for_whom}, account=office.account)[
        "number"
    ]


def pay(office, number, actor=None):
    """Return the warnings that stop the approval."""
    result = {"digest": office.draft(number)["digest"], "payment": PAYMENT}
    try:
        office.act(number, "accept_and_approve", actor, confirmed=[], result=result)
    except InvalidInput as error:
        return [fault["value"] for fault in error.faults]
    return []


def list_rows(office, number):
    later = office.given(now=office.now + timedelta(days=3))
    days = [(office.now + timedelta(days=offset)).date().isoformat() for offset in (-1, 1)]
    return later.call("list_granted_rows", [number], *days, actor=SUPERVISOR)


def read_table(office, number):
    workbook = GrantedWorkbook(translate)
    workbook.add(list_rows(office, number))
    sheet = workbook.to_sheets()[0]
    return dict(zip(sheet.headings, sheet.rows[0], strict=True))


def test_a_companys_account_bears_its_name(office):
    assert "other-person" not in pay(office, file(office, "subsidy", COMPANY["company_name"], **COMPANY))
    assert "other-person" in pay(office, file(office, "subsidy", "陈大山", **COMPANY))


def test_a_program_is_asked_about_the_account_too(office):
    number = file(office, "named-card", card=CARD, owner="赵大海")
    assert pay(office, number, replace(SUPERVISOR, client=str(uuid.uuid4()))) == ["other-person"]


@pytest.mark.parametrize(("owner", "warnings"), [("陈大山", []), ("赵大海", ["other-person"])])
def test_a_forms_own_question_for_the_holder_is_compared(office, owner, warnings):
    assert pay(office, file(office, "named-card", card=CARD, owner=owner)) == warnings


def test_the_table_names_the_expected_holder_of_an_unchecked_account(office):
    number = file(office, "card", card=CARD)
    assert pay(office, number) == []
    row = read_table(office, number)
    assert (row["应有户名"], row["账户备注"]) == ("陈大山", translate("granted-cases.unchecked-holder"))
    assert "收款户名" not in row


def test_the_draft_and_the_table_note_a_missing_account(office):
    number = file(office, "aid")
    assert translate("result-draft.no-account") in office.open(number).text
    assert pay(office, number) == []
    assert read_table(office, number)["账户备注"] == translate("granted-cases.no-account")


@pytest.mark.parametrize(
    ("change", "requestable", "settled"),
    [
        ({"account": {"number": "6228480010012345678", "holder": "赵大海"}}, "收款账户", "办理对象"),
        ({"relation": "deceased", "person": {"name": "陈德福"}}, "办理对象", "收款账户"),
    ],
)
def test_what_a_correction_has_changed_can_be_requested_next(office, change, requestable, settled):
    number = file(office, "aid", "陈大山")
    office.act(number, "request_correction", missing=[{"field": "full_name"}])
    for_whom = office.call("get_case", number)["for_whom"] | change
    office.act(number, "correct", office.citizen, form=office.form, account=office.account, for_whom=for_whom)
    page = office.open(number).text
    assert f'name="missing_text" value="{requestable}"' in page
    assert f'name="missing_text" value="{settled}"' not in page
    office.act(number, "request_correction", missing=[{"text": requestable}])
