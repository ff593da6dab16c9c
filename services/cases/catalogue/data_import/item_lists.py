"""Data import: reads official lists of service items and makes an item of each row. If rows are invalid, the error
names all of them.

A row gives the department and the name, but no form and no documents. So its item is only a signpost (`online: false`):
people find it by search and see its department, but cannot file a case for it here.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import chain, islice
from typing import Any, Final

from chassis.domain.department_codes import department_of
from chassis.util.chinese_scripts import to_simplified, to_traditional
from chassis.util.spreadsheets.cells import ROUNDED, bare_number, folded, plain_code, word
from chassis.util.spreadsheets.footers import FOOTER, is_footer
from chassis.util.spreadsheets.table_reader import BrokenTable, Row, tables
from contracts import typed
from services.cases.catalogue.errors import ItemError

COLUMNS: Final = {
    "item_code": ("item_code", "事项编码", "实施编码", "事项代码"),
    "name": ("name", "事项名称", "实施事项名称"),
    "department": ("department", "实施主体", "实施主体名称", "实施部门", "部门名称"),
    "region": ("region", "行政区划代码", "区划代码", "行政区划编码"),
    "main_item": ("main_item", "主项名称", "主项"),
    "kind": ("kind", "事项类型", "事项类别", "权力类型"),
}
"""Maps each column that is read to the names that it may have in a list.

The first of these names that the list has is used. Other columns are ignored.
"""

OPTIONAL: Final = frozenset(("main_item",))

MAX_ROWS: Final = 100_000
_MAX_NAME = 300

KINDS: Final = {
    "licence": "licence",
    "benefit": "benefit",
    "confirmation": "confirmation",
    "award": "award",
    "ruling": "ruling",
    "other": "other",
    "public-service": "public-service",
    "行政许可": "licence",
    "行政给付": "benefit",
    "行政确认": "confirmation",
    "行政奖励": "award",
    "行政裁决": "ruling",
    "其他行政权力": "other",
    "公共服务": "public-service",
}
_LEVELS = (("0000000000", "provincial"), ("00000000", "municipal"), ("000000", "county"), ("000", "township"))
_CODE = re.compile("[A-Za-z0-9][A-Za-z0-9-]{1,63}")
_REGION = re.compile("[1-9][0-9]{5}(?:[0-9]{6})?")
# characters that change the writing direction can make a name look like another one
_UNWRITABLE = re.compile("[\x00-\x1f\x7f\u202a-\u202e\u2066-\u206f\ufffd\ud800-\udfff]")


Owner = tuple[str, str]
"""The department and the region of an item."""


class BrokenList(ValueError):
    """The list has errors, so nothing was imported. `errors` are (line, reason); line 0 stands for the whole file."""

    def __init__(self, errors: list[tuple[int, str]]) -> None:
        super().__init__(len(errors))
        self.errors = errors


@dataclass(frozen=True, slots=True)
class ReadList:
    """The result of reading a list.

    `items` have no version yet. `known` is the number of rows whose item is already described in full here.
    `skipped` are the lines that are no rows of the list, each with the reason. `withdrawn` is the number of rows whose
    item is withdrawn.
    """

    items: list[dict[str, Any]]
    lines: dict[str, int]
    known: int
    skipped: list[tuple[int, str]] = field(default_factory=list)
    withdrawn: int = 0

    def rows_of(self, errors: list[ItemError]) -> list[tuple[int, str]]:
        """Return the errors as (line of the list, text), sorted by the line that each item was read from."""
        return sorted((self.lines.get(error.item, 0), f"{error.json_path}: {error.reason}") for error in errors)


def read_list(
    content: bytes,
    own_codes: Collection[str],
    imported: Mapping[str, Owner] | None = None,
    withdrawn: Collection[str] = (),
    find_department: Callable[[str], tuple[str, dict[str, str]]] = department_of,
) -> ReadList:
    """Read an official list of service items. Raise `BrokenList` if it has errors.

    `own_codes` are the official codes of items that are described in full here. `imported` has the owner of each item
    from earlier lists, by its code. Rows with one of the `withdrawn` codes give no item. `find_department` returns the
    code and the name of a department by its name in the list.
    """
    lines: dict[str, int] = {}
    items: list[dict[str, Any]] = []
    errors: list[tuple[int, str]] = []
    known = 0
    departments: dict[str, str] = {}
    last: dict[str, str] | None = None
    skipped: list[tuple[int, str]] = []
    for line, row in _rows(content, skipped):
        if row == last:
            # an item has several rows if another column has several values for it, such as one for each document
            continue
        wrong = list(_errors_of(row, lines))
        if wrong:
            errors += [(line, reason) for reason in wrong]
            continue
        last, code = row, row["item_code"]
        lines[code] = line
        if code in own_codes:
            known += 1
        else:
            items.append(_item(row, *find_department(folded(row["department"]))))
            departments[code] = folded(row["department"])
    if errors:
        raise BrokenList(errors)
    _keep_stored_codes(items, lines, imported or {}, departments)
    listed = [item for item in items if item["code"] not in withdrawn]
    return ReadList(listed, lines, known, skipped, len(items) - len(listed))


def _keep_stored_codes(
    items: list[dict[str, Any]], lines: dict[str, int], imported: Mapping[str, Owner], departments: Mapping[str, str]
) -> None:
    """Give an item the code under which it was imported before, if only one of the two lists had its leading zeros.

    `departments` has the list's name for the department of each item. Before the directory had it, its code was made
    from this name.
    """
    missing = {(bare_number(code), owner): code for code, owner in imported.items() if code not in lines}
    for item in items if missing else ():
        code, bare = item["code"], bare_number(item["code"])
        if bare and code not in imported:
            owners = (item["department"], department_of(departments[code])[0])
            stored = next(filter(None, (missing.get((bare, (each, item["region"]))) for each in owners)), "")
            if stored == bare or (stored.isdigit() and code.isdigit()):
                del missing[bare, imported[stored]]
                item["code"], lines[stored] = stored, lines[code]


def _rows(content: bytes, skipped: list[tuple[int, str]]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the rows of the list. They are all read first, so that a list that is too long is refused at once."""
    found: list[tuple[int, dict[str, str]]] = []
    try:
        header, rows = _find_header(content)
        for line, cells in rows:
            # skip repeated headers: a merged header fills two rows, and printed lists have one on each page
            if cells == header.cells:
                continue
            if reason := header.reason_to_skip(cells):
                skipped.append((line, reason))
            else:
                found.append((line, header.read(cells)))
            if max(len(found), len(skipped)) > MAX_ROWS:
                raise BrokenList([(line, f"more than {MAX_ROWS:,} rows; split the list")])
    except BrokenTable as broken:
        raise BrokenList([broken.args]) from broken
    found.reverse()
    while found:
        line, row = found.pop()
        yield line, row if _LENGTH in row else _cleaned(row)


def _cleaned(cells: Mapping[str, str]) -> dict[str, str]:
    row = {name: typed.characters(cells.get(name, "")) for name in COLUMNS}
    return row | {name: plain_code(row[name]) for name in ("item_code", "region")}


_LENGTH: Final = "\0length"
_HEADER_ROWS: Final = 20
"""The number of rows in which the header is searched. A title, a date and remarks may stand above it."""


@dataclass(frozen=True, slots=True)
class Header:
    """The header row. `indexes` has the index of each column."""

    line: int
    indexes: dict[str, int]
    cells: list[str]
    twice: tuple[str, ...]
    is_text: bool

    @property
    def missing(self) -> list[str]:
        return [name for name in COLUMNS if name in self.twice or (name not in self.indexes and name not in OPTIONAL)]

    def reason_to_skip(self, cells: list[str]) -> str | None:
        """Return why this line is no row of the list, or None if it is one."""
        row = self._pick(cells)
        if not any(map(str.strip, row.values())):
            return "it has no text in a column of the list"
        is_item = _REGION.fullmatch(row.get("region", "").strip()) or row.get("kind", "").strip() in KINDS
        return FOOTER if not is_item and is_footer(cells) else None

    def _pick(self, cells: list[str]) -> dict[str, str]:
        return {name: cells[index] for name, index in self.indexes.items() if index < len(cells)}

    def read(self, cells: list[str]) -> dict[str, str]:
        """Return the cells of one row by the names of the columns.

        In a text file, Excel leaves out empty cells at the end of a line, and other programs add some. Both are
        accepted. If a line has any other wrong number of cells, the result has only the reason, under `_LENGTH`.
        """
        min_cells = max(index for name, index in self.indexes.items() if name not in OPTIONAL) + 1
        if self.is_text and (len(cells) < min_cells or any(map(str.strip, cells[len(self.cells) :]))):
            return {_LENGTH: f"this line has {len(cells)} cells, but the header has {len(self.cells)}"}
        return self._pick(cells)


def _find_header(content: bytes) -> tuple[Header, Iterator[Row]]:
    """Find the first row that names all columns. Return it with the rows below it that are not empty.

    If there is no such row, raise `BrokenList` with the columns that are missing in the best candidate.
    """
    lists: list[tuple[Header, Iterator[Row]]] = []
    others: list[Header] = []
    for table in tables(content):
        # spreadsheet programs save empty rows below a list as lines of commas
        rows = (row for row in table.rows if any(cell.strip() for cell in row[1]))
        try:
            for line, cells in islice(rows, _HEADER_ROWS):
                header = _header(line, cells, is_text=table.is_text)
                if not header.missing:
                    lists.append((header, rows))
                    break
                others.append(header)
        except BrokenTable:
            if not table.is_text:
                raise
            # the file may still be readable with another separator
    if lists:
        return _only_list(lists)
    best = max(others, key=lambda each: len(each.indexes), default=Header(1, {}, [], (), is_text=True))
    missing = ", ".join(f"{name} ({', '.join(COLUMNS[name][1:])})" for name in best.missing)
    raise BrokenList([(best.line, f"each of these columns must be there once: {missing}")])


def _only_list(lists: list[tuple[Header, Iterator[Row]]]) -> tuple[Header, Iterator[Row]]:
    """Return the only list that has rows. If none has any, return the first one.

    Raise `BrokenList` for several lists with rows: an error could not say which sheet its line is in, and importing
    only the first list is not enough.
    """
    if len(lists) == 1:
        return lists[0]
    filled = [(header, chain([first], rows)) for header, rows in lists if (first := next(rows, None))]
    if len(filled) > 1:
        reason = (
            f"{len(filled)} sheets have a list; hide all sheets but one, import the file, and repeat this for each list"
        )
        raise BrokenList([(0, reason)])
    return filled[0] if filled else lists[0]


def _header(line: int, cells: list[str], *, is_text: bool) -> Header:
    named = [word(cell) for cell in cells]
    indexes, twice = {}, []
    for column, names in COLUMNS.items():
        name = next((name for name in map(word, names) if name in named), None)
        if name is not None:
            indexes[column] = named.index(name)
            twice += [column] if named.count(name) > 1 else []
    return Header(line, indexes, cells, tuple(twice), is_text)


def _errors_of(row: Mapping[str, str], lines: Mapping[str, int]) -> Iterator[str]:
    if _LENGTH in row:
        yield row[_LENGTH]
        return
    code, kind, region = row["item_code"], row["kind"].strip(), row["region"]
    if rounded := next((value for value in (code, region) if ROUNDED.search(value)), None):
        yield f"{rounded[:80]!r}: Excel has rounded this number; format its column as text and type it again"
        return
    if not _CODE.fullmatch(code):
        yield f"item_code {code[:80]!r}: must be 2 to 64 letters, digits and hyphens"
    elif code in lines:
        yield f"item_code {code} is already in line {lines[code]}"
    if _kind(kind) is None:
        yield f"kind {kind[:80]!r}: must be one of {', '.join(KINDS)}"
    if not _REGION.fullmatch(region):
        yield f"region {region[:80]!r}: must be 6 or 12 digits (GB/T 2260)"
    for name in ("name", "department", "main_item"):
        yield from _errors_of_text(name, row[name])


def _errors_of_text(name: str, text: str) -> Iterator[str]:
    text = folded(text)
    if not text and name != "main_item":
        yield f"{name} is empty"
    if len(text) > _MAX_NAME:
        yield f"{name} is longer than {_MAX_NAME} characters"
    if _UNWRITABLE.search(text):
        yield f"{name} contains a control character"


def _kind(text: str) -> str | None:
    return next((kind for name, kind in KINDS.items() if word(name) == word(text)), None)


def level_of(region: str) -> str:
    return next((level for zeros, level in _LEVELS if region.ljust(12, "0").endswith(zeros)), "village")


def _item(row: Mapping[str, str], department: str, department_name: dict[str, str]) -> dict[str, Any]:
    region = row["region"].ljust(12, "0")
    item: dict[str, Any] = {
        "code": row["item_code"],
        "online": False,
        "name": _chinese(folded(row["name"])),
        "kind": _kind(row["kind"].strip()),
        "department": department,
        "department_name": department_name,
        "region": region.removesuffix("000000"),
        "level": level_of(region),
        "audience": "any",
    }
    main_item = folded(row["main_item"])
    return item | ({"main_item": _chinese(main_item)} if main_item else {})


def _chinese(text: str) -> dict[str, str]:
    """Return a Chinese text in simplified and in traditional characters. It may be written in either."""
    simplified, traditional = to_simplified(text), to_traditional(text)
    # keep the text as it is for its own script, because the converter would change characters that are right there
    if _differences(text, simplified) > _differences(text, traditional):
        return {"zh-Hans": simplified, "zh-Hant": text}
    return {"zh-Hans": text, "zh-Hant": traditional}


def _differences(text: str, other: str) -> int:
    return sum(one != another for one, another in zip(text, other, strict=False))
