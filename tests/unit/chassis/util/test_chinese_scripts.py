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
        (
            "申请书签字、承诺书签署、要求签名、集中签约、招标签到",
            "申請書簽字、承諾書簽署、要求簽名、集中簽約、招標簽到",
        ),
        ("中签名单、中签号码、标签名称、书签", "中籤名單、中籤號碼、標籤名稱、書籤"),
        ("家长须到场、时长须为、最多只能、胡须、两只犬", "家長須到場、時長須為、最多只能、鬍鬚、兩隻犬"),
        ("许可证换发、换发型", "許可證換發、換髮型"),
        ("江干区、湾里区、凌河区、昆玉市、澄江市", "江干區、灣里區、凌河區、昆玉市、澄江市"),
    ],
)
def test_places_and_signatures_keep_their_characters(simplified, traditional):
    assert to_traditional(simplified) == traditional
