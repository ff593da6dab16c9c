"""`document_outcomes` has a row for each required document of a decided case, and `document_figures` their totals."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import date
from enum import StrEnum
from typing import Any, Final, NamedTuple

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.messaging.event_history import LAST_POSITION
from onehall.contracts.events import CaseApproved, CaseRefused

DECISIONS: Final = (CaseApproved.type, CaseRefused.type)
_USUAL_BACKLOG: Final = 50_000
"""More events than are published in the minute between two counts."""


class Outcome(StrEnum):
    """Where several apply, the first counts: a document that was uploaded after all has not been spared."""

    BROUGHT = "brought"
    REUSED = "reused"
    SPARED = "spared"
    DECLARED = "declared"
    ABSENT = "absent"
    """The applicant has said why they lack it, and the case was approved without it."""
    UNKNOWN = "unknown"


class CountedDocument(NamedTuple):
    number: str
    month: date
    department: str
    region: str
    item: str
    document: str
    outcome: Outcome


_TRY_LOCK: Final = text("SELECT pg_try_advisory_xact_lock(hashtextextended('document figures', 0))")
_POSITION: Final = text("SELECT coalesce(max(position), 0) FROM document_figures_counted")
_BACKLOG: Final = Prepared(
    "uncounted_documents",
    f"SELECT ({LAST_POSITION}) - greatest((SELECT position FROM document_figures_counted), dropped) FROM history",  # noqa: S608
)
_MOVE: Final = text(
    "INSERT INTO document_figures_counted VALUES (true, :position) ON CONFLICT (id) DO UPDATE SET position = :position"
)
_LAST_DECISIONS: Final = text(
    "SELECT DISTINCT ON (number) number, at, responsible FROM case_history"
    " WHERE number = ANY (:numbers) AND event = ANY (:events) ORDER BY number, sequence DESC"
)
_KEY: Final = ", ".join(CountedDocument._fields[1:])
# the documents of all rows of a repeating group share one total
_SUM: Final = f"""
    INSERT INTO document_figures AS known ({_KEY}, count)
    SELECT month, department, region, item, split_part(document, '--', 1), outcome, :sign * count(*)
    FROM changed GROUP BY 1, 2, 3, 4, 5, 6
    ON CONFLICT ({_KEY}) DO UPDATE SET count = known.count + excluded.count
"""  # noqa: S608
_DELETE: Final = text(
    f"WITH changed AS (DELETE FROM document_outcomes WHERE number = ANY (:numbers) RETURNING *) {_SUM}"  # noqa: S608
)
_INSERT: Final = text(
    f"""
    WITH changed AS (
        INSERT INTO document_outcomes
        SELECT * FROM jsonb_populate_recordset(CAST(NULL AS document_outcomes), CAST(:rows AS jsonb)) RETURNING *
    ) {_SUM}
    """  # noqa: S608
)


def lock_position(session: Session) -> int | None:
    """Return how far the events are counted, or None if another replica is counting."""
    if not session.execute(_TRY_LOCK).scalar_one():
        return None
    return int(session.execute(_POSITION).scalar_one())


def is_counting(session: Session) -> bool:
    """Return whether earlier events are being counted again. The newest decisions are missing until then."""
    return bool(_BACKLOG.execute(session, {}).scalar_one() > _USUAL_BACKLOG)


def save_position(session: Session, position: int) -> None:
    session.execute(_MOVE, {"position": position})


def load_decisions(session: Session, numbers: Sequence[str]) -> dict[str, Row[Any]]:
    """Map each decided case to the history entry of its last decision, with `at` and `responsible`."""
    rows = session.execute(_LAST_DECISIONS, {"numbers": numbers, "events": list(DECISIONS)})
    return {row.number: row for row in rows}


def replace_outcomes(session: Session, numbers: Sequence[str], documents: Sequence[CountedDocument]) -> None:
    session.execute(_DELETE, {"numbers": numbers, "sign": -1})
    rows = json.dumps([document._asdict() for document in documents], default=str)
    session.execute(_INSERT, {"rows": rows, "sign": 1})
