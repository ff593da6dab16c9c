"""Stores the handovers between departments, and shows items under the department that has them today.

Published versions and their sources are not rewritten. So a merger is one short transaction, drafts stay valid, and a
list or file that still names the old department cannot undo it.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.util import clock
from onehall.contracts.city import Text
from onehall.contracts.successors import NO_SUCCESSORS, Handover, HandoverHistory, HandoverPeriod, Successors
from services.cases.catalogue.service_item import ServiceItem

CHANGED: Final = "handovers-changed"
"""The job that notifies the offices which have got cases. Its data has the handovers from `before` the change."""

_LOAD: Final = text("SELECT department, region, item, successor, successor_name FROM successors")
# a trigger on `successors` writes the periods
_LOAD_PERIODS: Final = text(
    "SELECT department, region, item, successor, since, until FROM handover_periods ORDER BY id"
)
_CLEAR: Final = text("DELETE FROM successors")
_ADD: Final = text("INSERT INTO successors SELECT * FROM json_populate_recordset(NULL::successors, :rows)")


@dataclass(frozen=True, slots=True)
class Handovers:
    """The successors, with the names that their items show."""

    successors: Successors = NO_SUCCESSORS
    names: Mapping[str, Text] = field(default_factory=dict, hash=False)

    def apply(self, description: dict[str, Any]) -> ServiceItem:
        """Return an item with today's departments. An `authority` that is another body stays: the law names it."""
        if not self.successors:
            return ServiceItem(description)

        def current(department: str) -> str:
            return self.successors.current(department, description["region"], description["code"])

        item: dict[str, Any] = description | {"department": current(description["department"])}
        if item["department"] != description["department"]:
            item.pop("department_name", None)
            if item["department"] in self.names:
                item["department_name"] = self.names[item["department"]]
            if item.get("authority") == description["department"]:
                del item["authority"]
        if "steps" in item:
            item["steps"] = [dict(step) for step in item["steps"]]
        for step in item.get("steps", ()):
            if step.get("department") and current(step["department"]) != step["department"]:
                step["department"] = current(step["department"])
                # otherwise an inherited case would be passed on to the department that has it already
                if step["department"] == item["department"]:
                    del step["department"]
            if step.get("delegates"):
                step["delegates"] = list(dict.fromkeys(map(current, step["delegates"])))
        return ServiceItem(description) if item == description else ServiceItem(item, description)


def load(session: Session) -> Handovers:
    rows = session.execute(_LOAD).all()
    names = {row.successor: row.successor_name for row in rows if row.successor_name}
    return Handovers(Successors(row[:4] for row in rows), names)


def load_history(session: Session) -> HandoverHistory:
    rows = session.execute(_LOAD_PERIODS)
    return HandoverHistory(HandoverPeriod(Handover(*row[:4]), row.since, row.until) for row in rows)


def save(session: Session, handovers: Handovers) -> None:
    """Replace all handovers. The caller holds the catalogue's lock, and raises its revision."""
    before = load(session).successors
    if before != handovers.successors:
        job_scheduler.at(session, clock.now(), CHANGED, str(uuid.uuid4()), {"before": before.handovers})
    rows = [
        handover._asdict() | {"successor_name": handovers.names.get(handover.successor)}
        for handover in handovers.successors.handovers
    ]
    session.execute(_CLEAR)
    session.execute(_ADD, {"rows": json.dumps(rows, ensure_ascii=False)})


def with_moves(successors: Successors, moves: Iterable[tuple[Mapping[str, Any], str]]) -> Successors:
    """Return the successors after items have moved. Each move is a stored description, and its new department."""
    targets = {handover[:3]: handover.successor for handover in successors.handovers}
    for description, department in moves:
        code = description["code"]
        before = successors.current(description["department"], description["region"], code)
        after = successors.current(department, description["region"])
        if before == after:
            continue
        for key in [key for key in targets if key[2] == code]:
            targets[key] = after
        targets[before, "", code] = after
        targets.pop((after, "", code), None)
    return Successors(Handover(*key, successor) for key, successor in targets.items())


def follow_import(session: Session, before: Iterable[Mapping[str, Any]], after: Mapping[str, dict[str, Any]]) -> None:
    """Hand over the work of the items to which a list gives another department."""
    moved = [item for item in before if item["department"] != after[item["code"]]["department"]]
    if not moved:
        return
    known = load(session)
    successors = with_moves(known.successors, [(item, after[item["code"]]["department"]) for item in moved])
    names = {item["department"]: item["department_name"] for item in after.values() if "department_name" in item}
    save(session, Handovers(successors, {**names, **known.names}))
