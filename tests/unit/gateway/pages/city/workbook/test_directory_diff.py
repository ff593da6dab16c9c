"""A workbook is read as offices fill it in, changes only what differs, and leaves nothing out without a notice."""

import io
import re
from copy import deepcopy
from typing import get_args

import pytest
from openpyxl import load_workbook

from chassis.domain.responses.staff_import import StaffField
from gateway.i18n import CATALOGUES
from gateway.pages.city.workbook import directory_diff, layout, writer
from gateway.pages.city.workbook.importer import Review
from gateway.pages.city.workbook.report import report_of
from onehall.contracts.city import empty_directory
from tests.support.factories.city_workbooks import SHEETS, saved, workbook
from tests.support.repository import find_files

NOBODY = {"departments": [], "halls": []}


def plan_of(content, directory=None, source="database", in_use=NOBODY, **reading):
    city = {"revision": 1, "source": source, "directory": deepcopy(directory) or empty_directory(), "site": {}}
    return directory_diff.make_plan(content, city, in_use, **reading)


def found(plan, what="errors"):
    return {(f"{each['sheet']}!{each['cell']}", each["rule"]) for each in plan[what]}


def left_out(plan):
    groups = ((review["sheet"], group) for review in plan["reviews"] for group in review["left_out"])
    return {(f"{sheet}!{line}", group["reason"]) for sheet, group in groups for line in group["lines"]}


def changes(plan):
    return [(each["name"], *each["fields"]) for each in plan["differences"]]


@pytest.fixture(scope="module")
def first():
    return plan_of(workbook(**SHEETS))


@pytest.fixture
def city(first):
    return deepcopy(first["put"])


def test_the_preview_shows_the_issuer_names_that_an_import_makes_up():
    def preview(directory, region="广东省", full_name=""):
        offices = [["部门名称", "所在区划", "机构全称"], ["海事局", "440000", full_name]]
        plan = plan_of(workbook(区划=[["区划名称", "区划代码"], [region, "440000"]], 部门=offices), directory)
        report = report_of(Review(plan, 1, NOBODY, False, [], directory=directory), CATALOGUES["zh-Hans"])
        assert report.errors == []
        return plan["put"], [notice.text.rpartition("：")[2] for notice in report.notices]

    imported, names = preview(empty_directory())
    assert names == ["广东省海事局"]
    assert preview(imported)[1] == []
    assert preview(imported, region="广东")[1] == ["广东海事局"]
    assert preview(empty_directory(), full_name="中华人民共和国广东海事局")[1] == []


def test_names_are_enough_and_codes_are_derived(first):
    assert (first["errors"], first["notices"]) == ([], [])
    civil, data = first["put"]["departments"]
    (hall,) = first["put"]["halls"]
    assert (civil["code"], civil["name"]["en"], data["aliases"]) == (
        "civil-affairs",
        "Civil Affairs Bureau",
        ["大数据局"],
    )
    assert [each["region"] for each in first["put"]["offices"]] == ["330102", "330127", "330102"]
    assert hall["opening"] == {"periods": [{"days": "working", "times": [["09:00", "12:00"], ["13:30", "17:00"]]}]}
    assert [(each["roles"], each["department"], each.get("hall")) for each in first["staff"]] == [
        (["officer"], "civil-affairs", hall["code"]),
        (["clerk", "officer"], data["code"], None),
    ]


def test_the_examples_are_never_imported():
    template = writer.write(empty_directory(), [])
    plan = plan_of(template)
    assert found(plan) == {("!", "no-rows")}
    assert left_out(plan) >= {(f"{sheet}!4", "example") for sheet in SHEETS}
    book = load_workbook(io.BytesIO(template))
    assert book.sheetnames == list(SHEETS)
    assert book["区划"].column_dimensions["A"].number_format == "@"
    book["区划"]["A4"] = "临江区"
    assert ("区划!B4", "still-example") in found(plan_of(saved(book)))


def test_the_filled_workbook_imports_without_a_difference(city):
    city["regions"].append({"code": "330102001", "name": {"zh-Hans": "临江区"}, "closed": True})
    city["departments"][1] |= {"closed": True, "aliases": ["数据、信息局"]}
    city["offices"][0] |= {"only_issues": True, "hours": {"zh-Hans": "=1+1 请先 致电", "en": "Call first"}}
    city["halls"][0] |= {"departments": [each["code"] for each in city["departments"]], "map_url": "https://m.example"}
    city["halls"][0]["opening"]["closed"] = [["2020-01-02", "2020-01-03"]]
    person = {"username": "007", "name": "=cmd|A1", "roles": ["officer", "editor"], "department": "old", "hall": None}
    filled = writer.write(city, [person])
    cells = [cell for sheet in load_workbook(io.BytesIO(filled)) for row in sheet for cell in row if cell.value]
    assert {cell.data_type for cell in cells} == {"s"}
    plan = plan_of(filled, city, in_use={"departments": ["old"], "halls": []})
    assert (plan["errors"], plan["differences"], plan["notices"]) == ([], [], [])
    assert plan["staff"] == [{"row": 0} | {key: value for key, value in person.items() if value}]


def test_a_second_import_keeps_what_pages_have_added(city):
    city["halls"][0]["name"] |= {"zh-Hant": "臨江區政務中心", "en": "Riverside hall"}
    city["halls"][0] |= {"map_url": "https://map.example/1"}
    city["halls"][0]["opening"]["closed"] = [["2030-01-02", "2030-01-02"]]
    city["offices"][1]["phone"] = "12345"
    assert plan_of(workbook(**SHEETS), city)["differences"] == []
    halls = [SHEETS["大厅"][0], ["临江区政务服务中心", "330102", "无", "0571-8100009", ""]]
    plan = plan_of(workbook(大厅=halls), city)
    assert changes(plan) == [
        ("临江区政务服务中心", ("address", "江滨路8号", ""), ("phone", "0571-8100000", "0571-8100009"))
    ]
    assert found(plan, "notices") == {("大厅!E2", "kept")}
    del city["halls"][0]["address"]
    assert plan["put"] == empty_directory() | {"halls": [city["halls"][0] | {"phone": "0571-8100009"}]}


def test_codes_never_change_and_a_code_renames(city):
    code = city["departments"][1]["code"]
    plan = plan_of(workbook(部门=[["部门名称", "部门代码"], ["民政局", "minzheng"], ["数据管理局", code]]), city)
    assert found(plan) == {("部门!B2", "recoded")}
    assert changes(plan) == [("数据管理局", ("name", "数据局", "数据管理局"))]
    assert ("部门!A2", "similar") in found(plan_of(workbook(部门=[["部门名称"], ["数据管理局"]]), city), "notices")


def test_spellings_of_a_department_make_one_department():
    names = ["临江区住建局", "住房和城乡建设局", "云川市临江区数据局", "县数据局"]
    rows = [["部门", "区划"], *zip(names, ["临江区", "青山县"] * 2, strict=True)]
    plan = plan_of(
        workbook(区划=SHEETS["区划"], 部门=rows, 人员=[["姓名", "角色", "部门"], ["王五", "审批", "区住建局"]])
    )
    assert [each["name"]["zh-Hans"] for each in plan["put"]["departments"]] == ["住建局", "数据局"]
    assert [each.get("name", {}).get("zh-Hans") for each in plan["put"]["offices"]] == [names[0], None, names[2], None]
    assert (plan["errors"], plan["staff"][0]["department"]) == ([], "housing")


def test_the_code_of_a_real_region_is_looked_up():
    plan = plan_of(workbook(区划=[["区划名称"], ["西湖区"], ["杭州市上城区"], ["乌有区"]]))
    assert [each["code"] for each in plan["put"]["regions"]] == ["330106", "330102"]
    assert found(plan) == {("区划!A4", "no-region-code")}


def test_an_untidy_workbook_gives_the_same(first):
    content = workbook(
        说明=[["请于周五前报送"]],
        Sheet2=[["行政區劃代碼", "區劃名稱"], [330102000000, "临 江 区"], ["３３０１２７", "青山县\u200b"]],
        部門=[["云川市部门一览"], [], *(row[::-1] for row in SHEETS["部门"]), ["", "", "", "", "制表人：王五"]],
        大厅=[
            ["序号", "大厅名称（必填）", "所在区划*", "地址", "咨询\n电话", "办公时间", "负责人"],
            [
                1,
                "临江区政务服务中心",
                330102,
                "江滨路8号",
                "（０５７１）8100000",
                "周一至周五 上午9:00—12:00，下午1:30—5:00",
                "赵",
            ],
            [2],
        ],
        人员=[
            ["角色", "姓　名", "部门", "大厅", "手机号"],
            ["審批人員", "陈　静", "民政局", "临江区政务服务中心", 13900000001],
            ["窗口人员/审批人员", "林 涛", "大数据局", "无"],
            ["合计", 2],
        ],
    )
    plan = plan_of(content)
    assert (plan["errors"], plan["put"], plan["staff"]) == ([], first["put"], first["staff"])
    assert found(plan, "notices") == {("说明!", "other-sheet")}
    assert left_out(plan) == {("部門!1", "title"), ("部門!7", "footer"), ("人员!4", "footer"), ("大厅!3", "empty")}
    assert [column["heading"] for review in plan["reviews"] for column in review["ignored"]] == ["序号", "负责人"]


def test_merged_cells_hidden_rows_and_csv(first, city):
    book = load_workbook(io.BytesIO(workbook(**SHEETS)))
    book["部门"].merge_cells("A2:A3")
    book["人员"].row_dimensions[2].hidden = True
    plan = plan_of(saved(book))
    assert (plan["put"], plan["staff"]) == (first["put"], first["staff"])
    assert plan["reviews"][3]["marked"] == [{"reason": "hidden", "lines": [2]}]
    assert [person["name"] for person in plan_of(saved(book), skips_marked=True)["staff"]] == ["林涛"]
    text = "\r\n".join(";".join(row) for row in SHEETS["人员"])
    assert plan_of(text.encode("gb18030"), city)["staff"] == first["staff"]
    assert plan_of("姓名,角色\nئالىم توختى,窗口".encode(), city)["staff"][0]["name"] == "ئالىم توختى"
    assert plan_of("姓名,角色\n王五,窗口".encode(), city)["staff"][0]["keeps"] == ["department", "hall", "region"]


def test_the_page_asks_only_about_columns_that_are_ambiguous(first):
    assert plan_of(workbook(**SHEETS, 说明=[["名称", "备注"], ["甲"]]), choices={})["put"] == first["put"]
    assert plan_of(writer.write(first["put"], []), first["put"], choices={})["errors"] == []
    content = workbook(人员=[["姓名", "职责", "姓名"], ["王五", "窗口", "赵六"]])
    assert found(plan_of(content, choices={})) == {("!", "undecided")}
    (person,) = plan_of(content, choices={"0.column.name": "C", "0.column.roles": "B"})["staff"]
    assert (person["name"], person["roles"]) == ("赵六", ["clerk"])


def test_a_remark_does_not_make_a_heading_lose_to_a_worse_one():
    content = workbook(人员=[["名字", "角色", "姓名（全名）"], ["小王", "窗口", "王五"]])
    assert [person["name"] for person in plan_of(content)["staff"]] == ["王五"]
    assert found(plan_of(content, choices={})) == {("!", "undecided")}


def test_unreadable_hours_stay_as_a_text_until_they_are_corrected(city):
    def with_hours(hours, directory):
        return plan_of(
            workbook(大厅=[["大厅", "区划", "办公时间"], ["临江区政务服务中心", "临江区", hours]]), directory
        )

    plan = with_hours("逢赶集日上午", city)
    (hall,) = city["halls"] = plan["put"]["halls"]
    assert (hall["hours"], "opening" in hall) == ({"zh-Hans": "逢赶集日上午"}, False)
    assert found(plan, "notices") == {("大厅!C2", "free-text")}
    assert with_hours("逢赶集日上午", city)["differences"] == []
    assert "hours" not in with_hours("周六 9:00-12:00", city)["put"]["halls"][0]


def test_all_errors_are_named_by_their_cells(city):
    staff = [
        ["姓名", "角色", "部门", "大厅", "工号"],
        ["甲一", "科长", "民正局"],
        ["甲二", "审批人员", "民正局", "=VLOOKUP(A1,B:C,2)", 5.11602e17],
        ["", "审批人员", "民政局", "#N/A"],
    ]
    departments = [
        ["部门", "区划", "电话", "状态"],
        ["税务局", "", "12366"],
        ["民政局", "临江区", "", "也许"],
        ["民政局", "临江区"],
    ]
    plan = plan_of(workbook(部门=departments, 大厅=[["大厅名称"], ["东厅"]], 人员=staff), city)
    assert found(plan) == {
        *(("部门!B2", "needs-region"), ("部门!D3", "choice"), ("部门!A4", "duplicate"), ("大厅!", "no-column")),
        *(("人员!B2", "unknown-role"), ("人员!C2", "near-miss"), ("人员!C3", "near-miss"), ("人员!D3", "formula")),
        *(("人员!E3", "rounded"), ("人员!A4", "required"), ("人员!D4", "formula")),
    }
    errors = report_of(Review(plan, 1, NOBODY, False, []), CATALOGUES["zh-Hans"]).errors
    assert ("人员!C2:C3", "找不到“民正局”。是不是“民政局”？") in [(each.where, each.text) for each in errors]


def test_with_a_places_file_only_staff_are_imported(city, first):
    plan = plan_of(workbook(**SHEETS | {"区划": [["区划名称", "区划代码"], ["新区", "330103"]]}), city, "file")
    assert (plan["differences"], plan["staff"]) == ([], first["staff"])
    assert found(plan, "notices") == {("!", "places-file")}


def test_too_many_rows_and_other_files_are_refused():
    regions = [["区划名称", "区划代码"], *([f"第{each}区", 330101 + each] for each in range(layout.MAX_REGIONS + 5))]
    assert found(plan_of(workbook(区划=regions))) == {("区划!A202", "too-many-regions")}
    assert found(plan_of(workbook(**SHEETS)[:900])) == {("!", "unreadable")}
    assert found(plan_of(b"%PDF-1.7\n")) == {("!", "no-sheets")}


def test_every_rule_and_field_has_a_text():
    source = "".join(path.read_text() for path in find_files("gateway/pages/city/workbook", "*.py"))
    rules = re.findall(r'(?:\bmessage\(|\.(?:refuse|note)\([\w"]+, |rule = )"([a-z-]+)"', source)
    assert len(rules) > 30
    fields = {*get_args(StaffField), *(column.key for sheet in layout.LAYOUTS for column in sheet.columns)}
    keys = {*(f"workbook.rule-{each}" for each in rules), *(f"workbook.field-{each}" for each in fields)}
    assert keys - CATALOGUES["en"].keys == set()


def test_a_successor_may_come_in_a_later_row_and_ends_when_the_office_reopens(city):
    header = ["部门名称", "所在区划", "状态", "承接部门"]
    plan = plan_of(workbook(部门=[header, ["民政局", "330102", "停用", "社会事务局"], ["社会事务局", "330102"]]), city)
    closed, new = plan["put"]["offices"]
    assert (plan["errors"], closed["successor"]) == ([], new["department"])
    city["offices"][0] = closed
    city["departments"] += plan["put"]["departments"]
    (reopened,) = plan_of(workbook(部门=[header, ["民政局", "330102", "正常", "社会事务局"]]), city)["put"]["offices"]
    assert "successor" not in reopened


def test_an_office_gets_its_reviewing_authority(city):
    header = ["部门名称", "所在区划", "行政复议机关", "复议申请地址", "复议申请网址"]
    url = "https://review.example.org/Apply?area=1"
    plan = plan_of(workbook(部门=[header, ["民政局", "330102", "上城区人民政府", "望江路1号", url]]), city)
    (office,) = plan["put"]["offices"]
    assert office["reviewer"] == {"zh-Hans": "上城区人民政府"}
    assert (office["reviewer_address"], office["reviewer_url"]) == ({"zh-Hans": "望江路1号"}, url)
