"""The context in which an operator reads and changes the city, on a page or at the command line."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from chassis.db.database import Session
from chassis.domain.calendars import WEEKDAYS_EVERYWHERE, Calendars
from onehall.contracts.city import Directory
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city import directory
from services.cases.city.store import Version


@dataclass(frozen=True, slots=True)
class Editing:
    """One transaction. The entrypoint has checked that `author` may edit. The last fields are from the settings
    `ONEHALL_PLACES_FILE`, `ONEHALL_MESSAGE_DEPARTMENT` and `ONEHALL_CALENDAR_FILE`."""

    session: Session
    author: str
    catalogue: Catalogue
    places_file: Path | None = None
    front_office: str = ""
    calendars: Calendars = WEEKDAYS_EVERYWHERE

    def directory_of(self, version: Version, more_departments: Iterable[str] = ()) -> Directory:
        """Return the directory that editors see in this version."""
        used = directory.departments_of(self.catalogue, [self.front_office, *more_departments])
        return directory.with_implied(directory.entered(version, self.places_file), used)
