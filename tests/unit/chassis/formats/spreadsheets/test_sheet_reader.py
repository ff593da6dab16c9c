"""The one reader of tables takes what the owner of a workbook sees, or asks."""

from __future__ import annotations

import io
import json
from unittest.mock import Mock

import pytest
import xlsxwriter

from chassis.formats.spreadsheets.layouts import Column, Layout
from chassis.formats.spreadsheets.review import is_settled, list_open_doubts
from chassis.formats.spreadsheets.review_text import describe_review
from chassis.formats.spreadsheets.sheet_reader import open_sheet
from chassis.formats.spreadsheets.table_reader import tables
from chassis.formats.spreadsheets.transfer import dump_table, load_table
from tests.support.factories.marked_sheets import Corrected, MarkedSheet, Number, as_ods, as_xls, as_xlsx

LAYOUT = Layout(
    [
        Column("name", "姓名", ["姓名"], usual=".*姓名", is_required=True, kind="text"),
        Column("amount", "金额", ["补贴金额"], similar=".*金额", kind="amount", unit="元", skips_zero=True),
        Column("month", "月份", ["月份"], kind="month"),
        Column("account", "账号", ["账号"], kind="code"),
        Column("area", "面积", ["面积"], kind="number", unit="平方米"),
    ]
)
HEADINGS = ["姓名", "补贴金额"]
in_each_format = pytest.mark.parametrize("save", [as_xlsx, as_ods, as_xls])


def read(content, choices):
    """Read a file as a page does, through the JSON of the sandbox."""
    dumped = json.dumps([dump_table(table, table.rows) for table in tables(content)])
    sheet = open_sheet(map(load_table, json.loads(dumped)), LAYOUT, choices)
    return [list(row.values.values()) for row in sheet.rows()], sheet.review


def decide(content, **answers):
    """Return the rows after answering each doubt by its kind. The sheet must raise exactly these doubts."""
    choices = {}
    rows, review = read(content, choices)
    while doubts := list_open_doubts(review):
        assert not is_settled(review)
        assert doubts[0]["id"] not in choices
        choices[doubts[0]["id"]] = answers.pop(doubts[0]["kind"])
        rows, review = read(content, choices)
    assert (answers, is_settled(review)) == ({}, True)
    return rows


@in_each_format
def test_an_ordinary_sheet_asks_nothing_and_its_review_says_how_it_is_read(save):
    rows = [
        ["年收入5万元以下家庭名单"],
        ["序号", *HEADINGS],
        [1, "周", 600],
        [2, "吴", 0],
        ["合计", "", 600],
        ["制表人：王"],
    ]
    found, review = read(save(MarkedSheet(rows, merged=[(1, 1, 0, 2)])), {})
    assert (found, is_settled(review)) == ([["周", "600"]], True)
    assert describe_review(review, "en") == [
        "column B “姓名” is read as “姓名”",
        "column C “补贴金额” is read as “金额”, in yuan",
        "Not read: column A “序号”",
        "Left out, row 1: a title or a note above the headings",
        "Left out, row 4: the amount is 0",
        "Left out, row 5: a total",
        "Left out, row 6: a total, a signature or a remark",
        "The total of “金额” in row 5 agrees with the rows: 600 yuan.",
    ]


@in_each_format
@pytest.mark.parametrize("kind", ["hidden", "struck"])
def test_a_page_asks_about_marked_rows_and_a_command_reads_and_names_them(save, kind):
    content = save(MarkedSheet([HEADINGS, ["周", 1], ["吴", 2]], **{kind: {3}}))
    assert decide(content, **{kind: "leave-out"}) == [["周", "1"]]
    assert decide(content, **{kind: "read"}) == [["周", "1"], ["吴", "2"]]
    rows, review = read(content, None)
    assert (len(rows), review["marked"]) == (2, [{"reason": kind, "lines": [3]}])
    assert describe_review(review, "zh-Hant")[-1].startswith("第 3 ")


@in_each_format
def test_a_corrected_cell_is_read_without_what_is_struck_through(save):
    content = save(MarkedSheet([HEADINGS, [Corrected("周", "邹"), Corrected("600", "400")]]))
    assert decide(content, corrected="without-struck") == [["邹", "400"]]


@in_each_format
def test_a_hidden_column_is_not_read_without_asking(save):
    rows = [[*HEADINGS, "补贴金额"], ["周", 600, 400]]
    assert decide(save(MarkedSheet(rows, hidden_columns={1}))) == [["周", "400"]]
    assert decide(save(MarkedSheet(rows, hidden_columns={1, 2})), column="none") == [["周"]]


@in_each_format
@pytest.mark.parametrize(
    ("cell", "amount"),
    [
        ("5万元", "50000"),
        ("人民币 1,200.50 元", "1200.5"),
        (Number(5, '0"万元"', "5万元"), "50000"),
        (Number(1.5, 'General"萬"', "1.5萬"), "15000"),
        (Number(5, "0.00\\千\\元", "5.00千元"), "5000"),
        (Number(52_000, '0\\.0,"万元"', "5.2万元"), "52000"),
        (Number(52_000, '[>=10000]0\\.0000"万";0', "5.2000万"), "52000"),
        (Number(520, '[>=10000]0\\.0000"万";0', "520"), "520"),
        (Number(1200.5, '"¥"#,##0.00', "¥1,200.50"), "1200.5"),
        (Number(5, '0"美元"', "5美元"), "5美元"),
    ],
)
def test_an_amount_has_the_unit_that_its_cell_shows(save, cell, amount):
    assert decide(save(MarkedSheet([HEADINGS, ["周", cell]]))) == [["周", amount]]


@pytest.mark.parametrize("heading", [["补贴金额（万元）"], ["补贴金额/万元"], ["补贴金额", "（万元）"]])
def test_a_heading_states_the_unit_of_bare_numbers(heading):
    rows = [*(["" if at else "姓名", text] for at, text in enumerate(heading)), ["周", 5], ["吴", "5元"]]
    assert decide(as_xlsx(MarkedSheet(rows))) == [["周", "50000"], ["吴", "5"]]


@pytest.mark.parametrize(
    "sheet",
    [
        MarkedSheet([["金额单位：人民币万元"], HEADINGS, ["周", 5]]),
        MarkedSheet([["名单（萬元）"], HEADINGS, ["周", 5]]),
        MarkedSheet([["填报单位：民政局", "单位：万"], ["姓名", "补贴金额（元）"], ["周", 5]]),
        MarkedSheet([HEADINGS, ["周", 5], ["注：金额以万元计。"]]),
        MarkedSheet([HEADINGS, ["周", 5]], name="名单(万元)"),
        MarkedSheet([HEADINGS, ["周", 5], ["吴", "2万"]]),
    ],
)
def test_a_unit_that_stands_elsewhere_is_asked_about(sheet):
    assert decide(as_xlsx(sheet), unit="万元")[0] == ["周", "50000"]
    assert decide(as_xlsx(sheet), unit="元")[0] == ["周", "5"]


@in_each_format
def test_a_number_that_is_shown_rounded_is_asked_about(save):
    content = save(MarkedSheet([HEADINGS, ["周", Number(599.5, "0", "600")]]))
    assert [decide(content, rounded=choice)[0][1] for choice in ("shown", "stored")] == ["600", "599.5"]


@in_each_format
def test_an_amount_that_is_merged_over_a_household_counts_as_the_person_says(save):
    rows = [HEADINGS, ["周", 600], ["吴", ""], ["郑", 600], ["王", ""]]
    content = save(MarkedSheet(rows, merged=[(2, 3, 1, 1), (4, 5, 1, 1)]))
    assert decide(content, merged="once") == [["周", "600"], ["郑", "600"]]
    assert len(decide(content, merged="each")) == 4


@pytest.mark.parametrize(
    ("lines", "wrong"),
    [
        ("周,1 吴,2 合计,3", []),
        ("合计,3 周,1 吴,2", []),
        ("周,0.1 吴,0.2 总计,0.300000000001", []),
        ("周,1 东村小计,1 吴,2 西村小计,2 合计,3", []),
        ("小计,1 周,1 小计,2 吴,2", []),
        ("周,1 合计,1 吴,2 合计,2 总计,3", []),
        ("周,1 吴,2 合计,2", [4]),
        ("周,1 小计,1 吴,2 小计,2 合计,2", [6]),
        ("周,1 小计,1 吴,2 小计,5", [5]),
        ("周,1 吴,2 合计：2人，4元", [4]),
        ("周,1 吴,2 共2人，合计4元", [4]),
    ],
)
def test_totals_are_compared_with_their_rows(lines, wrong):
    rows, review = read("\n".join([",".join(HEADINGS), *lines.split()]).encode(), {})
    assert [row[0] for row in rows] == ["周", "吴"]
    assert [line for doubt in review["doubts"] for line in doubt["lines"]] == wrong


@pytest.mark.parametrize(
    ("headings", "answers", "row"),
    [
        ([["户主姓名", "姓名"]], {}, ["2"]),
        ([["户主姓名", "高龄老人姓名"]], {"column": "B"}, ["2"]),
        ([["姓名（户主）", "老人姓名"]], {"column": "B"}, ["2"]),
        ([["户主", "老人"], ["姓名", "姓名"]], {"column": "B"}, ["2"]),
        ([["领取人", "补贴金额"]], {"column": "A"}, ["1", "2"]),
        ([[*HEADINGS, "实发金额"]], {"column": "C"}, ["1", "3"]),
        ([["姓名", "面积（亩）"]], {"column": "none"}, ["1"]),
        ([["姓名", "面积（平方米）"]], {}, ["1", "2"]),
    ],
)
def test_where_several_columns_could_be_meant_the_person_chooses(headings, answers, row):
    assert decide(as_xlsx(MarkedSheet([*headings, [1, 2, 3]])), **answers) == [row]


def test_of_several_sheets_with_the_table_the_person_chooses():
    sheets = [MarkedSheet([["说明"]], "说明"), *(MarkedSheet([HEADINGS, [name, 1]], name) for name in "周吴")]
    assert decide(as_xlsx(*sheets[:2])) == [["周", "1"]]
    assert decide(as_xlsx(*sheets), sheet="2") == [["吴", "1"]]


@in_each_format
@pytest.mark.parametrize(
    ("cell", "answers", "month"),
    [
        (Number(2026.1, "0.00", "2026.10"), {}, "2026.10"),
        (2026.1, {"month": "october"}, "2026.10"),
        (2026.1, {"month": "january"}, "2026.1"),
        ("2026/3/1", {}, "2026-03"),
    ],
)
def test_october_does_not_become_january(save, cell, answers, month):
    assert decide(save(MarkedSheet([["姓名", "月份"], ["周", cell]])), **answers) == [["周", month]]


def test_a_date_of_which_only_the_month_is_shown_is_that_month():
    march = Number(46_082, 'yyyy"年"m"月"', "")
    assert decide(as_xlsx(MarkedSheet([["姓名", "月份"], [march, march]]))) == [["2026-03", "2026-03"]]


@pytest.mark.parametrize(
    ("accounts", "named"),
    [
        ([511602189001010000.0], ["lost-digits"]),
        (["5.11602E+17"], ["lost-digits"]),
        (["6217 0000 1001 2340 000"], ["zeros"]),
        (["6217000010012340"], ["zeros"]),
        (["6217000010012340", "6217000010012341"], []),
        (["621700001001230", "12E3"], []),
    ],
)
def test_digits_that_a_spreadsheet_may_have_lost_are_named(accounts, named):
    _, review = read(as_xlsx(MarkedSheet([["姓名", "账号"], *(["周", account] for account in accounts)])), {})
    assert [finding["kind"] for finding in (*review["faults"], *review["doubts"])] == named


def test_marks_that_depend_on_a_formula_are_unknown():
    content = io.BytesIO()
    with xlsxwriter.Workbook(content) as book:
        sheet = book.add_worksheet()
        sheet.write_column(0, 0, ["姓名", "周"])
        struck = book.add_format({"font_strikeout": True})
        sheet.conditional_format("A2", {"type": "formula", "criteria": '=B2="死亡"', "format": struck})
    _, review = read(content.getvalue(), None)
    assert "does not tell us" in describe_review(review, "en")[-1]


@in_each_format
@pytest.mark.parametrize("error", ["#REF!", "#N/A", "#DIV/0!", "#NAME?", "Err:502", "########", '=DISPIMG("ID_A",1)'])
def test_a_cell_without_a_value_is_a_fault_only_where_it_is_read(save, error):
    rows = [[*HEADINGS, "备注"], ["3#楼", 1, error], [error, 2], [error, error], ["合计", error]]
    _, review = read(save(MarkedSheet(rows)), {})
    assert [tuple(fault.values()) for fault in review["faults"]] == [("no-value", "A", [3, 4]), ("no-value", "B", [4])]
    assert "column A, rows 3–4" in "".join(describe_review(review, "en"))


def test_an_xls_that_xlrd_refuses_is_read_without_its_marks(monkeypatch):
    monkeypatch.setattr("xlrd.open_workbook", Mock(side_effect=AssertionError))
    rows, review = read(as_xls(MarkedSheet([HEADINGS, ["周", 1]])), {})
    assert (rows, review["knows_marks"]) == ([["周", "1"]], False)
