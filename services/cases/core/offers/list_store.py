"""The table `offer_lists`."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import asdict, fields
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.formats.spreadsheets.review import Review
from services.cases.core.offers.domain import OfferList

_NAMES: Final = [field.name for field in fields(OfferList)]
_SELECT: Final = f"SELECT CAST(id AS text), {', '.join(_NAMES[1:])} FROM offer_lists"
_LOAD: Final = text(f"{_SELECT} WHERE id = :id")
_LOCK: Final = text(f"{_SELECT} WHERE id = :id FOR NO KEY UPDATE")
_OF_ITEMS: Final = text(
    f"{_SELECT} WHERE item = ANY (:items) AND status <> 'uploading'"
    " ORDER BY status <> 'in-review', uploaded_at DESC, id LIMIT :limit OFFSET :offset"
)
_OF_CASES: Final = text(
    f"SELECT number, lists.* FROM offers JOIN ({_SELECT}) AS lists ON lists.id = CAST(list AS text)"
    " WHERE number = ANY (:numbers)"
)
_LOAD_MANY: Final = text(f"{_SELECT} WHERE CAST(id AS text) = ANY (:ids)")
_ITEMS: Final = text("SELECT DISTINCT item FROM offer_lists")
_INSERT: Final = text(
    f"INSERT INTO offer_lists ({', '.join(_NAMES)}) VALUES (:{', :'.join(_NAMES)}) ON CONFLICT DO NOTHING"
)
_UPDATE: Final = text(
    """
    UPDATE offer_lists SET status = :status, totals = :totals, approved_by = :approved_by, approved_at = :approved_at,
        cancelled_by = :cancelled_by, ticked = :ticked
    WHERE id = :id
    """
)
_LOAD_SHEET_REVIEW: Final = text("SELECT sheet_review FROM offer_lists WHERE id = :id")
_SAVE_SHEET_REVIEW: Final = text("UPDATE offer_lists SET sheet_review = :review WHERE id = :id")
_DELETE: Final = text("DELETE FROM offer_lists WHERE id = :id")


def load(session: Session, list_id: str) -> OfferList | None:
    row = session.execute(_LOAD, {"id": list_id}).one_or_none()
    return OfferList(*row) if row else None


def lock(session: Session, list_id: str) -> OfferList | None:
    row = session.execute(_LOCK, {"id": list_id}).one_or_none()
    return OfferList(*row) if row else None


def load_for_cases(session: Session, numbers: Collection[str]) -> dict[str, OfferList]:
    """Return the list of each case that holds a row."""
    rows = session.execute(_OF_CASES, {"numbers": list(numbers)})
    return {number: OfferList(*columns) for number, *columns in rows}


def load_many(session: Session, ids: Collection[str]) -> dict[str, OfferList]:
    return {row.id: OfferList(*row) for row in session.execute(_LOAD_MANY, {"ids": list(ids)})}


def list_items(session: Session) -> list[str]:
    return list(session.execute(_ITEMS).scalars())


def list_for_items(session: Session, items: Collection[str], offset: int, limit: int) -> list[OfferList]:
    rows = session.execute(_OF_ITEMS, {"items": list(items), "offset": offset, "limit": limit})
    return [OfferList(*row) for row in rows]


def insert(session: Session, offer_list: OfferList) -> bool:
    """Return False if the list exists."""
    return bool(session.execute(_INSERT, _to_values(offer_list)).rowcount)


def update(session: Session, offer_list: OfferList) -> None:
    session.execute(_UPDATE, _to_values(offer_list))


def load_sheet_review(session: Session, list_id: str) -> Review | None:
    """It may name thousands of lines, so it is not loaded with its list."""
    review: Review | None = session.execute(_LOAD_SHEET_REVIEW, {"id": list_id}).scalar_one()
    return review


def save_sheet_review(session: Session, list_id: str, review: Review) -> None:
    session.execute(_SAVE_SHEET_REVIEW, {"id": list_id, "review": json.dumps(review)})


def delete(session: Session, list_id: str) -> None:
    session.execute(_DELETE, {"id": list_id})


def _to_values(offer_list: OfferList) -> dict[str, Any]:
    return asdict(offer_list) | {"totals": json.dumps(offer_list.totals)}
