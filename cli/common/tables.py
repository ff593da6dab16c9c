"""Prints lists: as a table for people at a terminal, and as JSON lines for scripts."""

from __future__ import annotations

import json
import shutil
import sys
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import zip_longest
from typing import Any

import click

from cli.common.i18n import display_width

Record = Mapping[str, Any]
"""One entry of a list, as `--json` prints it."""

PAGE_ROWS = 1_000
"""A longer list is printed as several tables, because the access log may not fit into memory."""

_GAP = "  "
_MIN_WRAPPED_WIDTH = 16
_INVISIBLE = ("Cc", "Cf", "Cs")
"""The Unicode categories of characters that control a terminal, change the direction of text, or cannot be encoded."""

with_json_lines = click.option("--json", "as_json", is_flag=True, help="Print one line of JSON for each, for programs.")


@dataclass(frozen=True, slots=True)
class Column:
    """`value` is a key of the records, or a function of a record. Only a column that `wraps` is ever broken, and only
    at spaces, so that ids and names can be copied. A narrow terminal leaves out a column that `is_optional`."""

    heading: str
    value: str | Callable[[Record], object]
    wraps: bool = False
    is_optional: bool = False

    def format(self, record: Record) -> str:
        value = record.get(self.value) if isinstance(self.value, str) else self.value(record)
        return escape_controls(_to_text(value))


def time_column(heading: str, key: str, *, is_optional: bool = False) -> Column:
    """Return a column for a time that the records have in ISO 8601."""

    def format_time(record: Record) -> str | None:
        if not record.get(key):
            return None
        return f"{datetime.fromisoformat(record[key]).astimezone(UTC):%Y-%m-%d %H:%M}"

    return Column(f"{heading} (UTC)", format_time, is_optional=is_optional)


def to_json_line(record: Record) -> str:
    return json.dumps(record, ensure_ascii=False)


def wants_table(as_json: bool) -> bool:
    return not as_json and sys.stdout.isatty()


def print_list(records: Iterable[Record], columns: Sequence[Column], *, as_json: bool, empty: str) -> None:
    """Print a table in a terminal, or the text `empty`. A pipe and `--json` get JSON lines."""
    if wants_table(as_json):
        print_table(records, columns, empty=empty)
        return
    for record in records:
        click.echo(to_json_line(record))


def print_table(records: Iterable[Record], columns: Sequence[Column], *, empty: str) -> None:
    width = shutil.get_terminal_size().columns
    is_empty = True
    for page in _paginate(records):
        if not is_empty:
            click.echo()
        click.echo("\n".join(format_table(page, columns, width)))
        is_empty = False
    if is_empty:
        click.echo(empty)


def _paginate(records: Iterable[Record]) -> Iterator[list[Record]]:
    """The records before an error are yielded, too, as a pipe gets them: they may be changes that were committed."""
    page: list[Record] = []
    try:
        for record in records:
            page.append(record)
            if len(page) == PAGE_ROWS:
                yield page
                page = []
    except Exception:
        if page:
            yield page
        raise
    if page:
        yield page


def format_table(records: Sequence[Record], columns: Sequence[Column], width: int) -> list[str]:
    """Return the lines of a table without its empty columns. If it is too wide, optional columns are left out, the
    last one first. If it still does not fit, each record becomes a block with a line for each column."""
    cells = {column: [column.format(record) for record in records] for column in columns}
    filled = {column: [cell or "-" for cell in cells[column]] for column in columns if any(cells[column])}
    shown = dict(filled)
    while (widths := _fit(shown, width)) is None:
        optional = [column for column in shown if column.is_optional]
        if not optional:
            return list(_format_blocks(filled, width))
        del shown[optional[-1]]
    lines = [click.style(line, bold=True) for line in _format_row([column.heading for column in shown], widths)]
    for row in zip(*shown.values(), strict=True):
        lines += _format_row(row, widths)
    if left_out := [column.heading for column in filled if column not in shown]:
        lines += ["", *_wrap(f"A wider window or --json also shows: {', '.join(left_out)}", width)]
    return lines


def escape_controls(text: str) -> str:
    """Return the text on one line, with escapes such as `\\x1b` for what a terminal would obey instead of showing."""
    if text.isprintable():
        return text
    return "".join(map(_escape, " ".join(text.split())))


def _escape(character: str) -> str:
    return ascii(character)[1:-1] if unicodedata.category(character) in _INVISIBLE else character


def _to_text(value: object) -> str:
    match value:
        case None:
            return ""
        case bool():
            return "yes" if value else "no"
        case list() | tuple():
            return ", ".join(map(str, value))
    return str(value)


def _fit(table: Mapping[Column, Sequence[str]], width: int) -> list[int] | None:
    """Return the width of each column, or None if they do not fit. The widest column that wraps gives way first."""
    widths, minimums = [], []
    for column, cells in table.items():
        widest = max(map(display_width, [column.heading, *cells]))
        longest_word = max(display_width(word) for cell in cells for word in cell.split(" "))
        widths.append(widest)
        minimums.append(max(longest_word, _MIN_WRAPPED_WIDTH) if column.wraps else widest)
    while sum(widths) + len(_GAP) * (len(widths) - 1) > width:
        shrinkable = [index for index, minimum in enumerate(minimums) if widths[index] > minimum]
        if not shrinkable:
            return None
        widths[max(shrinkable, key=widths.__getitem__)] -= 1
    return widths


def _format_row(cells: Sequence[str], widths: Sequence[int]) -> Iterator[str]:
    for parts in zip_longest(*map(_wrap, cells, widths, strict=True), fillvalue=""):
        yield _GAP.join(map(_pad, parts, widths, strict=True)).rstrip()


def _format_blocks(table: Mapping[Column, Sequence[str]], width: int) -> Iterator[str]:
    heading_width = max(display_width(column.heading) for column in table)
    for index, row in enumerate(zip(*table.values(), strict=True)):
        if index:
            yield ""
        for column, cell in zip(table, row, strict=True):
            cell_width = width - heading_width - len(_GAP) if column.wraps else display_width(cell)
            yield from _format_row((column.heading, cell), (heading_width, cell_width))


def _wrap(text: str, width: int) -> list[str]:
    # `textwrap` counts characters, and a Chinese one takes two columns
    first, *words = text.split(" ")
    lines = [first]
    for word in words:
        if display_width(f"{lines[-1]} {word}") <= width:
            lines[-1] += f" {word}"
        else:
            lines.append(word)
    return lines


def _pad(text: str, width: int) -> str:
    return text + " " * (width - display_width(text))
