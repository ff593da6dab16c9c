"""Queries about failed searches: what people search for without a result."""

from __future__ import annotations

from collections import Counter
from datetime import date
from typing import Any

from chassis.util.pagination import require_limit
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.transaction import Transaction
from services.cases.reports.failed_searches import store


def list_failed(tx: Transaction, department: str | None, region: str | None, month: date) -> list[dict[str, Any]]:
    """Return what was searched ten times or more in a month without a result, the most frequent first.

    A search belongs to the department whose items resemble it most, and otherwise to the front office. It belongs to
    no region, so the staff of a region's hall get none. Without a department, return the searches of all.
    """
    if region:
        return []
    front_office = tx.front_office or _top_online_department(tx.catalogue)
    departments = [department, ""] if department == front_office else [department]
    found = store.list_most_frequent(
        tx.session, month, [each for each in departments if each is not None] if department else None
    )
    return [
        {
            "words": row.words,
            "count": int(row.count),
            "month_before": row.month_before and int(row.month_before),
            "year_before": row.year_before and int(row.year_before),
        }
        for row in found
    ]


def _top_online_department(catalogue: Catalogue) -> str | None:
    """Return the department that also gets the messages that fit no other one (the gateway's `message_routing`)."""
    first = [item for item in catalogue.search(None).items[: require_limit(None)] if item.is_online]
    online = Counter(item.department for item in [item for item in first if not item.is_generated] or first)
    return online.most_common(1)[0][0] if online else None
