"""Turns a department's sheet into new venues. Each line becomes a venue, an error, or a line that the page names as
left out."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Final

from chassis.domain.responses.venues import MAX_IMPORTED, MAX_NAME, NewPlace
from chassis.formats.spreadsheets.cells import folded, word
from chassis.formats.spreadsheets.layouts import Column, Layout
from chassis.formats.spreadsheets.review import Review, list_open_doubts
from chassis.formats.spreadsheets.sheet_reader import SheetRow, open_sheet
from chassis.formats.spreadsheets.table_reader import Table
from chassis.util.chinese_scripts import to_simplified, to_traditional
from gateway.i18n import Catalogue

MAX_LINES: Final = 2 * MAX_IMPORTED
"""A printed list repeats its title and headings on every page."""

_MIN_SHORT_NAME: Final = 2
_NAME_HEADINGS: Final = (
    "名称",
    "机构名称",
    "地点名称",
    "场所名称",
    "单位名称",
    "简体中文名称",
    "名稱",
    "機構名稱",
    "name",
)
_REGION_HEADINGS: Final = (
    "区划",
    "区县",
    "所在区县",
    "所属区县",
    "行政区划",
    "区划代码",
    "區劃",
    "區縣",
    "region",
    "district",
)
_COLUMNS: Final = (
    Column("name", "名称", _NAME_HEADINGS, is_required=True),
    Column("region", "区划", _REGION_HEADINGS, is_required=True),
    Column("kind", "类型", ("类型", "类别", "机构类型", "机构类别", "類型", "類別", "kind", "type")),
    Column("zh-Hant", "繁体中文名称", ("繁体中文名称", "繁体名称", "繁體中文名稱", "traditional name")),
    Column("en", "英文名称", ("英文名称", "英文名稱", "english name")),
)
_KIND_WORDS: Final = {
    "clinic": ("诊所", "卫生站", "卫生室", "卫生院", "门诊部", "医院", "社区卫生服务中心", "医疗机构", "clinic"),
    "care-home": ("养老机构", "养老院", "敬老院", "护理院", "老年公寓", "日间照料中心", "care home", "care-home"),
    None: ("", "其他", "other"),
}
_KINDS: Final = {word(written): kind for kind, words in _KIND_WORDS.items() for written in words}

Regions = Mapping[str, Mapping[str, str]]


@dataclass(slots=True)
class ReadVenues:
    """`venues` and `left_out` are by their lines. With any of `errors`, nothing may be imported."""

    venues: dict[int, NewPlace] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)
    left_out: dict[int, str] = field(default_factory=dict)
    unread: list[str] = field(default_factory=list)
    """The headings of columns and the names of sheets that were not read."""


class _WrongRow(Exception):
    """The argument is the key of the text that says what to do."""


def read_venues(tables: list[Table], regions: Regions, translate: Catalogue) -> ReadVenues:
    """`regions` are those in which the officer may add venues. `tables` are cut off after `MAX_LINES`."""
    lines = [list(table.rows) for table in tables]
    copies = [replace(table, rows=iter(rows)) for table, rows in zip(tables, lines, strict=True)]
    sheet = open_sheet(copies, Layout(_COLUMNS), {})
    rows = list(sheet.rows())
    if len(rows) > MAX_IMPORTED or len(lines[sheet.number]) >= MAX_LINES:
        return ReadVenues(errors=[translate("place-import.too-many", number=MAX_IMPORTED)])
    found = ReadVenues(errors=_list_sheet_errors(sheet.review, translate))
    if found.errors:
        return found
    first_lines: dict[tuple[str, str], int] = {}
    for row in rows:
        try:
            venue = _read_row(row, regions)
        except _WrongRow as wrong:
            names = translate("list.comma").join(translate.pick(name) or code for code, name in regions.items())
            found.errors.append(translate(str(wrong), line=row.line, number=MAX_NAME, regions=names))
            continue
        first = first_lines.setdefault((venue["name"]["zh-Hans"], venue["region"]), row.line)
        if first != row.line:
            found.errors.append(translate("place-import.repeated", line=row.line, first=first))
        found.venues[row.line] = venue
    accounted = {*found.venues, *(line for line, _ in sheet.headings.rows)}
    found.left_out = {line: " ".join(cells).strip() for line, cells in lines[sheet.number] if line not in accounted}
    found.unread = [*(column["heading"] for column in sheet.review["ignored"]), *sheet.review["other_sheets"]]
    return found


def _list_sheet_errors(review: Review, translate: Catalogue) -> list[str]:
    doubts = list_open_doubts(review)
    if review["missing"] or not (review["rows"] or doubts):
        return [translate("place-import.no-rows")]
    errors = [translate("place-import.broken", line=line) for fault in review["faults"] for line in fault["lines"]]
    for doubt in doubts:
        if doubt["kind"] in ("sheet", "column") or not doubt["lines"]:
            errors.append(translate("place-import.ambiguous"))
        else:
            errors += [translate("place-import.marked", line=line) for line in doubt["lines"]]
    return list(dict.fromkeys(errors))


def _read_row(row: SheetRow, regions: Regions) -> NewPlace:
    name = " ".join(row["name"].split())
    names = {
        "zh-Hans": name,
        "zh-Hant": " ".join(row["zh-Hant"].split()) or to_traditional(name),
        "en": " ".join(row["en"].split()) or name,
    }
    if not name or max(map(len, names.values())) > MAX_NAME:
        raise _WrongRow("place-import.name-wrong")
    kind = word(to_simplified(row["kind"]))
    if kind not in _KINDS:
        raise _WrongRow("place-import.kind-wrong")
    return NewPlace(name=names, region=_find_region(row["region"], regions), kind=_KINDS[kind])


def _find_region(written: str, regions: Regions) -> str:
    # a city without a list of offices has no names, so officers write codes
    if not regions and folded(written).isdecimal():
        return folded(written)
    meant = [code for code, names in regions.items() if word(written) in map(word, (code, *names.values()))]
    if not meant and len(word(written)) >= _MIN_SHORT_NAME:
        # sheets say 广安区 for 四川省广安市广安区
        meant = [code for code, names in regions.items() if names.get("zh-Hans", "").endswith(word(written))]
    if not written or len(meant) != 1:
        raise _WrongRow("place-import.region-wrong")
    return meant[0]
