"""Writes CSV rows for spreadsheets (RFC 4180), and escapes formulas against CSV injection."""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from typing import Any, Final

MEDIA_TYPE: Final = "text/csv; charset=utf-8; header=present"
BYTE_ORDER_MARK: Final = "\ufeff"
"""The first character of a file for spreadsheets. Without it, they read UTF-8 as another encoding."""

FORMULA: Final = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
"""The characters with which a formula begins in a spreadsheet (CWE-1236). The full-width characters of Chinese
keyboards are included."""


def escape_formula(value: Any) -> str:
    """Return a value as text for a cell. If a spreadsheet would take it for a formula, an apostrophe is put before
    it."""
    text = "" if value is None else str(value)
    return f"'{text}" if text.startswith(FORMULA) else text


def lines(rows: Sequence[Sequence[str]]) -> str:
    buffer = io.StringIO()
    csv.writer(buffer, lineterminator="\r\n").writerows(rows)
    return buffer.getvalue()
