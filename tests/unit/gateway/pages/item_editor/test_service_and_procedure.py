"""What editors enter on the pages "service" and "procedure" becomes a valid source."""

from __future__ import annotations

import re

import pytest

from services.cases.catalogue.source.compiler import compile_source
from tests.support.gateway.item_editor import Drafts


def test_a_new_fee_never_keeps_the_words_of_the_previous_one() -> None:
    drafts = Drafts(fee={"amount": "20", "text": "每证20元"})
    page = drafts.open("procedure")
    for typed, words in (
        ({"cost.fee": "0"}, "不收费"),
        ({"cost.fee": "12.5", "cost.fee.text": "每本12.5元"}, "每本12.5元"),
        ({"cost.fee": "30", "cost.fee.per": "year"}, "30元"),
        ({"cost.fee": "0"}, "不收费"),
    ):
        page = page.send(typed)
        fee = compile_source(drafts.source, online=True)[0]["fee"]
        assert (fee["amount"], fee["text"]["zh-Hans"], drafts.errors) == (typed["cost.fee"], words, [])


def test_pasted_steps_come_before_the_decision() -> None:
    drafts = Drafts()
    page = drafts.open("procedure").send({"steps:add": "1. 现场核查\n2. 公示"}, do="steps:add")
    page.send({"step-0.days": "2", "step-0.files.name": "现场照片"})
    steps = compile_source(drafts.source, online=True)[0]["steps"][3:6]
    assert [each["name"]["zh-Hans"] for each in steps] == ["现场核查", "公示", "审核"]
    assert (steps[0]["days"], steps[0]["files"]["name"]["zh-Hans"], drafts.errors) == (2, "现场照片", [])


def test_a_step_and_a_result_that_are_only_names_take_questions() -> None:
    drafts = Drafts(steps=["核查", "审批"], result="许可证")
    drafts.open("procedure", "step-0").paste("step-0-record", "核查意见").paste("granted", "许可范围")
    assert (drafts.source["steps"][0]["name"], drafts.source["result"]["name"], drafts.errors) == ("核查", "许可证", [])
    assert len(drafts.source["steps"][0]["asks"]) == len(drafts.source["result"]["asks"]) == 1


def test_the_result_keeps_naming_its_holder_first() -> None:
    asks = {"店": {"shop": "店名", "time": {"title": "期限", "kind": "period"}}}
    drafts = Drafts(asks=asks, result={"fields": ["shop", "id_number"], "labels": {"id_number": "号码"}})
    drafts.open("procedure").send({"result.fields": ["full_name", "shop", "time_to"]})
    assert (drafts.source["result"], drafts.errors) == ({"fields": ["shop", "full_name", "time_to"]}, [])


def test_a_condition_on_the_age_asks_for_the_birthday() -> None:
    drafts = Drafts()
    page = drafts.open("service").send(do="conditions:months_ago")
    assert "这个条件要用到日期" in page.html
    page.send(do="conditions:age").send({"condition-0.age.from": "60", "condition-0.otherwise": "须满60周岁"})
    assert drafts.source["conditions"] == [{"field": "birth_date", "age": {"from": 60}, "otherwise": "须满60周岁"}]
    assert drafts.errors == []


@pytest.mark.slow
def test_a_district_differs_only_in_what_is_entered() -> None:
    drafts = Drafts(fee=20)
    drafts.open("service").send({"districts.add": "511603"})
    page = drafts.open("service", "district-511603").send(
        {"district-511603.fee": "0", "district-511603.guide.phone": "1"}
    )
    page = page.send({"district-511603.guide.phone": ""})
    assert (drafts.source["regions"], drafts.errors) == ({"511603": {"fee": 0}}, [])
    page.send(do="district-511603:remove")
    assert drafts.source == drafts.history[0]


def test_questions_and_answers_are_pasted_and_reworded_but_not_overwritten() -> None:
    drafts = Drafts()
    page = drafts.open("service").send({"faq:add": "能代办吗\n收费吗\t不收"}, do="faq:add")
    page = page.send({"faq-0.question": "<b>可以代办吗", "faq-0.answer": "可以"})
    page = page.send({"faq:add": "收费吗\t收"}, do="faq:add")
    assert list(drafts.source["questions"].items()) == [("<b>可以代办吗", "可以"), ("收费吗", "不收")]
    assert "<b>可以" not in page.html


def test_a_retention_period_is_set_and_removed() -> None:
    drafts = Drafts()
    page = drafts.open("service").send({"about.retention": "30"})
    assert drafts.source["retention"] == 30
    assert not drafts.errors
    page.send({"about.retention": ""})
    assert "retention" not in drafts.source


def test_what_has_no_field_is_shown_and_stays() -> None:
    drafts = Drafts(offered={"from_age": 60}, keywords={"zh-Hans": ["开店"], "zh-Hant": ["開店"], "en": ["shop"]})
    page = drafts.open("service").send({"about.keywords": "饭馆\n小吃", "who.assurance": "2", "where.channels": []})
    assert "from_age: 60" in page.html
    changed = {"keywords": {"zh-Hans": ["饭馆", "小吃"], "en": ["shop"]}, "assurance": 2, "channels": []}
    assert drafts.source == drafts.history[0] | changed
    assert [keys for keys, _ in drafts.errors] == [["channels"]]
    assert not re.search(r"item-(field|option|card)\.", page.html + drafts.open("procedure").html)


def test_a_step_gets_its_conditions_and_a_fee_its_steps() -> None:
    inspection = {"name": "核查", "asks": {"passed": {"title": "是否合格", "kind": "yes-no"}}}
    drafts = Drafts(
        asks={"树": {"ancient": {"title": "是否古树", "kind": "yes-no"}}}, steps=[inspection, "审批"], fee=20
    )
    page = drafts.open("procedure", "step-0")
    assert "没有让申请人缴费的环节" in page.html
    page = page.send({"step-0.if": '{"ancient": true}', "step-0.not_passed.if": '{"passed": false}'})
    assert "没有让申请人缴费的环节" not in page.send(do="steps:fee").html
    steps = compile_source(drafts.source, online=True)[0]["steps"][3:7]
    assert [step["role"] for step in steps] == ["officer", "officer", "applicant", "officer"]
    assert (steps[0]["only_if"], steps[0]["not_passed"]) == ({"ancient": [True]}, {"only_if": {"passed": [False]}})
    drafts.open("procedure", "step-0").send({"step-0.not_passed.if.passed": []})
    assert "not_passed" not in compile_source(drafts.source, online=True)[0]["steps"][3]
    assert drafts.errors == []


def test_another_site_is_named_corrected_and_removed() -> None:
    drafts = Drafts()
    page = drafts.open("service").send({"external.name": "电子税务局", "external.url": "http://tax.example/"})
    assert [keys for keys, _ in drafts.errors] == [["external", "url"]]
    assert "网址须以 https:// 开头" in page.html
    site = {"name": "电子税务局", "url": "https://tax.example/", "client": "etax"}
    page = page.send({"external.url": site["url"], "external.client": "etax"})
    assert (drafts.source["external"], drafts.errors) == (site, [])
    page = page.send({"where.handling": "counter"})
    assert [keys for keys, _ in drafts.errors] == [["handling"]]
    page.send({"where.handling": "", "external.name": "", "external.url": "", "external.client": ""})
    assert drafts.source == drafts.history[0]


def test_a_site_without_a_link_asks_for_it() -> None:
    drafts = Drafts()
    drafts.open("service").send({"external.name": "电子税务局"})
    assert [keys for keys, _ in drafts.errors] == [["external", "url"]]
