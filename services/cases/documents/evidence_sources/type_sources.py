"""Who provides the document types to which materials are linked: registers, and departments that have opted in."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.errors import Fault, InvalidInput

_NATIONAL_CODE: Final = re.compile("[0-9A-Z]{18}[0-9]{3}")
"""The credit code of the office that has defined the type, and three digits."""

_PROVIDERS: Final = text(
    """
    SELECT type, owner, is_department, true AS is_register, gives_lists, name FROM registries, unnest(kinds) AS type
    WHERE type = ANY(:types) AND ended_at IS NULL AND (rests_until IS NULL OR rests_until <= :now)
    UNION ALL
    SELECT type, department, true, false, false, '' FROM document_type_sources
    WHERE type = ANY(:types) AND department IS NOT NULL
    ORDER BY is_register DESC, type, name
    """
)
_SAVE: Final = text(
    """
    INSERT INTO document_type_sources AS known VALUES (:type, nullif(:national_code, ''), nullif(:department, ''))
    ON CONFLICT (type) DO UPDATE SET national_code = nullif(coalesce(:national_code, known.national_code), ''),
        department = nullif(coalesce(:department, known.department), '')
    """
)
_LIST: Final = text("SELECT type, national_code, department FROM document_type_sources")


@dataclass(frozen=True, slots=True)
class Provider:
    type: str
    owner: str
    is_department: bool
    is_register: bool
    gives_lists: bool = False


@dataclass(frozen=True, slots=True)
class TypeSettings:
    """`department` has agreed that its staff answer requests for this type."""

    national_code: str | None = None
    department: str | None = None


def list_providers(session: Session, types: Collection[str], now: datetime) -> list[Provider]:
    """Registers come first. One whose circuit breaker is open is left out."""
    rows = session.execute(_PROVIDERS, {"types": list(types), "now": now})
    return [Provider(row.type, row.owner, row.is_department, row.is_register, row.gives_lists) for row in rows]


def load_settings(session: Session) -> dict[str, TypeSettings]:
    return {row.type: TypeSettings(row.national_code, row.department) for row in session.execute(_LIST)}


def change_settings(session: Session, document_type: str, change: TypeSettings, departments: Collection[str]) -> None:
    """In `change`, None keeps a value and an empty text removes it."""
    if change.national_code and not _NATIONAL_CODE.fullmatch(change.national_code):
        raise InvalidInput([Fault(pointer="/national_code", rule="pattern", value=_NATIONAL_CODE.pattern)])
    if change.department and change.department not in departments:
        raise InvalidInput([Fault(pointer="/answered_by", rule="known", value=sorted(departments))])
    session.execute(
        _SAVE, {"type": document_type, "national_code": change.national_code, "department": change.department}
    )
