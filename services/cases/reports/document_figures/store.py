"""`document_outcomes` has a row for each required document of a decided case, and `document_figures` their totals."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Sequence
from datetime import date, datetime
from enum import StrEnum
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.events import CaseApproved, CaseRefused
from services.cases.core.store import is_undone
from services.cases.documents.absences.store import STANDING
from services.cases.documents.attachments.domain import HANDED_IN
from services.cases.documents.attachments.store import is_unsent
from services.cases.documents.evidence.domain import USED

DECISIONS: Final = (CaseApproved.type, CaseRefused.type)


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
_MOVE: Final = text(
    "INSERT INTO document_figures_counted VALUES (true, :position) ON CONFLICT (id) DO UPDATE SET position = :position"
)
_DECIDED_AT: Final = text(
    "SELECT number, max(at) FROM case_history WHERE number = ANY (:numbers) AND event = ANY (:events) GROUP BY number"
)
_OF_FILE: Final = "CASE WHEN is_reused THEN 'reused' ELSE 'brought' END"
_ARRIVALS: Final = text(
    f"""
    WITH asked AS (SELECT number, joint, decision FROM cases WHERE number = ANY (:numbers))
    SELECT number, document, {_OF_FILE} FROM asked JOIN attachments AS file USING (number)
    WHERE file.joint IS NULL AND status = ANY (:handed_in) AND NOT {is_unsent("file")}
    UNION SELECT asked.number, code_in_part(asked.number, document), {_OF_FILE}
    FROM asked JOIN attachments AS file USING (joint) WHERE status = ANY (:handed_in) AND NOT {is_unsent("file")}
    UNION SELECT number, jsonb_array_elements_text(details -> 'seen'), 'brought'
    FROM asked JOIN case_history AS entry USING (number) WHERE details ? 'seen' AND NOT {is_undone("entry")}
    UNION SELECT number, document, 'spared' FROM asked JOIN evidence USING (number) WHERE status = :used
    UNION SELECT number, document, 'declared' FROM asked JOIN declarations USING (number) WHERE demanded_at IS NULL
    UNION SELECT number, document, 'absent' FROM asked JOIN ({STANDING}) AS standing USING (number)
    WHERE decision = 'approved'
    """  # noqa: S608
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


def save_position(session: Session, position: int) -> None:
    session.execute(_MOVE, {"position": position})


def load_decision_times(session: Session, numbers: Sequence[str]) -> dict[str, datetime]:
    rows = session.execute(_DECIDED_AT, {"numbers": numbers, "events": list(DECISIONS)})
    return {row.number: row.max for row in rows}


def load_arrivals(session: Session, numbers: Sequence[str]) -> defaultdict[tuple[str, str], set[Outcome]]:
    """Return all that is recorded of each document, by the number of its case and its code."""
    found = defaultdict[tuple[str, str], set[Outcome]](set)
    values = {"numbers": numbers, "handed_in": list(HANDED_IN), "used": USED}
    for number, document, outcome in session.execute(_ARRIVALS, values):
        found[number, document].add(Outcome(outcome))
    return found


def replace_outcomes(session: Session, numbers: Sequence[str], documents: Sequence[CountedDocument]) -> None:
    session.execute(_DELETE, {"numbers": numbers, "sign": -1})
    rows = json.dumps([document._asdict() for document in documents], default=str)
    session.execute(_INSERT, {"rows": rows, "sign": 1})
