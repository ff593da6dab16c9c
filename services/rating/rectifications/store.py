"""The table with the data that only rectifications have: the rating that each one follows, and the sequence of its last
event. Other data is in the tables that they share with messages."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict, dataclass
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from services.rating.transaction import Transaction
from services.rating.venue_labels import LABEL_COLUMNS, label_venue


@dataclass(frozen=True, slots=True)
class Rated:
    """The rating that a rectification follows.

    `id` is the id of the rectification, and `opinion` the id of the rating. `told` (a stored name) is the number of
    events emitted about the rectification so far. `place` is the venue that was rated. It is stored with the rating.
    """

    id: str
    opinion: str
    score: int
    month: date
    reasons: tuple[str, ...] = ()
    told: int = 0
    place: str | None = None
    place_name: dict[str, str] | None = None


_COLUMNS: Final = ("id", "opinion", "score", "month", "reasons", "told")
_LISTED: Final = ", ".join(_COLUMNS)

_ADD = text(f"INSERT INTO rectifications ({_LISTED}) VALUES ({', '.join(f':{name}' for name in _COLUMNS)})")  # noqa: S608
_LIST = text(
    f"""
    SELECT r.id, r.opinion, r.score, r.month, r.reasons, r.told, places.id AS place, {LABEL_COLUMNS}
    FROM rectifications AS r LEFT JOIN anonymous_ratings AS rating ON rating.id = r.opinion
    LEFT JOIN places ON places.id = rating.place WHERE r.id = ANY (:ids)
    """  # noqa: S608
)
_CHANGE = text("UPDATE rectifications SET score = :score, reasons = :reasons WHERE id = :id")
_TAKE_BACK = text("UPDATE matter_entries SET encrypted_text = NULL WHERE matter = :id AND action = ANY (:actions)")
_DATE = text("UPDATE matter_entries SET at = :at WHERE matter = :id AND role = 'citizen'")
_COUNT = text("UPDATE rectifications SET told = told + 1 WHERE id = :id RETURNING told")
# open rectifications have no `closed_at`, and PostgreSQL sorts null as the latest time, so they come first
_OF_OPINION = text(
    """
    SELECT id FROM rectifications JOIN matters USING (id)
    WHERE opinion = :opinion AND (closed_at IS NULL OR NOT :is_open) ORDER BY closed_at DESC, id LIMIT 1
    """
)
_OF_CASE = text(
    """
    SELECT id FROM matters
    WHERE number = :number AND kind = 'rectification' AND status <> 'marked' AND outcome IS DISTINCT FROM 'dismissed'
    ORDER BY status = 'asked' DESC, closed_at DESC, id LIMIT 1
    """
)
_OF_OPINIONS = text(
    """
    SELECT DISTINCT ON (opinion) opinion, id, status, due_on, region FROM rectifications JOIN matters USING (id)
    WHERE opinion = ANY (:opinions) AND status <> 'marked' AND outcome IS DISTINCT FROM 'dismissed'
    ORDER BY opinion, closed_at DESC, id
    """
)


def add(session: Session, rated: Rated) -> None:
    session.execute(_ADD, asdict(rated) | {"reasons": list(rated.reasons)})


def list_rated(tx: Transaction, ids: Collection[str]) -> dict[str, Rated]:
    """Return the ratings that these rectifications follow, by the ids of the rectifications."""
    rows = tx.session.execute(_LIST, {"ids": list(ids)}) if ids else ()
    return {row.id: _rated(tx, row) for row in rows}


def _rated(tx: Transaction, row: Row[Any]) -> Rated:
    values = {name: getattr(row, name) for name in (*_COLUMNS, "place")}
    values["reasons"] = tuple(row.reasons)
    if row.place is not None:
        values["place_name"] = label_venue(tx.places, row)
    return Rated(**values)


def change(session: Session, ticket_id: str, score: int, reasons: Collection[str]) -> None:
    session.execute(_CHANGE, {"id": ticket_id, "score": score, "reasons": list(reasons)})


def take_back_texts(session: Session, ticket_id: str, actions: Collection[str]) -> None:
    """Delete the texts of certain actions from the history of a rectification after a bad rating."""
    session.execute(_TAKE_BACK, {"id": ticket_id, "actions": list(actions)})


def date_entries(session: Session, ticket_id: str, at: datetime) -> None:
    """Set the same time for all entries that the author of the rating has made in the history, in order to hide the
    real times."""
    session.execute(_DATE, {"id": ticket_id, "at": at})


def count_event(session: Session, ticket_id: str) -> int:
    """Return the sequence number for the next event about a rectification after a bad rating. The rectification must be
    locked."""
    return int(session.execute(_COUNT, {"id": ticket_id}).scalar_one())


def find_of_opinion(session: Session, opinion: str, *, is_open: bool = False) -> str | None:
    """Return the id of the last rectification that followed a rating, or None. With `is_open`, return it only if it is
    still open."""
    found: str | None = session.execute(_OF_OPINION, {"opinion": opinion, "is_open": is_open}).scalar_one_or_none()
    return found


def list_of_opinions(session: Session, opinions: Collection[str]) -> dict[str, Any]:
    """Return the rectifications that followed these ratings, by the rating: the open one if there is any, or else the
    last one.

    Each row has its `id`, `status`, `due_on` and `region`. Ratings without a rectification are left out.
    """
    rows = session.execute(_OF_OPINIONS, {"opinions": list(opinions)}) if opinions else ()
    return {row.opinion: row for row in rows}


def find_of_case(session: Session, number: str) -> str | None:
    """Return the id of the rectification that a citizen sees for a case after a bad rating. This is the one about which
    they are asked now. If there is none, it is an open one, or else the last one."""
    found: str | None = session.execute(_OF_CASE, {"number": number}).scalar_one_or_none()
    return found
