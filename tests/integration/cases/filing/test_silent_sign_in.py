"""Whoever holds a phone that WeChat signs in cannot name the account to which money is paid."""

from __future__ import annotations

from dataclasses import replace

import pytest

from onehall.contracts.errors import SignInTooOld
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from tests.support.cases.bundles import bundle_of, compiled
from tests.support.cases.driver import Driver

pytestmark = pytest.mark.no_retry

PAYS = "medical-reimbursement"
OTHER_ACCOUNT = "6222020200112233446"


@pytest.fixture
def driver(cases_database):
    return Driver(cases_database)


@pytest.fixture
def silent(driver):
    return replace(driver.citizen, acr=2, is_silent=True)


def test_a_service_without_an_account_is_filed(driver, silent):
    assert driver.file("residence-permit", silent)


def test_a_form_with_an_account_asks_for_the_usual_sign_in_before_it_opens(driver, silent):
    with pytest.raises(SignInTooOld):
        driver.call("get_start", PAYS, None, {}, actor=silent)


def test_no_account_is_filed_or_left_in_a_draft(driver, silent):
    with pytest.raises(SignInTooOld):
        driver.file(PAYS, silent)
    with pytest.raises(SignInTooOld):
        driver.begin(PAYS, silent, account_number=OTHER_ACCOUNT)
    assert driver.call("list_own_cases", None, 10)["items"] == []


def test_a_correction_may_change_everything_but_the_account(driver, silent):
    number = driver.file(PAYS)
    driver.act(number, "request_correction", officer_of(driver), missing=[{"field": "account_number"}])
    with pytest.raises(SignInTooOld):
        correct(driver, number, silent, account_number=OTHER_ACCOUNT)
    correct(driver, number, silent, invoice_number="A1234567890")


def test_the_account_of_a_bundles_waiting_part_cannot_be_changed_either(driver, silent):
    terms = {"department": "civil-affairs", "region": "511602", "promised_days": 5, "statutory_days": 20}
    payout = {"payee": {"title": "收款账号", "kind": "bank-account"}, "reason": "申请理由"}
    parts = compiled(
        {
            "shop": terms | {"code": "shop", "name": "企业登记", "asks": {"企业": {"firm": "企业名称"}}},
            "grant": terms | {"code": "grant", "name": "创业补贴", "asks": {"补贴": payout}},
        }
    )
    bundle = bundle_of(parts, [{"item": "shop"}, {"item": "grant", "needs": ["shop"]}])
    driver.catalogue = Catalogue(map(ServiceItem, [*parts.values(), bundle]))
    number = driver.call("submit_joint_application", "restaurant", driver.example("restaurant"))["number"]

    def correct_part(**answers):
        form = driver.example("grant", **answers)
        driver.call("act_on_joint_case", number, "correct", "grant", form, actor=silent)

    with pytest.raises(SignInTooOld):
        correct_part(payee=OTHER_ACCOUNT)
    correct_part(reason="开业")


def officer_of(driver):
    return replace(driver.officer, department=driver.describe(PAYS)["department"])


def correct(driver, number, actor, **answers):
    driver.call("act_on_case", number, "correct", "done", driver.example(PAYS, **answers), None, "*", actor=actor)
