"""A condition in a material's name makes it optional."""

import pytest

from services.cases.catalogue.data_import.material_conditions import is_conditional


@pytest.mark.parametrize(
    "material",
    [
        "原犬只登记证",
        "原《犬只登记证》（换发、补发）",
        "补办的需登报声明",
        "登报声明（仅证件遗失时）",
        "现役军人提交部队证明",
        "军人身份证明",
        "未满十八周岁申请人的监护人同意书",
        "租房居住的，交验房东同意书",
        "委托办理的授权书",
        "授权书（委托他人办理的）",
        "代办委托书",
        "如曾被处罚者，须附处罚决定书。",
        "如已绝育的，绝育证明",
        "饲养大型犬的，应当附有犬舍照片",
        "需植入芯片的应附同意书",
        "检疫证明（如果来自外地）",
        "检疫证明（从外地带入的）",
        "训练证明（导盲犬才需提供）",
        "登记表（适用于导盲犬）",
        "办理犬只登记业务委托书",
        "代理人授权委托书（广州市）",
        "代办人与本人关系证明",
        "特殊工种经历申报表",
        "退休证复印件或军官转业证书复印件；",
    ],
)
def test_a_first_application_in_person_goes_without(material):
    assert is_conditional(material, "办理犬只登记证")


@pytest.mark.parametrize(
    ("material", "service"),
    [
        ("原犬只登记证", "犬只登记证变更"),
        ("申请表（变更）", "犬只登记证变更"),
        ("原产地证书", "办理犬只登记证"),
        ("身份证（有效的）", "办理犬只登记证"),
        ("军人身份证明", "现役军人优待金申领"),
        ("外国人签证证件申请表", "换发签证"),
        ("香港公证机构出具的声明", "办理犬只登记证"),
        ("值班表（24小时）", "办理犬只登记证"),
        ("如实填写的，有签名的申请表", "办理犬只登记证"),
        ("申请表（加盖公章的）", "办理犬只登记证"),
        ("登记表（适用于导盲犬）", "导盲犬登记"),
        ("身份证明（含营业执照、授权委托书等）", "办理犬只登记证"),
        ("登记表（适用于香港、澳门居民）", "香港永久性居民办理犬只登记证"),
        ("委托运输合同", "办理犬只登记证"),
        ("特殊工种经历申报表", "特殊工种提前退休申请"),
        ("退休证", "退休人员异地就医备案"),
    ],
)
def test_what_everybody_has_stays_required(material, service):
    assert not is_conditional(material, service)
