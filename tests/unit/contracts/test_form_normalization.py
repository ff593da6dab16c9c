"""An answer is changed to the form that its field needs, but only if it can mean nothing else."""

import pytest

from onehall.contracts.typed_forms import as_meant

PHONE = {"type": "string", "pattern": "^1[3-9][0-9]{9}$"}
ID_NUMBER = {"type": "string", "pattern": "^[0-9]{17}[0-9X]$"}
AMOUNT = {"type": "string", "pattern": "^[0-9]{1,9}([.][0-9]{1,2})?$"}
ACCOUNT = {"type": "string", "pattern": "^[0-9]{10,25}$"}
CREDIT_CODE = {"type": "string", "pattern": "^[0-9A-HJ-NPQRTUWXY]{18}$"}
LANDLINE = {"type": "string", "pattern": "^0[0-9]{9,11}$"}
PLATE = {"type": "string", "pattern": "^[\u4e00-\u9fff][A-Z][0-9A-Z]{5,6}$"}
PIECES = {"type": "string", "pattern": "^[0-9]{1,9}$"}
PINYIN = {"type": "string", "pattern": "^[A-Z]+$"}
DAY = {"type": "string", "format": "date"}
MAIL = {"type": "string", "format": "email"}
CITIZEN = {"type": "string", "format": "citizen-id"}
NAME = {"type": "string", "minLength": 1, "maxLength": 50}
NOTE = {"type": "string", "maxLength": 500}

MEANT = [
    (PHONE, "+86 (0) 137-0000-1111", "13700001111"),
    (PHONE, "１３７ ００００ １１１１\u200b", "13700001111"),
    (ID_NUMBER, "110105 19491231 002x", "11010519491231002X"),
    (CITIZEN, "\ufeff１１０１０５１９４９１２３１００２ｘ", "11010519491231002X"),
    (AMOUNT, "￥ 1,234.50 元", "1234.50"),
    (AMOUNT, "７３．５", "73.5"),
    (ACCOUNT, "0086 1380 0138 000", "008613800138000"),
    (ACCOUNT, "6222-0200-1111-2222", "6222020011112222"),
    (CREDIT_CODE, "9135 0100 m000 1xyr 43", "91350100M0001XYR43"),
    (LANDLINE, "(010) 6655-4433", "01066554433"),
    (LANDLINE, "+86 10 6655 4433", "01066554433"),
    (LANDLINE, "+86 (0)10 6655 4433", "01066554433"),
    (PLATE, "京a 12345", "京A12345"),
    (DAY, "2026年1月5日", "2026-01-05"),
    (DAY, "2026/1/5", "2026-01-05"),
    (MAIL, " ｌｉｕ@example.org\u200b", "liu@example.org"),
    (NAME, "王\ue863\u200b", "王\u4dae"),
    (NAME, "王\t芳\n", "王 芳"),
    ({"type": "integer"}, "１，２００", 1200),
    ({"type": "number"}, "¥36.60", 36.6),
    ({"type": "string", "enum": ["A", "B"]}, "ａ", "A"),
    ({"type": "string", "pattern": "^[A-Z ]+$"}, "ｗａｎｇ　ｆａｎｇ", "WANG FANG"),
    ({"type": "string", "anyOf": [PHONE, MAIL]}, "137 0000 1111", "13700001111"),
]

INVOICE = {"type": "string", "pattern": "^[A-Z0-9]{8,20}$"}
MEANT += [
    (INVOICE, "No 0012345678", "0012345678"),
    (INVOICE, "№ 0012345678", "0012345678"),
    (INVOICE, "No. 0012 345 678", "0012345678"),
    (INVOICE, "编号：00123456", "00123456"),
    (INVOICE, "no0012345678", "NO0012345678"),
]

AS_TYPED = [
    # answers that fit the field stay unchanged, even if there is another way to write them
    (NAME, "ＡＢＣ　商行", "ＡＢＣ　商行"),
    (NOTE, "第一行\n\t第二行 １", "第一行\n\t第二行 １"),
    ({"type": "string", "pattern": "^[0-9 ]+$"}, "12 34", "12 34"),
    # answers that can mean several things, or nothing
    (PIECES, "1000-2000", "1000-2000"),
    (PIECES, "1280 50", "1280 50"),
    (PIECES, "86.42", "86.42"),
    (AMOUNT, "8642,50", "8642,50"),
    (PINYIN, "WANG FANG", "WANG FANG"),
    (DAY, "0049-12-31", "0049-12-31"),
    (DAY, "03/04/2026", "03/04/2026"),
    (MAIL, "liu 123456789@example.org", "liu 123456789@example.org"),
    ({"type": "integer"}, "2.5", "2.5"),
    ({"type": "number"}, "nan", "nan"),
    ({"type": "string", "maxLength": 5}, "1 2 3 4 5", "1 2 3 4 5"),
]


@pytest.mark.bad_input("an answer with extra spaces, dashes, full-width digits or invisible characters")
@pytest.mark.parametrize(("field", "answer", "expected"), MEANT + AS_TYPED)
def test_answer_is_normalized_for_its_field_idempotently(field, answer, expected):
    meant = as_meant(field, answer)
    assert meant == expected
    assert type(meant) is type(expected)
    assert as_meant(field, meant) == expected


def test_nested_form_is_normalized_field_by_field():
    schema = {
        "properties": {
            "phone": PHONE,
            "children": {"type": "array", "items": {"type": "object", "properties": {"born": DAY}}},
            "marks": {"type": "array", "items": {"enum": ["A"]}},
            "anything": True,
        }
    }
    typed = {
        "phone": "137 0000 1111",
        "children": [{"born": "2020.2.29", "more": 1}],
        "marks": ["Ａ"],
        "anything": "Ａ ",
        "unknown": "Ａ ",
        "agreed": True,
    }
    assert as_meant(schema, typed) == typed | {
        "phone": "13700001111",
        "children": [{"born": "2020-02-29", "more": 1}],
        "marks": ["A"],
    }
