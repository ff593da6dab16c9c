"""The context in which commands read and change the city's directory in the database of `cases`."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from chassis.config import settings
from chassis.domain import calendars
from cli.common.identity_context import operator_actor
from cli.common.settings_and_databases import cases_database, identity_database
from onehall.contracts.city import City, Directory, InUse
from services.cases.catalogue import cache
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city import current_directory, directory, store, translations
from services.cases.city.edit_context import Editing
from services.identity.people.staff import queries as staff_queries


@contextmanager
def editing() -> Iterator[Editing]:
    """Open a transaction for the functions of `services.cases.city`, in the name of whoever runs the command."""
    database = cases_database()
    chosen = settings.load(current_directory.CitySettings)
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
    return current_directory.read_directory(cases_database(), catalogue)
