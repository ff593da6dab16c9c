"""An officer sees a result, completes it, and issues exactly that."""

import random
import re
from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.errors import ActionNotAllowed
from services.cases.catalogue.links.model import Links, ResultLink
from tests.support.cases.driver import CLERK
from tests.support.cases.result_drafts import SUPERVISOR, Office, service, translate
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.item_editing import PageForm

STALL = {"code": "stall", "name": "摊点证", "form": "certificate", "electronic": True}
ASKS = {"place": "经营地点", "goods": {"title": "经营品种", "optional": True}}
ASKS |= {"area": {"title": "面积", "kind": "number", "max": 20}}
FIRST = {"place": "北街5号", "goods": "水果", "area": 8}
MONTHLY = {
    "result.payment.amount": "¥3,200.5",
    "result.payment.period": "monthly",
    "result.payment.first_month": "2026-04",
}
NOBODY = {"result.concerns_nobody": "1"}
CHECKED = {"result.checked": "1"}
SITUATIONS = [{"code": "illness", "name": "因病提前退休"}, {"code": "age", "name": "正常退休"}]


def stall(code, effect, asks=ASKS, **result):
    stated = STALL | {"effect": effect, "fields": ["full_name", "id_number", *asks]} | result
    return service(code, kind="licence", asks={"摊点": asks}, result=stated)


def imported(code, effect=None, **keys):
    link = ResultLink((("", effect),), "cn-nurse-licence", is_unlimited=True)
    return service(code, Links(results={code: link}) if effect else None, generated=True, **keys)


ITEMS = [
    imported("plain", kind="public-service", situations=SITUATIONS),
    imported("pension", kind="benefit"),
    imported("nurse", "issues"),
    imported("nurse-change", "replaces"),
    service("refund", kind="benefit", applicant=["bank", "bank_account"], result={"concerns": "applicant"}),
    stall("issue", "issues", valid_months=12),
    stall("change", "replaces", valid_months=12),
    stall("move", "replaces", {"moved": "经营地点变更为"}, fields=["full_name"]),
    service("road", result=STALL | {"code": "road", "asks": {"closing": {"title": "到期日", "kind": "date"}}}),
    service("permit", result=STALL | {"code": "permit", "valid_months": 12, "replaces_by": ["id_number"]}),
    service("card", result=STALL | {"code": "card", "valid_months": 12}),
]


@pytest.fixture
def office(cases_database):
    return Office(cases_database, ITEMS)


def get_stall(office):
    number = office.apply("issue", **FIRST)
    assert office.press(number).status_code == 303
    return number


def test_a_plain_decision_prints_its_situation(office):
    number = office.apply("plain", situation="illness")
    assert office.draft(number)["asks"]["granted_line"] == "open"
    assert office.press(number).status_code == 303
    assert office.rows(number)["办理情形"] == "因病提前退休"


def test_a_verification_shows_what_the_draft_has_said_and_no_private_row(office):
    number = office.apply("plain", situation="illness")
    draft = office.draft(number)
    office.press(number, MONTHLY | {"result.granted_line": "准予<b>退休", "result.concerned.name": "孙有福"})
    assert office.rows(number)["准予内容"] == "准予<b>退休"
    verified = office.call("get_verification", office.printed(number)["code"])
    assert [verified["holder"]] == draft["public_holder"]
    assert [field["title"] for field in verified["fields"]] == draft["public_titles"]
    assert not [word for word in ("因病", "退休", "孙有福", "3200.5") if word in str(verified)]


def test_the_draft_of_a_cancellation_has_the_rows_of_its_decision(cases_database):
    office = Office(cases_database, [*ITEMS, stall("end", "ends")])
    number = office.apply("end", get_stall(office), **FIRST)
    shown = office.draft(number)["fields"]
    assert office.press(number).status_code == 303
    assert shown == office.call("download_result", number, "zh-Hans")["fields"]


def test_only_those_who_can_approve_get_a_draft(office):
    number = office.apply("pension")
    for actor in (office.citizen, CLERK):
        with pytest.raises(ActionNotAllowed):
            office.draft(number, actor)


def test_a_payment_needs_its_amount_and_its_person(office):
    number = office.apply("pension")
    refused = office.press(number, {"result.granted_line": "基本养老金"})
    assert translate("rule.amountOrNoSum") in refused.text
    assert translate("rule.personOrNobody") in refused.text
    refused = office.press(number, MONTHLY | NOBODY | {"result.payment.first_month": ""}, refused)
    assert translate("rule.paymentStart") in refused.text
    assert office.press(number, MONTHLY | NOBODY, refused).status_code == 303
    expected = {"准予内容": "基本养老金", "给付金额": "每月3200.50元", "给付期间": "自2026年4月起"}
    assert office.rows(number).items() >= expected.items()


@pytest.mark.parametrize("amount", ["0", "-5", "1.234", "三千", "1e3", "9" * 40])
def test_a_wrong_amount_approves_nothing(office, amount):
    faults = office.approve(office.apply("pension"), payment={"amount": amount, "period": "once"})
    assert faults == {"/result/payment/amount": "paysNothing" if amount == "0" else "paymentAmount"}


def test_a_decision_states_the_account_and_may_state_no_sum(office):
    number = office.apply("refund", bank="工商银行", bank_account="6222020200112233446")
    assert office.approve(number, no_sum=True) == {}
    assert "6222020200112233446" in str(office.rows(number))


def test_a_wrong_account_is_requested_by_a_tick(office):
    said = {"relation": "self", "account": {"number": "6222020200112233446", "holder": "陈大山"}}
    number = office.call("submit_application", "pension", office.form, None, options={"for_whom": said})["number"]
    page = office.open(number).text
    assert page.count('name="missing_text" value="收款账户"') == 1
    posted = PageForm(page, "acts").fields | {"missing_text": "收款账户", "action": "request_correction"}
    assert office.client.post(f"/cases/{number}/actions", data=posted).status_code == 303
    assert office.history(number)[-1]["details"]["missing"] == [{"text": "收款账户"}]


def test_an_earlier_grant_unfolds_the_amount_and_a_second_payment_is_warned_of(office):
    first = office.apply("plain", situation="age")
    assert "给付金额、截止日期" in office.open(first).text
    office.press(first, MONTHLY)
    second = office.apply("plain", situation="age")
    assert "给付金额、截止日期" not in office.open(second).text
    assert f'value="granted-before:{first}"' in office.press(second, MONTHLY).text


def test_a_certificate_that_replaces_a_later_one_has_the_day_that_was_asked_about(office):
    older, later = office.apply("permit"), office.apply("permit")
    office.approve(later)
    office.now += timedelta(days=350)
    assert translate.day("2028-03-02") in office.press(older).text
    assert office.press(older, {"newer": "replace"}).status_code == 303
    assert office.call("get_result", older)["valid_until"] == "2028-03-02"


def test_a_released_request_is_asked_for_nothing_new(office):
    for number in (office.apply("pension"), office.apply("plain", situation="age")):
        assert office.act(number, "accept_and_approve", granted={}, confirmed=[])["decision"] == "approved"


def test_the_person_whom_the_officer_names_is_not_paid_for_twice(office):
    father = MONTHLY | {"result.concerned.name": "孙有福", "result.concerned.id_number": new_id_number()}
    first = office.apply("pension")
    assert office.press(first, father).status_code == 303
    office.become("孙小梅")
    asked = office.press(office.apply("pension"), father)
    assert f'value="granted-before:{first}"' in asked.text
    assert 'name="result.concerned.name" value="孙有福"' in asked.text


def test_a_change_is_compared_and_corrected_beside_the_old_value(office):
    number = office.apply("change", get_stall(office), place="跟以前一样", goods="蔬菜", area=8)
    refused = office.press(number, {"result.values.place": "北街5号", "result.values.goods": ""})
    assert translate("rule.draftChecked") in refused.text
    assert translate("result-draft.before", value="北街5号") in refused.text
    assert office.press(number, CHECKED, refused).status_code == 303
    assert office.rows(number)["经营地点"] == "北街5号"
    assert "经营品种" not in office.rows(number)


def test_a_guess_only_prefills_and_the_answer_is_listed(office):
    first = get_stall(office)
    for number, answer in (
        (office.apply("change", first, **FIRST | {"place": "不变"}), "不变"),
        (office.apply("move", first, moved="南街9号"), "南街9号"),
    ):
        draft = office.draft(number)
        assert {row["name"]: row["value"] for row in draft["editable"]} == FIRST
        assert [row["value"] for row in draft["unstated"]] == [answer]
        assert office.approve(number) == {"/result/checked": "draftChecked"}


@pytest.mark.parametrize(
    ("name", "value", "rule"),
    [
        ("full_name", "王五", "notEditable"),
        ("id_number", "11010519491231002X", "notEditable"),
        ("area", 21, "maximum"),
        ("place", None, "required"),
    ],
)
def test_an_edit_keeps_the_holder_and_the_limits(office, name, value, rule):
    for about in (get_stall(office), None):
        number = office.apply("change", about, **FIRST)
        assert office.approve(number, values={name: value}, checked=True) == {f"/result/values/{name}": rule}


@pytest.mark.parametrize("edits", [{"values": {"area": 1}}, {"granted_line": "限白天"}])
def test_who_has_reopened_a_refusal_alone_cannot_rewrite_the_licence(office, edits):
    officer = replace(SUPERVISOR, subject="dan", roles=("officer",))
    number = office.apply("change", get_stall(office), **FIRST)
    office.approve(number, checked=True)
    office.act(number, "reopen")
    office.act(number, "refuse")
    office.act(number, "reopen", officer)
    assert office.approve(number, officer, **edits, checked=True) == {"/result/values": "reopenedEdits"}


def test_a_changed_paper_states_its_change_and_a_later_change_can_remove_that(office):
    number = office.apply("nurse-change", what_changes="执业机构改为康宁医院")
    refused = office.press(number, CHECKED | {"granted.licence_number": number})
    assert translate("rule.statesChange") in refused.text
    assert office.press(number, {"granted.licence_particulars": "康宁医院"}, refused).status_code == 303
    later = office.apply("nurse-change", number, what_changes="离职")
    assert office.press(later, CHECKED).status_code == 422
    assert office.press(later, CHECKED | {"granted.licence_number": ""}).status_code == 422
    emptied = {"granted.licence_number": number, "granted.licence_particulars": ""}
    assert office.press(later, CHECKED | emptied).status_code == 303
    assert "载明事项" not in office.rows(later)


def test_the_officer_reads_that_a_permit_is_unlimited_and_can_end_it(office):
    number = office.apply("road")
    assert translate("result.valid-always") in office.open(number).text
    office.press(number, {"granted.closing": "2026-04-01", "result.valid_until": "2026-04-01"})
    assert office.call("get_result", number)["valid_until"] == "2026-04-01"
    assert office.approve(office.apply("card"), valid_until="2099-01-01") == {"/result/valid_until": "notEditable"}


def test_a_draft_that_has_changed_is_shown_again_with_the_typing(office):
    number = office.apply("card")
    page = office.open(number)
    office.now += timedelta(days=1)
    again = office.press(number, {"result.granted_line": "限白天"}, page)
    assert translate("rule.draftChanged") in again.text
    assert office.press(number, page=again).status_code == 303
    assert office.rows(number)["准予内容"] == "限白天"


def test_an_untouched_value_follows_a_correction(office):
    first = get_stall(office)
    number = office.apply("change", first, **FIRST | {"place": "南街9号"})
    page = office.open(number)
    office.act(number, "request_correction", missing=[{"field": "place"}])
    corrected = office.form | FIRST | {"place": "南街19号", "held_licence": f"{first}-1"}
    office.act(number, "correct", office.citizen, form=corrected)
    fields = PageForm(office.press(number, CHECKED | {"result.values.area": "9"}, page).text, "acts").fields
    assert (fields["result.values.place"], fields["result.values.area"]) == (["南街19号"], ["9"])
    assert "result.checked" not in fields


def test_a_clerical_error_is_corrected_from_the_last_result(office):
    number = office.apply("card")
    office.press(number, {"result.granted_line": "限白天", "result.concerned.name": "孙有富"})
    before = office.printed(number)
    office.now += timedelta(days=30)
    office.act(number, "reopen")
    assert office.press(number, {"result.concerned.name": "孙有福"}).status_code == 303
    assert office.rows(number) == dict(before["rows"]) | {"涉及人员": "孙有福", "被取代的文书": f"{number}-1"}
    assert office.printed(number)["valid"] == before["valid"]


def test_a_reopened_draft_says_what_an_empty_last_day_gives(office):
    number = office.apply("road")
    office.press(number, {"granted.closing": "2026-04-01", "result.valid_until": "2026-04-01"})
    office.act(number, "reopen")
    assert translate("result.valid-always") in office.open(number).text


def test_a_reopened_case_keeps_its_restrictions_without_a_draft(office):
    number = office.apply("plain", situation="age")
    office.approve(number, valid_until="2026-04-01", granted_line="限白天")
    before = office.printed(number)
    office.act(number, "reopen")
    office.act(number, "approve")
    assert (office.printed(number)["valid"], office.rows(number)["准予内容"]) == (before["valid"], "限白天")


def test_a_reopened_change_can_restore_an_emptied_value(office):
    number = office.apply("change", get_stall(office), **FIRST)
    office.press(number, CHECKED | {"result.values.goods": ""})
    office.act(number, "reopen")
    assert office.press(number, CHECKED | {"result.values.goods": "干果"}).status_code == 303
    assert office.rows(number)["经营品种"] == "干果"


def test_a_reopened_change_begins_with_what_was_granted_under_any_name(cases_database):
    def granting(effect, *names):
        titles = ("核准范围", "核准地点", "备注")
        asks = {name: {"title": title, "optional": True} for name, title in zip(names, titles, strict=True)}
        return service(f"granting-{effect}", result=STALL | {"effect": effect, "asks": asks})

    office = Office(cases_database, [granting("issues", "aa", "bb", "dd"), granting("replaces", "bb", "cc", "dd")])
    first = office.apply("granting-issues")
    office.approve(first, granted={"aa": "水果", "bb": "北街", "dd": "限白天"})
    number = office.apply("granting-replaces", first)
    office.press(number, CHECKED | {"granted.bb": "蔬菜", "granted.cc": "南街", "granted.dd": ""})
    before = office.rows(number)
    office.act(number, "reopen")
    assert office.press(number, CHECKED).status_code == 303
    assert office.rows(number) == before | {"被取代的文书": f"{number}-1"}


def test_a_successor_keeps_its_line_and_its_person(office):
    first = office.apply("issue", **FIRST)
    office.approve(first, granted_line="限白天", concerned={"name": "孙有福"})
    number = office.apply("change", first, **FIRST | {"area": 9})
    office.press(number, CHECKED)
    assert office.rows(number).items() >= {"准予内容": "限白天", "涉及人员": "孙有福"}.items()


TITLES = [
    "地址",
    "变更后的地址",
    "新地址",
    "地址变更为",
    "名称",
    "负责人姓名",
    "许可证编号",
    "文号",
    "有效期至",
    "金额",
    "范围",
]
ANSWERS = ["北街5号", "南街9号", "不变", "无", "原址", "12.50"]


@pytest.mark.parametrize("seed", range(25))
def test_the_issued_rows_are_the_shown_rows_with_the_edits_whatever_the_titles(cases_database, seed):
    rng = random.Random(seed)

    def ask():
        return dict(zip(rng.sample(["aa", "bb", "cc", "dd", "ee"], 3), rng.sample(TITLES, 3), strict=True))

    asks = {"issues": ask(), "replaces": ask(), "renews": ask()}
    office = Office(cases_database, [stall(f"{effect}-{seed}", effect, asked) for effect, asked in asks.items()])
    number = None
    for effect, asked in asks.items():
        number = office.apply(f"{effect}-{seed}", number, **{name: rng.choice(ANSWERS) for name in asked})
        draft = office.draft(number)
        assert bool(draft["editable"]) == (effect != "issues")
        edits = {row["name"]: rng.choice(ANSWERS) for row in draft["editable"] if rng.random() < 0.5}
        typed = {f"result.values.{name}": value for name, value in edits.items()}
        response = office.press(number, typed | CHECKED)
        if asked := re.findall('name="_confirmed" value="([^"]+)"', response.text):
            # the officer has typed a word such as 不变, which the draft could not show
            assert set(asked) <= {f"placeholder:{name}" for name in edits}
            response = office.press(number, typed | CHECKED | {"_confirmed": asked})
        assert response.status_code == 303
        issued = office.call("download_result", number, "zh-Hans")
        assert issued["fields"] == [row | {"value": edits.get(row["name"], row["value"])} for row in draft["fields"]]
        assert issued["valid_until"] == draft["valid_until"]
