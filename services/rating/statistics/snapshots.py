"""Makes a new snapshot of the public statistics each night.

People who compare two snapshots must not be able to tell what a few people have said. So new counts wait in the table
`next_figures`. A row joins the public statistics when it has at least as many ratings as the smallest count that is
shown. For counts of what departments have done after bad ratings, the rule is the same.

When a month is over, the rows that are left are combined to larger groups: without the window and the channel, then
without the hall and the service, then in the district and the city, and so on.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from typing import Final

from sqlalchemy import RowMapping, text

from chassis.domain.rating_publication import LATE_DAYS
from chassis.domain.working_days import LOCAL
from onehall.contracts.region_code import RegionCode
from services.rating.statistics.counters import (
    POOLED,
    SCORES,
    SERVED,
    STEPS,
    UNNAMED,
    Change,
    Dimensions,
    count,
    publish,
)
from services.rating.statistics.validation import before
from services.rating.statistics.venue_batches import close_batches
from services.rating.transaction import Transaction

_WORK_MONTHS: Final = 2
"""How many months after a bad rating the department's work on it is finished, if the default deadlines apply."""

_SIZE: Final = f"greatest({' + '.join(SCORES)}, {', '.join(f'abs({step})' for step in STEPS)})"
_TAKE = text(
    f"DELETE FROM next_figures WHERE {_SIZE} >= :smallest OR :smallest = 1 OR month < :month RETURNING *"  # noqa: S608
)

_COMMITTED: Final = timedelta(minutes=10)
"""After this time, we can be sure that the transaction that has written a row is committed. So younger rows are left
for the next night, and none is missed."""

# an encounter and its rating have the same hall, so the response rate of a hall is right
_SERVED = text(
    f"""
    SELECT CAST(date_trunc('month', at AT TIME ZONE '{LOCAL}') AS date) AS month,
        coalesce(responsible, department), region, item, coalesce(hall, '') AS hall, count(*) AS served
    FROM encounters WHERE kept_at > CAST(:since AS timestamptz) AND kept_at <= :until AND NOT is_external
    GROUP BY 1, 2, 3, 4, 5
    """  # noqa: S608 - the names are our own
)

Groups = Mapping[Dimensions, Counter[str]]


def make_snapshot(tx: Transaction) -> None:
    """Move the counts that are large enough from the waiting table to the public statistics."""
    smallest, present = tx.settings.figures_smallest_count, tx.today.replace(day=1)
    over = present if tx.today.day > LATE_DAYS else before(present, 1)
    rows = tx.session.execute(_TAKE, {"smallest": smallest, "month": over}).mappings().all()
    ready: list[Change] = []
    left: list[Change] = []
    for facts, month in ((SCORES, over), (tuple(STEPS), before(over, _WORK_MONTHS))):
        groups = {_dimensions_of(row): Counter({fact: row[fact] for fact in facts}) for row in rows}
        published, rest = gather(groups, smallest, month)
        ready += _changes_of(published)
        left += _changes_of(rest)
    # change the two tables in the same order as transactions that rate
    count(tx.session, left)
    publish(tx.session, ready)
    close_batches(tx, over)


def count_served(tx: Transaction, since: str) -> str:
    """Add the service encounters that were saved since the time `since` to the public statistics. Return the time up to
    which they are counted now."""
    until = tx.now - _COMMITTED
    rows = tx.session.execute(_SERVED, {"since": since, "until": until})
    publish(tx.session, [(Dimensions(*row[:-1]), SERVED, row.served) for row in rows])
    return until.isoformat()


def gather(groups: Groups, smallest: int, over: date) -> tuple[Groups, Groups]:
    """Divide counts into two parts: groups that are large enough for the public statistics, and groups that have to
    wait.

    Small groups of a month before `over` are merged step by step, each time without one more detail (`_list_coarser`),
    until they are large enough or only the month is left.
    """
    published: dict[Dimensions, Counter[str]] = defaultdict(Counter)
    rest: dict[Dimensions, Counter[str]] = {}
    left = [(_list_coarser(dimensions), counts) for dimensions, counts in groups.items() if dimensions.month < over]
    for dimensions, counts in groups.items():
        if dimensions.month >= over:
            (published if _is_large(counts, smallest) else rest)[dimensions] = counts
    merged: dict[Dimensions, Counter[str]] = {}
    while left and left[0][0]:
        merged = defaultdict(Counter)
        for forms, counts in left:
            merged[forms[0]].update(counts)
        for dimensions in [dimensions for dimensions, counts in merged.items() if _is_large(counts, smallest)]:
            published[dimensions].update(merged.pop(dimensions))
        left = [(forms[1:], counts) for forms, counts in left if forms[0] in merged]
    return published, rest | merged


def _list_coarser(dimensions: Dimensions) -> list[Dimensions]:
    """List the groups that a small one tries to join, in this order."""
    in_hall = dimensions._replace(window="", channel="")
    of_item = in_hall._replace(hall="")
    of_office = of_item._replace(item=dimensions.item and UNNAMED)
    in_district = _pool(of_office, RegionCode(dimensions.region).county)
    in_city = _pool(of_office, RegionCode(dimensions.region).city)
    of_nobody = [group._replace(department="") for group in (in_district, in_city, of_office._replace(region=""))]
    return [dimensions, in_hall, of_item, of_office, in_district, in_city, *of_nobody]


def _is_large(counts: Counter[str], smallest: int) -> bool:
    return smallest == 1 or _size_of(counts) >= smallest


def _pool(dimensions: Dimensions, region: str) -> Dimensions:
    return dimensions._replace(region=region, hall=POOLED) if dimensions.region else dimensions


def _size_of(counts: Counter[str]) -> int:
    """Return the size of a group of counts: the number of ratings, or the count of the most frequent step after bad
    ratings if that is larger. Steps are negative where a successor has taken them over."""
    return max(sum(counts[score] for score in SCORES), *(abs(counts[step]) for step in STEPS))


def _dimensions_of(row: RowMapping) -> Dimensions:
    return Dimensions(**{name: row[name] for name in Dimensions._fields})


def _changes_of(groups: Groups) -> Iterable[Change]:
    return [
        (dimensions, fact, delta) for dimensions, counts in groups.items() for fact, delta in counts.items() if delta
    ]
