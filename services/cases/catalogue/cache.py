"""Caches the published catalogue in the memory of a running process, and reloads it when it has changed."""

from __future__ import annotations

import threading
from collections import Counter, OrderedDict
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from chassis.config.demo_mode import is_demo
from chassis.db.database import Database, Session
from chassis.domain import shared_option_lists
from chassis.domain.service_referrals import ServiceReferral
from chassis.util import clock
from onehall.contracts.errors import NotFound
from services.cases.catalogue import handovers, option_list_store, publishing, store, yaml_loader
from services.cases.catalogue.blank_forms import load_blank_forms
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.interning import InternPool
from services.cases.catalogue.question_meaning import list_changed

POLL_SECONDS = 15.0
"""Seconds between two checks for a newer catalogue.

A notification normally reports a newer catalogue at once. If it was lost, the catalogue becomes this old at most.
"""

_BATCH_SIZE = 50
"""The number of items that one statement loads. Parsing them stalls other calls, and takes memory until they are
interned."""
_MAX_VERSIONS = 2**31
"""The limit for version numbers. The database cannot store higher ones, but clients may send any number."""
_MAX_CACHED_VERSIONS = 1_000
"""The number of previous versions that are cached in memory for cases that were filed under them."""


class LiveCatalogue:
    """The published catalogue in the memory of one process, shared by all calls.

    The first access updates the shipped items and loads the catalogue. After that, a timer builds the search index and
    loads newer versions, so that no filing waits for them.
    """

    def __init__(self) -> None:
        self._catalogue: Catalogue | None = None
        self._loading = threading.Lock()
        self._pool = InternPool()

    def current(self, database: Database, referrals: Sequence[ServiceReferral] = ()) -> Catalogue:
        """Return the current snapshot of the catalogue. Its search also finds `referrals`, the services of other
        offices.

        An old catalogue is better than none. So `ServiceUnavailable` is raised only if no catalogue was loaded yet.
        """
        if self._catalogue is None:
            with self._loading:
                if self._catalogue is None:
                    self._catalogue = published(database, referrals, self._pool)
        return self._catalogue

    def refresh(
        self, database: Database, referrals: Sequence[ServiceReferral] = (), revision: int | None = None
    ) -> None:
        """Load the catalogue again if its revision or the referrals have changed. Until that is done, other calls read
        the old snapshot. `revision` saves a statement if the caller has just read it."""
        known = self.current(database, referrals)
        if (revision, referrals) != (known.revision, known.referrals):
            # during a series of changes, each waiting timer would keep another outdated snapshot and its search index
            del known
            with self._loading:
                known = self.current(database, referrals)
                with database.transaction() as session:
                    if (store.get_revision(session), referrals) != (known.revision, known.referrals):
                        known = load(session, known, referrals, self._pool)
                known.prepare()
                self._catalogue = known
        known.prepare()


def seed_shipped(session: Session) -> None:
    """Only the demo gets items that it does not have yet."""
    publishing.seed(session, yaml_loader.read_shipped(), clock.now(), adds_items=is_demo())


def published(
    database: Database, referrals: Sequence[ServiceReferral] = (), pool: InternPool | None = None
) -> Catalogue:
    """Publish the shipped items that are newer than the published ones, and load the catalogue without its search
    index."""
    with database.transaction() as session:
        seed_shipped(session)
    with database.transaction() as session:
        return load(session, referrals=referrals, pool=pool)


def load(
    session: Session,
    before: Catalogue | None = None,
    referrals: Sequence[ServiceReferral] = (),
    pool: InternPool | None = None,
) -> Catalogue:
    """Load the published items. Versions that `before` has already are not loaded again. With a `pool`, items share
    their equal parts."""
    # read the revision first: if the catalogue changes during this function, it is loaded once more, not missed
    revision = store.get_revision(session)
    published = store.list_published(session)
    handed_over = handovers.load(session)
    if before and before.handovers != handed_over:
        before = None
    cached = {(item.code, item.version): item for item in before.all()} if before else {}
    missing = [each for each in published if each not in cached]
    batches = (missing[begin : begin + _BATCH_SIZE] for begin in range(0, len(missing), _BATCH_SIZE))
    contents = sliced(content for batch in batches for content in store.load_versions(session, batch))
    items = [handed_over.apply(pool.intern(content) if pool else content) for content in contents]
    shown = [*(cached[each] for each in published if each in cached), *items]
    seniority = store.list_oldest_first(session, _rival_issuers(shown))
    catalogue = Catalogue(shown, revision, referrals, systems_of(shown, store.list_systems(session)), seniority)
    catalogue.handovers = handed_over
    catalogue.blank_forms = load_blank_forms(session)
    catalogue.lists = option_list_store.load(session)
    shared_option_lists.use(catalogue.lists)
    return catalogue


def _rival_issuers(items: Iterable[ServiceItem]) -> list[str]:
    """Return the items whose kind of certificate another one issues, too."""
    kinds = {item.code: result.code for item in items if (result := item.result) and result.is_electronic}
    counts = Counter(kinds.values())
    return [code for code, kind in kinds.items() if counts[kind] > 1]


def systems_of(items: Iterable[ServiceItem], chosen: Mapping[str, store.ChosenSystem]) -> dict[str, str]:
    """Return the system that gets the new cases of each item, if its department has chosen one. A system that no longer
    serves the department or the region gets none."""
    return {
        item.code: found.system
        for item in items
        if (found := chosen.get(item.code)) is not None
        and found.department == item.department
        and found.serves(item.region)
    }


class Versions:
    """Finds service items in the version under which a case was filed, and caches these versions in memory."""

    def __init__(self) -> None:
        self._cache: OrderedDict[tuple[str, int, handovers.Handovers], ServiceItem] = OrderedDict()

    def get(self, session: Session, catalogue: Catalogue, code: str, version: int) -> ServiceItem:
        if code in catalogue and catalogue.get(code).version == version:
            return catalogue.get(code)
        key = code, version, catalogue.handovers
        if key not in self._cache:
            content: dict[str, Any] | None = store.load_version(session, code, version)
            if content is None:
                raise NotFound("item", code)
            self._cache[key] = catalogue.handovers.apply(content)
            while len(self._cache) > _MAX_CACHED_VERSIONS:
                self._cache.popitem(last=False)
        return self._cache[key]

    def find_open(self, session: Session, catalogue: Catalogue, code: str, version: int) -> ServiceItem | None:
        """Return the item in this version if a draft can still be filed: its rules and the meaning of its questions are
        those of the published one."""
        begun = self.find_with_same_rules(session, catalogue, code, version)
        if begun is None or begun.version >= catalogue.get(code).version:
            return begun
        return None if list_changed(begun.form.questions, catalogue.get(code).form.questions) else begun

    def find_with_same_rules(
        self, session: Session, catalogue: Catalogue, code: str, version: int
    ) -> ServiceItem | None:
        """Return the item in this version if it is the published one, or differs from it in its words alone. A version
        that is newer than this process's catalogue is accepted too, because other replicas already know it."""
        published = catalogue.get(code) if code in catalogue else None
        if published is None or not 0 < version < _MAX_VERSIONS:
            return None
        try:
            begun = self.get(session, catalogue, code, version)
        except NotFound:
            return None
        return begun if begun.version >= published.version or begun.rules == published.rules else None


VERSIONS = Versions()
