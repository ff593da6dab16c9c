"""The context in which commands read and change the city's directory in the database of `cases`."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from pydantic_settings import BaseSettings, SettingsConfigDict

from chassis.config import settings
from chassis.domain import calendars
from chassis.domain.deadline_settings import CalendarFile
from chassis.domain.place_settings import PlacesFile
from cli.common.identity_context import operator_actor
from cli.common.settings_and_databases import cases_database, identity_database
from onehall.contracts.city import City, Directory, InUse
from services.cases.catalogue import cache
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city import directory, store, translations
from services.cases.city.edit_context import Editing
from services.identity.people.staff import queries as staff_queries


class CitySettings(BaseSettings):
    """The settings of `cases` on which the directory in force depends."""

    model_config = SettingsConfigDict(env_prefix="ONEHALL_", env_ignore_empty=True, frozen=True, extra="ignore")

    places_file: PlacesFile | None = None
    message_department: str = ""
    calendar_file: CalendarFile | None = None


@contextmanager
def editing() -> Iterator[Editing]:
    """Open a transaction for the functions of `services.cases.city`, in the name of whoever runs the command."""
    database = cases_database()
    chosen = settings.load(CitySettings)
    with database.transaction() as session:
        catalogue = cache.load(session)
    with database.transaction() as session:
        yield Editing(
            session,
            operator_actor().subject,
            catalogue,
            chosen.places_file,
            chosen.message_department,
            calendars.published(chosen.calendar_file),
        )


def current_city() -> City:
    """Return the city as the pages know it."""
    with editing() as opened:
        version = store.load_newest(opened.session)
    return City(
        tag="",
        source="file" if opened.places_file else "database",
        is_declared=opened.places_file is not None or version.is_declared,
        undeclared_halls=version.undeclared_halls,
        directory=directory.for_readers(opened.directory_of(version)),
        site=translations.completed(version.site),
    )


def in_use() -> InUse:
    with identity_database().transaction() as session:
        return staff_queries.in_use(session)


def read_directory(catalogue: Catalogue | None) -> tuple[Directory, bool]:
    """Return the directory with all languages, and whether it is declared.

    With a `catalogue`, it also has the departments that only items name. So has a places file, which lists none.
    """
    database, chosen = cases_database(), settings.load(CitySettings)
    with database.transaction() as session:
        version = store.load_newest(session)
        if catalogue is None and chosen.places_file is not None:
            catalogue = cache.load(session)
    used = directory.departments_of(catalogue, [chosen.message_department]) if catalogue else {}
    entered = directory.with_implied(directory.entered(version, chosen.places_file), used)
    return directory.for_readers(entered), version.is_declared or chosen.places_file is not None
