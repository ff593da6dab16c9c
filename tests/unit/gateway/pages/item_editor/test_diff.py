"""A reviewer reads each change in words, and nothing that has not changed."""

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.item_editor.diff import list_changes, list_dropped_checks, list_new_data
from services.cases.catalogue import yaml_loader
from services.cases.catalogue.source.compiler import compile_item
from tests.support.cases.bundles import bundle_of, compiled, part_sources

SIZE = {"title": "体型", "choices": {"small": "小型", "large": "大型"}}
SOURCE = {"code": "dog", "name": "养犬登记", "department": "police", "region": "511602", "promised_days": 3}
SOURCE |= {"statutory_days": 20, "fee": 20, "asks": {"犬只": {"size": SIZE}}}
SOURCE |= {"documents": {"card": "身份证", "photo": {"name": "照片", "optional": True}}}


def item(**changes):
    return compile_item(SOURCE | changes, "dog", online=True)


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"fee": {"amount": "200", "text": "20元"}}, ("费用", "20元", "20元 (¥200)")),
        ({"name": {"zh-Hans": "养犬登记", "en": "Dogs"}}, ("名称 (English)", "养犬登记", "Dogs")),
        ({"documents": {"card": "身份证"}}, ("材料", "照片", "")),
        ({"documents": dict(reversed(SOURCE["documents"].items()))}, ("材料 › 顺序", "身份证、照片", "照片、身份证")),
        ({"asks": {"犬只": {"size": SIZE | {"choices": {"small": "小型"}}}}}, ("表单 › 体型 › 选项", "大型", "")),
        ({"asks": {"犬只": {"size": SIZE | {"optional": True}}}}, ("表单 › 体型 › 必须提供", "是", "否")),
        ({"rules": [{"maxProperties": 3}]}, ("其他填写规则", "", "maxProperties：3")),
    ],
)
def test_one_change_is_one_line(changes, expected):
    found = list_changes(item(), item(**changes), {}, CATALOGUES["zh-Hans"])
    lines = [each for each in found if each.is_translation == ("name" in changes)]
    assert [(each.label, each.before, each.after) for each in lines] == [expected]


def test_a_new_service_has_a_summary_and_four_sections():
    sections = {change.label: change.section for change in list_changes({}, item(), {}, CATALOGUES["zh-Hans"])}
    assert [sections[label] for label in ("名称", "表单", "材料")] == ["summary", "questions", "documents"]
    assert set(sections.values()) == {"summary", "service", "questions", "documents", "procedure"}


def test_every_shipped_item_can_be_worded_and_does_not_differ_from_itself():
    for each in yaml_loader.read_shipped():
        assert list_changes({}, each, {}, CATALOGUES["en"])[0].after == each["name"]["zh-Hans"]
        assert list_changes(each, each, {}, CATALOGUES["en"]) == []


def test_what_becomes_required_is_new_data_and_a_conditional_identity_card_is_a_weaker_check():
    after = item(documents={"card": {"name": "身份证", "if": {"size": "large"}}, "photo": "照片"})
    assert [name["zh-Hans"] for name, _ in list_new_data(item(), after)] == ["照片"]
    assert [name["zh-Hans"] for name in list_dropped_checks(item(), after)] == ["身份证"]


def test_a_part_of_a_bundle_is_described_in_the_words_of_the_joint_form():
    items = compiled(part_sources())
    names = {code: each["name"] for code, each in items.items()}
    changes = list_changes({}, bundle_of(items), names, CATALOGUES["zh-Hans"])
    [food] = (each.after for each in changes if each.after.startswith("食品经营许可"))
    assert "厨房面积" in food
    assert not any(word in food for word in ("注册资本", "company", "lease"))


def test_a_whole_number_that_becomes_a_decimal_is_no_new_data():
    before, after = (item(asks={"犬只": {"age": {"title": "犬龄", "kind": kind}}}) for kind in ("number", "decimal"))
    assert list_new_data(before, after) == []


def test_a_prefilled_fact_is_named_in_words():
    changes = list_changes(item(), item(applicant=["company_name", "employer"]), {}, CATALOGUES["zh-Hans"])
    added = " ".join(change.after for change in changes)
    assert ("自动填入：企业名称" in added, "employer" in added) == (True, False)
