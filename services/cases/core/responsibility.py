"""Which department was responsible for a case when something happened to it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple, Protocol

from chassis.db.database import Session
from chassis.messaging import successor_routing
from onehall.contracts.events import CaseEvent, CaseTransferred
from onehall.contracts.successors import HandoverHistory


class Placed(Protocol):
    """A case or an event, as it is stored."""

    @property
    def department(self) -> str: ...
    @property
    def region(self) -> str: ...
    @property
    def item(self) -> str: ...


class Responsible(NamedTuple):
    department: str
    region: str


def find_current(session: Session, work: Placed) -> str:
    """Return the department to record as responsible for what happens now."""
    return successor_routing.get_successors(session).current(work.department, work.region, work.item)


def with_responsible(session: Session, event: CaseEvent) -> CaseEvent:
    return replace(event, responsible=find_current(session, event))


def list_responsible(case: Placed, history: Sequence[Any], handovers: HandoverHistory) -> dict[int, Responsible]:
    """Return who was responsible for each entry of a case's whole history, by its sequence.

    Where an entry does not record it, as after the import of running cases, the handovers decide.
    """
    stored = Responsible(case.department, case.region)
    found = {}
    for entry in reversed(history):
        department = entry.responsible or handovers.responsible(stored.department, stored.region, case.item, entry.at)
        found[entry.sequence] = Responsible(department, stored.region)
        if entry.event == CaseTransferred.type:
            details = entry.details or {}
            stored = Responsible(details.get("giver", stored.department), details.get("giver_region", stored.region))
    return found
