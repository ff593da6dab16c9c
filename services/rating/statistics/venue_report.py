"""The bad ratings of clinics and care homes for the leaders' report, because the general statistics do not have them.

A department's choice not to publish a place hides nothing here. The counts are rounded, because a report is passed on.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from datetime import date
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.domain.responses.rating_report import BadPlace, BadPlaceRatings
from chassis.domain.small_count_suppression import Suppression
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


class BadCount(NamedTuple):
    name: dict[str, str]
    department: str
    region: str
    bad: int


def list_bad_places(tx: Transaction, month: date, region: str) -> list[BadPlaceRatings]:
    # a count that still grows would show in which night a home has got a bad rating
    if month >= tx.today.replace(day=1):
        return []
    hiding = find_suppression(tx)
    by_department: dict[str, list[BadCount]] = defaultdict(list)
    for row in tx.session.execute(_BAD, {"month": month, "good": sorted(GOOD), "area": code_prefix(region)}):
        by_department[tx.places.successors.current(row.department, row.region)].append(BadCount(*row))
    found = []
    for department, venues in sorted(by_department.items()):
        total = sum_shown(venues, hiding)
        if not total:
            continue
        named = [BadPlace(name=venue.name, bad=bad) for venue in venues if (bad := hiding.shown(venue.bad))]
        named.sort(key=lambda venue: -venue["bad"])
        found.append(BadPlaceRatings(department=department, bad=total, places=named[:_MAX_NAMED]))
    return found


def sum_shown(venues: Iterable[BadCount], hiding: Suppression) -> int:
    """Add up only counts that could be shown alone: that of each venue with enough bad ratings, and that of an office's
    other venues together. The rounded sum of all, minus a named venue or a district, would reveal the few of the rest.
    """
    total = 0
    others: Counter[tuple[str, str]] = Counter()
    for venue in venues:
        if shown := hiding.shown(venue.bad):
            total += shown
        else:
            others[venue.department, venue.region] += venue.bad
    return total + sum(hiding.shown(bad) or 0 for bad in others.values())
