"""Turns a department's sheet into new venues. Each line becomes a venue, an error, or a line that the page names as
left out.

Bureaus have their own words for kinds, and a district's list often does not name the district. The officer is asked
about these, because a kind decides where a venue's ratings are counted, and nobody can change its region later.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from chassis.domain.responses.venues import KINDS, MAX_IMPORTED, MAX_NAME, NewPlace
from chassis.formats.spreadsheets.cells import folded, is_placeholder, word
from chassis.formats.spreadsheets.layouts import Column, Layout
from chassis.formats.spreadsheets.review import Choices, Reason, Review, is_settled
from chassis.formats.spreadsheets.sheet_reader import SheetReader, SheetRow, open_sheet
from chassis.formats.spreadsheets.table_reader import Table
from chassis.util.chinese_scripts import to_traditional
from gateway.i18n import Catalogue

MAX_LINES: Final = 2 * MAX_IMPORTED
"""A printed list repeats its title and headings on every page."""
MAX_QUESTIONS: Final = 100

_OTHER: Final = "other"
_LEAVE_OUT: Final = "leave-out"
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
_TOWNSHIP_HEADINGS: Final = ("乡镇", "街道", "乡镇街道", "所在乡镇", "所属乡镇", "township")
_COLUMNS: Final = (
    Column("name", "名称", _NAME_HEADINGS, usual=".+机构名称", is_required=True),
    Column("region", "区划", _REGION_HEADINGS, similar=".*[区县].*"),
    Column(
        "kind", "类型", ("类型", "类别", "机构类型", "机构类别", "類型", "類別", "kind", "type"), similar=".*类[型别]"
    ),
    Column("township", "乡镇", _TOWNSHIP_HEADINGS, usual=".*(乡镇|街道|镇街)(名称)?"),
    Column("address", "地址", ("地址", "详细地址", "机构地址", "address"), usual="(?!.*(邮|网)).*地址"),
    Column("zh-Hant", "繁体中文名称", ("繁体中文名称", "繁体名称", "繁體中文名稱", "traditional name")),
    Column("en", "英文名称", ("英文名称", "英文名稱", "english name")),
)
_KIND_WORDS: Final = {
    "clinic": ("诊所", "卫生站", "卫生室", "卫生院", "门诊部", "医院", "社区卫生服务中心", "医疗机构", "clinic"),
    "care-home": ("养老机构", "养老院", "敬老院", "护理院", "老年公寓", "日间照料中心", "care home", "care-home"),
    _OTHER: ("其他", "other"),
}
_KINDS: Final = {word(written): kind for kind, words in _KIND_WORDS.items() for written in words}

Regions = Mapping[str, Mapping[str, str]]


@dataclass(slots=True)
class Question:
    """What one word of the sheet means. `column` is `region` or `kind`, and `written` is empty for rows without one."""

    id: str
    column: str
    written: str
    chosen: str | None
    names: list[str] = field(default_factory=list)
    """The venues that have this word."""


@dataclass(slots=True)
class ReadVenues:
    """`venues` and `left_out` are by their lines."""

    review: Review
    venues: dict[int, NewPlace] = field(default_factory=dict)
    questions: dict[str, Question] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)
    left_out: dict[int, str] = field(default_factory=dict)

    @property
    def is_ready(self) -> bool:
        is_answered = all(question.chosen for question in self.questions.values())
        return is_settled(self.review) and is_answered and not self.errors

    @property
    def unread(self) -> list[str]:
        """The headings of columns and the names of sheets that were not read."""
        headings = [column["heading"] or column["letter"] for column in self.review["ignored"]]
        return [*headings, *self.review["other_sheets"]]


class _VenueLayout(Layout):
    def reason_to_skip(self, values: Mapping[str, str], cells: Sequence[str]) -> Reason | None:
        # a district without such a venue fills its row with 无
        if is_placeholder(values.get("name", "")):
            return "placeholder"
        return super().reason_to_skip(values, cells)


def read_venues(tables: list[Table], regions: Regions, choices: Choices, translate: Catalogue) -> ReadVenues:
    """`regions` are those in which the officer may add venues. `tables` are cut off after `MAX_LINES`."""
    sheet, lines = _open(tables, choices)
    rows = list(sheet.rows())
    found = ReadVenues(sheet.review)
    if len(rows) > MAX_IMPORTED or len(lines) >= MAX_LINES:
        found.errors.append(translate("place-import.too-many", number=MAX_IMPORTED))
        return found
    if not is_settled(found.review):
        return found
    if not rows:
        found.errors.append(translate("place-import.no-rows"))
        return found

    reader = _RowReader(found, regions, choices, translate)
    for row in rows:
        reader.read(row)
    if len(found.questions) > MAX_QUESTIONS:
        found.questions.clear()
        found.errors.append(translate("place-import.too-many-words", number=MAX_QUESTIONS))

    heading_lines = {line for line, _ in sheet.headings.rows}
    for line, text in lines.items():
        if line not in found.venues and line not in heading_lines:
            found.left_out[line] = text
    return found


def _open(tables: list[Table], choices: Choices) -> tuple[SheetReader, dict[int, str]]:
    """Return the sheet with the list, and the text of each of its lines. A table can be read only once."""
    contents = [list(table.rows) for table in tables]
    copies = [replace(table, rows=iter(rows)) for table, rows in zip(tables, contents, strict=True)]
    sheet = open_sheet(copies, _VenueLayout(_COLUMNS), choices)
    return sheet, {line: " ".join(cells).strip() for line, cells in contents[sheet.number]}


@dataclass(slots=True)
class _RowReader:
    """Adds the venue, the error or the questions of each row to `found`."""

    found: ReadVenues
    regions: Regions
    choices: Choices
    translate: Catalogue
    first_lines: dict[tuple[str, ...], int] = field(default_factory=dict)
    """By name, region, township and address."""

    def read(self, row: SheetRow) -> None:
        names = _read_names(row)
        if not all(0 < len(name) <= MAX_NAME for name in names.values()):
            self._refuse("place-import.name-wrong", row, number=MAX_NAME)
            return
        region = _find_region(row["region"], self.regions)
        if region is None and not self.regions:
            self._refuse("place-import.region-wrong", row)
            return
        region = region or self._ask("region", row, self.regions)
        if region == _LEAVE_OUT:
            return
        kind = _KINDS.get(word(row["kind"])) or self._ask("kind", row, (*KINDS, _OTHER))
        if region is None or kind in (None, _LEAVE_OUT):
            return
        township, address = _read_text(row, "township"), _read_text(row, "address")
        first = self.first_lines.setdefault((names["zh-Hans"], region, township, address), row.line)
        if first != row.line:
            self._refuse("place-import.repeated", row, first=first)
            return
        self.found.venues[row.line] = NewPlace(
            name=names, region=region, kind=None if kind == _OTHER else kind, township_name=township, address=address
        )

    def _ask(self, column: str, row: SheetRow, options: Collection[str]) -> str | None:
        """Return what the officer has chosen for the row's word, or None while the question is open."""
        # the id names a form's field, so it has none of the sheet's text
        question_id = f"{column}-{hashlib.sha256(word(row[column]).encode()).hexdigest()[:16]}"
        chosen = self.choices.get(question_id)
        if chosen not in (*options, _LEAVE_OUT):
            chosen = None
        question = self.found.questions.setdefault(question_id, Question(question_id, column, row[column], chosen))
        question.names.append(row["name"])
        return chosen

    def _refuse(self, key: str, row: SheetRow, **values: int) -> None:
        self.found.errors.append(self.translate(key, line=row.line, **values))


def _read_text(row: SheetRow, key: str) -> str:
    return "" if is_placeholder(row[key]) else " ".join(row[key].split())


def _read_names(row: SheetRow) -> dict[str, str]:
    name = _read_text(row, "name")
    return {
        "zh-Hans": name,
        "zh-Hant": _read_text(row, "zh-Hant") or to_traditional(name),
        "en": _read_text(row, "en") or name,
    }


def _find_region(written: str, regions: Regions) -> str | None:
    # a city without a list of offices has no names, so officers write codes
    if not regions and folded(written).isdecimal():
        return folded(written)
    spelled = word(written)
    if len(spelled) < _MIN_SHORT_NAME:
        return None
    meant = [code for code, names in regions.items() if spelled in map(word, (code, *names.values()))]
    if not meant:
        # sheets say 广安区 for 四川省广安市广安区
        meant = [code for code, names in regions.items() if names.get("zh-Hans", "").endswith(spelled)]
    return meant[0] if len(meant) == 1 else None
