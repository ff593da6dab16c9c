"""The table of agreements with partners."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import fields
from datetime import datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.core.partners.domain import FilingAgreement

_COLUMNS: Final = ", ".join(field.name for field in fields(FilingAgreement))
_FIND: Final = text(
    "SELECT name FROM filing_agreements WHERE partner = :partner AND :item = ANY (items)"
    " AND ended_at IS NULL AND ends_at > :now ORDER BY ends_at DESC, reference LIMIT 1"
)
_ADD: Final = text(
    f"""
    INSERT INTO filing_agreements (partner, reference, name, items, ends_at, made_at)
    VALUES (:partner, :reference, CAST(:name AS jsonb), CAST(:items AS text[]), :ends_at, :now)
    ON CONFLICT DO NOTHING RETURNING {_COLUMNS}
    """  # noqa: S608
)
_LIST: Final = text(f"SELECT {_COLUMNS} FROM filing_agreements ORDER BY partner, reference")  # noqa: S608
_CHANGE: Final = text(
    f"""
    UPDATE filing_agreements SET ends_at = coalesce(:ends_at, ends_at), ended_at = :ended_at
    WHERE partner = :partner AND reference = :reference AND ended_at IS NULL RETURNING {_COLUMNS}
    """  # noqa: S608
)


def find_name(session: Session, partner: str, item: str, now: datetime) -> Mapping[str, str] | None:
    """Return the partner's name, if an agreement allows it now to file cases of this item. Otherwise return None."""
    name: Mapping[str, str] | None = session.execute(
        _FIND, {"partner": partner, "item": item, "now": now}
    ).scalar_one_or_none()
    return name


def add(session: Session, agreement: FilingAgreement, now: datetime) -> FilingAgreement | None:
    """Save an agreement. Return None if the partner has one with this reference already."""
    values = {field.name: getattr(agreement, field.name) for field in fields(FilingAgreement)}
    values |= {"name": json.dumps(dict(agreement.name), ensure_ascii=False), "items": list(agreement.items), "now": now}
    return _from_row(session.execute(_ADD, values).one_or_none())


def list_all(session: Session) -> list[FilingAgreement]:
    return [made for row in session.execute(_LIST) if (made := _from_row(row))]


def change(
    session: Session, partner: str, reference: str, *, ends_at: datetime | None = None, ended_at: datetime | None = None
) -> FilingAgreement | None:
    """Set a new last day for the agreement, or end it. Return None if there is no such agreement, or if it was ended
    before."""
    values = {"partner": partner, "reference": reference, "ends_at": ends_at, "ended_at": ended_at}
    return _from_row(session.execute(_CHANGE, values).one_or_none())


def _from_row(row: Any) -> FilingAgreement | None:
    if row is None:
        return None
    return FilingAgreement(row.partner, row.reference, row.name, tuple(row.items), row.ends_at, row.ended_at)
