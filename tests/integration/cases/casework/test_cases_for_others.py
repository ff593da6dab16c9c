"""What follows at an approval from the person and the account that are named beside a form."""

from dataclasses import replace

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.links.model import Links, ResultLink
from tests.support.cases.result_drafts import Office, service, translate
from tests.support.factories.id_numbers import new_id_number

PAYMENT = {"amount": "100", "period": "once"}
PERMIT = {"code": "permit", "name": "居住证", "form": "certificate", "electronic": True}
SELF = {"relation": "self"}

OTHERS_NUMBER = {"kind": "id-number", "known": "somebody-else"}
FUNERAL = {
    "kind": "benefit",
    "asks": {
        "逝者": {"deceased": OTHERS_NUMBER | {"title": "逝者身份证号"}},
        "领取": {"collector": OTHERS_NUMBER | {"title": "领取人身份证号"}},
    },
    "documents": {"claim": {"name": "申领表", "filled_online": True, "optional": True, "questions": ["deceased"]}},
}


def in_family(effect):
    link = ResultLink((("", effect),), "cn-nurse-licence", is_unlimited=True)
    return service(effect, Links(results={effect: link}), generated=True)


ITEMS = [
    service("permit", result=PERMIT | {"fields": ["full_name", "id_number"], "replaces_by": ["id_number"]}),
    service("benefit", generated=True, kind="benefit"),
    service("unknown", generated=True, kind="public-service"),
    service("unknown-grant", name="丧葬补助金申领", generated=True, kind="public-service"),
    service("own-amount", kind="public-service", result={"asks": {"sum": {"title": "补贴", "kind": "amount"}}}),
    service("decides", kind="public-service", result={"effect": "decides"}),
    service("approval", generated=True, kind="licence"),
    service("funeral", **FUNERAL),
    service("settled-funeral", result={"concerns": "other"}, **FUNERAL),
    in_family("issues"),
    in_family("ends"),
]


@pytest.fixture
def office(cases_database):
    return Office(cases_database, ITEMS)


def file(office, item, for_whom=None, **answers):
    return office.call("submit_application", item, office.form | answers, None, options={"for_whom": for_whom})[
        "number"
    ]


def approve(office, number, action="accept_and_approve", granted=None, **edits):
    """Approve the draft, and return the warnings that had to be confirmed."""
    details = {"result": {"digest": office.draft(number)["digest"], **edits}, "granted": granted}
    try:
        office.act(number, action, confirmed=[], **details)
    except InvalidInput as error:
        warnings = [fault["value"] for fault in error.faults if fault["rule"] == "confirm"]
        office.act(number, action, confirmed=warnings, **details)
        return warnings
    return []


def verify(office, number):
    return office.call("get_verification", office.printed(number)["code"])


@pytest.mark.parametrize("relation", ["child", "deceased"])
def test_a_relative_gets_a_decision_and_keeps_their_own_certificate(office, relation):
    own = file(office, "permit", SELF)
    approve(office, own)
    other = file(office, "permit", {"relation": relation, "person": {"name": "陈宝"}})
    assert "no-holder" in str(office.draft(other)["notes"])
    assert office.press(other).status_code == 303
    assert verify(office, own)["status"] == "valid"
    assert (verify(office, other)["form"], verify(office, other)["holder"]) == ("decision", None)


def test_a_decision_for_a_child_is_not_the_parents_licence(office):
    childs = file(office, "issues", {"relation": "child", "person": {"name": "陈宝"}})
    approve(office, childs, granted={"licence_number": "护1"})
    assert office.call("get_licence_choices", "ends")["items"] == []
    assert approve(office, file(office, "issues", SELF), granted={"licence_number": "护2"}) == []


@pytest.mark.parametrize(("name", "order"), [("王一", 1), ("王二", -1)])
def test_a_child_without_a_number_matches_their_own_claim_by_name(office, name, order):
    parents = file(office, "benefit", {"relation": "child", "person": {"name": name}})
    office.become(name)
    own = file(office, "benefit", SELF)
    first, second = [own, parents][::order]
    approve(office, first, payment=PAYMENT, concerns_nobody=first == own)
    assert f"granted-before:{first}" in approve(office, second, payment=PAYMENT, concerns_nobody=second == own)


def test_namesakes_with_different_numbers_do_not_match(office):
    for _ in range(2):
        office.become("王三")
        assert approve(office, file(office, "benefit", SELF), payment=PAYMENT, concerns_nobody=True) == []


@pytest.mark.parametrize("for_whom", [None, {"relation": "adult"}])
def test_an_amount_makes_the_id_number_count_in_a_service_of_unknown_effect(office, for_whom):
    first, father = file(office, "unknown"), office.form
    approve(office, first, payment=PAYMENT)
    office.become("陈小山")
    assert f"granted-before:{first}" in approve(office, file(office, "unknown", for_whom, **father), payment=PAYMENT)


@pytest.mark.parametrize("item", ["benefit", "unknown"])
@pytest.mark.parametrize("edits", [{}, {"concerned": {"name": ""}, "concerns_nobody": True}])
def test_a_reopened_case_counts_for_everybody_whom_its_results_have_named(office, item, edits):
    person = {"name": "李老", "id_number": new_id_number()}
    first = file(office, item)
    approve(office, first, payment=PAYMENT, concerned=person)
    office.act(first, "reopen", note="写错")
    approve(office, first, "approve", **edits)
    office.become("李小")
    second = file(office, item, {"relation": "deceased", "person": person})
    assert approve(office, second, payment=PAYMENT) == [f"granted-before:{first}"]


@pytest.mark.parametrize("item", ["funeral", "settled-funeral"])
@pytest.mark.parametrize("typed", [["collector"], ["collector", "deceased"]])
def test_an_id_number_in_the_form_does_not_settle_whom_a_payment_concerns(office, item, typed):
    number = file(office, item, SELF, **{question: new_id_number() for question in typed})
    assert list(office.approve(number, payment=PAYMENT)) == ["/result/concerned/name"]


@pytest.mark.parametrize("item", ["funeral", "settled-funeral"])
@pytest.mark.parametrize("relation", ["adult", "child"])
def test_a_claim_on_a_survivors_behalf_names_the_deceased_too(office, item, relation):
    deceased = {"name": "赵大", "id_number": new_id_number()}
    survivor = {"full_name": "赵四", "id_number": new_id_number()}
    first = file(office, item, {"relation": relation}, collector=new_id_number(), **survivor)
    assert list(office.approve(first, payment=PAYMENT)) == ["/result/concerned/name"]
    approve(office, first, payment=PAYMENT, concerned=deceased)
    office.become("赵小")
    second = file(office, item, SELF, collector=new_id_number())
    assert f"granted-before:{first}" in approve(office, second, payment=PAYMENT, concerned=deceased)


def test_the_other_person_may_be_the_child_in_the_form(office):
    child = {"full_name": "赵宝", "id_number": new_id_number()}
    number = file(office, "settled-funeral", {"relation": "child"}, collector=new_id_number(), **child)
    approve(office, number, payment=PAYMENT, concerns_nobody=True)
    assert verify(office, number)["status"] == "valid"


@pytest.mark.parametrize("relation", ["child", "deceased"])
def test_a_third_person_is_not_printed_with_the_relation_of_the_person_in_the_form(office, relation):
    number = file(office, "benefit", {"relation": relation}, full_name="赵宝", id_number=new_id_number())
    approve(office, number, payment=PAYMENT, concerned={"name": "赵大"})
    assert [title for title, value in office.rows(number).items() if value == "赵大"] == ["涉及人员"]


@pytest.mark.parametrize(("name", "title"), [("赵宝", "子女或被监护人"), ("赵大", "涉及人员")])
def test_the_relation_is_printed_only_for_the_person_whom_the_applicant_has_named(office, name, title):
    number = file(office, "benefit", {"relation": "child", "person": {"name": "赵宝"}})
    approve(office, number, payment=PAYMENT, concerned={"name": name})
    assert office.rows(number)[title] == name


@pytest.mark.parametrize(("name", "title"), [("赵宝", "子女或被监护人"), ("赵大", "涉及人员")])
def test_a_replaced_person_loses_the_title_on_a_certificate_which_is_still_not_the_applicants(office, name, title):
    number = file(office, "permit", {"relation": "child", "person": {"name": "赵宝"}})
    approve(office, number, concerned={"name": name})
    assert [row for row, value in office.rows(number).items() if value == name] == [title]
    assert verify(office, number)["holder"] is None


def test_staff_read_that_the_account_is_implausible(office):
    number = file(office, "benefit", {"account": {"number": "1" * 16, "holder": "陈大山"}})
    doubts = office.call("get_case", number, actor=office.officer).get("doubts", ())
    assert ("payeeAccount", "no-number") in [(doubt["field"], doubt["rule"]) for doubt in doubts]
    assert translate("doubt.no-number") in office.open(number).text


def test_a_program_confirms_a_payment_for_another_person(office):
    number = file(office, "benefit", {"relation": "adult"}, full_name="赵四", id_number=new_id_number())
    program = replace(office.officer, client="registry-office")
    assert office.approve(number, program, payment=PAYMENT, concerns_nobody=True) == {"/confirmed": "confirm"}
    assert office.act(number, "accept_and_approve", program, confirmed=["other-person"])["decision"] == "approved"


def test_a_program_confirms_the_decision_for_a_newborn(office):
    number = file(office, "permit", {"relation": "child", "person": {"name": "陈宝"}})
    program = replace(office.officer, client="registry-office")
    with pytest.raises(InvalidInput, match="no-holder"):
        office.act(number, "accept_and_approve", program)


def test_a_survivor_holds_a_certificate_that_replaces_none_of_theirs(office):
    number = file(office, "issues", {"relation": "deceased", "person": {"name": "陈老"}})
    approve(office, number, granted={"licence_number": number})
    assert (verify(office, number)["form"], office.rows(number)["逝者"]) == ("certificate", "陈老")


@pytest.mark.parametrize("item", ["decides", "approval"])
def test_no_amount_is_taken_where_earlier_payments_are_not_compared(office, item):
    assert office.approve(file(office, item), payment=PAYMENT) == {"/result/payment": "notEditable"}


def test_an_amount_can_be_corrected_after_an_editor_has_said_that_the_service_only_decides(office):
    number = file(office, "unknown")
    approve(office, number, payment=PAYMENT)
    office.catalogue = Catalogue([service("unknown", kind="public-service", result={"effect": "decides"})])
    office.act(number, "reopen", note="写错")
    approve(office, number, "approve", payment=PAYMENT | {"amount": "10"})
    assert "10.00" in office.rows(number)["给付金额"]


def test_a_services_own_amount_is_compared_with_earlier_payments(office):
    program = replace(office.officer, client="registry-office")
    father = office.form
    for _ in range(2):
        # released clients meet no new warning, but their payments count
        paid = file(office, "own-amount")
        office.approve_anyway(paid, program, granted={"sum": "100"}, action="accept_and_approve")
    office.become("陈小山")
    assert f"granted-before:{paid}" in approve(office, file(office, "own-amount", **father), granted={"sum": "100"})


def test_a_result_with_an_account_but_no_amount_is_checked_in_a_service_of_unknown_effect(office):
    father = {"relation": "deceased", "person": {"name": "沈大山", "id_number": new_id_number()}}
    numbers = []
    for name in ("沈一", "沈二"):
        office.become(name)
        account = {"number": "6222020200112233446", "holder": name}
        numbers.append(file(office, "unknown-grant", father | {"account": account}))
    first, second = numbers
    assert office.press(first, {"result.no_sum": "1"}).status_code == 303
    warning = f"granted-before:{first}"
    assert warning in office.press(second, {"result.no_sum": "1"}).text

    program = replace(office.officer, client="own-system")
    result = {"digest": office.draft(second, program)["digest"], "no_sum": True}
    with pytest.raises(InvalidInput, match=warning):
        office.act(second, "accept_and_approve", program, result=result)


@pytest.mark.parametrize("item", ["benefit", "unknown"])
def test_whoever_can_enter_an_amount_reads_how_to_request_the_missing_account(office, item):
    hint = translate("result-draft.request-account")
    assert office.open(file(office, item, SELF)).text.count(hint) == 1
    account = {"number": "6222020200112233446", "holder": "陈大山"}
    assert hint not in office.open(file(office, item, SELF | {"account": account})).text


@pytest.mark.parametrize("named", ["beside-form", "in-form", "by-officer"])
@pytest.mark.parametrize(("holder", "warnings"), [("周老", ["other-person"]), ("周小", [])])
def test_an_officer_confirms_a_payment_into_the_dead_persons_account(office, named, holder, warnings):
    office.become("周小")
    father = {"name": "周老", "id_number": new_id_number()}
    for_whom = {"relation": "deceased", "account": {"number": "6222020200112233446", "holder": holder}}
    edits = {}
    if named == "beside-form":
        number = file(office, "benefit", for_whom | {"person": father})
    elif named == "in-form":
        number = file(office, "benefit", for_whom, full_name=father["name"], id_number=father["id_number"])
    else:
        number = file(office, "benefit", for_whom | SELF)
        edits = {"concerned": father}
    assert approve(office, number, payment=PAYMENT, **edits) == warnings
