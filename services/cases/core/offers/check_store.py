"""The last check of a list's rows. It has line numbers, and nothing that names anybody."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Final

from pydantic import TypeAdapter
from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.offers import Overlap
from onehall.contracts.identity_verification import Comparison

_LOAD: Final = text("SELECT CAST(last_check AS text) FROM offer_lists WHERE id = :id")
_SAVE: Final = text("UPDATE offer_lists SET last_check = :check WHERE id = :id")


@dataclass(frozen=True, slots=True)
class EarlierGrants:
    """The grants that came from one list, or from none. `tick` is a hash of their cases and lines."""

    list_id: str | None
    tick: str
    first_day: str
    last_day: str
    lines: list[int]


@dataclass(frozen=True, slots=True)
class Findings:
    """What would send unused rows to an officer. None stands for what cannot be known at the moment."""

    earlier: list[EarlierGrants] | None
    overlaps: list[Overlap] | None
    referred_lines: list[int]
    other_name_lines: list[int]


@dataclass(frozen=True, slots=True)
class ListCheck:
    checked_at: datetime
    findings: Findings
    names: dict[Comparison, int]


_JSON: Final = TypeAdapter(ListCheck)


def load(session: Session, list_id: str) -> ListCheck | None:
    stored = session.execute(_LOAD, {"id": list_id}).scalar_one()
    if stored is None:
        return None
    return _JSON.validate_json(stored)


def save(session: Session, list_id: str, check: ListCheck) -> None:
    session.execute(_SAVE, {"id": list_id, "check": _JSON.dump_json(check).decode()})
