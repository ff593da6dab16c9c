"""Makes official lists of service items, in the format of a real district's list."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Sequence
from typing import Any

import openpyxl
from openpyxl.styles import Font

from services.cases.catalogue.data_import.importer import ListReader
from services.cases.catalogue.source.compiler import compile_source

HEADER = ("item_code", "name", "department", "department_code", "region", "main_item", "kind")
DEPARTMENTS = ("区民政局", "区人社局", "区行政审批局", "广安区税务局", "区公管办", "区档案馆")
SUBJECTS = (
    "水上运动场所",
    "职业技能鉴定",
    "道路货物运输",
    "饮用水供水单位",
    "建设工程规划",
    "林木采伐",
    "养老机构",
    "学校",
)
ACTIONS = ("设立许可", "变更登记", "注销备案", "补贴申领", "信息查询", "年度检验", "补换证", "延续")
KINDS = ("licence", "public-service", "other", "confirmation", "benefit", "ruling", "award", "行政许可")


def rows(count: int) -> list[dict[str, str]]:
    """Return `count` rows of a list. Each has a different code and name."""
    return [
        {
            "item_code": f"512B{number:09d}-511602000000-000-11511300008778693M-1-00",
            "name": f"{SUBJECTS[number % 8]}{ACTIONS[number // 8 % 8]}（{number}号）",
            "department": DEPARTMENTS[number % 6],
            "department_code": str(number % 6),
            "region": "511602000000",
            "main_item": "" if number % 2 else f"{SUBJECTS[number % 8]}的管理",
            "kind": KINDS[number % 8],
        }
        for number in range(count)
    ]


def as_workbook(table: Iterable[Sequence[object]], *merged: str) -> bytes:
    """Return a workbook with one sheet, as Excel saves it. `merged` are ranges such as `A1:F1`."""
    book = openpyxl.Workbook()
    for row in table:
        book.active.append(row)
    for cells in merged:
        book.active.merge_cells(cells)
    return saved(book)


def with_marks(content: bytes, *, hidden: Iterable[int] = (), struck: Iterable[int] = (), sheet: int = 0) -> bytes:
    """Return the workbook with these rows hidden, and those struck through."""
    book = openpyxl.load_workbook(io.BytesIO(content))
    for line in hidden:
        book.worksheets[sheet].row_dimensions[line].hidden = True
    for line in struck:
        for cell in book.worksheets[sheet][line]:
            cell.font = Font(strike=True)
    return saved(book)


def saved(book: openpyxl.Workbook) -> bytes:
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def as_csv(records: list[dict[str, str]], header: tuple[str, ...] = HEADER) -> bytes:
    file = io.StringIO()
    writer = csv.DictWriter(file, header, extrasaction="ignore")
    writer.writeheader()
    writer.writerows(records)
    return file.getvalue().encode()


def imported(content: bytes, published: Iterable[dict[str, Any]] = ()) -> list[dict[str, Any]]:
    """Return the descriptions that an import makes of a list."""
    sources = ListReader().read([("list", content)], published).sources
    return [each for source in sources for each in compile_source(source, online=False)]
