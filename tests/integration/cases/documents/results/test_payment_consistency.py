"""A decision states one length of time, and one amount."""

import pytest

from tests.support.cases.result_drafts import Office, service, translate

ROWS = {
    "months_granted": {"title": "可领取月数", "kind": "number", "max": 900, "optional": True},
    "days_of_leave": {"title": "津贴计发天数", "kind": "number", "max": 999, "optional": True},
    "made_up_of": {"title": "待遇构成", "optional": True},
}
MONTHLY = {"amount": "1692", "period": "monthly"}


@pytest.fixture
def office(cases_database):
    return Office(cases_database, [service("aid", result={"effect": "pays", "concerns": "applicant", "asks": ROWS})])


@pytest.mark.parametrize(
    "months",
    [{"first_month": "2026-11"}, {"first_month": "2026-11", "last_month": "2027-01"}],
)
def test_the_period_follows_from_the_months(office, months):
    number = office.apply("aid")
    assert office.approve(number, granted={"months_granted": 3}, payment=MONTHLY | months) == {}
    assert office.rows(number)["给付期间"] == "2026年11月至2027年1月"


def test_a_period_of_another_length_approves_nothing(office):
    number = office.apply("aid")
    typed = {f"result.payment.{name}": value for name, value in MONTHLY.items()} | {"granted.months_granted": "3"}
    typed |= {"result.payment.first_month": "2027-01", "result.payment.last_month": "2028-12"}
    refused = office.press(number, typed)
    assert refused.status_code == 422
    assert translate("rule.paymentMonths", value="2027-03") in refused.text


@pytest.mark.parametrize(
    ("terms", "is_refused"),
    [
        ({"period": "once"}, False),
        ({"first_month": "2027-01", "last_month": "2027-04"}, False),
        ({"first_month": "2027-01", "last_month": "2028-12"}, True),
        ({"first_month": "2027-01"}, True),
    ],
)
def test_the_period_fits_the_days_of_leave(office, terms, is_refused):
    faults = office.approve(office.apply("aid"), granted={"days_of_leave": 98}, payment=MONTHLY | terms)
    assert faults == ({"/result/payment/last_month": "paymentDays"} if is_refused else {})


@pytest.mark.parametrize(
    ("text", "is_refused"),
    [
        ("丧葬补助金、抚恤金", False),
        ("1.丧葬补助金8,000元；2.抚恤金1.2万元（按2026年标准）", False),
        ("8000,12000，合计20000元", False),
        ("丧葬补助金8000元，抚恤金20000元", True),
        ("丧葬补助金8000元", True),
    ],
)
def test_the_parts_add_up_to_the_amount(office, text, is_refused):
    payment = {"amount": "20000", "period": "once"}
    faults = office.approve(office.apply("aid"), granted={"made_up_of": text}, payment=payment)
    assert faults == ({"/granted/made_up_of": "paymentParts"} if is_refused else {})
