"""The one rule for whether a booking can be served. Previews apply it to the city as it would be after a change, and
`hall_queue.booking_review` to the city as it is."""

from __future__ import annotations

from bisect import bisect_left, bisect_right, insort
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.calendars import Calendars
from chassis.domain.opening_hours import times_on
from chassis.domain.places import Hall
from chassis.domain.working_days import LOCAL, day_of, start_of
from onehall.contracts.city import BookingConflict, Line, serves
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cross_region.city_directory import Places

_VISITS: Final = text(
    """
    SELECT CAST(id AS text), hall, line, item, starts_at, state <> 'booked', account IS NOT NULL FROM tickets
    WHERE hall = ANY (:halls) AND day >= :today AND state IN ('booked', 'waiting', 'called', 'serving')
        AND starts_at IS NOT NULL
    ORDER BY state = 'booked' AND starts_at > :now, booked_at, id
    """
)


@dataclass(frozen=True, slots=True)
class Visit:
    id: str
    hall: str
    line: str
    item: str
    starts_at: datetime
    has_arrived: bool
    has_account: bool


def load_visits(session: Session, halls: Iterable[str], now: datetime) -> list[Visit]:
    """Return the booked visits from today on, by their claim to a place: who is there, then who has booked first."""
    return [Visit(*row) for row in session.execute(_VISITS, {"halls": list(halls), "today": day_of(now), "now": now})]


def count_overlapping(starts: Sequence[datetime], start: datetime, length: timedelta) -> int:
    """Return the most places that the visits at the sorted `starts` take at once, during a visit at `start`."""
    moments = {start, *starts[bisect_right(starts, start) : bisect_left(starts, start + length)]}
    return max(bisect_right(starts, moment) - bisect_right(starts, moment - length) for moment in moments)


def list_serving_lines(places: Places, hall: Hall, item: ServiceItem) -> list[Line]:
    """Return the lines that serve an item in one of the halls for its region."""
    department = places.successors.current(item.department, item.region, item.code)
    if item.is_withdrawn or not hall.hosts(department):
        return []
    return [line for line in hall.lines.values() if serves(line, item.code, department)]


@dataclass(frozen=True, slots=True)
class ConflictFinder:
    places: Places
    catalogue: Catalogue
    calendars: Calendars
    now: datetime

    def find(self, visits: Iterable[Visit]) -> dict[Visit, BookingConflict]:
        """Bookings may fill all places of a line, so that fewer bookable places alone cancel nothing."""
        conflicts: dict[Visit, BookingConflict] = {}
        kept: dict[tuple[str, str], list[datetime]] = defaultdict(list)
        for visit in visits:
            starts = kept[visit.hall, visit.line]
            if not visit.has_arrived and (conflict := self._check_offer(visit) or self._check_time(visit, starts)):
                conflicts[visit] = conflict
            else:
                insort(starts, visit.starts_at)
        return conflicts

    def _check_offer(self, visit: Visit) -> BookingConflict | None:
        if visit.item not in self.catalogue or self.catalogue.is_withdrawn(visit.item):
            return "withdrawn"
        hall = self.places.halls.get(visit.hall)
        if hall is None or hall.is_closed or hall.is_closed_on(day_of(visit.starts_at)):
            return "closed"
        item = self.catalogue.get(visit.item)
        is_competent = any(other is hall for other in self.places.halls_for(item.region))
        if not is_competent or hall.lines.get(visit.line) not in list_serving_lines(self.places, hall, item):
            return "line"
        return None

    def _check_time(self, visit: Visit, taken: Sequence[datetime]) -> BookingConflict | None:
        if visit.starts_at <= self.now:
            return None
        hall = self.places.halls[visit.hall]
        line = hall.lines[visit.line]
        day = day_of(visit.starts_at)
        length = timedelta(minutes=line["minutes"])
        hour, minute = divmod((visit.starts_at + length - start_of(day)) // timedelta(minutes=1), 60)
        begins = f"{visit.starts_at.astimezone(LOCAL):%H:%M}"
        hours = times_on(line["opening"], self.calendars.of(hall.region), day)
        if not any(opens <= begins and f"{hour:02}:{minute:02}" <= closes for opens, closes in hours):
            return "hours"
        if count_overlapping(taken, visit.starts_at, length) >= line["places"]:
            return "overlap"
        return None
