"""Lists are read as offices keep them, and nobody on them is left out or paid silently."""

from typing import get_args

import pytest
from openpyxl import Workbook
from openpyxl.styles import Font

from chassis.formats.spreadsheets.review import DoubtKind, FaultKind, Reason
from chassis.formats.spreadsheets.table_reader import Table, tables
from gateway.i18n import CATALOGUES
from gateway.pages.offers.sheet import MAX_LINES, ListRefused
from tests.support.factories.city_workbooks import saved
from tests.support.factories.id_numbers import new_credit_code, new_id_number
from tests.support.gateway.offer_sheets import AMOUNT, NUMBER, OTHER, list_doubts, list_paid, make_reader

IN_TEN_THOUSANDS = AMOUNT | {"x-unit": {"zh-Hans": "万元", "en": "ten thousand yuan"}}
HEADINGS = "姓名|身份证号|取暖补贴"
ROW = f"张三|{NUMBER}|600"


def read(*sheets, choices=None, **granted):
    numbered = [[(line, row.split("|")) for line, row in enumerate(sheet, 1)] for sheet in sheets]
    return make_reader(**granted).read([Table(iter(rows), len(sheets) == 1) for rows in numbered], choices or {})


def make_workbook(*rows):
    book = Workbook()
    for row in rows:
        book.active.append([int(cell) if cell.isdigit() and len(cell) < 9 else cell or None for cell in row.split("|")])
    return book


def read_workbook(book, choices=None, **granted):
    return make_reader(**granted).read(list(tables(saved(book))), choices or {})


def test_titles_further_columns_repeated_headings_and_footers_are_skipped():
    headings = "序号|姓 名|乡镇|*公民身份號碼|补助金额\n（元）|与户主关系|补贴标准|是否享受补贴|是否独居老人"
    rows = [f"1|张三|东山镇|'{NUMBER.lower()} |600", "小计||||600", headings, f'2|李科||="{OTHER}"|50', "3||||"]
    found = read(
        ["填表说明"],
        ["花名册", "填报单位：民政局", headings, *rows, "合计|合计|合计|合计|650", "|制表人：王五||2026年1月5日"],
    )
    assert list_paid(found) == [("张三", NUMBER, "600"), ("李科", OTHER, "50")]
    assert [row["line"] for row in found.rows] == [4, 7]


@pytest.mark.parametrize("language", CATALOGUES)
@pytest.mark.parametrize("amount", [AMOUNT, IN_TEN_THOUSANDS])
def test_the_blank_sheet_raises_no_doubt(language, amount):
    headings = "|".join(make_reader(language, amount=amount).headings.values())
    assert list_paid(read([headings, f"||{ROW}"], amount=amount)) == [("张三", NUMBER, "600")]


@pytest.mark.parametrize(
    "headings",
    [
        "监护人姓名|监护人身份证号|老人姓名|老人身份证号|津贴金额",
        "家长姓名|家长身份证号|学生姓名|学生身份证号|资助金额（元）",
        "监护人姓名|身份证号|残疾人姓名|身份证号|补贴金额",
        "姓名（监护人）|身份证号（监护人）|儿童姓名|身份证号（18位）|金额",
        "户主姓名|户主身份证号|姓名|身份证号|金额",
        "户主姓名|身份证号|姓名|身份证号|金额",
        "单位名称|工号|姓名|申请人身份证号|金额",
        "村干部|电话|户主|身份证|实发金额",
    ],
)
def test_the_payee_is_told_from_others_without_a_question(headings):
    assert list_paid(read([headings, f"李四|{OTHER}|{ROW}"])) == [("张三", NUMBER, "600")]


def test_a_group_above_the_headings_says_whose_they_are():
    found = read(["监护人信息||老人信息||金额", "姓名|身份证号|姓名|身份证号|", f"李四|{OTHER}|{ROW}"])
    assert list_paid(found) == [("张三", NUMBER, "600")]
    found = read(["监护人|监护人|学员|金额", "姓名|身份证号|学员|金额", f"李四|{OTHER}|张三|600"])
    assert "C" in list_doubts(found)["0.column.person-name"]


@pytest.mark.parametrize(
    "headings",
    [
        "高龄老人姓名|高龄老人身份证号|户主姓名|户主身份证号",
        "高龄老人姓名|身份证号|户主姓名|户主身份证号",
        "高龄老人|身份证号|户主|身份证号",
        "家庭成员姓名|成员身份证号|户主姓名|身份证号",
        "姓名|身份证号|学生姓名|学生身份证号",
    ],
)
def test_the_uploader_chooses_between_two_persons_and_the_number_follows_the_name(headings):
    sheet = [f"{headings}|金额", f"李四|{OTHER}|{ROW}"]
    found = read(sheet)
    assert (list_doubts(found), found.review["missing"]) == ({"0.column.person-name": ["A", "C"]}, [])
    assert list_paid(read(sheet, choices={"0.column.person-name": "A"})) == [("李四", OTHER, "600")]
    assert list_paid(read(sheet, choices={"0.column.person-name": "C"})) == [("张三", NUMBER, "600")]


@pytest.mark.parametrize("headings", ["姓名|户主姓名|户主身份证号", "姓名|村|户主身份证号", "姓名|监护人姓名|身份证号"])
def test_a_number_that_may_be_somebody_elses_is_not_taken_unasked(headings):
    assert list(list_doubts(read([f"{headings}|金额", f"李四|{ROW}"]))) == ["0.column.id-number"]


def test_a_row_with_a_company_is_never_its_representatives():
    code = new_credit_code()
    found = read([f"单位名称|社会信用代码|{HEADINGS}", f"青山公司|{code}|{ROW}", f"绿水公司||{ROW}"])
    assert [(row["number"], row["is_company"]) for row in found.rows] == [(code, True), ("", True)]
    assert [line for line, _ in found.errors] == [3]
    found = read(["企业名称|信用代码|法定代表人姓名|法定代表人身份证号|奖补金额", f"青山公司|{code}|{ROW}"])
    assert list_paid(found) == [("青山公司", code, "600")]


@pytest.mark.parametrize("other", ["实发金额", "本月实发（元）", "实际发放", "合计", "审定金额", "实发取暖补贴"])
def test_the_uploader_chooses_between_two_amounts(other):
    sheet = [f"{HEADINGS}|{other}", f"{ROW}|400"]
    assert list_doubts(read(sheet)) == {"0.column.amount": ["C", "D"]}
    assert list_paid(read(sheet, choices={"0.column.amount": "D"})) == [("张三", NUMBER, "400")]


@pytest.mark.parametrize("amount", [AMOUNT, {"type": "string", "x-title": {"zh-Hans": "取暖补贴（元）"}}])
def test_ten_thousands_are_never_read_as_yuan(amount):
    row = f"张三|{NUMBER}|5"
    paid = [("张三", NUMBER, "50000")]
    assert list_paid(read([f"{HEADINGS}（万元）", row], amount=amount)) == paid
    book = make_workbook(HEADINGS, row)
    book.active["C2"].number_format = '0"万元"'
    assert list_paid(read_workbook(book, amount=amount)) == paid
    for sheet in (
        ["金额单位：人民币万元", HEADINGS, row],
        ["名单（万元）", HEADINGS, row],
        [HEADINGS, row, "单位：万元"],
    ):
        assert list_doubts(read(sheet, amount=amount)) == {"0.unit.amount": ["元", "万元"]}
        assert list_paid(read(sheet, choices={"0.unit.amount": "万元"}, amount=amount)) == paid


def test_a_sheet_without_a_unit_is_not_assumed_to_count_in_ten_thousands():
    assert list_doubts(read([HEADINGS, ROW], amount=IN_TEN_THOUSANDS)) == {"0.unit.amount": ["万元", "元"]}
    found = read([HEADINGS, ROW], choices={"0.unit.amount": "元"}, amount=IN_TEN_THOUSANDS)
    assert list_paid(found) == [("张三", NUMBER, "0.06")]


def test_a_struck_row_and_a_total_that_disagrees_are_asked_about():
    book = make_workbook(HEADINGS, ROW, f"李四|{OTHER}|600", "合计||1200")
    book.active["A3"].font = Font(strike=True)
    assert list(list_doubts(read_workbook(book))) == ["0.struck", "0.total.amount"]
    assert len(list_paid(read_workbook(book, {"0.struck": "read"}))) == 2
    found = read_workbook(book, {"0.struck": "leave-out", "0.total.amount": "rows:600"})
    assert list_paid(found) == [("张三", NUMBER, "600")]


def test_an_amount_merged_over_a_household_counts_once_and_members_keep_their_own():
    third = new_id_number()
    book = make_workbook(f"{HEADINGS}|护理补贴", f"{ROW}|0", f"李四|{OTHER}||80", f"王五|{third}||0")
    book.active.merge_cells("C2:C4")
    granted = {"amount": AMOUNT, "care": AMOUNT | {"x-title": {"zh-Hans": "护理补贴"}}}
    assert list_doubts(read_workbook(book, **granted)) == {"0.merged.amount": ["once", "each"]}
    found = read_workbook(book, {"0.merged.amount": "once"}, **granted)
    assert list_paid(found) == [("张三", NUMBER, "600", "0"), ("李四", OTHER, "0", "80")]
    assert found.review["left_out"] == [{"reason": "merged", "lines": [4]}]


@pytest.mark.parametrize(
    ("row", "error"),
    [
        ("李四|110105194912310021|1", "check digit"),
        ("李四|110105********002X|1", "check digit"),
        ("李科||1", "Enter the ID number"),
        (f"李四|{NUMBER.lower()}|1", "as in line 2"),
    ],
)
def test_a_wrong_row_is_named(row, error):
    [(line, text)] = read([HEADINGS, ROW, row]).errors
    assert line == 3
    assert error in text


@pytest.mark.parametrize(
    ("row", "kind"),
    [
        ("李四|1.10105E+17|1", "lost-digits"),
        ("李四|110105194912310000|1", "lost-digits"),
        ("李四|H12345678|1||200", "shifted"),
        ("李四|H12345678|1|200|", "shifted"),
    ],
)
def test_a_row_that_a_spreadsheet_has_spoilt_is_named(row, kind):
    [fault] = read([f"{HEADINGS}|备注", f"{ROW}||已核", row]).review["faults"]
    assert (fault["kind"], fault["lines"]) == (kind, [3])


def test_the_uploader_chooses_between_sheets():
    sheets = [[HEADINGS, ROW], ["乡镇|人数|金额", "东山镇|1|600"], [HEADINGS, f"李四|{OTHER}|50"]]
    assert list_doubts(read(*sheets)) == {"sheet": ["0", "2"]}
    assert list_paid(read(*sheets, choices={"sheet": "2"})) == [("李四", OTHER, "50")]


@pytest.mark.parametrize(
    ("sheet", "error"),
    [(["甲|乙", "1|2"], "No rows"), ([HEADINGS, ROW, *[HEADINGS] * (MAX_LINES - 2)], "more than 20")],
)
def test_a_file_without_a_list_or_one_that_was_cut_off_is_refused(sheet, error):
    with pytest.raises(ListRefused, match=error):
        read(sheet)


def test_pages_have_words_for_all_that_a_review_says():
    kinds = {"doubt": DoubtKind, "fault": FaultKind, "reason": Reason}
    keys = {f"sheet-{family}.{code}" for family, codes in kinds.items() for code in get_args(codes)}
    assert keys - CATALOGUES["en"].keys == set()
