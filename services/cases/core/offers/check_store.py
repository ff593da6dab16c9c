"""The last check of a list's rows. It has line numbers, and nothing that names anybody."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, datetime
from typing import Final

from pydantic import TypeAdapter
from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.identity_verification import Comparison

_LOAD: Final = text("SELECT CAST(last_check AS text) FROM offer_lists WHERE id = :id")
_SAVE: Final = text("UPDATE offer_lists SET last_check = :check WHERE id = :id")
_HASH_OTHERS: Final = text(
    "SELECT md5(coalesce(string_agg(concat(id, status), '' ORDER BY id), '')) FROM offer_lists"
    " WHERE item = ANY (:items) AND id <> :id AND last_day >= :today"
)


@dataclass(frozen=True, slots=True)
class EarlierGrants:
    """The grants that came from one list, or from none. `tick` is a hash of their cases and lines."""

    list_id: str | None
    tick: str
    first_day: str
    last_day: str
    lines: list[int]


@dataclass(frozen=True, slots=True)
class OtherList:
    """Another list that can still grant the people in these lines. Titles are not unique."""

    id: str
    title: str
    lines: list[int]


@dataclass(frozen=True, slots=True)
class Findings:
    """What would send unused rows to an officer. None stands for what cannot be known at the moment."""

    earlier: list[EarlierGrants] | None
    overlaps: list[OtherList] | None
    referred_lines: list[int]
    other_name_lines: list[int]

    def list_subjects(self) -> set[tuple[str, object]]:
        """Return what an approver is warned of, apart from how many people another list has or has paid."""
        subjects: set[tuple[str, object]] = set()
        if self.earlier is None or self.overlaps is None:
            subjects.add(("unknown", None))
        for group in self.earlier or ():
            subjects.add(("paid", group.list_id))
        for overlap in self.overlaps or ():
            subjects.add(("listed", overlap.id))
        for line in self.referred_lines:
            subjects.add(("referred", line))
        for line in self.other_name_lines:
            subjects.add(("named", line))
        return subjects


@dataclass(frozen=True, slots=True)
class ListCheck:
    """`other_lists` is the result of `hash_other_lists` at that time."""

    checked_at: datetime
    other_lists: str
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


def hash_other_lists(session: Session, list_id: str, items: Collection[str], today: date) -> str:
    """The hash changes when another list of these items is uploaded, approved or cancelled, or ends."""
    values = {"id": list_id, "items": list(items), "today": today}
    return str(session.execute(_HASH_OTHERS, values).scalar_one())
