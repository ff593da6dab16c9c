"""The statistics of a department's cases as an Excel workbook, in the words of their page. All its tables of cases are
on one sheet, one below the other, and the documents that others have requested on a second one.

As in the API, the statistics about groups of people who fare worse are left out. By comparing several such files,
somebody could single out one person.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from gateway.files.xlsx.workbooks import Cell, Row, Share, Sheet, workbook
from gateway.i18n import Catalogue

_COUNTS: Final = ("filed", "approved", "refused", "not_accepted", "withdrawn", "lapsed", "corrections", "overdue")
_SHARES: Final = ("within_promised", "within_statutory")
_DAYS: Final = ("median_days", "p90_days")
_REQUESTS: Final = ("asked", "in_time", "late", "unanswered", "waiting")
_HOUR: Final = 3600


async def written(figures: Mapping[str, Any], say: Catalogue) -> bytes:
    named = ("public-figures.list", "public-figures.name")
    timed = ("figures.decided", "figures.within-promised", "figures.within-statutory", "figures.median", "figures.p90")
    headings = [say(name) for name in (*named, *(f"figures.{name}" for name in _COUNTS), *timed)]
    period = f"{say.month(figures['from'])} – {say.month(figures['until'])}"
    rows: list[Row] = [
        _cells(say("figures.total"), period, figures["total"]),
        *(_cells(say("figures.by-month"), say.month(row["month"]), row) for row in figures["months"]),
        *(_cells(say("figures.by-item"), say.pick(row["item_name"]), row) for row in figures["items"]),
        *(_cells(say("figures.by-region"), say.pick(row["region_name"]), row) for row in figures.get("regions", ())),
        *(_cells(say("figures.by-channel"), say.word("channel", row["channel"]), row) for row in figures["channels"]),
    ]
    sheets = [Sheet(headings, rows, say("figures.title"))]
    if (evidence := figures.get("evidence")) and evidence["asked"]:
        sheets.append(_evidence(evidence, say))
    return await workbook(*sheets)


def _evidence(evidence: Mapping[str, Any], say: Catalogue) -> Sheet:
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
        cells(say("figures.total"), None, evidence),
        *(cells(say.pick(row["paper_name"]), say.word("department", row["source"]), row) for row in evidence["papers"]),
    ]
    return Sheet([say(f"figures.{name}") for name in named], rows, say("figures.evidence"))


def _cells(table: str, name: str, row: Mapping[str, Any]) -> Row:
    """Return the cells of a row. Only the rows of the total and of the services have percentages and numbers of
    days."""
    shares: list[Cell] = [None if row.get(share) is None else Share(row[share]) for share in _SHARES]
    return [table, name, *(row[count] for count in _COUNTS), row.get("decided"), *shares, *map(row.get, _DAYS)]
