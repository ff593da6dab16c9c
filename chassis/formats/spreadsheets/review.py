"""The review of a sheet: how it was read, and what a person must decide. `review_text` words it for commands.

It is JSON, so it can be stored and sent. It has headings, line numbers and sums, but no cell of any row.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal, TypedDict

Choices = Mapping[str, str]
"""The value of the chosen option, by the id of the doubt. Unknown ids and values are ignored."""

Reason = Literal[
    "title", "headings", "subheading", "example", "empty", "placeholder", "total", "unchecked-total", "footer",
    "hidden", "struck", "excluded", "merged", "zero",
]  # fmt: skip
FaultKind = Literal["lost-digits", "shifted", "no-value"]
DoubtKind = Literal[
    "sheet", "column", "hidden", "struck", "corrected", "unit", "merged", "rounded", "month", "zeros", "total",
    "remark", "unknown-marks", "excluded", "noted-amount",
]  # fmt: skip
"""The last two are only in stored reviews."""


class SheetColumn(TypedDict):
    letter: str
    heading: str


class ReadColumn(SheetColumn):
    """`key` and `title` are those of the importer's column. `unit` is that in which bare numbers are read."""

    key: str
    title: str
    unit: str
    is_hidden: bool


class Lines(TypedDict):
    reason: Reason
    lines: list[int]


class Fault(TypedDict):
    """Cells that no choice repairs. `title` names their column, and is empty if the whole row is wrong. For
    `no-value` it is the column's letter."""

    kind: FaultKind
    title: str
    lines: list[int]


class Total(TypedDict):
    """A total that the sheet states, and the sum of the rows that are read. Both are in `unit`."""

    title: str
    line: int
    stated: str
    summed: str
    unit: str
    agrees: bool


class Option(TypedDict):
    """`text` is the sheet's own word for the option, such as a heading or a unit. Fixed options have none."""

    value: str
    text: str


class Doubt(TypedDict):
    """A question to the person. `title` names the column that it is about, if any. `chosen` is None while it is
    open."""

    id: str
    kind: DoubtKind
    title: str
    lines: list[int]
    options: list[Option]
    chosen: str | None


class Review(TypedDict):
    """`missing` has the titles of required columns that the sheet lacks. `marked` are rows that are read although they
    are hidden or struck through. Without `knows_marks`, the file's format does not tell us which rows those are."""

    sheet: str
    other_sheets: list[str]
    columns: list[ReadColumn]
    ignored: list[SheetColumn]
    missing: list[str]
    rows: int
    left_out: list[Lines]
    marked: list[Lines]
    totals: list[Total]
    faults: list[Fault]
    doubts: list[Doubt]
    knows_marks: bool


def list_open_doubts(review: Review) -> list[Doubt]:
    return [doubt for doubt in review["doubts"] if doubt["chosen"] is None]


def is_settled(review: Review) -> bool:
    """Return whether a page may take the rows."""
    return not (review["missing"] or review["faults"] or list_open_doubts(review))
