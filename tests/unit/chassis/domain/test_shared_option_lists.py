"""The shipped lists, and how a typed text finds its entry."""

import pytest

from chassis.domain import shared_option_lists


@pytest.mark.parametrize(
    ("code", "typed", "answer"),
    [
        ("ethnic-groups", "土族", "土族"),
        ("ethnic-groups", "漢族", "汉族"),
        ("ethnic-groups", "56", "基诺族"),
        ("countries", "china", "中国"),
        ("countries", "香港", "中国香港"),
        ("regions", "５１１６０２", "四川省广安市广安区"),
        ("regions", "东莞", "广东省东莞市"),
        ("regions", "济源", "河南省济源市"),
        ("regions", "朝阳区", None),
        ("regions", "开县", None),
        ("regions", "广安", None),
        ("regions", "和县", "安徽省马鞍山市和县"),
        ("regions", "長春市朝陽區", "吉林省长春市朝阳区"),
        ("regions", "四川省 / 成都市，武侯区。", "四川省成都市武侯区"),
        ("countries", "U.K.", "英国"),
        ("countries", "us", "美国"),
        ("countries", "Cote d'Ivoire", "科特迪瓦"),
        ("countries", "Trinidad and Tobago", "特立尼达和多巴哥"),
        ("countries", "America", None),
        ("countries", "n/a", None),
        ("banks", "工行", "中国工商银行"),
        ("banks", "上海", None),
        ("banks", " ", None),
        ("unknown", "汉族", None),
    ],
)
def test_a_text_finds_an_entry_only_if_it_means_one(code, typed, answer):
    assert shared_option_lists.get(code).find(typed) == answer


def test_a_closed_entry_is_offered_only_to_whoever_has_chosen_it():
    schools = shared_option_lists.ChoiceList([{"name": {"zh-Hans": "一小", "en": "First"}, "closed": True}])
    assert (schools.options("en"), schools.search("一")) == ([], [])
    assert schools.options("en", "一小") == [("一小", "First")]
    assert (schools.label("一小", "en"), schools.label("二小", "en")) == ("First", "二小")


def test_a_part_of_a_name_only_gets_proposals():
    regions = shared_option_lists.get("regions")
    assert regions.find("成都-武侯") is None
    assert regions.similar("成都-武侯") == ["四川省成都市武侯区"]


def test_punctuation_between_digits_counts():
    buildings = shared_option_lists.ChoiceList([{"name": {"zh-Hans": "11栋"}}, {"name": {"zh-Hans": "1-2栋"}}])
    assert [buildings.find(typed) for typed in ("1-1栋", "1—2栋")] == [None, "1-2栋"]


def test_new_districts_and_zones_are_offered_and_obsolete_ones_stay_valid():
    regions = shared_option_lists.get("regions")
    offered = dict(regions.options("zh-Hans"))
    assert regions.find("临平区") == "浙江省杭州市临平区"
    assert regions.find("苏州工业园区") == "江苏省苏州市苏州工业园区"
    for obsolete in ("浙江省杭州市下城区", "湖北省林区神农架林区", "黑龙江省大兴安岭地区松嶺區"):
        assert obsolete in regions
        assert obsolete not in offered


def test_the_regions_of_the_directory_are_offered_too():
    own = {"330571": "南太湖新区", "330502": "吴兴", "330502001": "月河街道"}
    shared_option_lists.use_regions([])
    before = dict(shared_option_lists.get("regions").options("zh-Hans"))
    shared_option_lists.use_regions([{"code": code, "name": {"zh-Hans": name}} for code, name in own.items()])
    after = dict(shared_option_lists.get("regions").options("zh-Hans"))
    shared_option_lists.use_regions([])
    assert after.keys() - before.keys() == {"浙江省湖州市南太湖新区"}
