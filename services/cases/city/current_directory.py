"""Reads the directory in force for a process that is not the service: a command, or an import."""

from __future__ import annotations

from pydantic_settings import BaseSettings, SettingsConfigDict

from chassis.config import settings
from chassis.db.database import Database, Session
from chassis.domain.deadline_settings import CalendarFile
from chassis.domain.place_settings import PlacesFile
from onehall.contracts.city import Directory
from services.cases.catalogue import cache
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city import directory, store


class CitySettings(BaseSettings):
    """The settings of `cases` on which the directory in force depends."""

    model_config = SettingsConfigDict(env_prefix="ONEHALL_", env_ignore_empty=True, frozen=True, extra="ignore")

    places_file: PlacesFile | None = None
    message_department: str = ""
    calendar_file: CalendarFile | None = None


def read_entered(session: Session) -> Directory:
    """Return the directory from which the service makes its `Places`: with all languages, but no implied entries."""
    return directory.for_readers(directory.entered(store.load_newest(session), settings.load(CitySettings).places_file))


def read_directory(database: Database, catalogue: Catalogue | None = None) -> tuple[Directory, bool]:
    """Return the directory with all languages, and whether it is declared.

    With a `catalogue`, it also has the departments that only items name. So has a places file, which lists none.
    """
    chosen = settings.load(CitySettings)
    with database.transaction() as session:
        version = store.load_newest(session)
        if catalogue is None and chosen.places_file is not None:
            catalogue = cache.load(session)
    used = directory.departments_of(catalogue, [chosen.message_department]) if catalogue else {}
    entered = directory.with_implied(directory.entered(version, chosen.places_file), used)
    return directory.for_readers(entered), version.is_declared or chosen.places_file is not None
