"""The public statistics of ratings as a CSV file: one row for each month, department, region, item, hall and
channel."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.formats.spreadsheets.csv_writer import write_file
from gateway.i18n import Catalogue
from gateway.pages.feedback.statistics_queries import LISTS, PublicStatistics

SCORES: Final = ("5", "4", "3", "2", "1")
SHARES: Final = (*("good_rate", "response_rate", "answered_rate", "settled_rate", "in_time_rate", "satisfied_rate"),)
COLUMNS: Final = (
    *("from", "until", "by", "code", "name", "rank", "rated"),
    *(f"score_{score}" for score in SCORES),
    *("bad", *SHARES, "by_default", "note"),
)
_SIGNS: Final = {"at_least": ">=", "at_most": "<="}


def to_csv(statistics: PublicStatistics, translate: Catalogue) -> bytes:
    """Return the statistics as a CSV file. Its first row has the names of the columns, and the second one the
    totals, with a note on what they leave out."""
    counted = statistics.counted
    rows = [_cells(statistics, counted["total"], "total", "", "", translate("public-figures.places-apart"))]
    for kind, member in LISTS.items():
        rows += [
            _cells(statistics, row, member, row[member], statistics.name(kind, row[member], translate))
            for row in counted[kind]
        ]
    return write_file([COLUMNS, *rows])


def _cells(
    statistics: PublicStatistics, row: Mapping[str, Any], by: str, code: str, name: str, note: str = ""
) -> list[object]:
    smallest = statistics.counted["smallest_count"]
    counts = [row["rated"], *(row["scores"][score] for score in SCORES), row["bad"]]

    def counted(count: int | None) -> str:
        return f"<{smallest}" if count is None else str(count)

    return [
        *(statistics.counted["from"], statistics.counted["until"], by, code, name, row.get("rank")),
        *map(counted, counts),
        *(_share(row, each) for each in SHARES),
        counted(row["by_default"]),
        note,
    ]


def _share(row: Mapping[str, Any], name: str) -> str:
    if upper := row["upper_bounds"].get(name):
        return f"{row[name]}..{upper}"
    return "" if row[name] is None else f"{_SIGNS.get(row['bounds'].get(name), '')}{row[name]}"
