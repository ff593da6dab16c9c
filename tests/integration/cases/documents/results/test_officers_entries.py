"""An officer's entries survive every button, a correction and a reopening."""

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.account_erasure import erase_account
from tests.support.cases.result_drafts import CHINESE, SUPERVISOR, Office, service
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.item_editing import PageForm

STALL = {"code": "stall", "name": "摊点证", "form": "certificate", "electronic": True}
STALL |= {"fields": ["full_name", "id_number", "place", "goods"]}
ASKS = {"摊点": {"place": "经营地点", "goods": "经营品种"}}
GRANTED = {"scope": "核准范围", "valid_until": {"title": "有效期至", "kind": "date"}}
ITEMS = [
    service("aid", kind="benefit", generated=True),
    service("issue", kind="licence", asks=ASKS, result=STALL | {"effect": "issues"}),
    service("change", kind="licence", asks=ASKS, result=STALL | {"effect": "replaces"}),
    service("road", asks=ASKS, result=STALL | {"code": "road", "asks": GRANTED}),
]
ANSWERS = {"place": "北街5好", "goods": "水果"}
LINE = {"result.granted_line": "限白天"}
LIMITS = LINE | {"result.valid_until": "2026-06-01"}
PAYMENT = {"result.payment.amount": "800", "result.payment.period": "once"}
NOBODY = {"result.concerns_nobody": "1"}
CHECKED = {"result.checked": "1"}
COLLEAGUE = replace(SUPERVISOR, subject="dan")


@pytest.fixture
def office(cases_database):
    return Office(cases_database, ITEMS)


def post(office, number, typed, page=None, path="actions", **button):
    fields = PageForm((page or office.open(number)).text, "acts").fields
    return office.client.post(f"/cases/{number}/{path}", data=fields | typed | button, headers=CHINESE)


def read_inputs(office, number):
    """Return the inputs of the draft that have a value."""
    inputs = {}
    for name, values in PageForm(office.open(number).text, "acts").fields.items():
        if name.startswith(("result.", "granted.")) and any(values):
            inputs[name] = values[0]
    return inputs


def correct(office, number, for_whom=None, **answers):
    office.now += timedelta(hours=1)
    office.act(number, "request_correction", missing=[{"field": "full_name"}])
    form = office.call("get_case", number)["form"] | answers
    office.act(number, "correct", office.citizen, form=form, for_whom=for_whom)


def load_stored(database, number):
    with database.transaction() as session:
        return session.scalar(text("SELECT content FROM result_entries WHERE number = :n"), {"n": number})


def issue_stall(office, typed=(), **answers):
    number = office.apply("issue", **ANSWERS | answers)
    assert office.press(number, typed).status_code == 303
    return number


def test_every_button_saves_the_entries_unvalidated(office):
    number = office.apply("aid")
    buttons = [
        {"path": "notes", "text": "已电话核实"},
        {"action": "claim"},
        {"_ask": "1", "note": "请问是哪家开户行？"},
        {"action": "accept"},
        {"action": "refuse"},
        {"action": "accept_and_approve"},
        {"action": ""},
        {"action": "release"},
    ]
    for count, button in enumerate(buttons):
        typed = LINE | {"result.payment.amount": f"约{count}百", "result.concerned.name": "孙有福"}
        post(office, number, typed, **button)
        assert read_inputs(office, number) == typed, button


def test_saved_entries_are_issued_with_one_press_and_then_deleted(office, cases_database):
    number = office.apply("road", **ANSWERS)
    post(office, number, LINE | {"granted.scope": "北侧", "granted.valid_until": "2026-06-01"}, action="accept")
    assert b"2026-06-01" not in bytes(load_stored(cases_database, number))
    assert office.press(number).status_code == 303
    assert office.rows(number).items() >= {"核准范围": "北侧", "准予内容": "限白天"}.items()
    assert load_stored(cases_database, number) is None


def test_an_entry_that_is_emptied_after_an_error_stays_empty(office):
    number = office.apply("aid")
    refused = office.press(number, LINE)
    post(office, number, {"result.granted_line": ""}, refused, action="accept")
    assert read_inputs(office, number) == {}


def test_an_untouched_page_in_another_tab_overwrites_nothing(office):
    number = office.apply("aid")
    other_tab = office.open(number)
    post(office, number, LINE, action="")
    post(office, number, {}, other_tab, action="accept")
    assert read_inputs(office, number) == LINE


def test_neither_the_applicant_nor_an_api_client_gets_unissued_entries(office):
    number = office.apply("issue", **ANSWERS)
    post(office, number, LINE, action="accept")
    assert "限白天" not in str([office.call("get_case_file", number), office.draft(number)])
    assert office.approve(number) == {}
    assert "准予内容" not in office.rows(number)


def test_only_who_works_on_the_case_saves_entries(office):
    number = office.apply("aid")
    post(office, number, LINE, action="claim")
    for actor in (office.citizen, COLLEAGUE, replace(COLLEAGUE, department="civil-affairs")):
        with pytest.raises((NotFound, NotPermitted)):
            office.call("save_result_entries", number, {"digest": "", "inputs": {}, "ticks": []}, 1, actor=actor)
    assert read_inputs(office, number) == LINE


def test_entries_that_are_too_long_stop_the_button(office):
    number = office.apply("aid")
    assert post(office, number, {"result.granted_line": "x" * 50_001}, action="accept").status_code == 422
    assert office.call("get_case", number)["status"] == "submitted"


def test_a_tick_holds_neither_for_a_colleague_nor_after_a_correction(office):
    number = office.apply("aid")
    post(office, number, PAYMENT | NOBODY, action="")
    assert read_inputs(office, number).keys() == (PAYMENT | NOBODY).keys()
    of_colleague = office.call("get_case_file", number, actor=COLLEAGUE)["result_entries"]
    assert (of_colleague["inputs"].keys(), of_colleague["ticks"]) == (PAYMENT.keys(), [])
    correct(office, number)
    assert read_inputs(office, number) == PAYMENT


@pytest.mark.parametrize("is_issued", [False, True])
def test_only_a_corrected_value_replaces_the_officers(office, is_issued):
    number = office.apply("change", issue_stall(office), **ANSWERS)
    typed = LINE | {"result.values.place": "北街6号", "result.values.goods": "干果"}
    if is_issued:
        assert office.press(number, typed | CHECKED).status_code == 303
        office.act(number, "reopen")
    else:
        post(office, number, typed | CHECKED, action="")
    correct(office, number, place="北街7号")
    assert read_inputs(office, number) == typed | {"result.values.place": "北街7号"}


@pytest.mark.parametrize("is_issued", [False, True])
@pytest.mark.parametrize("is_other_person", [False, True])
def test_a_corrected_person_replaces_the_officers_and_a_new_account_does_not(office, is_issued, is_other_person):
    # A name for which another test has paid would bring a warning.
    surname = "赵钱周吴"[2 * is_issued + is_other_person]
    father = {"relation": "deceased", "person": {"name": f"{surname}有富"}}
    number = office.call("submit_application", "aid", office.form, None, options={"for_whom": father})["number"]
    typed = PAYMENT | {"result.concerned.name": f"{surname}有福", "result.concerned.id_number": new_id_number()}
    if is_issued:
        assert office.press(number, typed).status_code == 303
        office.act(number, "reopen")
    else:
        post(office, number, typed, action="")
    expected = read_inputs(office, number)
    assert expected.keys() == typed.keys()
    if is_other_person:
        correct(office, number, father | {"person": {"name": "王秀英"}})
        expected["result.concerned.name"] = "王秀英"
        del expected["result.concerned.id_number"]
    else:
        account = {"number": "6222020200112233445", "holder": "陈大山", "bank": "工商银行"}
        correct(office, number, father | {"account": account})
    assert read_inputs(office, number) == expected


@pytest.mark.parametrize("client", ["page", "with a draft", "without a draft"])
def test_a_corrected_typo_lifts_no_limit(office, client):
    number = issue_stall(office, LIMITS)
    office.act(number, "reopen")
    correct(office, number, place="北街5号")
    if client == "page":
        office.press(number)
    elif client == "with a draft":
        office.approve(number)
    else:
        office.act(number, "accept_and_approve")
    assert office.rows(number).items() >= {"经营地点": "北街5号", "准予内容": "限白天"}.items()
    assert office.call("get_result", number)["valid_until"] == "2026-06-01"


def test_an_expired_permit_does_not_become_unlimited(office):
    number = issue_stall(office, LINE | {"result.valid_until": str(office.now.date() + timedelta(days=1))})
    office.now += timedelta(days=5)
    office.act(number, "reopen")
    assert office.press(number).status_code == 422
    assert office.approve(number, replace(SUPERVISOR, client="desk")) == {"/result/valid_until": "formatMinimum"}


def test_a_client_that_grants_nothing_keeps_the_granted_last_day(office):
    number = office.apply("road", **ANSWERS)
    office.approve(number, granted={"scope": "北侧", "valid_until": "2026-06-01"})
    office.act(number, "reopen")
    office.approve_anyway(number)
    assert office.call("get_result", number)["valid_until"] == "2026-06-01"


def test_another_chosen_licence_brings_its_own_limits(office):
    first = issue_stall(office, LIMITS)
    second = issue_stall(office, {"result.granted_line": "限周末", "result.valid_until": "2026-05-01"}, place="南街")
    number = office.apply("change", first, place="东街", goods="水果")
    assert office.press(number, CHECKED).status_code == 303
    office.act(number, "reopen")
    correct(office, number, held_licence=f"{second}-1")
    assert office.press(number, CHECKED).status_code == 303
    assert office.rows(number)["准予内容"] == "限周末"
    assert office.call("get_result", number)["valid_until"] == "2026-05-01"


def test_a_refused_case_keeps_its_entries_until_the_account_is_closed(office, cases_database):
    number = office.apply("aid")
    post(office, number, LINE, action="accept")
    office.act(number, "refuse")
    office.act(number, "reopen")
    assert read_inputs(office, number) == LINE
    office.act(number, "refuse")
    with cases_database.transaction() as session:
        erase_account(session, office.citizen.subject)
    assert load_stored(cases_database, number) is None
