"""Whoever holds a phone that WeChat signs in neither reads nor changes bank accounts and addresses."""

from __future__ import annotations

import json
from contextlib import suppress
from dataclasses import replace
from itertools import product

import pytest

from onehall.contracts.errors import ServiceError, SignInTooOld
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.service import CasesService
from tests.support.cases.bundles import bundle_of, compiled
from tests.support.cases.driver import Driver

pytestmark = pytest.mark.no_retry

PAYS = "medical-reimbursement"
ADDRESS = "四川省广安市广安区僻静巷77号"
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


def test_a_draft_with_an_account_or_an_address_needs_the_usual_sign_in(driver, silent):
    for draft in (driver.begin(PAYS, account_number=OTHER_ACCOUNT), driver.begin(current_address=ADDRESS)):
        for call in (("get_draft", draft), ("save_draft", draft, None, {}, None), ("renew_draft", draft)):
            with pytest.raises(SignInTooOld):
                driver.call(*call, actor=silent)
    assert driver.call("get_draft", driver.begin(full_name="陈晓明"), actor=silent)


def test_it_reads_the_address_that_it_has_typed_until_the_owner_changes_it(driver, silent):
    draft = driver.begin(actor=silent, current_address="新街1号")
    driver.call("save_draft", draft, None, {"full_name": "陈晓明"}, None)
    assert driver.call("get_draft", draft, actor=silent)["draft"]["form"]["current_address"] == "新街1号"
    driver.call("save_draft", draft, None, {"current_address": ADDRESS}, None)
    with pytest.raises(SignInTooOld):
        driver.call("get_draft", draft, actor=silent)


@pytest.mark.parametrize(
    ("item", "field", "secret"),
    [(PAYS, "account_number", OTHER_ACCOUNT), ("residence-permit", "current_address", ADDRESS)],
)
def test_no_read_shows_an_account_or_an_address(driver, silent, item, field, secret):
    officer = replace(driver.officer, department=driver.describe(item)["department"])
    number = driver.file(item)
    driver.act(number, "request_correction", officer, missing=[{"field": field}])
    driver.act(number, "correct", driver.citizen, form=driver.example(item, **{field: secret}), versions="*")
    draft = driver.begin(item, **{field: secret})
    driver.act(number, "accept", officer)
    driver.approve_anyway(number, officer)
    reads = [name for name in dir(CasesService) if name.startswith(("get_", "list_"))]
    arguments = [(), (number,), (f"{number}-1",), (draft,), (item, None), (item, None, {}), (None, 10)]

    def list_revealing(actor):
        revealing = set()
        for name, given in product(reads, arguments):
            # most of these arguments do not fit the entrypoint
            with suppress(ServiceError, TypeError, AttributeError):
                if secret in json.dumps(driver.call(name, *given, actor=actor), ensure_ascii=False, default=str):
                    revealing.add(name)
        return revealing

    assert list_revealing(driver.citizen) >= {
        "get_case",
        "get_draft",
        "get_answer_changes",
        "get_known_answers",
        "get_result",
    }
    assert list_revealing(silent) == set()
    case = driver.read_case(number, silent)["case"]
    assert field in case["withheld"]
    assert case["form"]["id_number"]


def test_a_correction_keeps_the_answers_that_were_withheld(driver, silent):
    number = driver.file(current_address=ADDRESS)
    officer = replace(driver.officer, department=driver.describe(driver.item)["department"])
    driver.act(number, "request_correction", officer, missing=[{"field": "lived_here_since"}])
    form = driver.call("get_case", number, actor=silent)["form"] | {"lived_here_since": "2020-01-01"}
    with pytest.raises(SignInTooOld):
        driver.act(number, "correct", silent, form=form | {"current_address": "别处2号院"}, versions="*")
    driver.act(number, "correct", silent, form=form, versions="*")
    filed = driver.call("get_case", number)["form"]
    assert (filed["current_address"], filed["lived_here_since"]) == (ADDRESS, "2020-01-01")


def test_uploaded_files_need_the_usual_sign_in(driver, silent):
    file = driver.upload({"number": driver.file("birth-registration")}, "household-register")
    with pytest.raises(SignInTooOld):
        driver.call("get_attachment", file, actor=silent)


def officer_of(driver):
    return replace(driver.officer, department=driver.describe(PAYS)["department"])


def correct(driver, number, actor, **answers):
    driver.call("act_on_case", number, "correct", "done", driver.example(PAYS, **answers), None, "*", actor=actor)
