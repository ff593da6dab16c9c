"""The public statistics of ratings as an Excel workbook, in the words of their page. Its rows are those of the CSV
file."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.formats.xlsx.workbooks import Cell, Row, Share, Sheet, workbook
from gateway.i18n import Catalogue
from gateway.pages.feedback.ratings_csv import SCORES, SHARES
from gateway.pages.feedback.statistics_queries import LISTS, PublicStatistics, share

_NAMED: Final = ("from", "until", "list", "name", "rank", "rated")


async def to_xlsx(statistics: PublicStatistics, translate: Catalogue) -> bytes:
    counted = statistics.counted
    headings = [
        *(translate(f"public-figures.{name}") for name in _NAMED),
        *(translate(f"score.{score}") for score in SCORES),
        *(translate(f"public-figures.{name}") for name in ("bad", *SHARES, "by_default", "note")),
    ]
    total = _cells(statistics, counted["total"], translate, translate("public-figures.total"), "")
    rows: list[Row] = [[*total, translate("public-figures.places-apart")]]
    for kind, member in LISTS.items():
        by = translate(f"public-figures.{kind}")
        rows += [
            _cells(statistics, row, translate, by, statistics.name(kind, row[member], translate))
            for row in counted[kind]
        ]
    return await workbook(Sheet(headings, rows, translate("sheet-name.rating-statistics")))


def _cells(statistics: PublicStatistics, row: Mapping[str, Any], translate: Catalogue, by: str, name: str) -> Row:
    def count(value: int | None) -> Cell:
        return statistics.count(None, translate) if value is None else value

    def part(of: str) -> Cell:
        is_exact = row[of] is not None and not row["bounds"].get(of)
        return Share(row[of]) if is_exact else row[of] and share(row, of, translate)

    return [
        *(translate.month(statistics.counted[name]) for name in ("from", "until")),
        *(by, name, row.get("rank")),
        *map(count, (row["rated"], *(row["scores"][score] for score in SCORES), row["bad"])),
        *map(part, SHARES),
        count(row["by_default"]),
    ]
