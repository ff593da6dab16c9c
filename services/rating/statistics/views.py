"""Converts the public statistics to plain JSON."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from chassis.domain.small_count_suppression import Share, Suppression
from services.rating.domain import ItemStatistics
from services.rating.rating_record import GOOD
from services.rating.statistics.counters import BY_DEFAULT, SCORES, UNNAMED
from services.rating.statistics.store import SUMS, Counts


def row_view(row: Counts, columns: Sequence[str], hiding: Suppression) -> dict[str, Any]:
    """Return the statistics of one row as plain JSON, with small counts hidden.

    A count is None if it is hidden. A share is None if its counts are too small. `bounds` names the shares whose real
    value is only at least or at most the given one. Those that are a range have its end in `upper_bounds`.
    """
    # if there are no statistics at all, the sums of the total are null
    counts = {fact: row[fact] or 0 for fact in SUMS}
    good, bad = _good_and_bad(counts)
    confirmed = counts["opened"] - counts["unfounded"]
    asked_again = counts["satisfied"] + counts["dissatisfied"]
    shares = {
        "good_rate": hiding.share(good, bad),
        "response_rate": _part(counts["responses"], counts["served"], hiding),
        "answered_rate": _part(counts["answered"], counts["opened"], hiding),
        "settled_rate": _part(counts["settled"], confirmed, hiding),
        "in_time_rate": _part(counts["in_time"], counts["settled"], hiding),
        "satisfied_rate": _part(counts["satisfied"], asked_again, hiding),
    }
    return {
        **{name: _key(row[name]) for name in columns},
        "rated": hiding.shown(good + bad),
        "scores": {score.removeprefix("score_"): hiding.shown(counts[score]) for score in SCORES},
        "bad": hiding.shown(bad),
        "by_default": hiding.shown(counts[BY_DEFAULT]),
        **{name: share.value if share else None for name, share in shares.items()},
        "bounds": {name: share.bound for name, share in shares.items() if share and share.bound},
        "upper_bounds": {name: share.upper for name, share in shares.items() if share and share.upper is not None},
    }


def item_statistics_view(statistics: ItemStatistics, hiding: Suppression) -> dict[str, Any]:
    """Return the statistics of one service item. They hide what the other statistics in the same response hide: such a
    number is None."""
    good_range = None
    if hiding.smallest == 1:
        average: float | None = statistics.average
        good_rate: float | None = statistics.good_rate
    else:
        share = hiding.share(statistics.good, statistics.count - statistics.good)
        average = hiding.average(statistics.scores)
        good_rate = share.value if share and not share.bound else None
        if share and share.upper is not None:
            good_range = [share.value, share.upper]
    return {
        "item": statistics.item,
        "department": statistics.department,
        "count": hiding.shown(statistics.count),
        "average": average,
        "good_rate": good_rate,
        "good_rate_range": good_range,
        "scores": {str(score): hiding.shown(count) for score, count in statistics.scores.items()},
    }


def ranked(rows: Iterable[Counts], columns: Sequence[str], hiding: Suppression) -> list[dict[str, Any]]:
    """Return the statistics of each row as plain JSON, the best one first. Equally good rows have the same `rank`.

    Rows whose ratings are hidden come last and have no rank. Windows whose ratings are hidden are left out, because
    people type these names, and may have typed their own.
    """
    found = []
    for row in rows:
        codes = [row[name] for name in columns]
        good, bad = _good_and_bad(row)
        # ratings without a hall, or without a service item, have an empty code
        if codes[-1] not in ("", UNNAMED) and ("window" not in columns or hiding.shown(good + bad)):
            found.append((hiding.ranking_score(good, bad), codes, row))
    found.sort(key=lambda each: (each[0] is None, -(each[0] or 0), each[1]))
    worths = [worth for worth, _, _ in found]
    return [
        row_view(row, columns, hiding) | {"rank": None if worth is None else worths.index(worth) + 1}
        for worth, _, row in found
    ]


def _good_and_bad(counts: Mapping[Any, Any]) -> tuple[int, int]:
    good = sum(counts[f"score_{score}"] for score in GOOD)
    return good, sum(counts[score] for score in SCORES) - good


def _part(part: int, whole: int, hiding: Suppression) -> Share | None:
    """Return the share of `part` in `whole`. The two are counted at different times, so `part` may be larger. The share
    is then 1."""
    return hiding.share(part, max(0, whole - part)) if whole > 0 else None


def _key(value: object) -> object:
    return f"{value:%Y-%m}" if isinstance(value, date) else value
