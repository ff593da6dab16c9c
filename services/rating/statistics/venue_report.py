"""The badly rated clinics and care homes for the leaders' report, because the general statistics do not have them.

A department's choice not to publish a place hides nothing here. The report names places, and gives no count of any. A
leader could subtract a month's count from the place's public batch, and learn of a few bad ratings in its other months.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Final

from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.rating_report import BadPlaceRatings
from onehall.contracts.regions import code_prefix
from services.rating.rating_record import GOOD
from services.rating.statistics.venue_batches import find_batch_size, find_suppression
from services.rating.transaction import Transaction
from services.rating.venue_labels import LABEL_COLUMNS, label_venue

_BAD_IN_BATCH: Final = Prepared(
    "bad_ratings_in_batches",
    f"""
    SELECT places.id, places.department, {LABEL_COLUMNS}, coalesce(batch_month, month) AS month, count(*) AS bad
    FROM places
    CROSS JOIN LATERAL (
        SELECT max(last_month) AS until FROM place_batches WHERE venue = places.id AND last_month < :month
    ) AS batched
    JOIN anonymous_ratings ON place = places.id
        AND coalesce(batch_month, month) > coalesce(batched.until, '-infinity')
        AND coalesce(batch_month, month) <= :month
    WHERE is_for_batch AND score <> ALL (:good) AND starts_with(places.region, :area)
    GROUP BY places.id, coalesce(batch_month, month) ORDER BY places.id, month
    """,  # noqa: S608
)


@dataclass(slots=True)
class _Venue:
    name: dict[str, str]
    department: str
    bad_by_month: dict[date, int] = field(default_factory=dict)


def list_bad_places(tx: Transaction, month: date, region: str) -> list[BadPlaceRatings]:
    # a list that still grows would show in which night a home has got a bad rating
    if month >= tx.today.replace(day=1):
        return []
    smallest = find_suppression(tx).smallest
    names: dict[str, list[dict[str, str]]] = defaultdict(list)
    for venue in _load_venues(tx, month, region):
        if is_named(venue.bad_by_month, month, smallest, find_batch_size(tx)):
            names[venue.department].append(venue.name)
    found = []
    for department, places in sorted(names.items()):
        found.append(BadPlaceRatings(department=department, bad=smallest * len(places), places=places))
    return found


def _load_venues(tx: Transaction, month: date, region: str) -> list[_Venue]:
    venues: dict[str, _Venue] = {}
    for row in _BAD_IN_BATCH.execute(tx.session, {"month": month, "good": sorted(GOOD), "area": code_prefix(region)}):
        department = tx.places.successors.current(row.department, row.region)
        venue = venues.setdefault(row.id, _Venue(label_venue(tx.places, row), department))
        venue.bad_by_month[row.month] = row.bad
    return list(venues.values())


def is_named(bad_by_month: Mapping[date, int], month: date, smallest: int, batch_size: int) -> bool:
    """Return whether a month's report names a venue. `bad_by_month` has its bad ratings from the beginning of its batch
    to this month.

    Bad ratings add up until there are enough to name the venue. So whatever the batch shows, all of them may have come
    in the months that name it. Otherwise a batch with five, and no such month, would show a few in each month.
    """
    if month not in bad_by_month:
        return False
    # the earlier months cannot have had them all, or they would have filled the batch
    if sum(bad_by_month.values()) >= batch_size:
        return True
    unreported = 0
    for _, bad in sorted(bad_by_month.items()):
        if unreported >= smallest:
            unreported = 0
        unreported += bad
    return unreported >= smallest
