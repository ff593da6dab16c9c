"""The public figure: documents that people did not have to bring."""

from __future__ import annotations

from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.responses.document_figures import DocumentCounts, DocumentFigures
from chassis.domain.small_count_suppression import Suppression
from onehall.contracts.regions import code_prefix
from services.cases.city.code_labels import get_names
from services.cases.core.transaction import Transaction

_TOTALS: Final = text(
    """
    SELECT month, department, sum(count) AS needed,
        sum(count) FILTER (WHERE outcome = 'spared') AS spared,
        sum(count) FILTER (WHERE outcome = 'reused') AS reused,
        sum(count) FILTER (WHERE outcome = 'declared') AS declared
    FROM document_totals
    WHERE department <> '' AND month BETWEEN to_date(:since, 'YYYY-MM') AND to_date(:until, 'YYYY-MM')
        AND (CAST(:department AS text) IS NULL OR department = :department)
        AND starts_with(region, :area)
    GROUP BY GROUPING SETS ((), (month), (department))
    """
)


def get_figures(
    tx: Transaction, filters: dict[str, str], smallest: int, codes: dict[str, list[str]]
) -> DocumentFigures:
    """`filters` and the `smallest` count to show are those of the ratings on the same page, so `rating` has checked
    them. The names of their `codes` come along, which spares the page a third call."""
    hiding = Suppression(smallest)
    values = {name: filters.get(name) for name in ("since", "until", "department")}
    values["area"] = code_prefix(filters.get("region") or "")
    rows = tx.session.execute(_TOTALS, values).all()
    total = next(row for row in rows if not row.month and not row.department)
    shown = [row for row in rows if hiding.shown(row.needed or 0)]
    departments = {row.department: _counts(row, hiding) for row in shown if row.department}
    named = codes | {"departments": [*codes.get("departments", ()), *departments]}
    return {
        "total": _counts(total, hiding),
        "months": {f"{row.month:%Y-%m}": _counts(row, hiding) for row in shown if row.month},
        "departments": departments,
        "names": get_names(tx.catalogue, tx.places, **named),
    }


def _counts(row: Row[Any], hiding: Suppression) -> DocumentCounts:
    return {
        "needed": hiding.shown(row.needed or 0),
        "spared": hiding.shown(row.spared or 0),
        "reused": hiding.shown(row.reused or 0),
        "declared": hiding.shown(row.declared or 0),
    }
