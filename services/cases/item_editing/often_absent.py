"""Finds the materials without which cases are often approved, so that editors can stop asking for them."""

from __future__ import annotations

from datetime import timedelta
from typing import Final

from sqlalchemy import text

from chassis.domain.responses.item_editing import OftenAbsent, Source
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.core.transaction import Transaction

_PERIOD: Final = timedelta(days=365)
_MIN_CASES: Final = 3
_MIN_SHARE: Final = 0.1

_COUNTS: Final = text(
    """
    SELECT document, sum(count) AS needed, coalesce(sum(count) FILTER (WHERE outcome = 'absent'), 0) AS absent
    FROM document_figures WHERE item = ANY (:items) AND month > :since GROUP BY document
    """
)


def list_often_absent(tx: Transaction, source: Source) -> list[OftenAbsent]:
    rows = tx.session.execute(_COUNTS, {"items": list(split_by_region(source)), "since": tx.now - _PERIOD})
    return [
        OftenAbsent(document=row.document, absent=row.absent, needed=row.needed)
        for row in sorted(rows, key=lambda row: (-row.absent, row.document))
        if row.absent >= max(_MIN_CASES, _MIN_SHARE * row.needed)
    ]
