"""Caches the published catalogue in the memory of a running process, and reloads it when it has changed."""

from __future__ import annotations

import threading
import time
from collections import OrderedDict
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from chassis.config.demo_mode import is_demo
from chassis.db.database import Database, Session
from chassis.domain.service_referrals import ServiceReferral
from chassis.util import clock
from contracts.errors import NotFound
from services.cases.catalogue import publishing, store, yaml_loader
from services.cases.catalogue.model import Catalogue, ServiceItem

POLL_SECONDS = 15.0
"""Seconds between two checks for a newer catalogue.

A notification normally reports a newer catalogue at once. If it was lost, the catalogue becomes this old at most.
"""

_BATCH_SIZE = 20
_MAX_VERSIONS = 2**31
"""The limit for version numbers. The database cannot store higher ones, but clients may send any number."""
_MAX_CACHED_VERSIONS = 1_000
"""The number of previous versions that are cached in memory for cases that were filed under them."""


class LiveCatalogue:
    """The published catalogue in the memory of one process, shared by all calls.

    The first access updates the shipped items and loads the catalogue. After that, a timer loads newer versions, so
    that no call waits for them: building the index of a large imported list takes longer than many calls.
    """

    def __init__(self) -> None:
        self._catalogue: Catalogue | None = None
        self._loading = threading.Lock()

    def current(self, database: Database, referrals: Sequence[ServiceReferral] = ()) -> Catalogue:
        """Return the current snapshot of the catalogue. Its search also finds `referrals`, the services of other
        offices.

        An old catalogue is better than none. So `ServiceUnavailable` is raised only if no catalogue was loaded yet.
        """
        if self._catalogue is None:
            with self._loading:
                if self._catalogue is None:
                    self._catalogue = _prepared(published(database, referrals))
        return self._catalogue

    def refresh(
        self, database: Database, referrals: Sequence[ServiceReferral] = (), revision: int | None = None
    ) -> None:
        """Load the catalogue again if its revision or the referrals have changed. Until that is done, other calls read
        the old snapshot. `revision` saves a statement if the caller has just read it."""
        if self._catalogue is None:
            self.current(database, referrals)
        elif (revision, referrals) == (self._catalogue.revision, self._catalogue.referrals):
            return
        elif self._loading.acquire(blocking=False):
            try:
                with database.transaction() as session:
                    is_old = store.get_revision(session) != self._catalogue.revision
                    is_old = is_old or referrals != self._catalogue.referrals
                    newer = load(session, self._catalogue, referrals) if is_old else None
                if newer is not None:
                    self._catalogue = _prepared(newer)
            finally:
                self._loading.release()


def published(database: Database, referrals: Sequence[ServiceReferral] = ()) -> Catalogue:
    """Publish the shipped items that are newer than the published ones, and load the catalogue without its search
    index. Only the demo gets items that it does not have yet."""
    with database.transaction() as session:
        publishing.seed(session, yaml_loader.read_shipped(), clock.now(), adds_items=is_demo())
    with database.transaction() as session:
        return load(session, referrals=referrals)


def _prepared(catalogue: Catalogue) -> Catalogue:
    """Build everything that the search needs. Pause now and then, so that other calls of this process can run."""
    for number, item in enumerate(catalogue.all(), 1):
        _ = item.entry
        if number % _BATCH_SIZE == 0:
            # Nameko runs one greenlet at a time; this call lets the others run
            time.sleep(0)
    _ = catalogue.index
    return catalogue


def load(session: Session, before: Catalogue | None = None, referrals: Sequence[ServiceReferral] = ()) -> Catalogue:
    """Load the published items. Versions that `before` has already are not loaded again."""
    # read the revision first: if the catalogue changes during this function, it is loaded once more, not missed
    revision = store.get_revision(session)
    published = store.list_published(session)
    cached = {(item.code, item.version): item for item in before.all()} if before else {}
    missing = [each for each in published if each not in cached]
    items = [ServiceItem(content) for content in store.load_versions(session, missing)]
    shown = [*(cached[each] for each in published if each in cached), *items]
    return Catalogue(shown, revision, referrals, systems_of(shown, store.list_systems(session)))


def systems_of(items: Iterable[ServiceItem], chosen: Mapping[str, store.ChosenSystem]) -> dict[str, str]:
    """Return the system that gets the new cases of each item, if its department has chosen one. A system that no longer
    serves the department or the region gets none."""
    return {
        item.code: found.system
        for item in items
        if (found := chosen.get(item.code)) is not None
        and (found.department == item.department and item.region.startswith(found.area))
    }


class Versions:
    """Finds service items in the version under which a case was filed, and caches these versions in memory."""

    def __init__(self) -> None:
        self._cache: OrderedDict[tuple[str, int], ServiceItem] = OrderedDict()

    def get(self, session: Session, catalogue: Catalogue, code: str, version: int) -> ServiceItem:
        if code in catalogue and catalogue.get(code).version == version:
            return catalogue.get(code)
        if (code, version) not in self._cache:
            content: dict[str, Any] | None = store.load_version(session, code, version)
            if content is None:
                raise NotFound("item", code)
            self._cache[code, version] = ServiceItem(content)
            while len(self._cache) > _MAX_CACHED_VERSIONS:
                self._cache.popitem(last=False)
        return self._cache[code, version]

    def find_open(self, session: Session, catalogue: Catalogue, code: str, version: int) -> ServiceItem | None:
        """Return the item in this version if its form can still be filed: it is the published one, or differs from it
        in its words alone. A version that is newer than this process's catalogue is accepted too, because other
        replicas already know it."""
        published = catalogue.get(code) if code in catalogue else None
        if published is None or not 0 < version < _MAX_VERSIONS:
            return None
        try:
            begun = self.get(session, catalogue, code, version)
        except NotFound:
            return None
        return begun if begun.version >= published.version or begun.rules == published.rules else None


VERSIONS = Versions()
