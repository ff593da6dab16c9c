"""Fills in who has served, for encounters and invitations whose events do not say so, such as replayed ones.

Rated ones stay, because their ratings were counted for the stored department, and published counts are never taken
back: the difference could reveal one rater.
"""

from __future__ import annotations

import json
from datetime import datetime
from itertools import pairwise
from typing import Final

from sqlalchemy import text

from services.rating.transaction import Transaction

_UNCOUNTED: Final = (
    ("encounters", "at", "NOT is_rated"),
    ("ratings", "invited_at", "score IS NULL AND by_default_at IS NULL"),
)
"""Each table with its time, and the condition for rows that have no rating in the figures."""

_WORK: Final = text(
    "SELECT DISTINCT department, region, item FROM encounters"
    " WHERE responsible IS NULL AND department = ANY (:departments) AND at >= :since"
)
_FILL: Final = tuple(
    text(
        f"""
        UPDATE {table} AS stored SET responsible = period.responsible
        FROM json_to_recordset(CAST(:periods AS json))
            AS period (department text, region text, item text, since timestamptz, until timestamptz, responsible text)
        WHERE (stored.department, stored.region, stored.item) = (period.department, period.region, period.item)
            AND {time} >= since AND {time} < until AND stored.responsible IS NULL AND {is_uncounted}
        """  # noqa: S608 - the names are our own
    )
    for table, time, is_uncounted in _UNCOUNTED
)


def fill_responsible(tx: Transaction) -> None:
    history = tx.handovers
    if not history:
        return
    departments = [period.handover.department for period in history.periods]
    periods = []
    for work in tx.session.execute(_WORK, {"departments": departments, "since": history.changes[0]}):
        for since, until in pairwise([*history.changes, tx.now]):
            responsible = history.responsible(work.department, work.region, work.item, since)
            if responsible != work.department:
                periods.append(work._asdict() | {"since": since, "until": until, "responsible": responsible})
    if periods:
        for statement in _FILL:
            tx.session.execute(statement, {"periods": json.dumps(periods, default=datetime.isoformat)})
