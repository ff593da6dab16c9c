"""The report with the public statistics of a month, as a PDF in one language. It is rendered when somebody opens it,
and cached until its statistics change. The statistics of a past month no longer change."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import date
from pathlib import Path
from typing import Any, Final

from gateway.certificates import download
from gateway.certificates.texts import script_of
from gateway.exports.statistics.queries import Figures, share
from gateway.i18n import Catalogue

_TEMPLATE: Final = Path(__file__).parent / "report.typ"
_KEPT: Final = 100
_made: Final[dict[str, bytes]] = {}
_MOST_ROWS: Final = 40
_LISTS: Final = ("departments", "regions", "items", "halls", "channels")
FOLLOWED: Final = ("answered_rate", "settled_rate", "in_time_rate", "satisfied_rate")
"""The names of the shares that say what departments have done about bad ratings (`gateway.api.ratings.rating_schemas`
explains each)."""


async def make(figures: Figures, say: Catalogue) -> bytes:
    """Return the report as a PDF. Raise `DocumentUnmade`."""
    data = said(figures, say)
    key = json.dumps(data)
    if key not in _made:
        document = await download.make(data, _TEMPLATE)
        if len(_made) >= _KEPT:
            _made.clear()
        _made[key] = document
    return _made[key]


def said(figures: Figures, say: Catalogue) -> dict[str, Any]:
    """Return the texts and numbers that the template `report.typ` prints. Each table's bars have a length from 0 to
    100."""
    counted, total = figures.counted, figures.counted["total"]
    month = date.fromisoformat(f"{counted['from']}-01")
    by_default = total.get("by_default")
    scores = {score: total["scores"][score] for score in ("5", "4", "3", "2", "1")}
    return {
        **script_of(say),
        "site": say("site.name"),
        "title": say("public-figures.report", month=say.month(counted["from"])),
        "day": {"year": month.year, "month": month.month, "day": 1},
        "summary": [
            [say("public-figures.good_rate"), share(total, "good_rate", say)],
            [say("public-figures.rated"), figures.count(total["rated"], say)],
            [say("public-figures.response_rate"), share(total, "response_rate", say)],
            *([[say("public-figures.by_default"), figures.count(by_default, say)]] if by_default else []),
        ],
        "followed-title": say("public-figures.followed"),
        "followed": [[say(f"public-figures.{name}"), share(total, name, say)] for name in FOLLOWED],
        "tables": [
            {
                "title": say("public-figures.by-score"),
                "columns": [say("public-figures.score"), say("public-figures.rated")],
                "rows": [
                    {"bar": bar_of(count, total["rated"]), "cells": [say(f"score.{score}"), figures.count(count, say)]}
                    for score, count in scores.items()
                ],
            },
            *(_table(figures, kind, say) for kind in _LISTS if counted[kind]),
        ],
        "notes-title": say("public-figures.notes"),
        "notes": notes(figures, say),
        "footer": say("public-figures.footer"),
    }


def notes(figures: Figures, say: Catalogue) -> list[str]:
    """Return the notes below the statistics, which explain to readers how they were counted."""
    smallest = figures.counted["smallest_count"]
    rounded = [say("public-figures.rounded", count=smallest)] if smallest > 1 else []
    by_default = [say("public-figures.by-default")] if figures.counted["total"].get("by_default") else []
    return [*rounded, say("public-figures.ranked"), say("public-figures.answered"), *by_default]


def bar_of(count: int | None, whole: int | None) -> int:
    """Return the length of the bar for a count, in percent of `whole`."""
    return min(100, round(100 * count / whole)) if count and whole else 0


def _table(figures: Figures, kind: str, say: Catalogue) -> dict[str, Any]:
    return {
        "title": say(f"public-figures.by-{kind}"),
        "columns": [say(f"public-figures.{name}") for name in (kind, "rated", "good_rate", "settled_rate")],
        "rows": [_row(figures, kind, row, say) for row in figures.counted[kind][:_MOST_ROWS]],
    }


def _row(figures: Figures, kind: str, row: Mapping[str, Any], say: Catalogue) -> dict[str, Any]:
    code = row[kind.removesuffix("s")]
    shares = [share(row, name, say) for name in ("good_rate", "settled_rate")]
    cells = [figures.name(kind, code, say), figures.count(row["rated"], say), *shares]
    return {"bar": round(100 * (row["good_rate"] or 0)), "cells": cells}
