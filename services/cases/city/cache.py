"""Caches the city in the memory of a running process. Each save raises the revision of the catalogue, so one timer and
one statement watch both."""

from __future__ import annotations

import hashlib
import json
import threading
from dataclasses import dataclass, replace
from datetime import date

from chassis.db.database import Database, Session
from chassis.domain import service_referrals, shared_option_lists
from chassis.domain.place_settings import PlaceSettings
from chassis.util import clock
from onehall.contracts.city import City
from onehall.contracts.successors import Successors
from services.cases.catalogue import handovers
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city import directory, store, translations
from services.cases.city.cross_region.city_directory import Places
from services.cases.settings import CasesSettings


@dataclass(frozen=True, slots=True)
class Loaded:
    """The newest version of the city at this revision of the catalogue. Opening hours name the closed days from `day`
    on."""

    day: date
    catalogue_revision: int
    version: store.Version
    places: Places
    referrals: tuple[service_referrals.ServiceReferral, ...]
    has_records: bool = False


class LiveCity:
    """The city in the memory of one process, shared by all calls."""

    def __init__(self) -> None:
        self._loaded: Loaded | None = None
        self._city: tuple[Loaded, Catalogue, City] | None = None
        self._loading = threading.Lock()

    def current(self, database: Database, settings: CasesSettings) -> Loaded:
        """Raise `ServiceUnavailable` only if nothing was loaded yet."""
        return self._loaded or self.refresh(database, settings)

    def within(self, session: Session, settings: PlaceSettings) -> Loaded:
        """Like `current`, for a caller that holds a connection: waiting for a second one could exhaust the pool."""
        return self._loaded or _loaded(0, store.load_newest(session), handovers.load(session).successors, settings)

    def refresh(self, database: Database, settings: CasesSettings) -> Loaded:
        """Load the city again if it has changed. Until that is done, other calls read the old one."""
        with self._loading:
            before = self._loaded if self._loaded and self._loaded.day == clock.now().date() else None
            with database.transaction() as session:
                # read the revision first: a save during this function is then loaded once more, not missed
                revision = catalogue_store.get_revision(session)
                if before is not None and before.catalogue_revision == revision:
                    return before
                version = store.load_newest(session)
                if version.revision == 0 and settings.is_demo and settings.places_file is None:
                    version = _add_demo(session)
                successors = handovers.load(session).successors
                has_records = store.has_records(session)
            if before is not None and before.version == version and before.places.successors == successors:
                self._loaded = replace(before, catalogue_revision=revision, has_records=has_records)
            else:
                self._loaded = replace(_loaded(revision, version, successors, settings), has_records=has_records)
            return self._loaded

    def city(self, database: Database, settings: CasesSettings, catalogue: Catalogue) -> City:
        """Return what readers get. It depends on the catalogue, whose items may use further departments."""
        loaded = self.current(database, settings)
        if self._city is None or self._city[0] is not loaded or self._city[1] is not catalogue:
            self._city = loaded, catalogue, _city(loaded, catalogue, settings)
        return self._city[2]


def _add_demo(session: Session) -> store.Version:
    catalogue_store.lock(session)
    if store.load_newest(session).revision == 0:
        store.add(session, store.Version(1, directory.of_demo(), is_declared=True), "demo")
    return store.load_newest(session)


def _loaded(revision: int, version: store.Version, successors: Successors, settings: PlaceSettings) -> Loaded:
    shown = directory.for_readers(directory.entered(version, settings.places_file))
    shared_option_lists.use_regions(shown["regions"])
    return Loaded(
        clock.now().date(), revision, version, Places.of(shown, successors), service_referrals.of(shown["referrals"])
    )


def _city(loaded: Loaded, catalogue: Catalogue, settings: CasesSettings) -> City:
    version = loaded.version
    file = settings.places_file
    used = directory.departments_of(catalogue, [settings.message_department])
    city = City(
        tag="",
        source="file" if file else "database",
        is_declared=file is not None or version.is_declared,
        undeclared_halls=[] if file else version.undeclared_halls,
        directory=directory.for_readers(directory.with_implied(directory.entered(version, file), used)),
        site=translations.completed(version.site),
    )
    if catalogue.lists:
        city["lists"] = catalogue.lists
    if successors := catalogue.handovers.successors:
        city["handovers"] = [list(handover) for handover in successors.handovers]
    if loaded.has_records:
        city["has_records"] = True
    city["tag"] = hashlib.sha256(json.dumps(city, sort_keys=True).encode()).hexdigest()[:32]
    return city
