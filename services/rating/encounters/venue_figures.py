"""The ratings of each venue, for the officers who manage it. They are exact, because these officers can read each of
them. A rating that is not yet detached, or is held for an auditor, is not counted."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date
from typing import Final

from sqlalchemy import text

from chassis.domain.responses.venues import OpenRectification, OwnPlace, PlaceFigures, PlaceFiguresList
from onehall.contracts.errors import Fault, InvalidInput
from services.rating.encounters import venues
from services.rating.encounters.score_reasons import VISIT, reasons_for
from services.rating.feedback_tickets.domain import ASKED
from services.rating.feedback_tickets.views import describe_due_state
from services.rating.rating_record import GOOD
from services.rating.statistics.validation import MONTHS, before
from services.rating.transaction import Transaction

_COMPLAINTS: Final = reasons_for(VISIT, 1)
_PRAISE: Final = reasons_for(VISIT, 5)

_COUNTS = text(
    """
    SELECT coalesce(merged_into, place) AS place, score, reasons, count(*) AS ratings
    FROM places JOIN anonymous_ratings ON place = places.id
    WHERE coalesce(merged_into, places.id) = ANY (:places) AND month BETWEEN :since AND :until
    GROUP BY 1, score, reasons
    """
)
_OPEN = text(
    """
    SELECT coalesce(places.merged_into, place) AS place, matters.id, status, due_on, due_stage
    FROM matters JOIN rectifications USING (id)
    JOIN anonymous_ratings ON anonymous_ratings.id = opinion JOIN places ON places.id = place
    WHERE coalesce(places.merged_into, places.id) = ANY (:places) AND kind = 'rectification' AND closed_at IS NULL
    ORDER BY status = :asked, due_on, matters.id
    """
)


@dataclass(slots=True)
class _Counts:
    rated: int = 0
    good: int = 0
    reasons: Counter[str] = field(default_factory=Counter)


def list_place_figures(tx: Transaction, month: str | None = None) -> PlaceFiguresList:
    """List the officer's venues with their ratings of one of the last twelve months, or of all twelve. The venue with
    the most urgent rectification is the first."""
    listed = {venue["id"]: venue for venue in venues.list_all_places(tx)}
    months = _list_months(tx.today)
    counts = _count(tx, list(listed), _select_months(months, month))
    rectifications = _list_open(tx, list(listed))

    others = [venue_id for venue_id in listed if venue_id not in rectifications]
    items = []
    for venue_id in (*rectifications, *others):
        open_ones = rectifications.get(venue_id, [])
        items.append(_view(listed[venue_id], counts[venue_id], open_ones))
    return PlaceFiguresList(month=month or None, months=list(months), items=items)


def _list_months(today: date) -> dict[str, date]:
    """Map the last twelve months to their first days, the present one first."""
    first_days = [before(today.replace(day=1), back) for back in range(MONTHS)]
    return {f"{day:%Y-%m}": day for day in first_days}


def _select_months(months: dict[str, date], month: str | None) -> list[date]:
    if not month:
        return list(months.values())
    if month not in months:
        raise InvalidInput([Fault(pointer="/month", rule="enum", value=list(months))])
    return [months[month]]


def _count(tx: Transaction, ids: list[str], months: list[date]) -> defaultdict[str, _Counts]:
    by_venue: defaultdict[str, _Counts] = defaultdict(_Counts)
    for row in tx.session.execute(_COUNTS, {"places": ids, "since": min(months), "until": max(months)}):
        counts = by_venue[row.place]
        counts.rated += row.ratings
        if row.score in GOOD:
            counts.good += row.ratings
        for reason in row.reasons:
            counts.reasons[reason] += row.ratings
    return by_venue


def _view(venue: OwnPlace, counts: _Counts, rectifications: list[OpenRectification]) -> PlaceFigures:
    return PlaceFigures(
        **venue,
        rated=counts.rated,
        good=counts.good,
        complaints=_rank(counts.reasons, _COMPLAINTS),
        praise=_rank(counts.reasons, _PRAISE),
        rectifications=rectifications,
    )


def _list_open(tx: Transaction, ids: list[str]) -> dict[str, list[OpenRectification]]:
    """The last day is left out, because it would show on which day somebody has rated."""
    found: dict[str, list[OpenRectification]] = {}
    for row in tx.session.execute(_OPEN, {"places": ids, "asked": ASKED}):
        due_state = "none" if row.status == ASKED else describe_due_state(row.due_on, row.due_stage)
        found.setdefault(row.place, []).append(OpenRectification(id=row.id, status=row.status, due_state=due_state))
    return found


def _rank(counts: Counter[str], reasons: Iterable[str]) -> list[tuple[str, int]]:
    given = [(reason, counts[reason]) for reason in reasons if counts[reason]]
    return sorted(given, key=lambda each: -each[1])
