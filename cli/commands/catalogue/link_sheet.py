"""Writes the names of materials and their links as a sheet, and reads what people have decided in it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from chassis.formats.spreadsheets import cells, csv_writer, table_reader
from chassis.formats.spreadsheets.layouts import Column, Layout, Match, prefer_last
from chassis.formats.spreadsheets.review import Reason
from chassis.formats.spreadsheets.sheet_reader import open_sheet
from chassis.formats.spreadsheets.table_reader import BrokenTable
from cli.commands.catalogue.unconfirmed_edits import list_unconfirmed_edits
from cli.common.catalogue_messages import print_errors
from cli.common.i18n import translate
from cli.common.sheet_review import print_review, read_file
from onehall.contracts.questions.form import Holder
from services.cases.catalogue.links.model import Link, Links, Part, ServiceContext, Target, can_be_split, normalize
from services.cases.item_editing.linking.commands import (
    MAX_TYPES,
    Decision,
    are_valid_parts,
    find_or_make_type,
    is_type_name,
)
from services.cases.item_editing.linking.rows import Row

_READ: Final = ("材料名称", "证照类型", "持证人", "确认", "仅限事项编码")
_OPTIONAL: Final = ("组成部分", "属于本人的情形")
"""Sheets up to release 0.9 lack these columns."""
_ALWAYS: Final = "全部"
_STATES: Final = {"sure": "把握较大", "unsure": "需要核对", "unknown": "未识别", "confirmed": "已确认"}
_HOLDERS: Final[dict[Holder, str]] = {
    "applicant": "申请人",
    "agent": "经办人",
    "representative": "法定代表人",
    "spouse": "配偶",
    "other": "其他人",
}


class WrongRow(ValueError):
    """The argument says what to correct."""


def list_type_names(row: Row, links: Links) -> list[str]:
    if row.new_type:
        return [row.new_type]
    return [links.types[code].name["zh-Hans"] for code in row.link.types]


def write_sheet(rows: Iterable[Row], links: Links) -> bytes:
    return csv_writer.write_file(_make_table(rows, links))


def _make_table(rows: Iterable[Row], links: Links) -> list[list[str]]:
    table = [[*_READ, "状态", "材料数", "事项举例", *_OPTIONAL, "该事项的情形"]]
    for row in rows:
        types = list_type_names(row, links)
        holder = _HOLDERS[row.link.holder] if types else ""
        # the bar at the end keeps Excel from rounding a code that has only digits
        items = "".join(f"{item}|" for item in row.items if row.is_exception)
        notes = [_STATES[row.state], str(len(row.materials)), row.materials[0].service_name]
        parts = "；".join(_write_part(part, links) for part in row.link.parts)
        situations = {situation["code"]: situation["name"] or _ALWAYS for situation in row.situations}
        own_in = "|".join(situations[code] for code in row.link.own_in if code in situations)
        table.append(
            [row.names[0], "|".join(types), holder, "", items, *notes, parts, own_in, "|".join(situations.values())]
        )
    return table


def _write_part(part: Part, links: Links) -> str:
    if not part.types:
        return part.name
    types = "|".join(links.types[code].name["zh-Hans"] for code in part.types)
    return f"{part.name}={types}={_HOLDERS[part.holder]}"


def _read_holder(cell: str) -> Holder:
    for holder, label in _HOLDERS.items():
        if cells.word(cell) in (holder, label):
            return holder
    raise WrongRow(translate("持证人 must be one of {holders}").format(holders=", ".join(_HOLDERS.values())))


class SheetReader:
    def __init__(self, rows: Sequence[Row], links: Links, new_types: Iterable[str]) -> None:
        """A type that is neither known, proposed nor among `new_types` counts as misspelt."""
        self._links = links
        self._new_types = {*new_types, *(row.new_type for row in rows)}
        self._targets = {target for row in rows for target in (Target(row.name), *row.item_targets)}
        self._services: dict[Target, ServiceContext] = {}
        for row in rows:
            self._services |= {Target(row.name, material.service.item): material.service for material in row.materials}
        self._lines: dict[Target, int] = {}
        self._printed = _make_table(rows, links)
        self.errors: list[tuple[int, str]] = []
        self.warnings: list[tuple[int, str]] = []

    def read(self, file: Path, *, skips_marked: bool) -> list[Decision]:
        decisions = []
        try:
            for line, row in read_answered_rows(file, _READ, _OPTIONAL, self._printed, skips_marked=skips_marked):
                try:
                    decisions.append(self._read_decision(line, row))
                except WrongRow as wrong:
                    self.errors.append((line, str(wrong)))
        except BrokenTable as broken:
            self.errors.append((broken.args[0] or 1, broken.args[1]))
        return decisions

    def _read_decision(self, line: int, row: Mapping[str, str]) -> Decision:
        targets = self._read_targets(line, row)
        answer = cells.word(row["确认"])
        if answer == "撤销":
            return Decision(targets, None)
        if answer == "不关联":
            return Decision(targets, Link())
        if answer != "是":
            raise WrongRow(translate("确认 must be 是, 不关联, 撤销 or empty"))
        names = split_cell(row["证照类型"])
        own_in = self._read_situations(row.get("属于本人的情形", ""), targets)
        if written_parts := row.get("组成部分", ""):
            if names:
                raise WrongRow(translate("a row has either 证照类型 or 组成部分; clear one of them"))
            parts = self._read_parts(written_parts, targets[0].name)
            if row["持证人"] and _read_holder(row["持证人"]) not in {part.holder for part in parts if part.types}:
                self.warnings.append((line, describe_unread(["持证人"])))
            return Decision(targets, Link(own_in=own_in, parts=parts))
        if not 0 < len(names) <= MAX_TYPES or not all(map(is_type_name, names)):
            raise WrongRow(translate("证照类型 must name 1 to 10 types, separated by |"))
        for name in names:
            if find_or_make_type(self._links, name).code not in self._links.types and name not in self._new_types:
                raise WrongRow(translate("there is no type {name}; correct it, or use --add-type").format(name=name))
        return Decision(targets, Link((), _read_holder(row["持证人"]), own_in), names)

    def _read_parts(self, cell: str, material: str) -> tuple[Part, ...]:
        parts = []
        for written in filter(str.strip, re.split("[;；]", cell)):
            name, _, link = written.replace("＝", "=").partition("=")
            type_names, _, holder = link.partition("=")
            types = [find_or_make_type(self._links, type_name) for type_name in split_cell(type_names)]
            if len(types) > MAX_TYPES or (holder.strip() and not types):
                raise WrongRow(translate("a part with a holder must name 1 to 10 types, separated by |"))
            for known in types:
                if known.code not in self._links.types:
                    raise WrongRow(translate("a part cannot add the type {name}").format(name=known.name["zh-Hans"]))
            codes = tuple(known.code for known in types)
            parts.append(Part(name.strip(), codes, _read_holder(holder)) if codes else Part(name.strip()))
        if not can_be_split(material) or not are_valid_parts(parts):
            raise WrongRow(
                translate(
                    "组成部分 must be 2 to 8 different NAME=TYPE=HOLDER, one that can be spared, and no form or photo"
                )
            )
        return tuple(parts)

    def _read_situations(self, cell: str, targets: Sequence[Target]) -> tuple[str, ...]:
        codes = {}
        for service in filter(None, map(self._services.get, targets)):
            for code, _ in service.parties:
                codes[cells.word(service.situation_names.get(code, _ALWAYS))] = code
        names = [cells.word(name) for name in split_cell(cell)]
        if any(name not in codes for name in names):
            raise WrongRow(
                translate("属于本人的情形 must name situations of the items in 仅限事项编码, separated by |")
            )
        return tuple(code for name, code in codes.items() if name in names)

    def _read_targets(self, line: int, row: Mapping[str, str]) -> list[Target]:
        name = normalize(row["材料名称"])
        targets = [Target(name, item) for item in split_cell(row["仅限事项编码"])] or [Target(name)]
        for target in targets:
            if target not in self._targets:
                raise WrongRow(translate("no such material is published; check its name and the items' codes"))
            if (first := self._lines.setdefault(target, line)) != line:
                raise WrongRow(translate("line {line} decides the same material; remove one").format(line=first))
        return targets


class _DecisionLayout(Layout):
    def match(self, headings: Sequence[str]) -> Iterator[Match]:
        return map(prefer_last, super().match(headings))

    def reason_to_skip(self, values: Mapping[str, str], cells: Sequence[str]) -> Reason | None:
        # most cells may be empty, and a material may be named like a remark
        return None if len(set(values.values())) > 1 else super().reason_to_skip(values, cells)

    def is_shifted(self, cells: Sequence[str], width: int) -> bool:
        """People add notes beside the last column."""
        return False


def read_answered_rows(
    file: Path,
    required: Sequence[str],
    optional: Sequence[str] = (),
    printed: Sequence[Sequence[str]] = (),
    *,
    skips_marked: bool,
) -> Iterator[tuple[int, dict[str, str]]]:
    """Print the review, and yield the readable rows with an answer in 确认. Raise `BrokenTable`.

    `printed` is the sheet as the command prints it now. With it, we name the rows that somebody has filled in but not
    confirmed.
    """
    columns = [
        Column(heading, heading, [heading], is_required=heading in required) for heading in (*required, *optional)
    ]
    sheet = open_sheet(table_reader.tables(read_file(file)), _DecisionLayout(columns), None)
    if sheet.review["missing"]:
        raise BrokenTable(
            0, translate("a sheet must have the headings {headings}").format(headings=", ".join(required))
        )
    rows: dict[int, dict[str, str]] = {}
    for row in sheet.rows(skips_marked=skips_marked):
        if not row.unreadable:
            rows[row.line] = {key: csv_writer.unescape_formula(cells.folded(row[key])) for key in sheet.layout.columns}
    print_review(str(file), sheet.review)
    if printed and (lines := list_unconfirmed_edits(rows, printed)):
        warning = translate("these rows differ from the current sheet, but only 确认 is read unless it is 是: {lines}")
        print_errors([f"warning: {file}: {warning.format(lines=', '.join(map(str, lines)))}"])
    for line, values in rows.items():
        if values["确认"]:
            yield line, values


def describe_unread(headings: Iterable[str]) -> str:
    return translate("not read, because it does not apply to this row: {columns}").format(columns=", ".join(headings))


def split_cell(cell: str) -> list[str]:
    return [part.strip() for part in cell.replace("｜", "|").split("|") if part.strip()]
