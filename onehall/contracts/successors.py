"""Which department has the work of a closed department or office, or of a service that has moved.

Stored cases, results and ratings keep the department that they had, and competence for them is inherited.
`chassis.domain.department_filter` has the same rule in SQL.

What is open counts for whoever has the work today (`Successors`). What was done counts for whoever had it then: an
event says so in `responsible`, and `HandoverHistory` answers for those of release 0.6 and older.

The catalogue applies successors when it loads an item. Publishing a new version of each item would invalidate drafts,
and the next import of an unchanged list would bring the closed department back.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Final, NamedTuple

NO_REGION: Final = "-"
"""Stands for the region of work that has none, such as a message to a whole department."""
ANY_REGION: Final = "*"
"""Stands for a region to which only the handovers of whole departments apply."""
OFFICE_DIGITS: Final = 6
"""The work of a township belongs to the office of its county."""


class Handover(NamedTuple):
    """The `successor` has the work of `department`: that of its office in a `region`, or of one `item`, or all of it if
    both are empty."""

    department: str
    region: str
    item: str
    successor: str


def office_region(region: str | None) -> str:
    return (region or NO_REGION)[:OFFICE_DIGITS]


class Successors:
    """All handovers of a city. It is false if there are none."""

    def __init__(self, handovers: Iterable[Sequence[str]] = ()) -> None:
        self.handovers: Final = tuple(sorted(Handover(*handover) for handover in handovers))
        self._next: Final = {handover[:3]: handover.successor for handover in self.handovers}
        self._hash: Final = hash(self.handovers)

    def __bool__(self) -> bool:
        return bool(self.handovers)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Successors) and self.handovers == other.handovers

    def __hash__(self) -> int:
        return self._hash

    @property
    def moves(self) -> list[Handover]:
        """The handovers of single services."""
        return [handover for handover in self.handovers if handover.item]

    def current(self, department: str, region: str | None, item: str | None = None) -> str:
        """Return the department that is responsible today for work that is stored under `department`."""
        return self.list_competent(department, region, item)[-1]

    def list_competent(self, department: str, region: str | None, item: str | None = None) -> list[str]:
        """Return the departments that may do this work, the responsible one last.

        A closed one stays competent, so that its staff and systems go on working until they are moved. One from which
        the service has moved does not.
        """
        competent = [department]
        moved_from = set()
        while self._next:
            department = competent[-1]
            # a move counts once, because a later merger may bring the service back
            if item and department not in moved_from and (department, "", item) in self._next:
                moved_from.add(department)
                competent = [self._next[department, "", item]]
                continue
            successor = self._next.get((department, office_region(region), "")) or self._next.get((department, "", ""))
            # the directory refuses closed entries that succeed each other, but must get an answer to find them
            if successor is None or successor in competent:
                break
            competent.append(successor)
        return competent

    def with_predecessors(self, departments: Iterable[str]) -> list[str]:
        """Return the departments, and all from which they may have inherited something."""
        return _reachable(departments, {(handover.successor, handover.department) for handover in self.handovers})

    def list_handovers_from(self, department: str) -> list[Handover]:
        """Return the handovers that may apply to work which is stored under this department."""
        reached = _reachable([department], {(handover.department, handover.successor) for handover in self.handovers})
        return [handover for handover in self.handovers if handover.department in reached]


def _reachable(start: Iterable[str], edges: set[tuple[str, str]]) -> list[str]:
    found = list(start)
    for node in found:
        found.extend(sorted(target for source, target in edges if source == node and target not in found))
    return found


NO_SUCCESSORS: Final = Successors()


class HandoverPeriod(NamedTuple):
    """`until` is None while the handover is in force."""

    handover: Handover
    since: datetime
    until: datetime | None

    def includes(self, at: datetime) -> bool:
        return self.since <= at and (self.until is None or at < self.until)


class HandoverHistory:
    """When each handover of a city was in force. It is false if there never was one."""

    def __init__(self, periods: Iterable[HandoverPeriod] = ()) -> None:
        self.periods: Final = tuple(periods)
        self.changes: Final = sorted({at for period in self.periods for at in (period.since, period.until) if at})
        self._in_force: Final[dict[int, Successors]] = {}

    def __bool__(self) -> bool:
        return bool(self.periods)

    def responsible(self, department: str, region: str | None, item: str | None, at: datetime) -> str:
        """Return the department that was responsible at that time for work that is stored under `department`."""
        changes = bisect_right(self.changes, at)
        if changes not in self._in_force:
            self._in_force[changes] = Successors(period.handover for period in self.periods if period.includes(at))
        return self._in_force[changes].current(department, region, item)
