"""Answers that cannot be true are found, and people with unusual names, documents and families are left in peace."""

from datetime import date

import pytest

from onehall.contracts import typed
from onehall.contracts.doubts import find_doubts
from onehall.contracts.doubts.words import is_name, is_placeholder
from onehall.contracts.id_numbers import with_check_digit
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules.validation import FORMATS

CATALOGUE = shipped()


def number(born, serial):
    """An ID number. An odd `serial` is that of a man."""
    return with_check_digit(f"510101{born:%Y%m%d}{serial:03}")


BORN = "2026-05-17"
MOTHER, FATHER = number(date(1997, 3, 2), 42), number(date(1995, 8, 9), 17)
FAMILY = {
    "child_name": "周一一",
    "child_birth_date": BORN,
    "mother_name": "吴双",
    "mother_id_number": MOTHER,
    "father_name": "周全",
    "father_id_number": FATHER,
}


def found(item, **answers):
    """Return the plausibility warnings for the item's example with other answers. None leaves an answer out."""
    description = CATALOGUE.get(item).description
    form = description["example"] | answers
    given = {name: answer for name, answer in form.items() if answer is not None}
    return [(each.field, each.rule, each.value) for each in find_doubts(description, given)]


def of_family(**answers):
    return found("birth-registration", **FAMILY | answers)


@pytest.mark.parametrize("item", [each.code for each in CATALOGUE.all() if each.is_online])
def test_ordinary_application_has_no_warnings(item):
    assert found(item) == []


@pytest.mark.parametrize(
    "answers",
    [
        {},
        {"mother_id_number": number(date(2010, 5, 1), 20)},
        {"mother_id_number": number(date(1961, 5, 1), 20), "father_id_number": number(date(1940, 5, 1), 21)},
        {"father_id_document": "passport", "father_id_number": "DEU C01X00T47"},
        {"father_name": None, "father_id_number": None},
        # the applicant may be the mother
        {"applicant_id_number": MOTHER},
    ],
)
def test_parents_of_any_plausible_age_and_with_any_document_get_no_warning(answers):
    assert of_family(**answers) == []


@pytest.mark.bad_input("an implausible answer, such as the same ID number for both parents")
@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        ({"father_id_number": MOTHER}, [("father_id_number", "same-number", "")]),
        (
            {"mother_id_number": FATHER, "father_id_number": MOTHER},
            [("mother_id_number", "is-male", ""), ("father_id_number", "is-female", "")],
        ),
        ({"mother_id_number": number(date(2026, 5, 17), 2)}, [("mother_id_number", "born-later", "")]),
        ({"mother_id_number": number(date(2015, 5, 18), 2)}, [("mother_id_number", "age", "10")]),
        ({"mother_id_number": number(date(1940, 1, 1), 2)}, [("mother_id_number", "age", "86")]),
        ({"father_id_number": number(date(2020, 1, 1), 3)}, [("father_id_number", "age", "6")]),
        ({"father_name": "吴双"}, [("father_name", "same-name", "")]),
        ({"mother_name": "周 一一"}, [("mother_name", "same-name", "")]),
        (
            {"father_id_document": "passport", "father_id_number": "DEU C01X00T47"}
            | {"mother_id_document": "passport", "mother_id_number": "DEU C01X00T47"},
            [("father_id_number", "same-number", "")],
        ),
    ],
)
def test_impossible_family_gets_a_warning(answers, expected):
    assert of_family(**answers) == expected


@pytest.mark.parametrize("item", ["birth", "newborn-insurance", "newborn-social-card"])
def test_every_form_about_a_newborn_checks_its_parents(item):
    role = {"birth": "mother", "newborn-insurance": "parent", "newborn-social-card": "guardian"}[item]
    child = number(date(2026, 10, 21), 2)
    assert (f"{role}_id_number", "born-later", "") in found(item, **{f"{role}_id_number": child})


@pytest.mark.parametrize(
    ("item", "answers", "expected"),
    [
        ("elderly-card", {"birth_date": "1949-12-13"}, ("birth_date", "birth-date", "1949-12-31")),
        ("elderly-card", {"emergency_contact": "李桂芳"}, ("emergency_contact", "same-answer", "")),
        ("residence-permit", {"lived_here_since": "1949-01-01"}, ("lived_here_since", "before-birth", "")),
        (
            "residence-permit",
            {"current_address": "四川省南充市顺庆区人民中路1号"},
            ("current_address", "same-answer", ""),
        ),
        ("medical-reimbursement", {"treated_on": "1926-09-01"}, ("treated_on", "before-birth", "")),
        ("medical-reimbursement", {"account_number": "13800000000"}, ("account_number", "same-digits", "")),
        ("medical-reimbursement", {"invoice_number": "00000000"}, ("invoice_number", "no-number", "")),
        ("medical-reimbursement", {"hospital": "没有"}, ("hospital", "no-words", "")),
        ("sole-trader", {"premises_address": "2222"}, ("premises_address", "no-address", "")),
        ("sole-trader", {"operator_name": "13900001111"}, ("operator_name", "no-name", "")),
        ("sole-trader", {"telephone": "2345678"}, ("telephone", "no-area-code", "")),
        ("elderly-card", {"telephone": "1380013800"}, ("telephone", "no-telephone", "")),
        ("elderly-card", {"telephone": None}, ("telephone", "no-phone", "")),
    ],
)
def test_contradictory_or_meaningless_answers_get_a_warning(item, answers, expected):
    assert found(item, **answers) == [expected]


@pytest.mark.parametrize(
    "name",
    [
        *("丽", "〇", "万一", "吴是", "王无忌", "郑和", "欧阳娜娜", "丽丽丽", "武〇", "𬭬丽", "王之女"),
        *("和前进", "和上元", "和左", "父生", "Asdrubal"),
        *("阿依古丽·买买提", "阿卜杜热西提•阿布都外力", "བཀྲ་ཤིས་", "ئالىم", "ᠪᠠᠭᠠᠲᠤᠷ", "ꉬꑌ"),
        *("Ng", "O", "U Nu", "J. R. Smith", "O'Brien", "Jean-Luc", "CHAN, Tai Man", "Đặng", "Jennifer Null", "Abc Def"),
    ],
)
def test_real_names_are_accepted(name):
    assert is_name(name)


@pytest.mark.parametrize(
    "text",
    [
        *(
            "-",
            "——",
            "。",
            "/",
            "同上",
            "同母亲",
            "与父亲相同",
            "无",
            "暂无",
            "待定",
            "本人",
            "母亲",
            "陈某某",
            "王先生",
        ),
        *("和前面一样", "和父亲一样", "未命名", "没起名", "新生儿", "父母", "监护人", "姓名", "asd"),
        *("李小梅之子", "13900001111", "王3", "王*明", "陈？", "N/A", "none", "xxx", "aaaa", "asdf", "Same as above"),
    ],
)
def test_placeholders_are_not_names(text):
    assert not is_name(text)


@pytest.mark.parametrize(
    ("address", "is_one"),
    [
        *(
            (each, True)
            for each in (
                "同安区祥平街道3号",
                "同仁市隆务镇",
                "和平村五组",
                "无锡市滨湖区",
                "思源大道",
                "Wien, Graben 1",
            )
        ),
        *(
            (each, False)
            for each in ("1111", "----", "同上地址", "同户口本", "与户籍地址一致", "13900001111", "啊啊啊啊", "asdf")
        ),
    ],
)
def test_placeholder_addresses_get_a_warning_and_real_ones_do_not(address, is_one):
    assert (found("elderly-card", address=address) == []) is is_one


def test_digits_are_an_answer_where_a_number_is_asked_for() -> None:
    invoice = {"type": "string", "maxLength": 40, "x-title": {"zh-Hans": "发票号码"}}
    item = {"form": {"properties": {"invoice": invoice}, "required": ["invoice"]}}
    assert find_doubts(item, {"invoice": "088001"}) == []


@pytest.mark.parametrize(
    ("title", "answer", "rules"),
    [
        ("室号", "302", []),
        ("室号", "同上", ["no-words"]),
        ("房屋坐落", "302", ["no-words"]),
        ("发票号码", "0440 0123", []),
        ("发票号码", "０４４０ ０１２３", []),
    ],
)
def test_a_room_number_needs_no_words(title, answer, rules):
    form = {"properties": {"room": {"type": "string", "x-title": {"zh-Hans": title}}}}
    assert [each.rule for each in find_doubts({"form": form}, {"room": answer})] == rules


def test_words_that_stand_for_no_new_value_are_placeholders():
    placeholders = [
        "不变",
        "（不 变）",
        "无变化。",
        "未變更",
        "地址保持不变",
        "同上",
        "与原证一致",
        "／",
        "——",
        "无",
        "N/A",
    ]
    values = ["302", "8888", "无锡市北街5号", "同仁堂", "变压器修理", "不锈钢制品", "原州区"]
    assert list(filter(is_placeholder, placeholders + values)) == placeholders


def test_a_unionpay_number_with_a_wrong_check_digit_is_only_doubted():
    item = {"form": {"properties": {"card": {"type": "string", "format": "bank-card"}}}}
    number = "6222020200112233445"
    assert typed.bank_card(number) is None
    assert FORMATS.conforms(number, "bank-card")
    assert [doubt.rule for doubt in find_doubts(item, {"card": number})] == ["check-digit"]
    assert find_doubts(item, {"card": "4111111111111111"}) == []
