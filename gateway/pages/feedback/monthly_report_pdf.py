"""The report with the public statistics of a month, as a PDF in one language. It is rendered when somebody opens it,
and cached until its statistics change. The statistics of a past month no longer change."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from gateway.i18n import Catalogue
from gateway.pages.feedback.statistics_queries import TABLES, PublicStatistics, share
from gateway.printing import printer, templates
from gateway.printing.typesetting import script_of

_CACHE_SIZE: Final = 100
_cache: Final[dict[str, bytes]] = {}
_MAX_ROWS: Final = 40
_SHARES: Final = ("good_rate", "answered_rate", "settled_rate")
FOLLOWED: Final = ("answered_rate", "settled_rate", "in_time_rate", "satisfied_rate")
"""The names of the shares that say what departments have done about bad ratings (`gateway.api.ratings.rating_schemas`
explains each)."""


async def make(statistics: PublicStatistics, translate: Catalogue) -> bytes:
    """Return the report as a PDF. Raise `RenderingFailed`."""
    data = template_data(statistics, translate)
    key = json.dumps(data)
    if key not in _cache:
        document = await printer.render(data, templates.RATING_REPORT)
        if len(_cache) >= _CACHE_SIZE:
            _cache.clear()
        _cache[key] = document
    return _cache[key]


def template_data(statistics: PublicStatistics, translate: Catalogue) -> dict[str, Any]:
    """Return the texts and numbers that the template `rating_report.typ` prints. Each table's bars have a length from 0
    to 100."""
    counted, total = statistics.counted, statistics.counted["total"]
    month = date.fromisoformat(f"{counted['from']}-01")
    by_default = total.get("by_default")
    scores = {score: total["scores"][score] for score in ("5", "4", "3", "2", "1")}
    return {
        **script_of(translate),
        "site": translate("site.name"),
        "title": translate("public-figures.report", month=translate.month(counted["from"])),
        "day": {"year": month.year, "month": month.month, "day": 1},
        "summary": [
            [translate("public-figures.good_rate"), share(total, "good_rate", translate)],
            [translate("public-figures.rated"), statistics.count(total["rated"], translate)],
            [translate("public-figures.response_rate"), share(total, "response_rate", translate)],
            *(
                [[translate("public-figures.by_default"), statistics.count(by_default, translate)]]
                if by_default
                else []
            ),
        ],
        "followed-title": translate("public-figures.followed"),
        "followed": [[translate(f"public-figures.{name}"), share(total, name, translate)] for name in FOLLOWED],
        "tables": [
            {
                "title": translate("public-figures.by-score"),
                "columns": [translate("public-figures.score"), translate("public-figures.rated")],
                "rows": [
                    {
                        "bar": bar_of(count, total["rated"]),
                        "cells": [translate(f"score.{score}"), statistics.count(count, translate)],
                    }
                    for score, count in scores.items()
                ],
            },
            *(_table(statistics, kind, translate) for kind in TABLES if kind != "months" and counted[kind]),
        ],
        "notes-title": translate("public-figures.notes"),
        "notes": notes(statistics, translate),
        "footer": translate("public-figures.footer"),
    }


def notes(statistics: PublicStatistics, translate: Catalogue) -> list[str]:
    """Return the notes below the statistics, which explain to readers how they were counted."""
    smallest = statistics.counted["smallest_count"]
    rounded = [translate("public-figures.rounded", count=smallest)] if smallest > 1 else []
    by_default = [translate("public-figures.by-default")] if statistics.counted["total"].get("by_default") else []
    explained = ("ranked", "responsible", "response-rate", "answered", "followed-rates", "parts", "places-apart")
    return [*rounded, *(translate(f"public-figures.{name}") for name in explained), *by_default]


def measure_good_rate(row: Mapping[str, Any]) -> int | None:
    """Return the length of a row's bar in percent. A hidden rate and a mere bound have no bar. That of a range
    ends in its middle."""
    if upper := row["upper_bounds"].get("good_rate"):
        return round(50 * float(row["good_rate"] + upper))
    if row["good_rate"] is None or row["bounds"].get("good_rate"):
        return None
    return round(100 * float(row["good_rate"]))


def bar_of(count: int | None, whole: int | None) -> int:
    """Return the length of the bar for a count, in percent of `whole`."""
    return min(100, round(100 * count / whole)) if count and whole else 0


def _table(statistics: PublicStatistics, kind: str, translate: Catalogue) -> dict[str, Any]:
    title, total = translate(f"public-figures.by-{kind}"), len(statistics.counted[kind])
    if total > _MAX_ROWS:
        title = translate("public-figures.first-rows", title=title, number=_MAX_ROWS, total=total)
    return {
        "title": title,
        "columns": [translate(f"public-figures.{name}") for name in (kind, "rated", *_SHARES)],
        "rows": [_row(statistics, kind, row, translate) for row in statistics.counted[kind][:_MAX_ROWS]],
    }


def _row(statistics: PublicStatistics, kind: str, row: Mapping[str, Any], translate: Catalogue) -> dict[str, Any]:
    code = row[kind.removesuffix("s")]
    shares = [share(row, name, translate) for name in _SHARES]
    cells = [statistics.name(kind, code, translate), statistics.count(row["rated"], translate), *shares]
    return {"bar": measure_good_rate(row), "cells": cells}
