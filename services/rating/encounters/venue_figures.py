"""The ratings of each venue, for the officers who manage it. They are exact, because these officers can read each of
them. A rating that is not yet detached, or is held for an auditor, is not counted."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from datetime import date
from typing import Final

from sqlalchemy import text

from chassis.domain.responses.venues import MAX_LISTED, OpenRectification, PlaceFigures, PlaceFiguresList
from onehall.contracts.errors import Fault, InvalidInput
from services.rating.encounters import venues
from services.rating.encounters.score_reasons import VISIT, reasons_for
from services.rating.feedback_tickets.domain import ASKED, OVERDUE
from services.rating.rating_record import GOOD
from services.rating.statistics.validation import MONTHS, before
from services.rating.transaction import Transaction

_COMPLAINTS: Final = reasons_for(VISIT, 1)
_PRAISE: Final = reasons_for(VISIT, 5)

_COUNTS = text(
    """
    SELECT place, score, reasons, count(*) AS ratings FROM anonymous_ratings
    WHERE place = ANY (:places) AND month BETWEEN :since AND :until GROUP BY place, score, reasons
    """
)
_OPEN = text(
    """
    SELECT place, matters.id, status, due_on, due_stage FROM matters JOIN rectifications USING (id)
    JOIN anonymous_ratings ON anonymous_ratings.id = opinion
    WHERE place = ANY (:places) AND kind = 'rectification' AND closed_at IS NULL
    ORDER BY status = :asked, due_on, matters.id
    """
)


def list_place_figures(tx: Transaction, month: str | None = None) -> PlaceFiguresList:
    """List the officer's venues with their ratings of one of the last twelve months, or of all twelve. The venue with
    the most urgent rectification is the first."""
    own = venues.list_own(tx, MAX_LISTED + 1)
    present = tx.today.replace(day=1)
    months = {f"{before(present, back):%Y-%m}": before(present, back) for back in range(MONTHS)}
    if month and month not in months:
        raise InvalidInput([Fault(pointer="/month", rule="enum", value=list(months))])
    since, until = (months[month], months[month]) if month else (before(present, MONTHS - 1), present)
    listed = {venue.id: venue for venue in own[:MAX_LISTED]}
    scores, reasons = _count(tx, list(listed), since, until)
    rectifications = _list_open(tx, list(listed))
    by_name = sorted(listed, key=lambda venue: listed[venue].name["zh-Hans"])
    items = [
        PlaceFigures(
            id=venue,
            name=dict(listed[venue].name),
            kind=listed[venue].kind,
            is_published=listed[venue].is_published,
            rated=scores[venue].total(),
            good=sum(scores[venue][score] for score in GOOD),
            complaints=_rank(reasons[venue], _COMPLAINTS),
            praise=_rank(reasons[venue], _PRAISE),
            rectifications=rectifications.get(venue, []),
        )
        for venue in dict.fromkeys((*rectifications, *by_name))
    ]
    return PlaceFiguresList(month=month or None, months=list(months), items=items, has_more=len(own) > MAX_LISTED)


def _count(
    tx: Transaction, ids: list[str], since: date, until: date
) -> tuple[dict[str, Counter[int]], dict[str, Counter[str]]]:
    """Return how often each score and each reason was given, by venue."""
    scores: dict[str, Counter[int]] = defaultdict(Counter)
    reasons: dict[str, Counter[str]] = defaultdict(Counter)
    for row in tx.session.execute(_COUNTS, {"places": ids, "since": since, "until": until}):
        scores[row.place][row.score] += row.ratings
        reasons[row.place].update(dict.fromkeys(row.reasons, row.ratings))
    return scores, reasons


def _list_open(tx: Transaction, ids: list[str]) -> dict[str, list[OpenRectification]]:
    """The last day is left out, because it would show on which day somebody has rated."""
    found: dict[str, list[OpenRectification]] = {}
    for row in tx.session.execute(_OPEN, {"places": ids, "asked": ASKED}):
        is_overdue = row.due_on is not None and row.due_stage >= OVERDUE and row.status != ASKED
        found.setdefault(row.place, []).append(OpenRectification(id=row.id, status=row.status, is_overdue=is_overdue))
    return found


def _rank(counts: Counter[str], reasons: Iterable[str]) -> list[tuple[str, int]]:
    given = [(reason, counts[reason]) for reason in reasons if counts[reason]]
    return sorted(given, key=lambda each: -each[1])
