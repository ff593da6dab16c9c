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
