"""The conversion to traditional characters, where OpenCC alone is wrong."""

import pytest

from chassis.util.chinese_scripts import to_traditional


@pytest.mark.parametrize(
    ("simplified", "traditional"),
    [
        ("仪征市房屋征收", "儀征市房屋徵收"),
        ("郁南县、岳池县、湖里区", "郁南縣、岳池縣、湖里區"),
        ("面签和网签备案", "面簽和網簽備案"),
        ("标签和抽签", "標籤和抽籤"),
    ],
)
def test_places_and_signatures_keep_their_characters(simplified, traditional):
    assert to_traditional(simplified) == traditional
