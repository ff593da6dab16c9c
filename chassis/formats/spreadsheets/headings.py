"""Finds the headings among the first rows of a sheet. They may stand below a title, and span two rows."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import zip_longest
from typing import Final

from chassis.formats.spreadsheets.amounts import is_unit
from chassis.formats.spreadsheets.cells import folded, word
from chassis.formats.spreadsheets.layouts import MAX_HEADING, SIMILAR, Layout, Match
from chassis.formats.spreadsheets.marks import get_merged_from
from chassis.formats.spreadsheets.table_reader import Row

HEADING_ROWS: Final = 30
"""The headings are in one of so many first rows with a text."""
_MAX_GROUP: Final = 20


@dataclass(frozen=True, slots=True)
class Headings:
    """`rows` are the one or two rows of the headings, and none if no heading is known. `texts` name the columns."""

    layout: Layout
    rows: list[Row] = field(default_factory=list)
    texts: list[str] = field(default_factory=list)
    matches: list[Match] = field(default_factory=list)

    @property
    def line(self) -> int:
        return self.rows[-1][0] if self.rows else 0

    @property
    def rank(self) -> tuple[int, bool, int]:
        return self.layout.rank(self.matches)


def find_headings(rows: Sequence[Row], layouts: Sequence[Layout]) -> Headings:
    """Return the first of the best headings."""
    candidates = [Headings(layouts[0])]
    for layout in layouts:
        candidates += _list_candidates(rows, layout)
    return max(candidates, key=lambda headings: headings.rank)


def _list_candidates(rows: Sequence[Row], layout: Layout) -> Iterator[Headings]:
    for row, below in zip_longest(rows, rows[1:]):
        matches = list(layout.match(row[1]))
        if _count_texts(row[1]) == 1:
            # a title such as 补贴金额明细 only resembles a heading
            matches = [match for match in matches if match.rank < SIMILAR]
        elif below and below[0] == row[0] + 1 and (joined := _join(layout, row, below, matches)):
            yield joined
            if any(get_merged_from(cell) == row[0] for cell in row[1]):
                # the upper row alone is no heading, because it is merged with the lower
                continue
        yield Headings(layout, [row], row[1], matches)


def _count_texts(cells: Sequence[str]) -> int:
    return len({cell for cell in cells if cell.strip()})


def _join(layout: Layout, upper: Row, lower: Row, upper_matches: list[Match]) -> Headings | None:
    """Return the headings of two rows, such as 户主 over 姓名, or None if these rows are no such pair."""
    pairs = list(zip_longest(upper[1], lower[1], fillvalue=""))
    has_tall_heading = any(pairs[match.at][1] in ("", pairs[match.at][0]) for match in upper_matches)
    has_only_groups = not upper_matches and all(_is_group(above) for above, _ in pairs)
    if not (has_tall_heading or has_only_groups):
        return None
    texts, spellings = [], []
    group = ""
    has_lower_heading = False
    for above, cell in pairs:
        group = above or group
        if not cell.strip() or cell == above:
            texts.append(above)
            spellings.append(above)
            # a heading of two rows is no group of the columns beside it
            group = ""
            continue
        known = _find_spelling(layout, group, cell)
        has_lower_heading |= bool(known)
        texts.append(folded(f"{group} {cell}"))
        spellings.append(known or cell)
    if not has_lower_heading:
        return None
    return Headings(layout, [upper, lower], texts, list(layout.match(spellings)))


def _is_group(text: str) -> bool:
    return len(text) <= _MAX_GROUP and ":" not in text and "：" not in text


def _find_spelling(layout: Layout, group: str, cell: str) -> str:
    """Return the known heading that a cell makes with its group, or else alone."""
    if is_unit(cell):
        return f"{group}({word(cell).strip('()')})"
    is_known_alone = any(layout.match([cell]))
    for spelling in (group + cell, cell + group):
        ranks = [match.rank for match in layout.match([spelling[:MAX_HEADING]])]
        # any value below 金额 would resemble a heading together with it
        if ranks and (min(ranks) < SIMILAR or is_known_alone) and not any(map(str.isdigit, cell)):
            return spelling
    return cell if is_known_alone else ""
