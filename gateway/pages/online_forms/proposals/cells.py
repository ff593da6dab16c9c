"""Reads the fields of a table: labels with a cell beside them, lists under a header, and matrices."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from chassis.formats.word.blank import BOX
from gateway.pages.online_forms.proposals.fields import Condition, Field, Line, Place
from gateway.pages.online_forms.proposals.grid import GridCell, Role, list_printed_choices
from gateway.pages.online_forms.proposals.running_text import TextReader
from gateway.pages.online_forms.proposals.words import NOTE, PARTY, make_title, split_choices

_MAX_COLUMNS: Final = 25
_ROW_NUMBER: Final = re.compile(r"[\d.、…()（）一二三四五六七八九十]{0,6}")
_PERSON: Final = re.compile(f"(?!工作单位)(?:本人|申请人|{PARTY.pattern})")
_OLD_OR_NEW: Final = re.compile("^[原现新]|变更")
_NARRATIVE: Final = re.compile("(?:[理事]由|原因|说明|内容|事项|简述|经过)$")
_DIGIT_WIDTH: Final = 26
_ROOMY_HEIGHT: Final = 70


class TableReader:
    def __init__(self, grid: Sequence[GridCell], lines: Mapping[GridCell, list[Line]]) -> None:
        """`lines` has the cells that the applicant may fill in, with their text apart from signatures."""
        self._grid = grid
        self._lines = dict(lines)

    def read(self) -> Iterator[Field]:
        headers: dict[int, list[GridCell]] = defaultdict(list)
        for node in self._grid:
            if node.is_column_header:
                headers[node.end_row].append(node)
        for row in headers.values():
            yield from self._read_columns(sorted(row, key=lambda header: header.cell.column))
        for node in self._grid:
            if node.is_label and any(line.text.strip() for line in self._lines.get(node, ())):
                yield from _read_inside_label(node)
                yield from self._read_box_cells(node)
        yield from self._read_pairs()

    def _read_box_cells(self, label: GridCell) -> Iterator[Field]:
        """Read a row in which each box, and the words after it, have a cell of their own."""
        boxes: dict[GridCell, Place] = {}
        box = label.right
        while box and box in self._lines and box.text == BOX and box.right and box.right.is_label:
            boxes[box] = _place_tick(box, make_title(box.right.text))
            box = box.right.right
        if boxes and box is None:
            for node in boxes:
                del self._lines[node]
            yield Field(label.text, label.lines[0].paragraph, list(boxes.values()))

    def _read_pairs(self) -> Iterator[Field]:
        labels: dict[GridCell, GridCell] = {}
        readers: dict[GridCell, TextReader] = {}
        for node in self._grid:
            if node not in self._lines or not node.is_answer:
                continue
            label = node.left if node.left and node.left.is_label else None
            if not label and node.left and re.search("□|^[(（]?[大小]写", node.text):
                label = labels.get(node.left)
            if label is None:
                heading = node.above.text if node.above and node.above.role is Role.HEADING else ""
                yield from self._read_narrative(node, heading) or self._read_unlabelled(node, heading)
                continue
            labels[node] = label
            if node.role is Role.ENTRY:
                reader = readers.setdefault(label, TextReader(label.text))
                yield from self._read_narrative(node, label.text) or reader.read(self._lines[node])
            elif (label.right is node or node.text) and not _ROW_NUMBER.fullmatch(label.text):
                yield from self._read_cell(node, label.text)

    def _read_unlabelled(self, node: GridCell, heading: str) -> Iterator[Field]:
        for field in TextReader(heading=heading).read(self._lines[node]):
            below = field.paragraph - node.lines[0].paragraph + 1
            room = [line.text.strip() for line in node.lines[below : below + 2]]
            field.is_roomy = room == ["", ""] and node.text.startswith(f"{field.label}：")
            yield field

    def _read_narrative(self, node: GridCell, label: str) -> list[Field]:
        """Read a cell for reasons or a description, in which nothing is printed but signatures."""
        is_only_signed = node.role is Role.ENTRY and not any(line.text.strip() for line in self._lines[node])
        if not is_only_signed or not _NARRATIVE.search(make_title(label)):
            return []
        return [Field(label, node.lines[0].paragraph, [Place(node.lines[0].span(0, 0))], kind="long-text")]

    def _read_cell(self, node: GridCell, label: str) -> list[Field]:
        lines = self._lines.pop(node, None)
        if lines is None:
            return []
        if node.role is Role.ENTRY:
            return list(TextReader(label).read(lines))
        line = node.lines[0]
        field = Field(label, line.paragraph, [Place(line.span(0, len(line.text)))])
        if note := NOTE.fullmatch(node.text):
            field.listed = split_choices(note[1])
            field.hint = "" if field.listed else note[1]
        elif choices := list_printed_choices(node):
            field.listed = tuple(choices)
            last = node.lines[-1]
            field.places = [Place(last.span(len(last.text), len(last.text)))]
        elif node.text[:1].isdigit():
            field.label += node.text[0]
            field.is_optional = node.text[0] != "1"
            field.places = [Place(line.span(len(line.text), len(line.text)))]
        field.is_roomy = node.height >= _ROOMY_HEIGHT or len(node.lines) > 3
        if node.right and not node.right.text and max(node.width, node.right.width) < _DIGIT_WIDTH:
            field.places = []
            field.doubt = "no-place"
        return [field]

    def _read_columns(self, headers: list[GridCell]) -> Iterator[Field]:
        rows = list(_iter_rows(headers))
        if len(headers) == 1 and not (len(rows) > 1 and all(_is_numbered(row[0]) for row in rows)):
            if rows and not _find_row_label(rows[0][0], headers[0]):
                yield from self._read_cell(rows[0][0], headers[0].text)
            return
        titles = [_title_column(header) for header in headers]
        unnamed = []
        corner = headers[0].left
        ticked = Field(corner.text if corner else "事项", headers[0].lines[0].paragraph, kind="several")
        if len(rows) == 1 and "√" in ticked.label and not any(node.text for node in rows[0]):
            for node, title in zip(rows.pop(), titles, strict=True):
                if self._lines.pop(node, None):
                    ticked.places.append(Place(node.lines[0].span(0, 0), title))
        for row in rows:
            if label := _find_row_label(row[0], headers[0]):
                yield from self._read_named_row(label, row, titles, ticked)
            else:
                unnamed.append(row)
        if ticked.places:
            yield ticked
        if unnamed:
            yield from self._read_unnamed_rows(unnamed, titles)

    def _read_unnamed_rows(self, rows: list[list[GridCell]], titles: list[str]) -> Iterator[Field]:
        if all(BOX in node.text for row in rows for node in row) and rows[0][0].text != rows[-1][0].text:
            # each column is one list of choices
            for title, column in zip(titles, zip(*rows, strict=True), strict=True):
                yield from TextReader(title).read([line for node in column for line in self._lines.pop(node, ())])
        elif (len(rows) > 1 or "序号" in titles or _is_numbered(rows[0][0])) and len(titles) <= _MAX_COLUMNS:
            yield from self._read_list(rows, titles)
        else:
            for row in rows:
                for node, title in zip(row, titles, strict=True):
                    yield from self._read_cell(node, title)

    def _read_named_row(
        self, label: GridCell, row: list[GridCell], titles: list[str], ticked: Field
    ) -> Iterator[Field]:
        name = make_title(label.text)
        condition = None
        if label.text.startswith(BOX) and label in self._lines:
            del self._lines[label]
            ticked.places.append(_place_tick(label, name))
            condition = Condition(ticked, name)
        for node, title in zip(row, titles, strict=True):
            if title == titles[0] and node.left and node.left not in (label, *row):
                # the table goes on in its right half, whose rows have their own names
                name = make_title(node.left.text)
            if not name:
                return
            for field in self._read_cell(node, _title_crossing(name, title)):
                field.matter = name if _PERSON.fullmatch(title) or _OLD_OR_NEW.search(title) else title
                field.condition = field.condition or condition
                field.is_optional = field.condition is None and not _PERSON.fullmatch(title)
                yield field

    def _read_list(self, rows: list[list[GridCell]], titles: list[str]) -> Iterator[Field]:
        columns: dict[tuple[int, str], Field] = {}
        for number, row in enumerate(rows):
            for index, (node, title) in enumerate(zip(row, titles, strict=True)):
                for field in self._read_cell(node, title):
                    if title == "序号" or field.condition or len(columns) > _MAX_COLUMNS:
                        continue
                    column = columns.setdefault((index, field.label), replace(field, places=[], is_roomy=False))
                    column.places += [replace(place, row=number) for place in field.places]
        if found := list(columns.values()):
            yield Field("", found[0].paragraph, columns=found)


def _place_tick(node: GridCell, choice: str) -> Place:
    line = next(line for line in node.lines if BOX in line.text)
    return Place(line.cut(line.text.index(BOX)).span(0, 1), choice)


def _read_inside_label(node: GridCell) -> Iterator[Field]:
    is_last = node.left and node.left.is_answer and not node.right and not node.is_column_header
    if node.has_room_inside:
        room = node.lines[1]
        yield Field(node.text, room.paragraph, [Place(room.span(0, 0))], kind="long-text")
    elif is_last and node.text.endswith(("号", "码", "电话", "邮编")):
        line = node.lines[-1]
        yield Field(node.text, line.paragraph, [Place(line.span(len(line.text), len(line.text)))])


def _iter_rows(headers: list[GridCell]) -> Iterator[list[GridCell]]:
    row = headers
    while True:
        below = [node.below for node in row if node.below]
        if len(below) < len(row) or not all(node.is_answer or node.text in "——/" for node in below):
            return
        if headers[0].groups and below[0].cell.row >= headers[0].groups[-1].end_row:
            return
        yield below
        row = below


def _is_numbered(first: GridCell) -> bool:
    return bool(first.left and first.left.text and _ROW_NUMBER.fullmatch(first.left.text))


def _find_row_label(first: GridCell, header: GridCell) -> GridCell | None:
    label = first.left
    if label is None or label.cell.row < header.end_row or _ROW_NUMBER.fullmatch(make_title(label.text)):
        return None
    return label if label.end_row == first.end_row and label.cell.row == first.cell.row else None


def _title_crossing(row: str, column: str) -> str:
    if _PERSON.fullmatch(column):
        return column + row
    if _PERSON.fullmatch(row) and not _OLD_OR_NEW.search(column):
        return row + column
    return f"{row}：{column}"


def _title_column(header: GridCell) -> str:
    upper = header.above
    if not upper or not upper.is_label or upper.width <= header.width or upper.has_answer_beside:
        return header.text
    if upper.right or (upper.left and upper.left.end_row <= header.end_row):
        return f"{make_title(upper.text)}（{header.text}）"
    return header.text
