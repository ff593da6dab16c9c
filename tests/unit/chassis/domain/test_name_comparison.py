"""One comparison of names, for accounts, lists, forms and registries."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from chassis.domain.name_comparison import is_same_name, name_key
from services.cases.catalogue.applicant_facts import ACCOUNT, CASE, NAME, Known, is_about

NAMES = st.text(alphabet=st.sampled_from("王發髮发 aB·1２-'é*"), max_size=4)


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("王 小明", "王小明"),
        ("ＪＯＨＮ　Smith", "john  smith"),
        ("阿依古丽·买买提", "阿依古丽•买买提"),
        ("阿依古丽·买买提", "阿依古丽．买买提"),
        ("阿依古丽·买买提", "阿依古丽买买提"),
        ("阿依古麗·買買提", "阿依古丽 买买提"),
        ("O’Brien", "O'Brien"),
        ("O’Brien", "OBRIEN"),
        ("Jean‑Luc Picard", "JEAN LUC PICARD"),
        ("J. R. Smith", "J R Smith"),
        ("CHAN, Tai Man", "Chan Tai-man"),
        ("José Núñez", "Jose\u0301 Nu\u0301n\u0303ez"),
        ("José Núñez", "JOSE NUNEZ"),
        ("Lǐ Míng", "Li Ming"),
        ("Đặng Thị Hà", "DANG THI HA"),
        ("Łukasz Sørensen", "Lukasz Sorensen"),
        ("陳小梅", "陈小梅"),
        ("John Smith", "JohnSmith"),
        ("Li Xi'an", "Li Xian"),
        ("陳麗华", "陳麗華"),
        ("宜安（廣安）有限公司", "宜安(广安)有限公司"),
        ("宜安（广安）有限公司", "宜安广安有限公司"),
        ("Chan Tai Man", "CHAN TAIMAN"),
        ("王\u200b小明", "王小明"),
    ],
)
def test_spellings_of_a_name_are_the_same(one: str, other: str) -> None:
    assert is_same_name(one, other)
    assert name_key(one) == name_key(other)


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("王小明", "王小朋"),
        ("陳發", "陳髮"),
        ("王乾", "王干"),
        ("於明", "于明"),
        ("Lü Wei", "Lu Wei"),
        ("Müller", "Muller"),
        ("José", "Josè"),
        ("买买·提", "买·买提"),
        ("Jin Gan", "Jing An"),
        ("张*明", "张明"),
        ("张\U0002ebf0", "张\U0002ebf1"),
        ("第8-2分店", "第82分店"),
        ("--", "··"),
        ("", "王"),
    ],
)
def test_other_names_differ(one: str, other: str) -> None:
    assert not is_same_name(one, other)


@given(one=NAMES, other=NAMES)
def test_the_order_does_not_count_and_the_key_finds_every_match(one: str, other: str) -> None:
    assert is_same_name(one, other) == is_same_name(other, one)
    assert not is_same_name(one, other) or name_key(one) == name_key(other)


def test_a_form_in_the_other_script_is_about_the_same_person() -> None:
    assert is_about(Known(CASE, {NAME: "陳小梅"}), [Known(ACCOUNT, {NAME: "陈小梅"})])
