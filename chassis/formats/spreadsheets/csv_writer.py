"""Writes CSV rows for spreadsheets (RFC 4180), and escapes formulas against CSV injection."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable
from typing import Final

MEDIA_TYPE: Final = "text/csv; charset=utf-8; header=present"
BYTE_ORDER_MARK: Final = "\ufeff"
"""The first character of a file for spreadsheets. Without it, they read UTF-8 as another encoding."""

FORMULA: Final = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
"""The characters with which a formula begins in a spreadsheet (CWE-1236). The full-width characters of Chinese
keyboards are included."""


class Identifier(str):
    """A number that a spreadsheet must read as text, because it would round it. It is written after a tab."""


def lines(rows: Iterable[Iterable[object]]) -> str:
    buffer = io.StringIO()
    csv.writer(buffer, lineterminator="\r\n").writerows(map(_format_cell, row) for row in rows)
    return buffer.getvalue()


def write_file(rows: Iterable[Iterable[object]]) -> bytes:
    return (BYTE_ORDER_MARK + lines(rows)).encode()


def unescape_formula(cell: str) -> str:
    """Return the original text of a cell, for files that people edit and import again."""
    return cell.removeprefix("'") if _needs_escaping(cell) else cell


def _format_cell(value: object) -> str:
    text = "" if value is None else str(value)
    if _needs_escaping(text):
        text = f"'{text}"
    return f"\t{text}" if isinstance(value, Identifier) else text


def _needs_escaping(text: str) -> bool:
    return text.lstrip("'").startswith(FORMULA)
