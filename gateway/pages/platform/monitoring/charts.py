"""The small charts of the last hour: their values, scale and lines. `platform/charts.html` draws them."""

from __future__ import annotations

import math
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby
from typing import Final, Literal

ChartName = Literal["filings", "errors", "delay"]

_SIZE: Final = 100
"""The width and height of the drawing's own coordinates. The page stretches it."""


@dataclass(frozen=True, slots=True)
class Point:
    at: datetime
    value: float | None
    """`None` if Prometheus has no value for this time."""


@dataclass(frozen=True, slots=True)
class Amount:
    """A value as people read it."""

    number: str
    unit_key: str


@dataclass(frozen=True, slots=True)
class _Unit:
    size: float
    key: str


@dataclass(frozen=True, slots=True)
class _Position:
    x: float
    y: float

    def __str__(self) -> str:
        return f"{self.x:.4g},{self.y:.3g}"


_PER_MINUTE: Final = _Unit(1, "chart.per-minute")
_MILLISECONDS: Final = _Unit(0.001, "chart.milliseconds")
_SECONDS: Final = _Unit(1, "chart.seconds")
_MINUTES: Final = _Unit(60, "chart.minutes")
_TITLE_KEYS: Final = {"filings": "chart.filings", "errors": "chart.errors", "delay": "chart.delay"}


@dataclass(frozen=True, slots=True)
class Chart:
    """`points` are evenly spaced, and the last one is the present."""

    name: ChartName
    points: tuple[Point, ...]

    @property
    def title_key(self) -> str:
        return _TITLE_KEYS[self.name]

    @property
    def current(self) -> Amount | None:
        value = self.points[-1].value
        return None if value is None else self._format(value)

    @property
    def peak(self) -> Amount | None:
        return self._format(max(self._values)) if self._values else None

    @property
    def top(self) -> Amount:
        """The upper end of the scale."""
        return self._format(self._top)

    @property
    def has_gaps(self) -> bool:
        return len(self._values) < len(self.points)

    @property
    def is_alarming(self) -> bool:
        """Whether there were errors in this hour. A flat line at zero must not look like a warning."""
        return self.name == "errors" and any(self._values)

    @property
    def ticks(self) -> tuple[datetime, ...]:
        """The times at the beginning, in the middle and at the end."""
        return (self.points[0].at, self.points[len(self.points) // 2].at, self.points[-1].at)

    @property
    def line(self) -> str:
        """The SVG path of the line, which breaks at each gap. `h0` makes a single value between two gaps a dot."""
        return "".join(f"M{' '.join(map(str, run))}h0" for run in self._runs())

    @property
    def area(self) -> str:
        """The SVG path of the area below the line."""
        return "".join(f"M{run[0].x:.4g},{_SIZE} {' '.join(map(str, run))}V{_SIZE}z" for run in self._runs())

    @property
    def dot(self) -> str:
        """The SVG path of the dot that marks the current value, if there is one."""
        return f"M{self._runs()[-1][-1]}h0" if self.current else ""

    @property
    def _values(self) -> list[float]:
        return [point.value for point in self.points if point.value is not None]

    @property
    def _top(self) -> float:
        """A round number that no value exceeds. It is at least 1, so that noise does not look like a peak."""
        highest = max([1, *self._values])
        unit = self._find_unit(highest)
        magnitude = unit.size * 10.0 ** math.floor(math.log10(highest / unit.size))
        return next(factor * magnitude for factor in (1, 2, 3, 5, 10) if factor * magnitude >= highest)

    def _runs(self) -> list[list[_Position]]:
        """Return the positions of the values between each two gaps."""
        top = self._top
        step = _SIZE / (len(self.points) - 1)
        positions = [
            None if point.value is None else _Position(index * step, round(_SIZE * (1 - point.value / top), 1))
            for index, point in enumerate(self.points)
        ]
        return [list(filter(None, run)) for is_known, run in groupby(positions, key=bool) if is_known]

    def _find_unit(self, value: float) -> _Unit:
        if self.name != "delay":
            return _PER_MINUTE
        if value < 1:
            return _MILLISECONDS
        return _SECONDS if value <= 100 else _MINUTES

    def _format(self, value: float) -> Amount:
        unit = self._find_unit(value)
        number = value / unit.size
        return Amount(f"{number:,.0f}" if number >= 10 else f"{number:.2g}", unit.key)
