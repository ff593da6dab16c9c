"""What `form.typ` draws: paragraphs of runs, and tables. Lengths are in points, unless they are called `ems`."""

from __future__ import annotations

import math
import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, Literal, NamedTuple, TypedDict, final

from chassis.formats.word.blank import GAP

INSET: Final = 3
"""The space between a cell's border and its text."""
_WORD: Final = re.compile(r"((?:[^\u4e00-\u9fff\n ]| (?![A-Za-z0-9]))+)")
"""Matches text in which Typst may find no place for a line break."""
_NARROW: Final = re.compile(r"[ -$(-?a-ln-vx-z]")
_WHITE_SPACE: Final = re.compile(f"({GAP}{{1,4}}| {{1,4}})")
"""A line can break between two pieces of a long gap."""


class Run(NamedTuple):
    style: Literal["text", "answer", "underlined", "gap", "space", "tick", "confirmation"]
    text: str
    breaks_anywhere: bool = False


@final
class DrawnParagraph(TypedDict):
    runs: list[Run]
    size: float
    align: str
    indent: float
    is_bold: bool
    starts_page: bool


class DrawnCell(TypedDict):
    row: int
    column: int
    row_span: int
    column_span: int
    borders: str
    blocks: list[Block]


@final
class DrawnTable(TypedDict):
    widths: list[float]
    heights: list[float]
    cells: list[DrawnCell]


Block = DrawnParagraph | DrawnTable


def split_blank_text(text: str) -> Iterator[Run]:
    """Blanks align their text with spaces of half a Chinese character's width, which our font's are not."""
    for piece in filter(None, _WHITE_SPACE.split(text.replace("\u3000", "  ").replace("\t", "    "))):
        if piece[0] == GAP:
            yield Run("gap", piece)
        elif piece[0] == " ":
            yield Run("space", piece)
        else:
            yield Run("text", piece)


def squeeze_spaces(runs: Sequence[Run], ems: float) -> list[Run]:
    """Shorten the long spaces of a line until it fits. They were the room for what is now written into it."""
    excess = sum(map(_estimate_run, runs)) - ems
    kept: list[Run] = []
    for run in runs:
        if excess > 0 and kept and kept[-1].style == run.style == "space":
            excess -= _estimate_run(run)
        else:
            kept.append(run)
    return kept


def _estimate_run(run: Run) -> float:
    if run.style in ("gap", "space"):
        return len(run.text) / 2
    return max(map(estimate_ems, run.text.split("\n")))


def prepare_runs(runs: Iterable[Run], ems: float) -> list[Run]:
    """Return runs for a line of this width. The bars keep white space at their ends, which `pdf.render` would strip."""
    return [run._replace(text=f"|{run.text}|") for run in _break_long_words(runs, ems)]


def _break_long_words(runs: Iterable[Run], ems: float) -> list[Run]:
    """Typst lets a word that is wider than its line run over the neighbouring cell, or off the page."""
    broken = []
    for run in runs:
        start = 0
        for word in _WORD.finditer(run.text):
            if estimate_ems(word[0]) > ems:
                broken.append(Run(run.style, run.text[start : word.start()]))
                broken.append(Run(run.style, word[0], breaks_anywhere=True))
                start = word.end()
        broken.append(Run(run.style, run.text[start:]))
    return [run for run in broken if run.text]


def count_lines(text: str, ems: float) -> int:
    return sum(math.ceil(estimate_ems(line) / max(ems, 1)) or 1 for line in text.split("\n"))


def estimate_ems(text: str) -> float:
    return len(text) - 0.4 * len(_NARROW.findall(text))
