"""An approval does not pass over what its officer has marked, typed or should have been shown."""

import uuid
from dataclasses import replace

import pytest

from onehall.contracts.errors import CaseChanged, InvalidInput
from services.cases.catalogue.yaml_loader import shipped
from tests.support.cases.result_drafts import CHINESE, SUPERVISOR, Office, service, translate
from tests.support.gateway.item_editing import PageForm

REFUND = {"code": "refund", "name": "报销决定书", "form": "notice", "electronic": True, "effect": "pays"}
AMOUNT = {"title": "报销金额", "kind": "amount"}
ASKS = {"票据": {"invoice_number": "发票号码", "bank": "开户行"}}
PERMIT = {"code": "permit", "name": "许可证", "form": "certificate", "electronic": True, "effect": "issues"}
ITEMS = [
    service(
        "refund",
        kind="benefit",
        asks=ASKS,
        result=REFUND | {"asks": {"amount": AMOUNT}},
        counts_once=[{"answers": ["invoice_number"]}],
    ),
    service("costs", kind="benefit", result=REFUND | {"code": "costs", "asks": {"amount": AMOUNT, "own": AMOUNT}}),
    service("permit", kind="licence", result=PERMIT | {"asks": {"capital": AMOUNT | {"title": "注册资本"}}}),
    service("plain"),
    service("lease", documents={"lease": {"name": "租赁合同", "needed": "acceptance"}}),
    shipped().get("birth-registration"),
]
COLLEAGUE = replace(SUPERVISOR, subject="dan")
ONE_YUAN = {"granted.amount": "1", "result.concerns_nobody": "1"}
WRONG_NAME = {"missing_field": "full_name", "note": "姓名有误，请更正。"}


@pytest.fixture
def office(cases_database):
    return Office(cases_database, ITEMS)


def post(office, number, page, **typed):
    """Post the form of the case's page, or that of a question."""
    form = page.text.partition(f'action="/cases/{number}/actions"')[2]
    fields = PageForm(page.text if ' id="acts"' in page.text else f'<form id="acts"{form}', "acts").fields
    return office.client.post(f"/cases/{number}/actions", data=fields | typed, headers=CHINESE)


def status_of(office, number):
    return office.call("get_case", number)["status"]


def apply_for_refund(office, invoice=None):
    return office.apply("refund", invoice_number=invoice or str(uuid.uuid4().int)[:12], bank="工商银行")


@pytest.mark.parametrize("action", ["accept", "accept_and_approve"])
def test_an_answer_that_is_ticked_as_wrong_is_named_before_the_case_goes_on(office, action):
    number = office.apply("plain")
    question = post(office, number, office.open(number), **WRONG_NAME, action=action)
    assert status_of(office, number) == "submitted"
    assert "姓名" in question.text
    assert WRONG_NAME["note"] in question.text
    assert post(office, number, question, sure="yes").status_code == 303
    assert status_of(office, number) == {"accept": "accepted", "accept_and_approve": "closed"}[action]


def test_the_question_about_a_tick_offers_the_correction(office):
    number = office.apply("plain")
    question = office.press(number, WRONG_NAME)
    assert post(office, number, question, _correct="1").status_code == 303
    request = office.history(number)[-1]
    assert (request["event"], request["note"]) == ("case.correction-requested", WRONG_NAME["note"])
    assert request["details"]["missing"] == [{"field": "full_name"}]


def test_a_tick_that_the_page_has_proposed_brings_no_further_question(office):
    number = office.apply("lease")
    assert office.press(number, {"seen": "lease"}).status_code == 303


@pytest.mark.parametrize("note", ["不同意", "不予批准。", "驳回", "Refused"])
def test_a_note_that_only_says_no_approves_nothing(office, note):
    number = office.apply("plain")
    assert office.press(number, {"note": note}).status_code == 422
    with pytest.raises(InvalidInput, match="readsAsRefusal"):
        office.act(number, "accept_and_approve", note=note)
    assert office.press(number, {"note": "同意，不得转让"}).status_code == 303


@pytest.mark.parametrize("amount", ["0", "0.00"])
def test_a_payment_of_nothing_is_refused_at_its_field(office, amount):
    number = apply_for_refund(office)
    assert office.approve(number, granted={"amount": amount}, concerns_nobody=True) == {
        "/granted/amount": "paysNothing"
    }
    page = office.press(number, {"granted.amount": amount})
    assert page.status_code == 422
    assert translate("rule.paysNothing") in page.text
    assert "确定不予批准" in post(office, number, page, action="accept_and_refuse").text


def test_an_amount_of_zero_stands_where_it_is_not_the_payment(office):
    assert office.approve(office.apply("costs"), granted={"amount": "320", "own": "0"}, concerns_nobody=True) == {}
    assert office.approve(office.apply("permit"), granted={"capital": "0"}) == {}


def test_the_question_about_a_repeated_invoice_says_what_was_paid(office):
    invoice = str(uuid.uuid4().int)[:12]
    first = apply_for_refund(office, invoice)
    second = apply_for_refund(office, invoice)
    assert "还在办理" in office.press(second, ONE_YUAN).text
    office.approve_anyway(first, action="accept_and_approve", granted={"amount": "320.50"})
    question = office.press(second, ONE_YUAN).text
    assert "已经批准给付" in question
    assert "320.50" in question
    assert "另一期" not in question


@pytest.mark.parametrize("action", ["accept_and_approve", "accept", "accept_and_refuse", ""])
def test_an_outdated_page_overwrites_no_draft(office, action):
    number = apply_for_refund(office)
    outdated = office.open(number)
    post(office, number, office.open(number), **{"granted.amount": "111"}, action="accept")
    response = post(office, number, outdated, **{"granted.amount": "999"}, action=action)
    # the same acceptance again counts as a second press
    assert response.status_code == 303 if action == "accept" else "999" in response.text
    assert PageForm(office.open(number).text, "acts").fields["granted.amount"] == ["111.00"]
    with pytest.raises(CaseChanged):
        office.call("save_result_entries", number, {"digest": "", "inputs": {}, "ticks": []}, 1, actor=SUPERVISOR)


def test_a_document_that_another_department_has_not_given_is_shown_and_asked_about(office):
    office = office.given(officer=replace(SUPERVISOR, department="civil-affairs"))
    office.open_session()
    number = office.file("birth-registration")
    office.act(number, "accept")
    page = office.open(number)
    first = page.text.partition('class="oh-first"')[2].partition("</section>")[0]
    assert "出生医学证明" in first
    assert translate("staff-case.all-there") not in page.text
    with pytest.raises(InvalidInput, match="document-missing:birth-certificate"):
        office.act(number, "approve")
    assert "“出生医学证明”" in post(office, number, page, action="approve").text
    assert status_of(office, number) == "accepted"
