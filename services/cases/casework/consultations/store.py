"""The table of consultations, `opinions`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, fields
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.prepared_statements import Prepared
from chassis.domain.department_filter import in_department
from services.cases.casework.consultations.domain import ENDED, Opinion
from services.cases.core.authorization_sql import is_unrelated
from services.cases.core.case_columns import select_case
from services.cases.core.region_filter import in_area
from services.cases.core.texts import loader as text_loader
from services.cases.core.texts import store as text_store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OPEN

_NAMES: Final = tuple(each.name for each in fields(Opinion))
_SELECTED_AS: Final = {
    "id": "CAST(opinion.id AS text)",
    "question": text_loader.QUESTION.select("opinion"),
    "answer": text_loader.ANSWER.select("opinion"),
}
_COLUMNS: Final = ", ".join(_SELECTED_AS.get(name, f"opinion.{name}") for name in _NAMES)
_CASE: Final = select_case()
_ADD = text(
    f"""
    INSERT INTO opinions ({", ".join(_NAMES)})
    VALUES (CAST(:id AS uuid), {", ".join(f":{name}" for name in _NAMES if name != "id")})
    """  # noqa: S608 - the names are our own
)
_OF_CASE = Prepared(
    "opinions_of_case",
    f"SELECT {_COLUMNS} FROM opinions AS opinion WHERE number = :number ORDER BY asked_at, id",  # noqa: S608
)
_END = text(
    "UPDATE opinions SET outcome = :outcome, answer = :answer, ended_at = :now, ended_by = :by"
    " WHERE id = CAST(:id AS uuid)"
)
_END_ALL = text(
    f"UPDATE opinions AS opinion SET outcome = '{ENDED}', ended_at = :now"  # noqa: S608
    f" WHERE number = :number AND ended_at IS NULL RETURNING {_COLUMNS}"
)
_OPEN: Final = ", ".join(f"'{status}'" for status in OPEN)
FOR_ME: Final = f"""
    opinion.department = ANY (CAST(:department_codes AS text[])) AND opinion.ended_at IS NULL
    AND (opinion.officer IS NULL OR opinion.officer = :me) AND EXISTS (
        SELECT FROM cases WHERE cases.number = opinion.number
            AND {is_unrelated()} AND cases.status IN ({_OPEN}) AND {in_area("cases.region")}
            AND {in_department("opinion.department", "cases.region", "NULL")}
    )
"""
"""The SQL condition for the open questions that an officer can answer."""
_LIST = text(
    f"""
    SELECT {_COLUMNS}, {_CASE} FROM opinions AS opinion JOIN cases ON cases.number = opinion.number
    WHERE {FOR_ME} AND (CAST(:until AS date) IS NULL OR (opinion.until, CAST(opinion.id AS text)) > (:until, :id))
    ORDER BY opinion.until, CAST(opinion.id AS text) LIMIT :most
    """  # noqa: S608
)


def add(tx: Transaction, opinion: Opinion) -> None:
    question = text_store.save_text(tx, text_loader.QUESTION.key_of(opinion.id), opinion.number, opinion.question)
    tx.session.execute(_ADD, asdict(opinion) | {"question": question})


def list_of_case(tx: Transaction, number: str) -> list[Opinion]:
    """List all questions about a case, the oldest first."""
    return [_read(tx, row) for row in _OF_CASE.execute(tx.session, {"number": number})]


def end(tx: Transaction, opinion: Opinion, outcome: str, now: datetime, by: str | None, answer: str | None) -> None:
    answer = text_store.save_text(tx, text_loader.ANSWER.key_of(opinion.id), opinion.number, answer)
    values = {"id": opinion.id, "outcome": outcome, "now": now, "by": by, "answer": answer}
    tx.session.execute(_END, values)


def end_all(tx: Transaction, number: str, now: datetime) -> list[Opinion]:
    """End the open questions of a case, because the case has ended, and return them."""
    return [_read(tx, row) for row in tx.session.execute(_END_ALL, {"number": number, "now": now})]


def list_waiting(
    tx: Transaction, whose: Mapping[str, Any], after: tuple[date, str] | None, limit: int
) -> Sequence[tuple[Opinion, Case]]:
    """List the open questions for an officer with their cases, the one that is due first at the top. `whose` has the
    values of `FOR_ME`."""
    until, last = after or (None, None)
    rows = tx.session.execute(_LIST, {**whose, "until": until, "id": last, "most": limit})
    return [(_read(tx, row[: len(_NAMES)]), Case.of_row(row[len(_NAMES) :])) for row in rows]


def _read(tx: Transaction, row: Sequence[Any]) -> Opinion:
    values = dict(zip(_NAMES, row, strict=True))
    values["question"] = text_loader.read(tx.ciphers.texts, values["question"])
    if values["answer"] is not None:
        values["answer"] = text_loader.read(tx.ciphers.texts, values["answer"])
    return Opinion(**values)
