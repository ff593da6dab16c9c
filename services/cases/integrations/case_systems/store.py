"""The SQL statements for the case systems of departments, and for the cases that they have."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.domain.department_filter import in_department
from chassis.domain.region_filter import in_area
from onehall.contracts.events import CaseAssigned, CaseReopened
from services.cases.rules.workflow.states import OPEN

_OPEN: Final = ", ".join(f"'{status}'" for status in OPEN)
_HAS: Final = f"assignee = subject AND status IN ({_OPEN}) AND {in_department('coalesce(handler, cases.department)')}"
# a system that serves all regions belongs to the officers of each hall, too
_SYSTEMS: Final = text(
    f"SELECT subject, name, area, township, seen_at,"  # noqa: S608
    f" (SELECT count(*) FROM cases WHERE {_HAS} AND {in_area()}) AS open"
    " FROM case_staff WHERE is_system AND department = :department"
    " AND (CAST(:area AS text) IS NULL OR starts_with(:area, area) OR starts_with(area, :area))"
    " ORDER BY name, subject"
)
_CHOOSE: Final = text(
    "INSERT INTO system_choices (item, system) SELECT unnest(CAST(:items AS text[])), :system"
    " ON CONFLICT (item) DO UPDATE SET system = excluded.system"
)
# whoever ends the choice waits for the cases that are just given, and then finds them
_STILL_CHOSEN: Final = text(
    "SELECT item FROM system_choices WHERE item = ANY (CAST(:items AS text[])) AND system = :system"
    " ORDER BY item FOR SHARE"
)
_END: Final = text(
    "DELETE FROM system_choices WHERE item = ANY (CAST(:items AS text[]))"
    " AND (CAST(:system AS text) IS NULL OR system = :system)"
)
_HELD: Final = text(
    f"SELECT number FROM cases WHERE assignee = :system AND status IN ({_OPEN}) AND {in_area()}"  # noqa: S608
    f" AND {in_department('coalesce(handler, department)')} AND number > :after"
    " AND (CAST(:since AS timestamptz) IS NULL OR NOT EXISTS ("
    "SELECT FROM system_choices AS chosen WHERE chosen.item = cases.item AND chosen.system = :system)"
    " AND NOT EXISTS (SELECT FROM case_history AS entry WHERE entry.number = cases.number AND entry.at >= :since"
    f" AND entry.event IN ('{CaseAssigned.type}', '{CaseReopened.type}')))"
    " ORDER BY number LIMIT :most"
)
_FREE: Final = text(
    f"SELECT number FROM cases WHERE item = ANY (CAST(:items AS text[])) AND status IN ({_OPEN}) AND {in_area()}"  # noqa: S608
    f" AND assignee IS NULL AND handler IS NULL AND {in_department()} AND number > :after"
    " ORDER BY number LIMIT :most"
)


def list_systems(session: Session, who: Mapping[str, Any]) -> Sequence[Row[Any]]:
    """List the department's systems, each with the number of its open cases. `who` has the `department` and the
    `area`."""
    return session.execute(_SYSTEMS, dict(who)).all()


def choose(session: Session, items: Sequence[str], system: str) -> None:
    """Save that the system gets the new cases of these items."""
    session.execute(_CHOOSE, {"items": list(items), "system": system})


def list_still_chosen(session: Session, items: Sequence[str], system: str) -> list[str]:
    """Return those of the items whose new cases the system gets. Nobody can change that before the transaction ends."""
    return list(session.execute(_STILL_CHOSEN, {"items": list(items), "system": system}).scalars())


def end_choice(session: Session, items: Sequence[str], system: str | None = None) -> None:
    """Let officers get the new cases of these items again. With a `system`, only its items change."""
    session.execute(_END, {"items": list(items), "system": system})


def list_held(
    session: Session, who: Mapping[str, Any], system: str, after: str, limit: int, since: str | None = None
) -> list[str]:
    """List the open cases that the system has, in the order of their numbers. With a time (`since`), only those that
    nobody has given to it on purpose since then: by choosing it again for the item, or by assigning or reopening the
    case. The time of the filing says nothing, because a filing that began earlier may have been saved later."""
    values = {"system": system, "after": after, "most": limit, "since": since}
    return list(session.execute(_HELD, {**who, **values}).scalars())


def list_free(session: Session, who: Mapping[str, Any], items: Sequence[str], after: str, limit: int) -> list[str]:
    """List the open cases of these items on which nobody works, in the order of their numbers."""
    return list(session.execute(_FREE, {**who, "items": list(items), "after": after, "most": limit}).scalars())
