"""The public ratings of clinics and care homes, in batches of whole closed months.

A batch is never changed, and shares no rating with another one. Nor does it share any with the other public statistics:
a rating that is for a batch is not counted there, and neither is its rectification (`counters`). Otherwise a district's
total minus its large homes would show what the few residents of a small one have said.

Whether a rating is for a batch is decided once, when the department gets it, by whether its venue has a kind then.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from typing import Any, Final, NamedTuple

from sqlalchemy import Row, text

from chassis.domain.responses.venues import KINDS, PublishedBatch, PublishedPlace, PublishedPlaces
from chassis.domain.small_count_suppression import Suppression
from services.rating.rating_record import GOOD
from services.rating.statistics.validation import before
from services.rating.transaction import Transaction
from services.rating.venue_labels import join_address

MIN_RATINGS: Final = 30
_MIN_ROUNDING: Final = 5
"""Holds even where the other statistics are exact, because "100 %" would show what each resident has said."""

_UNBATCHED = text(
    """
    SELECT places.id AS place, batched.until, coalesce(batch_month, month) AS month,
        count(*) FILTER (WHERE score = ANY (:good)) AS good, count(*) FILTER (WHERE score <> ALL (:good)) AS bad
    FROM places
    CROSS JOIN LATERAL (SELECT max(last_month) AS until FROM place_batches WHERE venue = places.id) AS batched
    JOIN anonymous_ratings ON place = places.id AND coalesce(batch_month, month) > coalesce(batched.until, '-infinity')
    WHERE is_for_batch AND coalesce(batch_month, month) < :over AND removed_at IS NULL GROUP BY 1, 2, 3
    """
)
_ADD = text(
    "INSERT INTO place_batches (venue, first_month, last_month, good, bad)"
    " VALUES (:place, :first_month, :last_month, :good, :bad) ON CONFLICT DO NOTHING"
)
_OFFERED = text(
    "SELECT DISTINCT left(region, 6) AS district, place_kind FROM places WHERE is_published AND removed_at IS NULL"
)
_PUBLISHED = text(
    """
    SELECT places.id, places.name, places.township_name, places.address, entry.removed_at AS merged_at,
        first_month, last_month, good, bad
    FROM places JOIN places AS entry ON coalesce(entry.merged_into, entry.id) = places.id
    LEFT JOIN place_batches ON venue = entry.id
        AND last_month = (SELECT max(last_month) FROM place_batches WHERE venue = entry.id)
    WHERE places.is_published AND places.removed_at IS NULL AND places.place_kind = :kind
        AND left(places.region, 6) = :district
    ORDER BY places.id, entry.merged_into NULLS FIRST, entry.id
    """
)
_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended('batches of places', 0))")


class MonthCount(NamedTuple):
    month: date
    good: int
    bad: int


class Batch(NamedTuple):
    first_month: date
    last_month: date
    good: int
    bad: int


def cut_batches(months: Iterable[MonthCount], batched_until: date | None, size: int) -> list[Batch]:
    """Divide a venue's closed months after `batched_until` into batches. The months that are left over wait."""
    batches = []
    first = before(batched_until, -1) if batched_until else None
    good = bad = 0
    for count in sorted(months):
        first = first or count.month
        good += count.good
        bad += count.bad
        if good + bad >= size:
            batches.append(Batch(first, count.month, good, bad))
            first = before(count.month, -1)
            good = bad = 0
    return batches


def lock_batches(tx: Transaction) -> None:
    """Keep a merger from moving ratings that the nightly job is putting into a batch."""
    tx.session.execute(_LOCK)


def close_batches(tx: Transaction, over: date) -> None:
    """Save the batches that the months before `over` complete."""
    lock_batches(tx)
    waiting: dict[tuple[str, date | None], list[MonthCount]] = defaultdict(list)
    for row in tx.session.execute(_UNBATCHED, {"over": over, "good": sorted(GOOD)}):
        waiting[row.place, row.until].append(MonthCount(row.month, row.good, row.bad))
    rows = [
        batch._asdict() | {"place": venue}
        for (venue, until), months in waiting.items()
        for batch in cut_batches(months, until, find_batch_size(tx))
    ]
    if rows:
        tx.session.execute(_ADD, rows)


def list_published_places(tx: Transaction, district: str | None, kind: str | None) -> PublishedPlaces:
    """List a district's published venues of one kind for everybody, each with its latest batch. Without a district or
    a kind, take the first that has any."""
    offered = {(row.district, row.place_kind) for row in tx.session.execute(_OFFERED)}
    districts = sorted({code for code, _ in offered})
    if districts and not district:
        district = districts[0]
    if kind not in KINDS:
        kind = _find_first_kind(offered, district)
    entries: dict[str, list[Row[Any]]] = defaultdict(list)
    if (district, kind) in offered:
        for row in tx.session.execute(_PUBLISHED, {"district": district, "kind": kind}):
            entries[row.id].append(row)
    hiding = find_suppression(tx)
    return PublishedPlaces(
        districts={code: tx.places.names.get(code, {}) for code in districts},
        district=district if district in districts else None,
        kind=str(kind),
        batch_size=find_batch_size(tx),
        items=[_place_view(own, merged, hiding) for own, *merged in entries.values()],
    )


def _place_view(own: Row[Any], merged: list[Row[Any]], hiding: Suppression) -> PublishedPlace:
    merged_batches = []
    for entry in merged:
        # a batch that ends before the month of the merger may be older than the merger
        is_replaced = own.last_month is not None and own.last_month >= entry.merged_at.date().replace(day=1)
        batch = _batch_view(entry, hiding)
        if batch is not None and not is_replaced:
            merged_batches.append(batch)
    address = join_address(own.township_name, own.address)
    return PublishedPlace(name=own.name, address=address, batch=_batch_view(own, hiding), merged_batches=merged_batches)


def _find_first_kind(offered: set[tuple[str, str]], district: str | None) -> str:
    for kind in KINDS:
        if (district, kind) in offered:
            return kind
    return KINDS[0]


def find_suppression(tx: Transaction) -> Suppression:
    return Suppression(max(_MIN_ROUNDING, tx.settings.figures_smallest_count))


def find_batch_size(tx: Transaction) -> int:
    # a smaller batch could be too small for `Suppression.share`
    return max(MIN_RATINGS, 3 * tx.settings.figures_smallest_count)


def _batch_view(row: Row[Any], hiding: Suppression) -> PublishedBatch | None:
    if row.last_month is None:
        return None
    rated, share = hiding.shown(row.good + row.bad), hiding.share(row.good, row.bad)
    if rated is None or share is None:
        return None
    return PublishedBatch(
        first_month=f"{row.first_month:%Y-%m}",
        last_month=f"{row.last_month:%Y-%m}",
        rated=rated,
        good_rate=share.value,
        bounds={"good_rate": share.bound} if share.bound else {},
        upper_bounds={} if share.upper is None else {"good_rate": share.upper},
    )
