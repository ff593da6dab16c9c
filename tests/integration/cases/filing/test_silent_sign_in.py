"""Whoever holds a phone that WeChat signs in cannot name the account to which money is paid."""

from __future__ import annotations

from dataclasses import replace

import pytest

from onehall.contracts.errors import SignInTooOld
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


def officer_of(driver):
    return replace(driver.officer, department=driver.describe(PAYS)["department"])


def correct(driver, number, actor, **answers):
    driver.call("act_on_case", number, "correct", "done", driver.example(PAYS, **answers), None, "*", actor=actor)
