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
    ],
)
def test_what_everybody_has_stays_required(material, service):
    assert not is_conditional(material, service)
