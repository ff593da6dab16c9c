"""Where the prefilled answers of a case are from, and what the applicant has done with them. No value is stored here.

An answer without an origin was typed, or its origin was not recorded.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from dataclasses import asdict, dataclass, replace
from enum import StrEnum
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared

_SAVE: Final = Prepared("save_origins", "UPDATE cases SET origins = CAST(:origins AS jsonb) WHERE number = :number")
_SAVE_BEGUN_FROM: Final = text("UPDATE cases SET begun_from = :earlier WHERE number = :number")
_LOAD: Final = text("SELECT origins FROM cases WHERE number = :number")


class State(StrEnum):
    KEPT = "kept"
    CHANGED = "changed"
    EMPTIED = "emptied"


@dataclass(frozen=True, slots=True)
class Origin:
    source: str
    """One of `applicant_facts.SOURCES`."""
    state: State
    licence: str | None = None
    """The number of the chosen licence, if that states the value. The value is then about whom the licence names."""


Origins = Mapping[str, Origin]
"""By the name of the question or the group."""


def find_state(prefilled: Any, answer: Any) -> State:
    if answer is None:
        return State.EMPTIED
    return State.KEPT if is_same_answer(prefilled, answer) else State.CHANGED


def is_same_answer(first: Any, second: Any) -> bool:
    """Rows are the same if their cells are, whatever their ids."""
    return bool(_without_ids(first) == _without_ids(second))


def _without_ids(answer: Any) -> Any:
    if isinstance(answer, list):
        return list(map(_without_ids, answer))
    if isinstance(answer, dict):
        return {name: cell for name, cell in answer.items() if name != "id"}
    return answer


def mark_changed(session: Session, number: str, changed: Collection[str], answers: Mapping[str, Any]) -> None:
    """Record that a correction has changed these answers or cells. A missing one may only have been omitted, so it
    loses its origin and does not count as emptied."""
    names = {key.partition("-")[0] for key in changed}
    before = load(session, number) if names else {}
    if names.isdisjoint(before):
        return
    after = {}
    for name, origin in before.items():
        if name not in names:
            after[name] = origin
        elif name in answers:
            after[name] = replace(origin, state=State.CHANGED)
    save(session, number, after)


def save(session: Session, number: str, origins: Origins) -> None:
    content = json.dumps({name: asdict(origin) for name, origin in origins.items()})
    _SAVE.execute_with_next(session, {"number": number, "origins": content})


def save_begun_from(session: Session, number: str, earlier: str) -> None:
    session.execute(_SAVE_BEGUN_FROM, {"number": number, "earlier": earlier})


def load(session: Session, number: str) -> Origins:
    return parse(session.execute(_LOAD, {"number": number}).scalar_one())


def parse(stored: Mapping[str, Any] | None) -> Origins:
    return {
        name: Origin(origin["source"], State(origin["state"]), origin["licence"])
        for name, origin in (stored or {}).items()
    }
