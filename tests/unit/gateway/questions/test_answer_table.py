"""An office can add up a column, although its cases were filed under several versions of a form."""

import asyncio
import io

import pytest
from openpyxl import load_workbook

from chassis.formats.xlsx import workbooks
from gateway.i18n import CATALOGUES
from gateway.questions.answer_table import AnswerTable


def answer(title, value, format_=None, unit=None):
    field = {"name": "q", "title": {"zh-Hans": title}, "value": value, "format": format_, "labels": {}}
    return field | {"unit": unit and {"zh-Hans": unit}}


def tabulate(*fields):
    table = AnswerTable([], CATALOGUES["zh-Hans"])
    for field in fields:
        table.add([], [field])
    return table.to_sheet("表")


@pytest.mark.parametrize(
    ("old", "new", "heading"),
    [
        (
            answer("补贴", "1", "amount", "元"),
            answer("补贴（核定）", "2", "amount", "元"),
            "补贴 (元) / 补贴（核定） (元)",
        ),
        (answer("金额", "1", "amount"), answer("补贴（元）", "2", "amount"), "金额 / 补贴（元）"),
        (answer("面积（亩）", 1), answer("耕地(亩)", 2), "面积（亩） / 耕地(亩)"),
        (answer("住址", "东山村"), answer("现住址", "河西村"), "住址 / 现住址"),
    ],
)
def test_a_reworded_question_keeps_its_column(old, new, heading):
    assert tabulate(old, new, old).headings == [heading]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (answer("补贴", "1", "amount", "元"), answer("补贴", "2", "amount", "万元")),
        (answer("补贴（元/月）", "1", "amount", "元"), answer("补贴（元/年）", "2", "amount", "元")),
        (answer("面积（亩）", 1), answer("面积（公顷）", 2)),
        (answer("面积（亩）", "1"), answer("面积（公顷）", "2")),
        (answer("面积", 1), answer("面积", "2")),
    ],
)
def test_another_unit_or_kind_has_a_column_and_a_heading_of_its_own(old, new):
    assert len(set(tabulate(old, new).headings)) == 2


def test_quantities_are_numbers_with_all_their_digits_and_codes_stay_text():
    fields = [answer("甲", 2026), answer("乙", "0.125", "decimal"), answer("丙", "007"), answer("丁", True)]
    content = asyncio.run(workbooks.workbook(tabulate(*fields, answer("戊", 1234567890123456))))
    cells = [cell for row in load_workbook(io.BytesIO(content)).active.iter_rows(2) for cell in row if cell.value]
    assert [cell.value for cell in cells] == [2026, 0.125, "007", "是", "1234567890123456"]
    assert cells[0].number_format == cells[1].number_format == "General"


def test_two_values_of_one_name_in_a_row_are_both_kept():
    table = AnswerTable([], CATALOGUES["zh-Hans"])
    table.add([], [answer("核定", 1), answer("申报", 2)])
    assert table.to_sheet("表").rows == [[1, 2]]
