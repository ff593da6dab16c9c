"""Documents of people without a citizen identity number. Each is stored as one text, and no text can belong to two
kinds."""

import pytest

from onehall.contracts import identity_documents as documents
from onehall.contracts.id_numbers import with_check_digit

SPELLINGS = {
    ("home_return_permit", "H03481726"): [
        "H03481726",
        "h0348 1726",
        "Ｈ０３４８１７２６",
        "H0348172602",
        "H03481726-02",
    ],
    ("home_return_permit", "M11870245"): ["M1187024500"],
    ("home_return_permit_foreigner", "HA0048213"): ["HA0048213", "ha 0048213"],
    ("home_return_permit_foreigner", "MA0000719"): ["MA0000719"],
    ("taiwan_permit", "07139284"): ["07139284", "0713 9284", "0713928403", "0713928403(B)", "0713928403（2） "],
    ("permanent_resident_card", "944276199012240013"): ["944276199012240013", "944276-19901224-0013"],
    ("permanent_resident_card", "KOR310088021407"): ["KOR310088021407", "kor 3100 8802 1407"],
    ("passport", "DEU C4VMK2T81"): [
        "DEU C4VMK2T81",
        "deu c4vmk2t81",
        "D<<C4VMK2T81",
        "DEU/C4VMK2T81<",
        "ＤＥＵ Ｃ４ＶＭＫ２Ｔ８１",
    ],
    ("passport", "IND Z5512873"): ["IND  Z 551 2873"],
    ("passport", "CHN EF4471902"): ["CHN EF4471902"],
}
WRONG = {
    "home_return_permit": ["K03481726", "H0348172", "H034817261", "", "HA0048213"],
    "home_return_permit_foreigner": ["HA00482131", "H03481726"],
    "taiwan_permit": ["0713928", "13812345678", "071392841", "A123456789"],
    "permanent_resident_card": ["944276199012240014", "944276199013240010", "110105194912310029", "KO1310088021407"],
    "passport": [
        "C4VMK2T81",
        "XQZ C4VMK2T81",
        "HKG K12345678",
        "TWN 312345678",
        "DEU",
        "DEU ABCDEFG",
        "DEU C4VMK2T81X",
        "",
    ],
}


def _cases(table):
    return [(right, spelling) for right, spellings in table.items() for spelling in spellings]


@pytest.mark.parametrize(("right", "spelling"), _cases(SPELLINGS))
def test_document_number_is_normalized_and_its_kind_recognized(right, spelling):
    kind, stored = right
    assert documents.spelled(kind, spelling) == stored
    assert documents.recognized(spelling) == documents.recognized(stored) == right


@pytest.mark.parametrize(("kind", "spelling"), _cases(WRONG))
def test_invalid_document_number_is_rejected(kind, spelling):
    assert documents.spelled(kind, spelling) is None


def test_passport_country_is_given_separately_or_before_the_number():
    assert documents.spelled("passport", "c4 vmk2t81", "deu") == "DEU C4VMK2T81"
    assert documents.spelled("passport", "C4VMK2T81", "Germany") is None
    assert documents.parts("passport", "DEU C4VMK2T81") == {"kind": "passport", "number": "C4VMK2T81", "country": "DEU"}
    assert documents.parts("taiwan_permit", "07139284") == {"kind": "taiwan_permit", "number": "07139284"}


def test_birth_date_is_derived_if_the_number_contains_it():
    citizen = with_check_digit("81000019790613004")
    assert str(documents.birth_date("id_number", citizen)) == "1979-06-13"
    assert str(documents.birth_date("permanent_resident_card", "944276199012240013")) == "1990-12-24"
    assert documents.birth_date("permanent_resident_card", "KOR310088021407") is None
    assert documents.birth_date("home_return_permit", "H03481726") is None


def test_a_citizen_s_number_is_no_other_document():
    number = with_check_digit("51160219880214002")
    assert documents.recognized(number) == ("id_number", number)
    assert documents.recognized("陈晓明") is None
