"""Computes shares, the median and the 90th percentile from counts. This module uses no database."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping
from enum import IntFlag
from typing import Any, Final

NAMES: Final[Mapping[str, str]] = {
    "case.submitted": "filed",
    "case.approved": "approved",
    "case.refused": "refused",
    "case.not-accepted": "not_accepted",
    "case.withdrawn": "withdrawn",
    "case.lapsed": "lapsed",
    "case.correction-requested": "corrections",
    "case.overdue": "overdue",
    "late": "late_cases",
    "case.reopened": "reopened",
}


class Exceeded(IntFlag):
    """The time limits that a decision has exceeded. The column `decision_counts.kept` stores their sum."""

    NONE = 0
    PROMISED = 1
    STATUTORY = 2


def counts_of(rows: Iterable[Any]) -> dict[str, int]:
    """Return how often each event happened, including zeros."""
    counted: Counter[str] = Counter()
    for row in rows:
        counted[row.event] += row.count
    return {name: counted[event] for event, name in NAMES.items()}


def times_of(decisions: Collection[Any]) -> dict[str, Any]:
    """Return for decisions: their number, the shares within each deadline (0 to 1), and the days since the filing.

    Without decisions, all values but the number are None.
    """
    days: dict[int, int] = defaultdict(int)
    for row in decisions:
        days[row.days] += row.count
    total = sum(days.values())
    if not total:
        return {"decided": 0, "within_promised": None, "within_statutory": None, "median_days": None, "p90_days": None}
    return {
        "decided": total,
        "within_promised": round_share(count_within(Exceeded.PROMISED, decisions), total),
        "within_statutory": round_share(count_within(Exceeded.STATUTORY, decisions), total),
        "median_days": percentile(days, 50),
        "p90_days": percentile(days, 90),
    }


def round_share(part: int, total: int) -> float:
    """Return a share with four decimals. Only none is 0, and only all is 1."""
    share = round(part / total, 4)
    return min(max(share, 0.0001), 0.9999) if 0 < part < total else share


def count_within(limit: Exceeded, decisions: Iterable[Any]) -> int:
    """Return how many decisions have not exceeded this time limit."""
    flag = limit.value
    return sum(row.count for row in decisions if not row.exceeded & flag)


def percentile(counts: Mapping[int, int], share: int) -> int:
    """Return the smallest value that at least `share` percent of all values do not exceed (nearest-rank method)."""
    rank = -(-sum(counts.values()) * share // 100)
    for value in sorted(counts):
        rank -= counts[value]
        if rank <= 0:
            return value
    raise ValueError("no counts")
