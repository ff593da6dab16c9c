"""Workbooks of an invented city, as its offices would fill them in."""

from __future__ import annotations

import io
from collections.abc import Sequence
from typing import Any

from openpyxl import Workbook

Rows = Sequence[Sequence[Any]]

SHEETS: dict[str, Rows] = {
    "区划": [["区划名称", "区划代码"], ["临江区", "330102"], ["青山县", "330127"]],
    "部门": [
        ["部门名称", "所在区划", "其他叫法", "机构全称", "电话"],
        ["民政局", "临江区", "", "云川市临江区民政局", "0571-8100001"],
        ["民政局", "青山县", "", "", ""],
        ["数据局", "临江区", "大数据局", "", ""],
    ],
    "大厅": [
        ["大厅名称", "所在区划", "地址", "电话", "办公时间"],
        ["临江区政务服务中心", "临江区", "江滨路8号", "0571-8100000", "工作日 9:00-12:00、13:30-17:00"],
    ],
    "人员": [
        ["姓名", "角色", "部门", "大厅", "手机号"],
        ["陈静", "审批人员", "民政局", "临江区政务服务中心", "13900000001"],
        ["林涛", "窗口人员、审批人员", "大数据局", "", ""],
    ],
}


def workbook(**sheets: Rows) -> bytes:
    book = Workbook(write_only=True)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append([None if cell == "" else cell for cell in row])
    return saved(book)


def saved(book: Workbook) -> bytes:
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def largest() -> bytes:
    """Return a workbook with as many regions, offices, halls and staff as one import may have."""
    regions = [[f"第{number}区", str(330100 + number)] for number in range(1, 201)]
    offices = [[f"第{number % 50}管理局", regions[number // 50][0], "0571-8100001"] for number in range(500)]
    halls = [[f"第{number}大厅", regions[number % 200][0], "工作日 9:00-17:00"] for number in range(300)]
    names = (
        f"{'赵钱孙李周吴郑王'[number % 8]}{chr(0x5B50 + number // 8 % 50)}{chr(0x6C34 + number // 400)}"
        for number in range(20_000)
    )
    staff = [
        [name, "审批人员", offices[number % 50][0], halls[number % 300][0], f"139{number:08}", f"p{number}@example.org"]
        for number, name in enumerate(names)
    ]
    return workbook(
        区划=[["区划名称", "区划代码"], *regions],
        部门=[["部门名称", "所在区划", "电话"], *offices],
        大厅=[["大厅名称", "所在区划", "办公时间"], *halls],
        人员=[["姓名", "角色", "部门", "大厅", "手机号", "邮箱"], *staff],
    )
