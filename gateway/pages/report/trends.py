"""The twelve months of a key figure: their values, and the line that the page and the PDF draw through them.

A complete value is a point, and a range is drawn at its middle. Every other month is a gap, because a line through it
would be a guess.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from math import ceil, floor
from typing import Final

from gateway.pages.report.figures import Figure, Value
from gateway.pages.report.queries import Report

_ROUND_TOPS: Final = (1, 2, 3, 4, 5, 6, 8, 10)
_SHARE_STEPS: Final = 10
"""The scale of a share begins and ends at a multiple of a tenth."""


@dataclass(frozen=True, slots=True)
class Point:
    """In percent of the chart, from its top left corner."""

    x: float
    y: float


@dataclass(frozen=True, slots=True)
class Segment:
    start: Point
    end: Point


@dataclass(frozen=True, slots=True)
class Scale:
    bottom: float
    top: float

    def locate(self, number: float) -> float:
        """Return the distance from the top, in percent."""
        return round(100 * (self.top - number) / (self.top - self.bottom), 1)


@dataclass(frozen=True, slots=True)
class Trend:
    """`top` and `bottom` label the scale, and are empty if there is no point. `dots` are the earlier points that no
    segment reaches. `last` is the point of the report's month, unless that is a gap."""

    top: str
    bottom: str
    segments: list[Segment]
    dots: list[Point]
    last: Point | None


def read_history(report: Report, figure: Figure) -> dict[str, Value]:
    """Return the value of each month. Before the first case, a count of nothing is no zero."""
    values = {}
    has_begun = False
    for month, figures in report.history.items():
        has_begun = has_begun or figures.has_cases
        value = figures.read(figure)
        if figure.unit == "count" and not has_begun:
            value = Value()
        values[month] = value
    return values


def draw_trend(report: Report, figure: Figure) -> Trend:
    numbers = _list_numbers(report, figure)
    known = [number for number in numbers if number is not None]
    if not known:
        return Trend(top="", bottom="", segments=[], dots=[], last=None)
    scale = _scale_shares(known) if figure.unit == "share" else _scale_counts(known)
    points: list[Point | None] = []
    for index, number in enumerate(numbers):
        x = round(100 * index / (len(numbers) - 1), 1)
        points.append(None if number is None else Point(x, scale.locate(number)))
    segments = [Segment(start, end) for start, end in pairwise(points) if start and end]
    joined = {point for segment in segments for point in (segment.start, segment.end)}
    return Trend(
        top=Value(scale.top).format(figure),
        bottom=Value(scale.bottom).format(figure),
        segments=segments,
        dots=[point for point in points[:-1] if point and point not in joined],
        last=points[-1],
    )


def _list_numbers(report: Report, figure: Figure) -> list[float | None]:
    """A count that is still growing would look like a collapse."""
    numbers = []
    for month, value in read_history(report, figure).items():
        is_growing = figure.unit == "count" and (month == report.this_month or report.cases["is_counting"])
        numbers.append(None if is_growing or value.span is None else value.span.middle)
    return numbers


def _scale_counts(counts: Sequence[float]) -> Scale:
    highest = max(counts)
    magnitude = 10 ** (len(str(int(highest))) - 1)
    return Scale(0, next(top * magnitude for top in _ROUND_TOPS if top * magnitude >= highest))


def _scale_shares(shares: Sequence[float]) -> Scale:
    top = max(ceil(max(shares) * _SHARE_STEPS), 1)
    bottom = min(floor(min(shares) * _SHARE_STEPS), top - 1)
    return Scale(bottom / _SHARE_STEPS, top / _SHARE_STEPS)
