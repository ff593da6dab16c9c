"""Finds the rows of a printed sheet that somebody has filled in, but whose cells are not read for lack of a 是."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence

from chassis.formats.spreadsheets.cells import folded, word


def list_unconfirmed_edits(rows: Mapping[int, Mapping[str, str]], printed: Sequence[Sequence[str]]) -> list[int]:
    """Return the lines of the unconfirmed rows whose filled cells no printed row has. `printed` begins with the
    headings."""
    headings, *table = printed
    rows_with: dict[tuple[str, str], set[int]] = defaultdict(set)
    for index, cells in enumerate(table):
        for heading, cell in zip(headings, cells, strict=True):
            rows_with[heading, folded(cell)].add(index)
    lines = []
    for line, values in rows.items():
        if word(values["确认"]) == "是":
            continue
        matches = [rows_with[heading, cell] for heading, cell in values.items() if cell and heading != "确认"]
        if matches and not set.intersection(*sorted(matches, key=len)):
            lines.append(line)
    return lines
