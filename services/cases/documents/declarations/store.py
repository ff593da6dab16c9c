"""The tables of declarations and of their checks. The applicant, the item and its version are stored with the case."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import fields
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.domain.department_filter import department_values, in_department
from onehall.contracts.actors import Actor
from services.cases.core.authorization_sql import conflict_values, has_conflict
from services.cases.core.case_columns import select_case
from services.cases.core.region_filter import area_of, in_area
from services.cases.documents.declarations.domain import Check, Declaration
from services.cases.rules.workflow.case import Case

_READ = ", ".join(field.name for field in fields(Declaration))
_OF_CASE = Prepared(
    "declarations_of_case",
    f"SELECT {_READ} FROM declarations WHERE number = :number ORDER BY declared_at, document",  # noqa: S608
)
_OF_CASES = text(
    f"SELECT number, {_READ} FROM declarations"  # noqa: S608
    " WHERE number = ANY (CAST(:numbers AS text[])) ORDER BY declared_at, document, number"
)
_COLUMNS = "document, words, declared_at, declared_by, role, channel, hall"
_VALUES = ":document, :words, :now, :hand, :role, :channel, :hall"
_ADD = text(f"INSERT INTO declarations (number, {_COLUMNS}) VALUES (:number, {_VALUES})")  # noqa: S608
_ADD_TO_JOINT = text(f"INSERT INTO joint_declarations (joint, {_COLUMNS}) VALUES (:joint, {_VALUES})")  # noqa: S608
# a joint case's declaration is no longer valid once a check has found any declaration of the same applicant untrue
_OF_WHOLE = """
FROM joint_declarations WHERE joint = :joint AND NOT EXISTS (
    SELECT FROM joint_cases AS j JOIN declaration_checks AS k ON k.applicant = j.applicant
    WHERE j.number = joint AND k.outcome = 'untrue' AND k.checked_at >= declared_at
)
"""
_COPY_TO_PART = text(
    f"INSERT INTO declarations (number, {_COLUMNS})"
    f" SELECT :number, code_in_part(:number, document), {_COLUMNS.removeprefix('document, ')} {_OF_WHOLE}"
    " AND code_in_part(:number, document) = ANY(:documents) ORDER BY document RETURNING document"
)
_OF_JOINT = text(
    f"""
    SELECT d.number, {_READ}
    FROM joint_parts AS p JOIN declarations AS d ON d.number = p.number WHERE p.joint = :joint
    UNION ALL
    SELECT NULL, document, words, declared_at, role, channel, hall, NULL {_OF_WHOLE}
    ORDER BY declared_at, document, number
    """  # noqa: S608
)
_DEMAND = text(
    "UPDATE declarations SET demanded_at = :now WHERE number = :number AND document = ANY(:documents)"
    " AND demanded_at IS NULL"
)
_DEMANDED = text(
    "SELECT DISTINCT h.number, each ->> 'document'"
    " FROM case_history AS h, jsonb_array_elements(h.details -> 'missing') AS each"
    " WHERE h.number = ANY(:numbers) AND each ->> 'document' IS NOT NULL"
)
_IS_BARRED = text(
    "SELECT FROM declaration_checks WHERE applicant = :applicant AND outcome = 'untrue' AND checked_at > :since LIMIT 1"
)
_BEGIN_CHECK = text(
    "INSERT INTO declaration_checks (number, applicant, department, region, due_on)"
    " VALUES (:number, :applicant, :department, :region, :due_on)"
)
_CHECK = text("SELECT due_on, outcome, checked_at FROM declaration_checks WHERE number = :number")
_SAVE_CHECK = text(
    "UPDATE declaration_checks SET outcome = :outcome, checked_at = :now, checked_by = :hand WHERE number = :number"
)
_MOVE_CHECK = text("UPDATE declaration_checks SET due_on = :due_on WHERE number = :number")
_DROP_CHECK = text("DELETE FROM declaration_checks WHERE number = :number")
_TO_CHECK = f"""
SELECT k.due_on, {select_case("c")}
FROM declaration_checks AS k JOIN cases AS c ON c.number = k.number
WHERE {in_department("k.department", "k.region", "c.item")}
    AND k.outcome IS NULL AND NOT {has_conflict("c")}%s
ORDER BY k.due_on, k.number LIMIT :most
"""  # noqa: S608
_CONDITIONS: Final = {
    "area": f" AND {in_area('k.region')}",
    "due_on": " AND (k.due_on, k.number) > (:due_on, :number)",
}


def list_of_case(session: Session, number: str) -> list[Declaration]:
    """List the declarations of a case in the order in which they were made."""
    return [Declaration(*row) for row in _OF_CASE.execute(session, {"number": number})]


def list_of_cases(session: Session, numbers: Collection[str]) -> dict[str, list[Declaration]]:
    found: dict[str, list[Declaration]] = {number: [] for number in numbers}
    for number, *columns in session.execute(_OF_CASES, {"numbers": list(numbers)}):
        found[number].append(Declaration(*columns))
    return found


def list_of_joint(session: Session, joint: str) -> dict[str | None, list[Declaration]]:
    """Map the case number of each part to its declarations.

    The key `None` has the declarations that are stored for parts which have not begun.
    """
    found: dict[str | None, list[Declaration]] = {}
    for number, *columns in session.execute(_OF_JOINT, {"joint": joint}):
        found.setdefault(number, []).append(Declaration(*columns))
    return found


def add(session: Session, number: str, document: str, words: int, actor: Actor, now: datetime) -> None:
    session.execute(_ADD, {"number": number, "document": document} | _values_of(words, actor, now))


def add_to_joint(
    session: Session, joint: str, documents: Collection[str], words: int, actor: Actor, now: datetime
) -> None:
    values = {"joint": joint} | _values_of(words, actor, now)
    session.execute(_ADD_TO_JOINT, [values | {"document": document} for document in documents])


def _values_of(words: int, actor: Actor, now: datetime) -> dict[str, Any]:
    who = {"hand": actor.hand, "role": actor.role, "channel": actor.channel, "hall": actor.counter}
    return {"words": words, "now": now} | who


def copy_to_part(session: Session, case: Case, documents: Collection[str]) -> list[str]:
    """Copy the joint case's declarations for these documents to a part, and return the documents that were declared."""
    values = {"number": case.number, "joint": case.joint, "documents": list(documents)}
    return list(session.execute(_COPY_TO_PART, values).scalars())


def demand(session: Session, number: str, documents: Collection[str], now: datetime) -> None:
    session.execute(_DEMAND, {"number": number, "documents": list(documents), "now": now})


def list_demanded(session: Session, number: str) -> set[str]:
    """Return the documents that staff have asked for by name in this case, whether declared or not."""
    return {document for _, document in list_demands(session, [number])}


def list_demands(session: Session, numbers: list[str]) -> list[tuple[str, str]]:
    return [(number, document) for number, document in session.execute(_DEMANDED, {"numbers": numbers})]


def is_barred(session: Session, applicant: str, since: datetime) -> bool:
    """Return whether a check since that time found a declaration of this person untrue."""
    return session.execute(_IS_BARRED, {"applicant": applicant, "since": since}).one_or_none() is not None


def begin_check(session: Session, case: Case, due_on: date) -> None:
    where = {"department": case.department, "region": case.region}
    session.execute(_BEGIN_CHECK, {"number": case.number, "applicant": case.applicant, "due_on": due_on} | where)


def move_check(session: Session, number: str, due_on: date) -> None:
    session.execute(_MOVE_CHECK, {"number": number, "due_on": due_on})


def load_check(session: Session, number: str) -> Check | None:
    row = session.execute(_CHECK, {"number": number}).one_or_none()
    return None if row is None else Check(*row)


def save_check(session: Session, number: str, outcome: str, checked_by: str, now: datetime) -> None:
    session.execute(_SAVE_CHECK, {"number": number, "outcome": outcome, "hand": checked_by, "now": now})


def drop_check(session: Session, number: str) -> None:
    session.execute(_DROP_CHECK, {"number": number})


def list_to_check(
    session: Session, officer: Actor, after: tuple[date, str] | None, limit: int
) -> list[tuple[date, Case]]:
    """List cases with the deadline for their check, the earliest first."""
    area = area_of(officer)
    values = conflict_values(officer) | department_values(officer) | {"most": limit}
    values |= {"area": area} if area else {}
    values |= {"due_on": after[0], "number": after[1]} if after else {}
    conditions = "".join(condition for name, condition in _CONDITIONS.items() if name in values)
    return [(row[0], Case.of_row(row[1:])) for row in session.execute(text(_TO_CHECK % conditions), values)]
