"""The top of the statistics page: four key figures against the month before, and the bars of the chart over time."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

_BETTER: Final = {"filed": 0, "decided": 0, "within_promised": 1, "median_days": -1}
"""The key figures, each with the sign of an improvement. More or fewer cases are neither good nor bad."""


class KeyFigure(NamedTuple):
    """`direction` is `up`, `down` or empty, and `verdict` is `better`, `worse` or empty."""

    name: str
    value: float | None
    before: float | None
    direction: str
    verdict: str


class ChartMonth(NamedTuple):
    """`counts` are those of `filed` and `decided`, and `largest` is the largest count of all months."""

    month: str
    counts: dict[str, int]
    largest: int


def key_figures(statistics: Mapping[str, Any], *, is_partial: bool) -> list[KeyFigure]:
    """Return the figures of the period's last month. While it `is_partial`, counts have no trend: on the 3rd, every
    department would seem to have collapsed."""
    times = statistics["recent_times"]
    months = [row | _counts(row) | times.get(row["month"], {}) for row in statistics["months"][-2:]]
    previous, last = months[0] if len(months) > 1 else {}, months[-1]
    figures = []
    for name, better in _BETTER.items():
        value, before = last.get(name), previous.get(name)
        change = 0 if value is None or before is None or (is_partial and not better) else value - before
        direction = "" if not change else "up" if change > 0 else "down"
        verdict = "" if not change * better else "better" if change * better > 0 else "worse"
        figures.append(KeyFigure(name, value, before, direction, verdict))
    return figures


def chart(months: Sequence[Mapping[str, Any]]) -> list[ChartMonth]:
    """Return the bars of all months, or nothing if no case was filed or decided."""
    counts = {row["month"]: _counts(row) for row in months}
    largest = max(count for each in counts.values() for count in each.values())
    return [ChartMonth(month, each, largest) for month, each in counts.items() if largest]


def _counts(row: Mapping[str, Any]) -> dict[str, int]:
    return {"filed": row["filed"], "decided": row["approved"] + row["refused"]}
