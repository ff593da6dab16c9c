"""Collects the rows of each service guide: from one table with a row for each material, or from joined tables."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise, product
from typing import Final

from chassis.formats.spreadsheets.cells import word
from services.cases.catalogue.data_import.code_mapping import Words
from services.cases.catalogue.data_import.columns import headings_of, label_of
from services.cases.catalogue.data_import.guide_layout import NAMES
from services.cases.catalogue.data_import.sheet_reader import CORE, NO_MATERIAL, OWN_SERVICE, Row, Table
from services.cases.catalogue.data_import.unreadable_rows import KEYS, UnreadableRows

_IDENTITY: Final = (*CORE, "main_item", "variant", "variant_code")
_MATERIAL: Final = ("material", "necessity", "is_required", "may_follow", "original", "material_hint", "needed_if")
_DETAILS: Final = frozenset((*_MATERIAL, NO_MATERIAL, "situation", "question", "answer", "fee", "fee_name", "order"))
"""The columns that have several values for one guide."""


@dataclass(slots=True)
class Guide:
    """`head` has what holds for the whole service, and `rows` are its materials, fees and questions."""

    head: Row
    rows: list[Row]
    is_current: bool = True


class GuideCollector:
    def __init__(self, words: Words) -> None:
        self._words, self._mapping, self._report = words, words.mapping, words.report
        self._guides: dict[tuple[object, ...], Guide] = {}
        self.cancelled: list[Guide] = []
        self.unreadable = UnreadableRows()
        self.unchanged: list[Guide] = []
        self._index: dict[tuple[str, str], dict[int, Guide]] = defaultdict(dict)

    def collect(self, files: Sequence[Sequence[Table]]) -> list[Guide]:
        """Return the guides in the tables of these files, in the order of the lists."""
        tables = [table for file in files for table in file]
        used = _link_situations(tables)
        for links in used:
            self.unreadable.follow_links(links, tables)
        widest: set[str] = set()
        for table in sorted(
            tables,
            key=lambda each: (
                bool(each.missing(self._mapping)),
                -len(each.columns.keys() & CORE),
                "material" in each.columns,
            ),
        ):
            if table in used:
                continue
            self._words.settle_codes(table)
            _fill_down(table.rows)
            identity, is_list = table.columns.keys() & CORE, not table.missing(self._mapping)
            if self._report.has_unreadable_cells:
                self.unreadable.take_from(table, is_list=is_list)
            joined = [self._find(row) for row in table.rows] if not is_list or identity < widest else []
            if sum(map(bool, joined)) > (len(joined) / 2 if is_list else 0):
                self._join(table, joined)
            elif is_list:
                widest = widest or identity
                for row in table.rows:
                    self._add(row)
            elif table.rows or not table.columns or not self._guides:
                continue
            used.add(table)
        for file in files:
            self._report_unused([table for table in file if table not in used], len(file))
        if self.unreadable.rows:
            self._set_aside_unreadable(used)
        return self._current()

    def _set_aside_unreadable(self, tables: set[Table]) -> None:
        """Remove every version of the guides that an unreadable row may belong to, or they would lose a material."""
        guides = list(self._guides.values())
        with_details = tables_by_material(guides) | {
            table.line.table for table in tables if table.missing(self._mapping)
        }
        affected: set[int] = set()
        offices = set()
        for row in self.unreadable.rows:
            if row.cells.keys() & KEYS:
                affected.update(map(id, self._find(row)))
            elif row.line.table in with_details and row.cells.keys() & _DETAILS:
                offices.add((row["department"], row["region"]))
        lines = {row.line for row in self.unreadable.rows}
        services = set()
        for key, guide in self._guides.items():
            is_in_office = offices.intersection(product(("", guide.head["department"]), ("", guide.head["region"])))
            if id(guide) in affected or is_in_office or any(row.line in lines for row in guide.rows):
                services.add(key[:-2])
        for key in [key for key in self._guides if key[:-2] in services]:
            guide = self._guides.pop(key)
            self._complete(guide)
            self.unchanged.append(guide)
            self._report.skip(
                guide.head.line,
                "this service is left as it is, because a row that may belong to it has an unreadable cell",
            )

    def _add(self, row: Row) -> None:
        if row["variant_code"] and not re.fullmatch("[A-Za-z0-9][A-Za-z0-9-]{0,63}", row["variant_code"]):
            self._words.warn_of_unknown(row, "variant_code", row.cells.pop("variant_code"))
        is_current = "inactive" not in (self._words.read(row, "state"), self._words.read(row, "operation"))
        if row["item_code"] or row["variant_code"]:
            key = [row["item_code"], row["variant_code"] or word(row["variant"])]
        else:
            key = [word(row[column]) for column in ("region", "parent_region", "department", *NAMES)]
        guide = self._guides.setdefault((*key, row["version"], is_current), Guide(Row(row.line, {}), [], is_current))
        head = guide.head
        if row["item_code"] and any(head[each] and row[each] and word(head[each]) != word(row[each]) for each in CORE):
            first = head.line.number if head.line.table == row.line.table else head.line
            self._report.error(
                row.line, "item_code {code} is already in line {first}", code=row["item_code"][:80], first=first
            )
            return
        self._merge(guide, row)
        for column in ("row_guid", "task_guid", "variant_code", "item_code", *NAMES):
            if row[column]:
                self._index[_key(row, column)][id(guide)] = guide

    def _merge(self, guide: Guide, row: Row) -> None:
        guide.rows.append(row)
        for column, text in row.cells.items():
            if column in _DETAILS or column.endswith("_guid"):
                continue
            first = guide.head.cells.setdefault(column, text)
            if first == text or word(first) == word(text):
                continue
            if column not in ("conditions", "legal_basis", "place", "hours", "phone", "complaints"):
                self._report.warn(
                    row.line, "{column} differs within one service; its first value is read", column=label_of(column)
                )
            elif text not in first:
                guide.head.cells[column] += f"\n{text}"

    def _find(self, row: Row) -> list[Guide]:
        """Return the guides that a row of a joined table belongs to, by the most exact key that both tables have."""
        for column in KEYS:
            if row[column] and (found := self._index.get(_key(row, column))):
                if column == "task_guid":
                    return list(found.values())
                compared = (
                    "item_code",
                    "variant_code",
                    "version",
                    "variant",
                    *(("region", "department", "main_item") if column in NAMES else ()),
                )
                return [
                    guide
                    for guide in found.values()
                    if all(
                        word(row[each]) == word(guide.head[each]) for each in compared if row[each] and guide.head[each]
                    )
                    # another id is that of a version which the list does not have
                    and not (row["task_guid"] and (guide.rows[0]["row_guid"] or guide.rows[0]["task_guid"]))
                ]
        return []

    def _join(self, table: Table, joined: list[list[Guide]]) -> None:
        # in these tables, `by_law` is the basis of a material or a fee
        if (
            table.columns.keys() & {"material", "fee", "fee_name"}
            and table.columns.pop("legal_basis", None) is not None
        ):
            headings = self._report.headings[table.line.table]
            headings[:] = [each._replace(column=None) if each.column == "legal_basis" else each for each in headings]
        kept = {*table.columns, *table.units, NO_MATERIAL, "situation"} - {*_IDENTITY, "operation", "state", "version"}
        for row, guides in zip(table.rows, joined, strict=True):
            if not guides:
                self._report.skip(row.line, "it belongs to no service of the list")
            elif self._words.read(row, "operation") == "inactive":
                self._report.skip(row.line, "it is marked as deleted")
            else:
                for guide in guides:
                    self._merge(guide, Row(row.line, {column: row[column] for column in row.cells if column in kept}))

    def _report_unused(self, unused: list[Table], in_file: int) -> None:
        """A workbook may have other sheets beside its list, but a file without any use is an error."""
        if len(unused) < in_file:
            for table in unused:
                self._report.warn(table.line, "this sheet is ignored: it is no list of services, and refers to none")
                headings = self._report.headings[table.line.table]
                headings[:] = [each._replace(column=None) for each in headings]
                review = self._report.reviews.get(table.line.table)
                # the choice of a column may yet make it a list
                if review and all(doubt["kind"] != "column" for doubt in review["doubts"]):
                    del self._report.reviews[table.line.table]
        elif unused:
            best = max(unused, key=lambda table: len(table.columns))
            missing = ", ".join(f"{each} ({', '.join(headings_of(each)[:3])})" for each in best.missing(self._mapping))
            self._report.error(
                best.line,
                "each of these columns must be there once: {missing}. Supply a value with {defaults}, or"
                " explain a heading with {mapping}",
                defaults=self._report.name_defaults(self._report.text("COLUMN=VALUE")),
                mapping=self._report.name_mapping(),
                missing=missing,
            )

    def _current(self) -> list[Guide]:
        """Return the highest version in use of each service, with the values of `--set`."""
        newest = {}
        for key, guide in sorted(self._guides.items(), key=lambda each: numbers_in(each[1].head["version"])):
            if guide.is_current:
                newest[key[:-2]] = guide
        current = []
        for key, guide in self._guides.items():
            if not guide.is_current:
                self._report.skip(guide.head.line, "it is suspended or cancelled; if it is published here, withdraw it")
                self.cancelled.append(guide)
                self._complete(guide)
            elif newest[key[:-2]] is not guide:
                self._report.skip(guide.head.line, "the list has a higher version of it")
            else:
                current.append(guide)
                self._complete(guide)
        return current

    def _complete(self, guide: Guide) -> None:
        for column, value in self._mapping.always.items():
            for row in guide.rows if column in _DETAILS else [guide.head]:
                if not row[column]:
                    row.cells[column] = value
                    self._report.note_reading(row.line, column, "", f"{value} ({self._report.name_defaults()})")


def tables_by_material(guides: Sequence[Guide]) -> set[str]:
    """Return the names of the tables in which some service has a row for each of its materials."""
    found = set()
    for guide in guides:
        first: dict[str, str] = {}
        for row in guide.rows:
            if row["material"] and first.setdefault(row["situation"], row["material"]) != row["material"]:
                found.add(row.line.table)
    return found


def numbers_in(text: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d{1,18}", text)]


def _key(row: Row, column: str) -> tuple[str, str]:
    return "name" if column in NAMES else column.rpartition("_")[2], word(row[column])


def _fill_down(rows: Sequence[Row]) -> None:
    """Give a row without a service that of the row above, because merged cells are empty in a text file."""
    for above, row in pairwise(rows):
        if row.cells.keys() & OWN_SERVICE:
            continue
        if row["variant"]:
            inherited = [*CORE, "parent_region", "main_item"]
        elif row.cells.keys() & _DETAILS or not row.cells.keys() & CORE:
            inherited = [*_IDENTITY, "parent_region", "task_guid", "version", "state", "operation", "situation"]
        else:
            continue
        row.cells = {column: above[column] for column in inherited if above[column]} | row.cells


def _link_situations(tables: Sequence[Table]) -> set[Table]:
    """Repeat each material for the situations that a link table gives it. Return the link tables."""
    links = [
        table
        for table in tables
        if table.columns.keys() >= {"condition_guid", "material_guid"} and "material" not in table.columns
    ]
    if not links:
        return set()
    named = (row for table in tables for row in table.rows if row["situation"])
    names = {row["condition_guid"] or row["row_guid"]: row["situation"] for row in named}
    situations = defaultdict(list)
    for row in (row for table in links for row in table.rows if row["condition_guid"] in names):
        situations[row["material_guid"]].append({"situation": names[row["condition_guid"]]})
    for table in (each for each in tables if "material" in each.columns):
        table.rows = [
            Row(row.line, row.cells | situation)
            for row in table.rows
            for situation in situations.get(row["material_guid"] or row["row_guid"], [{}])
        ]
    return set(links) if situations else set()
