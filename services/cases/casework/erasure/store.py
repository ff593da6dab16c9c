"""The table `erasures`. Whoever changes a row has locked its case, and the bundle if there is one."""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.department_filter import department_values, in_department
from chassis.domain.responses.erasures import ErasurePlace, ErasureStatus
from onehall.contracts.actors import Actor
from services.cases.core.authorization_sql import conflict_values, has_conflict
from services.cases.core.case_columns import select_case
from services.cases.core.region_filter import area_of, in_area
from services.cases.rules.workflow.case import Case

HAS_REQUEST: Final = "number = ANY (ARRAY(SELECT number FROM erasures WHERE status IN ('proposed', 'asked')))"
"""The SQL condition for the cases in which an erasure waits for an officer."""

_SAVE: Final = text(
    """
    INSERT INTO erasures (id, number, target, place, reason, status, asked_at, asked_by, decided_at, decided_by,
        erased_at)
    VALUES (CAST(:id AS uuid), :number, :target, CAST(:place AS jsonb), :reason, :status, :asked_at, :asked_by,
        :decided_at, :decided_by, :erased_at)
    ON CONFLICT (id) DO UPDATE SET place = excluded.place, status = excluded.status, decided_at = excluded.decided_at,
        decided_by = excluded.decided_by, erased_at = excluded.erased_at
    """
)
_OF_CASES: Final = text(
    """
    SELECT CAST(id AS text), number, target, place, reason, status, asked_at, asked_by, decided_at, decided_by,
        erased_at
    FROM erasures WHERE number = ANY (:numbers) AND status <> 'dropped' ORDER BY asked_at, id
    """
)
_KEEP_UPLOAD_KEY: Final = text(
    "UPDATE erasures SET sent_with = (SELECT sent_with FROM attachments WHERE id = CAST(:file AS uuid))"
    " WHERE id = CAST(:id AS uuid)"
)
_WAITING: Final = text(
    f"""
    SELECT {select_case()} FROM cases
    WHERE {HAS_REQUEST} AND {in_department("cases.department", "cases.region", "cases.item")}
        AND {in_area("cases.region")} AND NOT {has_conflict()} AND number > :after
    ORDER BY number LIMIT :most
    """  # noqa: S608 - of constants
)


@dataclass(frozen=True, slots=True)
class Erasure:
    """A request, and later the record of the gap. It has neither the text nor the file's name."""

    id: str
    number: str
    target: str
    place: ErasurePlace
    reason: str
    status: ErasureStatus
    asked_at: datetime
    asked_by: str | None = None
    decided_at: datetime | None = None
    decided_by: str | None = None
    erased_at: datetime | None = None

    @property
    def officers(self) -> list[str]:
        return [officer for officer in (self.asked_by, self.decided_by) if officer]


def save(session: Session, erasure: Erasure) -> None:
    session.execute(_SAVE, asdict(erasure) | {"place": json.dumps(erasure.place)})


def list_of_cases(session: Session, numbers: Collection[str]) -> list[Erasure]:
    """Leave out the requests that were withdrawn or declined."""
    return [Erasure(*row) for row in session.execute(_OF_CASES, {"numbers": list(numbers)})]


def keep_upload_key(session: Session, erasure: Erasure, file_id: str) -> None:
    """Without the key, another run of a legacy import would bring the file back."""
    session.execute(_KEEP_UPLOAD_KEY, {"id": erasure.id, "file": file_id})


def list_waiting_cases(session: Session, officer: Actor, after: str, limit: int) -> list[Case]:
    values = conflict_values(officer) | department_values(officer)
    rows = session.execute(_WAITING, values | {"area": area_of(officer), "after": after, "most": limit})
    return [Case.of_row(row) for row in rows]
