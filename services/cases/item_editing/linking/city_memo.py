"""Keeps what operators see of all the city's sources, because reading them takes some tenths of a second."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from weakref import WeakKeyDictionary

from chassis.db.database import Session
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.links.model import Links
from services.cases.catalogue.store import get_revision
from services.cases.core.transaction import Transaction


@dataclass(frozen=True, slots=True)
class _Entry[T]:
    revision: int
    links: Links
    value: T


class CityMemo[T]:
    """Computes a value again after each publication and each change of the links, so it is never stale.

    Only a transaction that writes nothing may ask, because the number of a revision that is rolled back is used again.
    """

    def __init__(self, compute: Callable[[Session, Links], T]) -> None:
        self._compute = compute
        self._entries: WeakKeyDictionary[Catalogue, _Entry[T]] = WeakKeyDictionary()

    def get(self, tx: Transaction, links: Links) -> T:
        # The revision is read first, so that a publication during the computation causes another one next time.
        revision = get_revision(tx.session)
        entry = self._entries.get(tx.catalogue)
        if entry is None or entry.revision != revision or entry.links != links:
            entry = _Entry(revision, links, self._compute(tx.session, links))
            self._entries[tx.catalogue] = entry
        return entry.value
