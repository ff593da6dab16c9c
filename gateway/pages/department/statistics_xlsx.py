"""The statistics of a department's cases as an Excel workbook, in the words of their page. All its tables of cases are
on one sheet, one below the other, and the documents that others have requested on a second one.

As in the API, the statistics about groups of people who fare worse are left out. By comparing several such files,
somebody could single out one person.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.formats.xlsx.workbooks import Cell, Row, Share, Sheet, workbook
from gateway.i18n import Catalogue
from gateway.pages.department import statistics_rows

_COUNTS: Final = ("filed", "approved", "refused", "not_accepted", "withdrawn", "lapsed", "corrections", "late_cases")
_SHARES: Final = ("within_promised", "within_statutory")
_DAYS: Final = ("median_days", "p90_days")
_REQUESTS: Final = ("asked", "in_time", "late", "unanswered", "waiting")
_HOUR: Final = 3600


async def to_xlsx(statistics: Mapping[str, Any], translate: Catalogue) -> bytes:
    named = ("public-figures.list", "public-figures.name")
    timed = ("figures.decided", "figures.within-promised", "figures.within-statutory", "figures.median", "figures.p90")
    headings = [translate(name) for name in (*named, *(f"figures.{name}" for name in _COUNTS), *timed)]
    period = f"{translate.month(statistics['from'])} – {translate.month(statistics['until'])}"
    departments = [] if statistics["department"] else statistics.get("departments", [])
    rows: list[Row] = [
        _cells(translate("figures.total"), period, statistics["total"]),
        *(_cells(translate("figures.by-month"), translate.month(row["month"]), row) for row in statistics["months"]),
        *(
            _cells(translate("figures.by-department"), statistics_rows.name_department(row, translate), row)
            for row in departments
        ),
        *(
            _cells(translate("figures.by-item"), statistics_rows.name_item(row, translate), row)
            for row in statistics["items"]
        ),
        *(
            _cells(translate("figures.by-region"), statistics_rows.name_region(row, translate), row)
            for row in statistics["subregions"]
        ),
        *(
            _cells(translate("figures.by-channel"), translate.word("channel", row["channel"]), row)
            for row in statistics["channels"]
        ),
    ]
    sheets = [Sheet(headings, rows, translate("figures.title"))]
    if (evidence := statistics.get("evidence")) and evidence["asked"]:
        sheets.append(_evidence(evidence, translate))
    return await workbook(*sheets)


def _evidence(evidence: Mapping[str, Any], translate: Catalogue) -> Sheet:
    named = ("paper", "source", "asked", "in-time", "late", "unanswered", "waiting", "hours")

    def cells(name: str, source: str | None, row: Mapping[str, Any]) -> Row:
        median = row["median_seconds"]
        return [
            name,
            source,
            *(row[count] for count in _REQUESTS),
            None if median is None else round(median / _HOUR, 2),
        ]

    rows: list[Row] = [
        cells(translate("figures.total"), None, evidence),
        *(
            cells(translate.pick(row["paper_name"]), translate.word("department", row["source"]), row)
            for row in evidence["papers"]
        ),
    ]
    return Sheet([translate(f"figures.{name}") for name in named], rows, translate("figures.evidence"))


def _cells(table: str, name: str, row: Mapping[str, Any]) -> Row:
    """Return the cells of a row. Only the rows of the total, of departments and of services have percentages and
    numbers of days."""
    shares: list[Cell] = [None if row.get(share) is None else Share(row[share]) for share in _SHARES]
    return [table, name, *map(row.get, _COUNTS), row.get("decided"), *shares, *map(row.get, _DAYS)]
