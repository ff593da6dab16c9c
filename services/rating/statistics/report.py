"""The ratings in the leaders' report. They are the public ones, so everybody may read them. Only leaders also get
the bad ratings of clinics and care homes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from chassis.domain.responses.case_report import HISTORY_MONTHS
from chassis.domain.responses.rating_report import MonthRatings, RatingFigures, RatingReport
from chassis.domain.small_count_suppression import Suppression
from onehall.contracts import region_code
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.regions import code_prefix
from services.rating.statistics import store
from services.rating.statistics.region_rows import sum_districts
from services.rating.statistics.validation import before, month_of
from services.rating.statistics.venue_report import list_bad_places
from services.rating.statistics.views import row_view
from services.rating.transaction import Transaction


def get_rating_report(tx: Transaction, month: str, region: str | None = None) -> RatingReport:
    """Unlike on `/figures`, a month or region without ratings is no error, because it may have cases."""
    first_day = month_of(month)
    if first_day is None:
        raise InvalidInput([Fault(pointer="/month", rule="format", value="month")])
    if region and not region_code.PATTERN.fullmatch(str(region)):
        raise InvalidInput([Fault(pointer="/region", rule="pattern", value=region_code.PATTERN.pattern)])
    hiding = Suppression(tx.settings.figures_smallest_count)
    report: RatingReport = {
        "smallest_count": hiding.smallest,
        "current": _load_month(tx, first_day, region, hiding),
        "previous": _load_month(tx, before(first_day, 1), region, hiding),
        "history": _load_history(tx, first_day, region, hiding),
    }
    own = tx.actor.leader_region if tx.actor.is_leader else None
    if own and region and region.startswith(code_prefix(own)):
        report["bad_places"] = list_bad_places(tx, first_day, region)
    return report


def _load_month(tx: Transaction, month: date, region: str | None, hiding: Suppression) -> MonthRatings:
    groups = store.load_month(tx.session, month, region)
    (total,) = groups[store.TOTAL]
    return {
        "month": f"{month:%Y-%m}",
        "total": _figures(total, hiding),
        "departments": _by_code(groups["departments"], "department", hiding),
        "regions": _by_code(sum_districts(groups[store.REGION_HALLS], region), "district", hiding),
    }


def _load_history(tx: Transaction, last: date, region: str | None, hiding: Suppression) -> dict[str, RatingFigures]:
    """Each month is rounded alone, and there is no sum of months. So this reveals no more than twelve reports do."""
    months = [before(last, ago) for ago in reversed(range(HISTORY_MONTHS))]
    totals = store.load_months(tx.session, months[0], last, region)
    no_ratings = dict.fromkeys(store.SUMS, 0)
    return {f"{month:%Y-%m}": _figures(totals.get(month, no_ratings), hiding) for month in months}


def _by_code(rows: Sequence[store.Counts], column: str, hiding: Suppression) -> dict[str, RatingFigures]:
    figures = {row[column]: _figures(row, hiding) for row in rows if row[column]}
    return {code: row for code, row in figures.items() if row["rated"] or row["answered_rate"] is not None}


def _figures(counts: store.Counts, hiding: Suppression) -> RatingFigures:
    public = row_view(counts, (), hiding)
    return {
        "rated": public["rated"],
        "bad": public["bad"],
        "good_rate": public["good_rate"],
        "response_rate": public["response_rate"],
        "answered_rate": public["answered_rate"],
        "settled_rate": public["settled_rate"],
        "bounds": public["bounds"],
        "upper_bounds": public["upper_bounds"],
    }
