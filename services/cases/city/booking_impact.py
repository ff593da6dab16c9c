"""What a change of the directory means for bookings."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from chassis.db import job_scheduler
from chassis.domain.places import Hall
from chassis.domain.responses.bookings import DAYS_AHEAD
from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts.city import AffectedBookings
from services.cases.city.booking_conflicts import ConflictFinder, load_visits
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.edit_context import Editing

RELOCATED: Final = "hall-relocated"
REOPENED: Final = "hall-day-reopened"


@dataclass(frozen=True, slots=True)
class BookingImpact:
    editing: Editing
    before: Places
    after: Places
    now: datetime

    def preview(self) -> list[AffectedBookings]:
        editing = self.editing
        visits = load_visits(editing.session, self.before.halls, self.now)
        known = ConflictFinder(self.before, editing.catalogue, editing.calendars, self.now).find(visits)
        visits = [visit for visit in visits if visit not in known]
        conflicts = ConflictFinder(self.after, editing.catalogue, editing.calendars, self.now).find(visits)
        relocated = self._list_relocated()
        groups: dict[tuple[str, str, str], AffectedBookings] = {}
        for visit in sorted(visits, key=lambda visit: (visit.hall, visit.starts_at)):
            if visit in conflicts or (visit.hall in relocated and not visit.has_arrived):
                new = AffectedBookings(
                    hall=self.before.halls[visit.hall].name,
                    day=day_of(visit.starts_at).isoformat(),
                    reason=conflicts.get(visit) or "address",
                    times=[],
                    callers=0,
                )
                group = groups.setdefault((visit.hall, new["day"], new["reason"]), new)
                group["times"].append(f"{visit.starts_at.astimezone(LOCAL):%H:%M}")
                group["callers"] += not visit.has_account
        return list(groups.values())

    def schedule_effects(self) -> None:
        """Schedule what the review of bookings cannot see in the new directory alone."""
        session = self.editing.session
        for code in self._list_relocated():
            job_scheduler.at(session, self.now, RELOCATED, code, {})
        days = [day_of(self.now) + timedelta(days=ahead) for ahead in range(DAYS_AHEAD + 1)]
        for old, new in self._pair_halls():
            for day in days:
                if old.is_closed_on(day) and not new.is_closed_on(day):
                    data = {"hall": new.code, "day": day.isoformat()}
                    job_scheduler.at(session, self.now, REOPENED, f"{new.code} {day}", data)

    def _list_relocated(self) -> list[str]:
        """A first address, or a new translation, is no move."""
        return [
            new.code
            for old, new in self._pair_halls()
            if old.contact.address
            and new.contact.address
            and old.contact.address["zh-Hans"] != new.contact.address["zh-Hans"]
        ]

    def _pair_halls(self) -> Iterator[tuple[Hall, Hall]]:
        for code, old in self.before.halls.items():
            if old.lines and code in self.after.halls:
                yield old, self.after.halls[code]
