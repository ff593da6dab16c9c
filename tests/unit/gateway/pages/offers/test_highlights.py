"""The uploader of a list sees its comments and the rows that differ in colour, in every format."""

import asyncio
import io
import zipfile
from datetime import date
from pathlib import Path

import pytest
import xlsxwriter
from openpyxl import Workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.comments import Comment
from openpyxl.formatting.rule import CellIsRule
from openpyxl.styles import Color, Font, PatternFill

from chassis.formats.sandboxed_tables import MAX_BYTES, read_tables
from chassis.formats.spreadsheets.highlight_readers.workbook import add_highlights
from chassis.formats.spreadsheets.table_reader import tables
from tests.support.factories.id_numbers import new_id_number
from tests.support.factories.marked_sheets import MarkedSheet, as_ods, as_xls, as_xlsx
from tests.support.factories.sample_files import picture
from tests.support.gateway.offer_sheets import NUMBER, OTHER, leave_out, list_doubts, list_unread, make_reader

RED = PatternFill("solid", fgColor="FF0000")
YELLOW = PatternFill("solid", fgColor="FFFF00")


def make_sheet():
    sheet = Workbook().active
    sheet.append(["姓名", "身份证号", "金额"])
    for day in range(1, 9):
        sheet.append(["张三", new_id_number(date(1891, 1, day)), 600])
    return sheet


def save(sheet):
    content = io.BytesIO()
    sheet.parent.save(content)
    return content.getvalue()


def make_highlighted():
    """`highlighted.xls` and `highlighted.ods` are this workbook after `soffice --convert-to`."""
    sheet = make_sheet()
    for cell, text in {"A1": "标红的停发", "A3": "已去世 13800138000", "F4": "迁出", "A20": "待核"}.items():
        sheet[cell].comment = Comment(text, "村委")
    for cell in ("A2", "B2", "C2"):
        sheet[cell].fill = RED
    sheet["B4"].font = Font(color="0000FF")
    sheet["A5"] = CellRichText("张", TextBlock(InlineFont(color="FFFF0000"), "三"))
    sheet["D6"].fill = YELLOW
    sheet["A7"].fill = PatternFill("solid", fgColor=Color(theme=0, tint=-0.25))
    sheet["A8"].fill = PatternFill("solid", fgColor=Color(indexed=11))
    sheet.conditional_formatting.add("C2:C9", CellIsRule("greaterThan", ["900"], fill=RED))
    return save(sheet)


def make_drawn():
    """`drawn.xls` and `drawn.ods` are this workbook after `soffice --convert-to`."""
    content = io.BytesIO()
    with xlsxwriter.Workbook(content, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        for index, row in enumerate(make_sheet().values):
            sheet.write_row(index, 0, row)
        sheet.autofilter("A1:C9")
        sheet.write_comment("A2", "已核")
        sheet.insert_textbox("A3", "张三已去世\n暂停发放 13800138000", {"y_offset": 5})
        sheet.insert_textbox("F12", "checked", {"y_offset": 5})
        sheet.insert_image("E6", "stamp.png", {"image_data": io.BytesIO(picture()), "y_offset": 5})
        book.add_worksheet().insert_textbox("A1", "另一张表")
    return content.getvalue()


def read(content, choices=None):
    return make_reader().read(add_highlights(content, list(tables(content))), choices or {})


def list_values(found, kind):
    return [
        value for section in found.unread.sections if section.column.kind == kind for value in section.column.values
    ]


def replace_parts(content, parts):
    changed = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(content)) as old, zipfile.ZipFile(changed, "w") as new:
        for name in old.namelist():
            new.writestr(name, parts.get(name, old.read(name)))
    return changed.getvalue()


@pytest.mark.parametrize("suffix", ["xlsx", "xls", "ods"])
def test_comments_and_colours_are_shown_with_their_rows(suffix):
    content = make_highlighted() if suffix == "xlsx" else Path(__file__).with_name(f"highlighted.{suffix}").read_bytes()
    found = make_reader().read(asyncio.run(read_tables(content, 100, MAX_BYTES, with_highlights=True)), {})
    comments = {value.text: value.lines for value in list_values(found, "comments")}
    assert comments == {"已去世 ***********": [3], "迁出": [4]}
    assert [value.text for value in list_values(found, "other-comments")] == ["A1: 标红的停发", "A20: 待核"]
    assert [
        (value.lines, *(" ".join(colour.values()) for colour in value.colours))
        for value in list_values(found, "colours")
    ] == [
        ([2], "fill red A–C"),
        ([4], "text blue B"),
        ([5], "text red A"),
        ([6], "fill yellow D"),
        ([7], "fill grey A"),
        ([8], "fill green A"),
        ([3, 9],),
    ]
    assert list_values(found, "conditional-formats")
    assert not list_values(found, "text-boxes") + list_values(found, "pictures")
    kept = read(content, leave_out(found, "迁出", "#FFFF00"))
    assert [row["line"] for row in kept.rows] == [2, 3, 5, 7, 8, 9]


@pytest.mark.parametrize("suffix", ["xlsx", "xls", "ods"])
def test_text_boxes_are_shown_and_pictures_are_named(suffix):
    content = make_drawn() if suffix == "xlsx" else Path(__file__).with_name(f"drawn.{suffix}").read_bytes()
    found = make_reader().read(asyncio.run(read_tables(content, 100, MAX_BYTES, with_highlights=True)), {})
    boxes = {value.text: value.lines for value in list_values(found, "text-boxes")}
    assert boxes == {"张三已去世 暂停发放 ***********": [3], "checked": [12]}
    assert [value.lines for value in list_values(found, "pictures")] == [[6]]
    assert [value.text for value in list_values(found, "comments")] == ["已核"]
    assert {row["name"] for row in found.rows} == {"张三"}
    assert found.unread.open_page == 1


def test_decoration_needs_no_review():
    sheet = make_sheet()
    sheet["A1"].fill = RED
    for cell in sheet["C"]:
        cell.fill = YELLOW
    sheet["A3"].fill = PatternFill("solid", fgColor="FFFFFF")
    sheet["A4"].font = Font(color="333333")
    sheet["D5"].font = Font(color="FF0000")
    found = read(save(sheet))
    assert (found.unread.sections, list_doubts(found)) == ([], {})


def test_a_merged_cell_marks_all_its_rows():
    sheet = make_sheet()
    sheet["D3"] = "张家"
    sheet["D3"].comment = Comment("整户迁出", "村委")
    sheet["D3"].fill = RED
    sheet.merge_cells("D3:D4")
    found = read(save(sheet))
    assert list_values(found, "comments")[0].lines == list_values(found, "colours")[0].lines == [3, 4]


def test_a_thread_is_shown_with_its_replies():
    replies = "".join(f'<threadedComment ref="A3"><text>{text}</text></threadedComment>' for text in ("在世？", "已故"))
    relation = '<Relationship Id="a" Type="x/threadedComment" Target="../comments/comment1.xml"/>'
    parts = {
        "xl/worksheets/_rels/sheet1.xml.rels": f'<Relationships xmlns="x">{relation}</Relationships>',
        "xl/comments/comment1.xml": f'<ThreadedComments xmlns="x">{replies}</ThreadedComments>',
    }
    [thread] = list_values(read(replace_parts(make_highlighted(), parts)), "comments")
    assert "在世" in thread.text
    assert "已故" in thread.text


def test_unreadable_comments_do_not_pass_for_none():
    assert "0.unknown-marks" in list_doubts(read(replace_parts(make_highlighted(), {"xl/comments/comment1.xml": "<"})))


def test_unreadable_drawings_do_not_pass_for_none():
    content = replace_parts(make_drawn(), {"xl/drawings/drawing1.xml": "<"})
    assert "0.unknown-marks" in list_doubts(read(content))
    assert list_values(read(content, {"0.unknown-marks": "unmarked"}), "unreadable")


@pytest.mark.parametrize("write", [as_xlsx, as_xls, as_ods])
def test_a_picture_is_no_name_and_a_column_of_pictures_is_one_value(write):
    first, second = (f'=DISPIMG("ID_{name}",1)' for name in "AB")
    rows = [["姓名", "身份证号", "金额", "照片"], [first, NUMBER, 5, first], ["李四", OTHER, 5, second]]
    found = read(write(MarkedSheet(rows)))
    assert found.review["faults"] == [{"kind": "no-value", "title": "A", "lines": [2]}]
    assert list_unread(found) == {"D": ["=DISPIMG()"]}
