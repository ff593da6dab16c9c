"""Lists are read as offices keep them, and nobody on them is left out silently."""

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.offers.sheet import ListReader, ListRefused
from tests.support.factories.id_numbers import new_credit_code, new_id_number

AMOUNT = {"type": "string", "x-kind": "amount", "x-title": {"zh-Hans": "取暖补贴"}}
NUMBER = "11010519491231002X"
HEADINGS = "姓名|身份证号|取暖补贴"
ROW = f"张三|{NUMBER}|600"


def read(*sheets):
    reader = ListReader({"audience": "any", "granted": {"properties": {"amount": AMOUNT}}}, CATALOGUES["en"])
    return reader.read([[(line, row.split("|")) for line, row in enumerate(sheet, 1)] for sheet in sheets])


def test_titles_further_columns_repeated_headings_and_footers_are_skipped():
    headings = "序号|姓 名|乡镇|*公民身份號碼|补助金额\n（元）"
    other = new_id_number()
    rows = [f"1|张三|东山镇|'{NUMBER.lower()} |600", "小计||||600", headings, f'2|李科||="{other}"|50', "3||||"]
    found = read(
        ["填表说明"],
        ["花名册", "填报单位：民政局", headings, *rows, "合计|合计|合计|合计|650", "|制表人：王五||2026年1月5日"],
    )
    assert [(row["line"], row["number"]) for row in found.rows] == [(4, NUMBER), (7, other)]
    assert found.errors == []


@pytest.mark.parametrize(("role", "amount"), [("老人", "津贴金额"), ("残疾人", "补贴金额"), ("学生", "资助金额（元）")])
def test_headings_may_name_the_beneficiary_beside_a_guardian(role, amount):
    headings = f"监护人姓名|监护人身份证号|{role}姓名|{role}身份证号|{amount}"
    [row] = read([headings, f"李四|{new_id_number()}|{ROW}"]).rows
    assert (row["name"], row["number"]) == ("张三", NUMBER)


def test_a_row_with_a_company_is_never_its_representatives():
    code = new_credit_code()
    found = read([f"单位名称|社会信用代码|{HEADINGS}", f"青山公司|{code}|{ROW}", f"绿水公司||{ROW}"])
    assert [(row["number"], row["is_company"]) for row in found.rows] == [(code, True), ("", True)]
    assert [line for line, _ in found.errors] == [3]


@pytest.mark.parametrize(
    ("row", "error"),
    [
        ("李四|110105194912310021|1", "check digit"),
        ("李四|110105********002X|1", "check digit"),
        ("李四|1.10105E+17|1", "rounded"),
        ("李四|110105194912310000|1", "rounded"),
        ("李科||1", "Enter the ID number"),
        (f"李四|{NUMBER.lower()}|1", "as in line 2"),
        ("李四|H12345678|1|200", "comma"),
    ],
)
def test_a_wrong_row_is_named(row, error):
    [(line, text)] = read([HEADINGS, ROW, row]).errors
    assert line == 3
    assert error in text


@pytest.mark.parametrize(
    ("sheets", "error"),
    [
        ([[HEADINGS]], "No rows"),
        ([[HEADINGS, ROW]] * 2, "Several sheets"),
        ([[f"{HEADINGS}（万元）", ROW]], "is missing"),
        ([["单位：万元", HEADINGS, ROW]], "10,000 yuan"),
        ([[f"{HEADINGS}|户主身份证号", ROW]], "Several columns"),
        ([[HEADINGS, *[ROW] * 30_000]], "more than 20"),
    ],
)
def test_an_ambiguous_or_oversized_file_is_refused(sheets, error):
    with pytest.raises(ListRefused, match=error):
        read(*sheets)
