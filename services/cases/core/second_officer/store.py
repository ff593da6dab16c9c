"""The table of requests for a colleague's confirmation. A case has one open request at most."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.domain.department_filter import department_values, in_department
from services.cases.core.authorization_sql import conflict_values, has_conflict
from services.cases.core.case_columns import select_case
from services.cases.core.region_filter import area_of, in_area
from services.cases.core.second_officer.domain import ACTIONS, CONFIRMED, ENDED, Approval, Request
from services.cases.core.texts import loader as text_loader
from services.cases.core.texts import store as text_store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_NAMES: Final = tuple(each.name for each in fields(Request))
_SELECTED_AS: Final = {"id": "CAST(request.id AS text)", "note": text_loader.REQUEST.select("request")}
_COLUMNS: Final = ", ".join(_SELECTED_AS.get(name, f"request.{name}") for name in _NAMES)
_APPROVAL = Prepared(
    "last_approval",
    """
    SELECT entry.actor_subject, entry.at,
        result.id IS NULL OR result.status = 'valid' OR coalesce(result.end_reason = 'renewed', false) AS counts,
    EXISTS (
        SELECT FROM result_downloads WHERE result_downloads.result = result.id
    ) OR EXISTS (
        -- also if it was undone: nobody but the applicant knows whether they have it
        SELECT FROM case_history AS later
        WHERE later.number = entry.number AND later.event = 'case.delivered' AND later.sequence > entry.sequence
    ) AS is_taken, coalesce(result.status = 'revoked' AND result.end_reason NOT IN ('error', 'reopened'), false)
    OR EXISTS (
        SELECT FROM declaration_checks AS k WHERE k.number = entry.number AND k.outcome = 'untrue'
    ) AS is_sanctioned
    FROM case_history AS entry LEFT JOIN LATERAL (
        SELECT id, status, end_reason FROM results WHERE number = entry.number ORDER BY serial DESC LIMIT 1
    ) AS result ON true
    WHERE entry.number = :number AND entry.event = 'case.approved' ORDER BY entry.sequence DESC LIMIT 1
    """,
)
_REOPENED_ALONE_BY = text(
    """
    SELECT entry.actor_subject FROM (
        SELECT number, at, actor_subject FROM case_history WHERE number = :number AND event = 'case.reopened'
        ORDER BY sequence DESC LIMIT 1
    ) AS entry WHERE NOT EXISTS (
        SELECT FROM second_officer_requests AS request WHERE request.number = entry.number AND request.act = 'reopen'
            AND request.outcome = 'confirmed' AND request.ended_at = entry.at
    )
    """
)
_ADD = text(
    f"""
    INSERT INTO second_officer_requests ({", ".join(_NAMES)}, department, region)
    VALUES (CAST(:id AS uuid), {", ".join(f":{name}" for name in _NAMES if name != "id")}, :department, :region)
    """  # noqa: S608
)
_ADD_CONFIRMED = text(
    f"""
    INSERT INTO second_officer_requests ({", ".join(_NAMES)}, department, region, ended_at, ended_by, outcome)
    VALUES (
        CAST(:id AS uuid), {", ".join(f":{name}" for name in _NAMES if name != "id")}, :department, :region,
        :asked_at, :by, '{CONFIRMED}'
    )
    """  # noqa: S608
)
_WAITING = Prepared(
    "second_officer_request",
    f"SELECT {_COLUMNS} FROM second_officer_requests AS request WHERE number = :number AND ended_at IS NULL",  # noqa: S608
)
_END = text(
    "UPDATE second_officer_requests SET ended_at = :now, ended_by = :by, outcome = :outcome"
    " WHERE number = :number AND ended_at IS NULL AND act = ANY(:acts)"
)
_CONFIRMED = Prepared(
    "second_officer_confirmed",
    "SELECT ended_at, asked_by FROM second_officer_requests WHERE number = :number AND outcome = 'confirmed'",
)
_CASE: Final = select_case()
_LIST: Final = f"""
SELECT {_COLUMNS}, {_CASE}
FROM second_officer_requests AS request JOIN cases ON cases.number = request.number
WHERE {in_department("request.department", "request.region", "cases.item")}
    AND request.ended_at IS NULL AND NOT {has_conflict()}%s
ORDER BY request.asked_at, request.number LIMIT :most
"""  # noqa: S608
_CONDITIONS: Final = {
    "area": f" AND {in_area('request.region')}",
    "asked_at": " AND (request.asked_at, request.number) > (:asked_at, :number)",
}


def load_approval(session: Session, number: str) -> Approval | None:
    """Return the last approval of a case. Return None if the case was never approved here."""
    row = _APPROVAL.execute(session, {"number": number}).one_or_none()
    return None if row is None else Approval(*row)


def load_lone_reopener(session: Session, number: str) -> str | None:
    """Return the officer who last reopened the case, unless they confirmed a colleague's request by it."""
    return session.execute(_REOPENED_ALONE_BY, {"number": number}).scalar()


def add(tx: Transaction, case: Case, request: Request) -> None:
    tx.session.execute(_ADD, _save_note(tx, request) | {"department": case.department, "region": case.region})


def add_confirmed(tx: Transaction, request: Request, *, by: str, department: str, region: str) -> None:
    """Save a request that a colleague (`by`) has confirmed at once."""
    tx.session.execute(_ADD_CONFIRMED, _save_note(tx, request) | {"by": by, "department": department, "region": region})


def _save_note(tx: Transaction, request: Request) -> dict[str, Any]:
    """Return the values for the request's row."""
    note = text_store.save_text(tx, text_loader.REQUEST.key_of(request.id), request.number, request.note)
    return asdict(request) | {"note": note}


def load_waiting(tx: Transaction, number: str) -> Request | None:
    row = _WAITING.execute(tx.session, {"number": number}).one_or_none()
    return None if row is None else _read(tx, row)


def confirm(session: Session, number: str, by: str, now: datetime) -> None:
    session.execute(_END, {"number": number, "by": by, "now": now, "outcome": CONFIRMED, "acts": list(ACTIONS)})


def end(session: Session, number: str, by: str, now: datetime, actions: Collection[str] = ACTIONS) -> None:
    """End the open request of a case, if there is one for one of these actions. Somebody has withdrawn or declined it,
    or done something after which it is not needed."""
    session.execute(_END, {"number": number, "by": by, "now": now, "outcome": ENDED, "acts": list(actions)})


def list_requesters(session: Session, number: str) -> dict[datetime, str]:
    """Map the time of each action that a colleague has confirmed to the officer who had asked for it."""
    return {row.ended_at: row.asked_by for row in _CONFIRMED.execute(session, {"number": number})}


def list_waiting(tx: Transaction, after: tuple[datetime, str] | None, limit: int) -> list[tuple[Request, Case]]:
    """List the open requests of a department with their cases, the oldest first."""
    area = area_of(tx.actor)
    values = conflict_values(tx.actor) | department_values(tx.actor) | {"most": limit}
    values |= {"area": area} if area else {}
    values |= {"asked_at": after[0], "number": after[1]} if after else {}
    conditions = "".join(condition for name, condition in _CONDITIONS.items() if name in values)
    rows = tx.session.execute(text(_LIST % conditions), values)
    return [(_read(tx, row[: len(_NAMES)]), Case.of_row(row[len(_NAMES) :])) for row in rows]


def _read(tx: Transaction, row: Sequence[Any]) -> Request:
    values = dict(zip(_NAMES, row, strict=True))
    values["note"] = text_loader.read(tx.ciphers.texts, values["note"])
    return Request(**values)
