"""Reads the anonymous ratings that officers of a department may see."""

from __future__ import annotations

from datetime import date
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.department_filter import department_values, in_department
from chassis.domain.region_filter import township_or_area
from onehall.contracts.actors import Actor
from onehall.contracts.regions import is_competent
from services.rating.encounters.anonymous_store import COLUMNS, AnonymousRating, read_rating
from services.rating.township_filter import in_township
from services.rating.townships import find_township
from services.rating.transaction import Transaction

_PAGE: Final = text(
    f"""
    SELECT {", ".join(COLUMNS)} FROM anonymous_ratings
    WHERE {in_department()} AND {in_township("NULL")} AND (month, id) < (:month, :after)
    ORDER BY month DESC, id DESC LIMIT :limit
    """  # noqa: S608 - the names are our own
)
_WHERE: Final = text("SELECT department, region, item FROM anonymous_ratings WHERE id = :id")


def may_read(actor: Actor) -> bool:
    """Return whether the actor may read anonymous ratings at all. Only officers may, and only if they act for
    themselves."""
    return actor.department is not None and actor.act is None and actor.has_role("officer")


def list_page(tx: Transaction, after: tuple[date, str], limit: int) -> list[AnonymousRating]:
    """Return one page of the anonymous ratings that an officer may read, the latest months first. Within a month the
    order is random."""
    whose = department_values(tx.actor) | {"area": township_or_area(tx.actor)}
    rows = tx.session.execute(_PAGE, whose | {"month": after[0], "after": after[1], "limit": limit})
    return [read_rating(tx, row) for row in rows]


def may_read_rating(session: Session, actor: Actor, rating: str) -> bool:
    """Return whether an anonymous rating with this id exists and the actor may read it."""
    where = session.execute(_WHERE, {"id": rating}).one_or_none() if may_read(actor) else None
    if where is None:
        return False
    return is_competent(actor, where.department, where.region, where.item, find_township(where.region, None))
