"""Default ratings: counts closed cases as fairly satisfied if nobody has rated them within some days. Only some regions
have this rule.

Such a case has no rating, so these cases have a count of their own. If somebody rates one later, it is taken out of
this count.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.working_days import day_of
from services.rating.domain import RatedCase
from services.rating.statistics.counters import BY_DEFAULT, Dimensions, publish
from services.rating.transaction import Transaction

DEFAULT: Final = "rating-default"

MAX_REVIEW_TIME: Final = timedelta(days=365)
"""How long a reopened case keeps its scheduled event. It gets a new day when it is decided again."""

_DIMENSIONS: Final = "item, coalesce(responsible, department) AS department, region, invited_at"
_COUNT = text(
    f"""
    UPDATE ratings SET by_default_at = :now
    WHERE number = :number AND by_default_at IS NULL AND score IS NULL AND NOT is_anonymous AND invited_at IS NOT NULL
    RETURNING {_DIMENSIONS}
    """  # noqa: S608 - the names are our own
)
_TAKE_BACK = text(
    f"""
    UPDATE ratings SET by_default_at = NULL WHERE number = :number AND by_default_at IS NOT NULL RETURNING {_DIMENSIONS}
    """  # noqa: S608 - the names are our own
)
# finds cases that were counted as fairly satisfied already, or will be on a scheduled day
_COUNTED = text(
    """
    SELECT coalesce(responsible, department) AS department, region FROM ratings WHERE number = ANY (:numbers)
        AND (by_default_at IS NOT NULL OR EXISTS (SELECT FROM schedule WHERE name = :name AND key = number))
    """
)


def plan(tx: Transaction, case: RatedCase) -> None:
    """Schedule the day on which a closed case counts as fairly satisfied if nobody has rated it until then. Do nothing
    if its region does not have this rule."""
    days = tx.settings.default_days.get(case.region)
    if days is not None:
        job_scheduler.at(tx.session, tx.now + timedelta(days=days), DEFAULT, case.number, {})


def count_unrated(tx: Transaction, due: Due) -> None:
    """Count a case as fairly satisfied, unless somebody has rated it. This is called on the scheduled day."""
    if not due.data.get("is_reopened"):
        _change(tx, _COUNT, due.key, 1)


def pause(tx: Transaction, case: RatedCase) -> None:
    """Stop counting a case as fairly satisfied, because it was reopened. Nobody can be satisfied with a decision that
    was revoked.

    The scheduled event is moved and not cancelled, because `take_out` has to find it.
    """
    if case.region in tx.settings.default_days:
        job_scheduler.at(tx.session, tx.now + MAX_REVIEW_TIME, DEFAULT, case.number, {"is_reopened": True})
        take_back(tx, case.number)


def cancel(tx: Transaction, number: str) -> None:
    """Cancel the day on which a case would count as fairly satisfied, because it is being rated now. Call this before
    the rating is saved, and `take_back` at the end of the same transaction."""
    job_scheduler.cancel(tx.session, DEFAULT, number)


def take_back(tx: Transaction, number: str) -> None:
    """Stop counting a case as fairly satisfied, because somebody has rated it after all.

    Call this last in the transaction: transactions lock the counts for the next snapshot of the public statistics
    first, and the public statistics second.
    """
    _change(tx, _TAKE_BACK, number, -1)


def take_out(tx: Transaction, numbers: Collection[str]) -> None:
    """Stop counting cases as fairly satisfied that were rated anonymously.

    Their rows in `ratings` do not change, and the counts are corrected without the item and without the month in which
    the case was closed. Otherwise people could find out which cases were rated.
    """
    if not tx.settings.default_days:
        return
    rows = tx.session.execute(_COUNTED, {"numbers": list(numbers), "name": DEFAULT})
    month = tx.today.replace(day=1)
    publish(tx.session, [(Dimensions(month, row.department, row.region), BY_DEFAULT, -1) for row in rows])


def _change(tx: Transaction, statement: Any, number: str, more: int) -> None:
    row = tx.session.execute(statement, {"number": number, "now": tx.now}).one_or_none()
    if row is not None:
        # the case counts in the month of its first closing, in which the applicant was invited to rate it
        month = day_of(row.invited_at).replace(day=1)
        publish(tx.session, [(Dimensions(month, row.department, row.region, row.item), BY_DEFAULT, more)])
