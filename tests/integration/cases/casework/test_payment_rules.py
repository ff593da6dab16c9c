"""A service declares what it pays only once, and the officer sees what was paid."""

import re
from dataclasses import replace
from datetime import timedelta
from itertools import count

import pytest

from onehall.contracts.errors import InvalidInput
from tests.support.cases.grounds import stored_as_unconfirmed
from tests.support.cases.result_drafts import SUPERVISOR, Office, service
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number

PAYS = {"effect": "pays"}
SELF = {"relation": "self"}
PROGRAM = replace(SUPERVISOR, client="registry-office")
SERIALS = count(1001)
NUMBER = {"title": "号码", "kind": "id-number", "known": "somebody-else", "optional": True}


def counting_once(name):
    return {"asks": {"票据": {name: "发票号码"}}, "counts_once": [{"answers": [name]}]}


ITEMS = [
    service("aid", result=PAYS),
    service("other-aid", result=PAYS),
    service("elsewhere", result=PAYS, department="agriculture"),
    service("proof", result={"effect": "decides"}),
    service("receipt", result=PAYS, **counting_once("receipt")),
    service("person", result=PAYS | {"once_per": "person"}, asks={"配偶": {"spouse": NUMBER}}),
    service("death", result=PAYS | {"once_per": "death", "benefit": "survivor"}),
    service("funeral", result=PAYS | {"once_per": "death", "benefit": "survivor"}),
    service("invoice", result=PAYS | {"once_per": "invoice", "benefit": "care"}, **counting_once("receipt")),
    service("bill", result=PAYS | {"once_per": "invoice", "benefit": "care"}, **counting_once("bill")),
    service("period", result=PAYS | {"once_per": "period"}, counts_once=[{"answers": ["id_number"]}]),
    service("instant", result=PAYS | {"once_per": "period"}, automatic={}),
    service("lump-sum", result=PAYS | {"once_per": "person", "benefit": "mixed"}, **counting_once("receipt")),
    service("instalments", result=PAYS | {"once_per": "period", "benefit": "mixed"}),
    service("costs", result=PAYS | {"once_per": "invoice", "benefit": "mixed"}, **counting_once("receipt")),
    service("staff", result=PAYS, asks={"职工": {"staff": {"title": "名单", "rows": {"number": "号码"}}}}),
]


class PayingOffice(Office):
    def claim(self, item, for_whom=SELF, **answers):
        form = self.form | answers
        return self.call("submit_application", item, form, None, options={"for_whom": for_whom}, account=self.account)[
            "number"
        ]

    def pay(self, number, months=(), action="accept_and_approve"):
        """Approve as an officer. Return the warnings that had to be confirmed."""
        draft = self.draft(number)
        payment = {"amount": "700", "period": "monthly" if months else "once"}
        payment.update(zip(("first_month", "last_month"), months, strict=False))
        result = {"digest": draft["digest"], "payment": payment}
        if draft["asks"]["concerned"] == "required":
            result["concerns_nobody"] = True
        warnings = self.refusals(number, action, result=result)
        if warnings:
            self.act(number, action, confirmed=warnings, result=result)
        return warnings

    def refusals(self, number, action="accept_and_approve", actor=None, **details):
        try:
            self.act(number, action, actor, **details)
        except InvalidInput as error:
            return [fault["value"] for fault in error.faults]
        return []

    def stop_program(self, number):
        """Approve as a program that confirms no warning. Return those that stop it."""
        return self.refusals(number, actor=PROGRAM)

    def read_line(self, number, earlier):
        lines = re.findall(r'(?s)<p class="oh-first__thing"(.*?)</p>', self.open(number).text)
        return next((" ".join(line.split()) for line in lines if earlier in line), None)


@pytest.fixture
def office(cases_database):
    return PayingOffice(cases_database, ITEMS)


def new_receipt():
    return str(next(SERIALS))


def somebody(relation, *, has_number=True):
    person = {"name": f"孙{''.join('甲乙丙丁戊己庚辛壬癸'[int(digit)] for digit in new_receipt())}"}
    return {"relation": relation, "person": person | ({"id_number": new_id_number()} if has_number else {})}


def test_each_person_paid_for_has_one_warning(office):
    office.pay(office.claim("aid"))
    office.pay(own := office.claim("aid"))
    office.pay(child := office.claim("aid", somebody("child")))
    assert office.pay(office.claim("aid")) == [f"granted-before:{child}", f"granted-before:{own}"]


def test_an_undeclared_service_excuses_no_other_receipt(office):
    office.pay(first := office.claim("receipt", receipt=new_receipt()))
    assert office.pay(office.claim("receipt", receipt=new_receipt())) == [f"granted-before:{first}"]


def test_the_same_invoice_names_its_case_and_another_is_only_shown(office):
    receipt = new_receipt()
    office.pay(first := office.claim("invoice", receipt=receipt))
    second = office.claim("invoice", receipt=new_receipt())
    assert "票据不同" in office.read_line(second, first)
    assert office.pay(second) == []
    again = office.claim("invoice", receipt=receipt)
    assert "700.00元" in office.read_line(again, first)
    assert office.pay(again) == [f"repeat:{first}"]


def test_services_of_one_benefit_compare_their_invoices_under_any_name(office):
    receipt = new_receipt()
    office.pay(first := office.claim("invoice", receipt=receipt))
    assert office.pay(office.claim("bill", bill=new_receipt())) == []
    assert office.stop_program(office.claim("bill", bill=receipt)) == [f"repeat:{first}"]


def test_the_same_invoice_stops_a_client(office):
    receipt = new_receipt()
    first, second = office.claim("invoice", receipt=receipt), office.claim("invoice", receipt=receipt)
    assert office.stop_program(first) == [f"repeat:{second}"]
    assert office.stop_program(second) == [f"repeat:{first}"]
    assert office.refusals(second, actor=PROGRAM, confirmed=[f"repeat:{first}"]) == []


@pytest.mark.parametrize("item", ["receipt", "invoice"])
def test_an_approved_invoice_counts_after_a_correction_has_removed_it(office, item):
    receipt = new_receipt()
    office.pay(first := office.claim(item, receipt=receipt))
    office.act(first, "reopen")
    office.act(first, "request_correction")
    office.act(first, "correct", office.citizen, form=office.form | {"receipt": new_receipt()}, account=office.account)
    office.pay(first, action="approve")
    office.become("李小梅")
    assert office.pay(office.claim(item, receipt=receipt)) == [f"repeat:{first}"]


@pytest.mark.parametrize(
    ("paid", "claimed", "is_warned"),
    [
        (("2026-01", "2026-12"), ("2027-01", "2027-12"), False),
        (("2027-01", "2027-12"), ("2026-01", "2026-12"), False),
        (("2026-01", "2026-12"), ("2026-12", "2027-11"), True),
        (("2026-01",), ("2027-01", "2027-12"), True),
        (("2026-01", "2026-12"), ("2027-01",), True),
        ((), ("2027-01", "2027-12"), True),
    ],
)
def test_only_known_months_that_do_not_overlap_need_no_confirmation(office, paid, claimed, is_warned):
    office.pay(first := office.claim("period"), paid)
    assert office.pay(office.claim("period"), claimed) == ([f"repeat:{first}"] if is_warned else [])


def test_the_months_of_a_replaced_approval_still_count(office):
    office.pay(first := office.claim("period"), ("2026-01", "2026-12"))
    office.act(first, "reopen")
    office.pay(first, ("2025-01", "2025-12"), "approve")
    assert office.pay(office.claim("period"), ("2026-06", "2026-07")) == [f"repeat:{first}"]


def test_other_months_excuse_no_automatic_approval(office):
    office.pay(first := office.claim("instant", remark="请看"), ("2020-01", "2020-12"))
    second = office.claim("instant")
    assert office.call("get_case_file", second, actor=SUPERVISOR)["referral_reasons"] == ["paid-before"]
    assert "月份重叠时才需确认" in office.read_line(second, first)
    assert office.pay(second, ("2027-01", "2027-12")) == []


@pytest.mark.parametrize("for_whom", [SELF, None])
def test_somebody_whom_a_relative_has_named_without_a_number_is_not_paid_automatically(office, for_whom):
    father = somebody("adult", has_number=False)
    office.pay(office.claim("instant", father))
    office.become(father["person"]["name"])
    own = office.claim("instant", for_whom)
    assert office.call("get_case_file", own, actor=SUPERVISOR)["referral_reasons"] == ["paid-before"]


def test_the_same_death_stops_a_client_in_any_service_of_the_benefit(office):
    father = somebody("deceased")
    assert office.stop_program(first := office.claim("death", father)) == []
    office.become("孙小梅")
    assert office.stop_program(office.claim("funeral", father)) == [f"granted-before:{first}"]


def test_the_name_of_the_dead_is_enough_for_a_warning(office):
    father = somebody("deceased", has_number=False)
    assert office.stop_program(first := office.claim("death", father)) == []
    assert office.stop_program(office.claim("death", father)) == [f"granted-before:{first}"]


def test_two_lists_are_compared_and_each_shared_person_is_named_once(office):
    ann, bob, cai = (new_id_number() for _ in range(3))

    def claim(*numbers):
        office.become("陈大山")
        return office.claim("staff", staff=[{"number": number} for number in numbers])

    office.pay(claim(ann))
    office.pay(anns := claim(ann, cai))
    assert office.pay(bobs := claim(bob)) == []
    both = claim(new_id_number(), ann, bob)
    assert f"尾号 {ann[-4:]}" in office.read_line(both, anns)
    assert office.pay(both) == [f"granted-before:{bobs}", f"granted-before:{anns}"]


def test_a_list_is_compared_with_the_person_whom_an_earlier_case_names(office):
    employee = somebody("adult")
    office.pay(first := office.claim("staff", employee, staff=[{"number": "1"}]))
    office.become("李小梅")
    second = office.claim("staff", staff=[{"number": employee["person"]["id_number"]}])
    assert office.pay(second) == [f"granted-before:{first}"]


def test_the_page_says_for_whom_how_much_when_and_where_to(office):
    child = somebody("child") | {"account": {"number": "6222020200112230", "holder": "陈大山"}}
    office.pay(first := office.claim("aid", child), ("2026-01", "2026-12"))
    line = office.read_line(office.claim("aid"), first)
    for part in (child["person"]["name"], "每月700.00元", "2026年1月至2026年12月", "账户尾号 2230"):
        assert part in line
    assert "6222020200112230" not in line


def test_a_replaced_approval_does_not_look_like_a_further_payment(office):
    office.pay(first := office.claim("aid"), ("2026-01", "2026-12"))
    office.act(first, "reopen")
    office.pay(first, ("2025-01", "2025-12"), "approve")
    _, current, replaced = office.read_line(office.claim("aid"), first).split("<br>")
    assert "2025年1月" in current
    assert "已失效" not in current
    assert "2026年1月" in replaced
    assert "已失效" in replaced


def test_the_departments_other_payments_of_a_year_are_shown_without_a_warning(office):
    office.pay(other := office.claim("other-aid"))
    office.act(proof := office.claim("proof"), "accept_and_approve")
    office.act(elsewhere := office.claim("elsewhere"), "accept_and_approve", replace(PROGRAM, department="agriculture"))
    number = office.claim("aid")
    page = office.open(number).text
    assert [earlier in page for earlier in (other, proof, elsewhere)] == [True, False, False]
    later = office.given(now=office.now + timedelta(days=367))
    assert "other_payments" not in later.call("get_case_file", number, actor=SUPERVISOR)["earlier_cases"]
    assert office.pay(number) == []


def test_a_payment_into_the_same_account_is_shown_without_a_warning(office):
    account = {"number": f"62220202001{new_receipt()}0000", "holder": "陈大山"}
    office.pay(first := office.claim("aid", SELF | {"account": account}))
    office.become("陈大山")
    number = office.claim("aid", SELF | {"account": account})
    assert "收款账户相同" in office.read_line(number, first)
    assert first not in str(office.call("get_case_file", number))
    assert office.pay(number) == []


def test_a_first_claim_reads_no_other_case(office):
    number = office.claim("invoice", receipt=new_receipt())
    with counting(office.database) as statements:
        office.call("get_case_file", number, actor=SUPERVISOR)
        office.pay(number)
    assert not any("FROM results WHERE number = ANY" in statement for statement in statements)


def test_stored_unconfirmed_warnings_stay_on_the_case_for_the_office_only(office):
    first, second = office.claim("aid"), office.claim("aid")
    with stored_as_unconfirmed(f"granted-before:{first}"):
        office.pay(second)
    assert office.call("get_case", second, actor=PROGRAM)["unconfirmed"] == [f"granted-before:{first}"]
    assert first in re.findall(r'(?s)id="unconfirmed".*?</div>', office.open(second).text)[0]
    assert first not in str([office.call(query, second) for query in ("get_case", "get_case_file")])


def test_those_who_are_certainly_somebody_else_share_one_warning(office):
    office.pay(unnumbered := office.claim("aid", somebody("adult", has_number=False)))
    for _ in range(3):
        office.pay(latest := office.claim("aid", somebody("adult")))
    warnings = office.pay(office.claim("aid", somebody("adult")))
    assert warnings == [f"granted-before:{latest}", f"granted-before:{unnumbered}", "other-person"]


def test_other_months_do_not_excuse_a_service_that_pays_a_person_once(office):
    office.pay(first := office.claim("lump-sum", receipt=new_receipt()), ("2026-01", "2026-12"))
    second = office.claim("instalments")
    assert "月份重叠时才需确认" not in office.read_line(second, first)
    assert office.pay(second, ("2027-01", "2027-12")) == [f"granted-before:{first}"]


def test_another_invoice_does_not_excuse_a_service_that_pays_a_person_once(office):
    office.pay(first := office.claim("lump-sum", receipt=new_receipt()))
    assert office.pay(office.claim("costs", receipt=new_receipt())) == [f"granted-before:{first}"]
