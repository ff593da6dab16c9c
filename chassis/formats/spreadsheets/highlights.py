"""The comments, drawings and colours of a sheet, alike for all formats. A colour is RGB, such as `FF0000`."""

from __future__ import annotations

from collections.abc import Iterable, Set
from dataclasses import dataclass, field
from typing import Final, NamedTuple

_MIN_WHITE: Final = 0xFA
_MAX_BLACK: Final = 0x40


class Area(NamedTuple):
    """The lines and the number of columns whose colours matter. A sheet may be formatted far beyond its list."""

    lines: Set[int]
    width: int


class Comment(NamedTuple):
    line: int
    column: int
    text: str


class Drawing(NamedTuple):
    """What floats above the cells: a text box, or without `text` a picture, a line or a chart."""

    line: int | None
    """Where its top edge is. None if it is anchored to the page."""
    text: str = ""


class CellColours(NamedTuple):
    """Both are empty for black on white. A cell has several text colours if parts of its text have their own."""

    fill: tuple[str, ...] = ()
    text: tuple[str, ...] = ()


PLAIN: Final = CellColours()


@dataclass(slots=True)
class Highlights:
    comments: list[Comment] = field(default_factory=list)
    lines_by_colours: dict[tuple[CellColours, ...], list[int]] = field(default_factory=dict)
    has_conditional_formats: bool = False
    """Their conditions are formulas, which we do not compute."""
    drawings: list[Drawing] = field(default_factory=list)
    is_unreadable: bool = False
    """The sheet may have any of these."""

    def add_row(self, line: int, cells: Iterable[CellColours]) -> None:
        self.lines_by_colours.setdefault(tuple(cells), []).append(line)


def make_colours(fill: Iterable[str], text: Iterable[str]) -> CellColours:
    """Drop white fills and black texts. Pasted rows state them in many shades, which nobody can tell apart."""
    fills = {rgb for rgb in fill if rgb and min(bytes.fromhex(rgb)) < _MIN_WHITE}
    texts = {rgb for rgb in text if rgb and max(bytes.fromhex(rgb)) > _MAX_BLACK}
    return CellColours(tuple(sorted(fills)), tuple(sorted(texts)))


def format_rgb(channels: Iterable[int] | None) -> str:
    return bytes(channels or ()).hex().upper()
