"""Sums the exact counts of regions, before they are rounded. The rows that come in have a `region` and a `hall`."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from onehall.contracts.region_code import RegionCode
from services.rating.statistics.counters import POOLED
from services.rating.statistics.store import SUMS, Counts


def sum_own(rows: Sequence[Counts]) -> list[Counts]:
    """Return a row for each `region` as it is stored, with its own services only."""
    return _sum_by("region", ((row["region"], row) for row in rows if row["hall"] != POOLED))


def sum_districts(rows: Sequence[Counts], area: str | None) -> list[Counts]:
    """Return a row for each `district` with its townships, or for each township if `area` is a district."""
    parts = []
    for row in rows:
        code = RegionCode(row["region"]).part_of(area)
        is_own_row = code.endswith("00") or code == RegionCode(area or "").short
        if not (is_own_row and row["hall"] == POOLED):
            parts.append((code, row))
    return _sum_by("district", parts)


def _sum_by(column: str, rows: Iterable[tuple[str, Counts]]) -> list[Counts]:
    sums: dict[str, Counter[str]] = defaultdict(Counter)
    for code, row in rows:
        if code:
            sums[code].update({name: row[name] or 0 for name in SUMS})
    return [{**counts, column: code} for code, counts in sorted(sums.items())]
