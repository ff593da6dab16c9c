"""A canned RPC response for a department's statistics."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import NAME

COUNTS = dict.fromkeys(
    ("filed", "approved", "refused", "not_accepted", "withdrawn", "lapsed", "corrections", "overdue", "reopened"), 7
) | {"late_cases": 4}
TIMES = {"decided": 7, "within_promised": 0.975, "within_statutory": 1.0, "median_days": 3, "p90_days": 9}
ASKED = {"asked": 9, "in_time": 5, "late": 3, "unanswered": 2, "waiting": 1, "median_seconds": 7_000}
STATISTICS: dict[str, Any] = {
    "department": "civil-affairs",
    "region": None,
    "region_name": None,
    "from": "2025-12",
    "until": "2026-11",
    "as_of": "2026-11-24T02:03:04Z",
    "is_counting": False,
    "now": {"open": 12, "status": {"submitted": 12}, "due": {"overdue": 2, "running": 10}},
    "total": COUNTS | TIMES,
    "recent_times": {},
    "months": [{"month": "2026-10", **COUNTS, "filed": 0}, {"month": "2026-11", **COUNTS}],
    "regions": [],
    "subregions": [],
    "departments": [],
    "channels": [{"channel": "web", **COUNTS}],
    "items": [{"item": "residence-permit", "item_name": NAME, "item_label": None, **COUNTS, **TIMES}],
    "evidence": ASKED | {"papers": [{"source": "civil-affairs", "paper": "p", "paper_name": NAME, **ASKED}]},
}
