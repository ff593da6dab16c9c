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
from onehall.contracts.actors import Actor
from services.cases.core.authorization_sql import conflict_values, has_conflict
from services.cases.core.region_filter import area_of, in_area
from services.cases.core.second_officer.domain import ACTIONS, CONFIRMED, ENDED, Approval, Request
from services.cases.rules.workflow.case import Case

_NAMES: Final = tuple(each.name for each in fields(Request))
_COLUMNS: Final = ", ".join("CAST(id AS text) AS id" if name == "id" else name for name in _NAMES)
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
    f"SELECT {_COLUMNS} FROM second_officer_requests WHERE number = :number AND ended_at IS NULL",  # noqa: S608
)
_END = text(
    "UPDATE second_officer_requests SET ended_at = :now, ended_by = :by, outcome = :outcome"
    " WHERE number = :number AND ended_at IS NULL AND act = ANY(:acts)"
)
_CONFIRMED = Prepared(
    "second_officer_confirmed",
    "SELECT ended_at, asked_by FROM second_officer_requests WHERE number = :number AND outcome = 'confirmed'",
)
_CASE: Final = ", ".join(f"cases.{field.name}" for field in fields(Case))
_LIST: Final = f"""
SELECT {", ".join(f"request.{name}" for name in _NAMES if name != "id")}, CAST(request.id AS text) AS id, {_CASE}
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


def add(session: Session, case: Case, request: Request) -> None:
    session.execute(_ADD, asdict(request) | {"department": case.department, "region": case.region})


def add_confirmed(session: Session, request: Request, *, by: str, department: str, region: str) -> None:
    """Save a request that a colleague (`by`) has confirmed at once."""
    session.execute(_ADD_CONFIRMED, asdict(request) | {"by": by, "department": department, "region": region})


def load_waiting(session: Session, number: str) -> Request | None:
    row = _WAITING.execute(session, {"number": number}).one_or_none()
    return None if row is None else Request(*row)


def confirm(session: Session, number: str, by: str, now: datetime) -> None:
    session.execute(_END, {"number": number, "by": by, "now": now, "outcome": CONFIRMED, "acts": list(ACTIONS)})


def end(session: Session, number: str, by: str, now: datetime, actions: Collection[str] = ACTIONS) -> None:
    """End the open request of a case, if there is one for one of these actions. Somebody has withdrawn or declined it,
    or done something after which it is not needed."""
    session.execute(_END, {"number": number, "by": by, "now": now, "outcome": ENDED, "acts": list(actions)})


def list_requesters(session: Session, number: str) -> dict[datetime, str]:
    """Map the time of each action that a colleague has confirmed to the officer who had asked for it."""
    return {row.ended_at: row.asked_by for row in _CONFIRMED.execute(session, {"number": number})}


def list_waiting(
    session: Session, officer: Actor, after: tuple[datetime, str] | None, limit: int
) -> list[tuple[Request, Case]]:
    """List the open requests of a department with their cases, the oldest first."""
    area = area_of(officer)
    values = conflict_values(officer) | department_values(officer) | {"most": limit}
    values |= {"area": area} if area else {}
    values |= {"asked_at": after[0], "number": after[1]} if after else {}
    conditions = "".join(condition for name, condition in _CONDITIONS.items() if name in values)
    return [_from_row(tuple(row)) for row in session.execute(text(_LIST % conditions), values)]


def _from_row(row: Sequence[Any]) -> tuple[Request, Case]:
    count = len(_NAMES)
    return Request(row[count - 1], *row[: count - 1]), Case(*row[count:])
