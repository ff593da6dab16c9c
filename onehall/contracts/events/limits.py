"""Events about the deadlines (time limits) of a case."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from onehall.contracts.events.cases import CaseEvent

EXTENSION: Final = "extension"
"""The `moved_by` of `CaseLimitMoved` if a supervisor has extended the limit."""


@dataclass(frozen=True, slots=True)
class CaseLapsed(CaseEvent):
    """The applicant did not answer by the day `until`, so the case has ended without a decision."""

    type = "case.lapsed"

    until: str


@dataclass(frozen=True, slots=True)
class CaseLimitMoved(CaseEvent):
    """Time limits of the case were recalculated, for example because the calendar of working days has changed.

    The promised limit now ends on `due_on`, and the applicant's last day is `until`. A limit that has not changed is
    `-`.

    After an extension by a supervisor, `moved_by` is `extension`, and `statutory_due_on` is the new last day by law.
    """

    type = "case.limit-moved"

    due_on: str = "-"
    until: str = "-"
    moved_by: str = "-"
    statutory_due_on: str = "-"


@dataclass(frozen=True, slots=True)
class CaseDueSoon(CaseEvent):
    """The promised time limit of the case ends soon. Its last day is `due_on`."""

    type = "case.due-soon"

    due_on: str


@dataclass(frozen=True, slots=True)
class CaseOverdue(CaseEvent):
    """The case is still open after a time limit, `promised` or `statutory`. The limit's last day was `due_on`."""

    type = "case.overdue"

    due_on: str
    limit: str


@dataclass(frozen=True, slots=True)
class CaseEscalated(CaseEvent):
    """The case has been overdue for so long that the next `level` is notified: the people with this `role`.

    Levels count from 1. If the role belongs to a department, only `handler` is notified, the department that works on
    the case (`-` in older events).
    """

    type = "case.escalated"

    due_on: str
    level: int
    role: str
    handler: str = "-"
