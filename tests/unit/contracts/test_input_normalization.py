"""Input normalization: a text that can mean only one thing is read as that, however it is typed. If it can mean
nothing, the result is None."""

from email.utils import getaddresses

import pytest
from hypothesis import given
from hypothesis import strategies as st

from onehall.contracts import typed
from onehall.contracts.errors import InvalidInput
from onehall.contracts.id_numbers import birth_date, id_number, with_check_digit

PHONES = {
    "+8613912345678": [
        "139 1234 5678",
        "139-1234-5678",
        "139–1234—5678",
        "+86 139 1234 5678",
        "+86 (0) 139 1234 5678",
        "0086-13912345678",
        "8613912345678",
        "１３９１２３４５６７８",
        "\u202d13912345678\u202c",
        "13912345678\u200b",
    ],
    "+85261234567": ["+852 6123 4567", "00852 6123 4567"],
    "+491701234567": ["+49 (0)170 1234567", "0049 (0) 170 1234567", "+49（0）170-1234567", "+49 170 1234567"],
    None: ["", "1391234567", "139123456789", "+86 12345", "6123 4567", "139 1234 5678 or 5679"],
}

AMOUNTS = {
    "8642.50": [
        "8642.50",
        "8,642.50",
        "8，642.50",
        "８６４２．５０",
        "¥8642.50",
        "￥ 8,642.50",
        "8642.50 元",
        "CNY 8642.50",
    ],
    "1234567": ["1,234,567", "1 234 567"],
    "-5": ["-5", "−5"],
    # decimal commas, and forms that only programs read as numbers
    None: ["8642,50", "1.234,56", "1,2345", "1e5", "1280 50", "nan", "inf", "1_000", "0x10", "", "¥"],
}

DAYS = {
    "2026-03-04": [
        "2026-03-04",
        "2026/3/4",
        "2026.03.04",
        "2026年3月4日",
        "2026 年 3 月 4 号",
        "2026年3月4",
        "2026-03-04 00:00:00",
        "2026/3/4 0:00",
        "２０２６年３月４日",
        "20260304",
        " 2026-03-04\ufeff",
    ],
    "2026-03-01": ["2026-3-1 00:00", "2026/3/1 0:00:00"],
    "9999-12-31": ["9999-12-31"],
    None: [
        "0049-12-31",
        "49-12-31",
        "03/04/2026",
        "2026-02-30",
        "2026-13-01",
        "2026-03/04",
        "2026-3",
        "2026-03-04 23:59",
        "",
    ],
}

MAILS = {
    "liu@example.org": [
        "liu@example.org",
        " liu@example.org ",
        "ｌｉｕ＠example.org",
        "liu@example.org\u200b",
        "liu@example。org",
    ],
    "刘@例子.中国": ["刘@例子.中国"],
    "a.b+c=d@mail.example": ["a.b+c=d@mail.example"],
    "o'neill@b-c.d": ["o'neill@b-c.d"],
    None: [
        "",
        "liu",
        "@",
        "liu@",
        "liu@b@c",
        "liu@x;wang@x",
        "Liu <liu@x>",
        "liu@x\r\nBcc: wang@x",
        "\ud800@x",
        '"liu"@x',
        "liu(wang)@x",
        ".liu@x",
        "l..iu@x",
        "liu.@x",
        "liu@x.",
        "liu@x..y",
        "liu@[10.0.0.1]",
        "=?utf-8?q?a=2C?=@x",
        "@example.org",
        "liu example@example.org",
        "liu@example.org, wang@example.org",
        "a" * 260 + "@b.cn",
    ],
}

ID_NUMBERS = {
    "11010519491231002X": [
        "11010519491231002X",
        "11010519491231002x",
        "11010519491231002×",
        "110105 19491231 002X",
        "110105-19491231-002X",
        "１１０１０５１９４９１２３１００２Ｘ",
        "\ufeff11010519491231002X\u200b",
    ],
    None: ["110105194912310020", "110105194913310026", "11010519491231002", "110105491231002", "", "X" * 18],
}


def _cases(table):
    return [(spelling, expected) for expected, spellings in table.items() for spelling in spellings]


@pytest.mark.parametrize(("spelling", "expected"), _cases(PHONES))
def test_phone_number_is_normalized(spelling, expected):
    assert typed.phone(spelling) == expected


@pytest.mark.parametrize(("spelling", "expected"), _cases(AMOUNTS))
def test_amount_is_normalized(spelling, expected):
    assert typed.amount(spelling) == expected


@pytest.mark.parametrize(("spelling", "expected"), _cases(DAYS))
def test_only_year_first_dates_are_parsed(spelling, expected):
    assert typed.day(spelling) == expected


@pytest.mark.parametrize(("spelling", "expected"), _cases(MAILS))
def test_email_address_is_normalized_or_rejected(spelling, expected):
    assert typed.mail_address(spelling) == expected


@given(st.text(alphabet='ab.@, <>"\\;:()=?\r\n\0é中\u3000-'))
def test_accepted_email_address_parses_as_a_single_address(text):
    address = typed.mail_address(text)
    assert address is None or getaddresses([address]) == [("", address)]


@pytest.mark.parametrize(("spelling", "expected"), _cases(ID_NUMBERS))
def test_id_number_is_normalized(spelling, expected):
    assert id_number(spelling) == expected


@pytest.mark.parametrize(
    "first_seventeen",
    [
        "44030619550615012",  # the person was born before the county got this code in 1993
        "51250119870203004",  # a county that was dissolved
        "44190020010808011",  # a city without counties
        "81000019880909003",
        "82000019750707001",
        "83000020020202005",
    ],
)
def test_id_number_with_a_historical_or_special_region_code_is_valid(first_seventeen):
    number = with_check_digit(first_seventeen)
    assert id_number(number) == number
    assert birth_date(number).strftime("%Y%m%d") == first_seventeen[6:14]


@pytest.mark.parametrize(
    "first_seventeen",
    ["00000019880909003", "99010119880909003", "81010119880909003", "11010199990101001", "11010120230229001"],
)
def test_id_number_with_an_invalid_region_or_birth_date_is_rejected(first_seventeen):
    assert id_number(with_check_digit(first_seventeen)) is None


NUMBER, OTHER = "202612220000000030", "202612220000000048"


@pytest.mark.parametrize(
    "written",
    [
        "编号：2026 1222 0000 000030",
        f"No. {NUMBER}",
        f"Application no.1: {NUMBER}!",
        "２０２６１２２２-0000000030",
        f'"{NUMBER}"\t\r\n',
        f"'{NUMBER}",
        f"（{NUMBER}）。",
        f"「{NUMBER}」，",
        f"{NUMBER}.00",
        f"2026-12-23 {NUMBER}",
        f"办件{NUMBER}已于12月23日受理，请致电 010-12345",
        f"https://hall.example/cases/{NUMBER}?from=mail#progress",
        f"https://hall.example/sign-in?next=%2Fcases%2F{NUMBER}",
        f"number%3D%20{NUMBER}",
        f"{NUMBER}: https://hall.example/cases/{NUMBER}",
    ],
)
def test_the_number_of_a_case_may_be_copied_with_what_surrounds_it(written):
    assert typed.case_number(written) == NUMBER


@pytest.mark.parametrize("written", [f"{NUMBER}\n{OTHER}", f"{NUMBER}，2026 1222 0000 0000 48", f"{NUMBER}/{OTHER}"])
def test_text_with_two_case_numbers_is_rejected(written):
    with pytest.raises(InvalidInput) as error:
        typed.case_number(written, "/case")
    assert error.value.faults == [{"pointer": "/case", "rule": "oneCase", "value": None}]


@given(st.text(alphabet="20261 -.：a\t"))
def test_a_text_names_a_case_or_stays_as_it_is(text):
    try:
        read = typed.case_number(text)
    except InvalidInput:
        return
    assert read == text or (len(read) == 18 and read.isdecimal())


@pytest.mark.parametrize(
    "other", ["A-17", "编号17", "20261222000000003", "a202613220000000030", f"{NUMBER}-1", f"1{NUMBER}"]
)
def test_what_is_no_case_number_stays_as_it_is(other):
    assert typed.case_number(other) == other


def test_private_use_characters_are_mapped_to_standard_code_points():
    assert typed.text("王\ue863") == "王\u4dae"
    assert typed.text("\ue82c\ue831\ue816") == "\u9fb7\U000215d7\U00020087"
    assert typed.text("\ue78f") == "\ufe11"


def test_invisible_characters_are_removed_but_joiners_are_kept():
    assert typed.text("\ufeff王\u200b芳 \r\n第二行\x07") == "王芳 \n第二行"
    family = "\U0001f468\u200d\U0001f469\u200d\U0001f467"
    assert typed.text(family) == family
