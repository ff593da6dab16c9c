"""The bad ratings of clinics and care homes for the leaders' report, because the general statistics do not have them.

A department's choice not to publish a place hides nothing here. The counts are rounded, because a report is passed on.
"""

from __future__ import annotations

from collections import defaultdict
from datetime import date
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.responses.rating_report import BadPlace, BadPlaceRatings
from onehall.contracts.regions import code_prefix
from services.rating.rating_record import GOOD
from services.rating.statistics.venue_batches import find_suppression
from services.rating.transaction import Transaction

_MAX_NAMED: Final = 3

_BAD = text(
    """
    SELECT places.name, places.department, places.region, count(*) AS bad
    FROM places JOIN anonymous_ratings ON place = places.id
    WHERE is_for_batch AND month = :month AND score <> ALL (:good) AND starts_with(places.region, :area)
    GROUP BY places.id ORDER BY places.id
    """
)


def list_bad_places(tx: Transaction, month: date, region: str) -> list[BadPlaceRatings]:
    hiding = find_suppression(tx)
    by_department: dict[str, list[Row[Any]]] = defaultdict(list)
    for row in tx.session.execute(_BAD, {"month": month, "good": sorted(GOOD), "area": code_prefix(region)}):
        by_department[tx.places.successors.current(row.department, row.region)].append(row)
    found = []
    for department, rows in sorted(by_department.items()):
        total = hiding.shown(sum(row.bad for row in rows))
        if not total:
            continue
        named = [BadPlace(name=row.name, bad=bad) for row in rows if (bad := hiding.shown(row.bad))]
        named.sort(key=lambda venue: -venue["bad"])
        found.append(BadPlaceRatings(department=department, bad=total, places=named[:_MAX_NAMED]))
    return found
