"""Tells the worker what a register's response must look like.

An applicant's page waits three seconds for that response, and loading a city's catalogue can take longer. So the
catalogue is loaded only for a document that an item describes.
"""

from __future__ import annotations

from chassis.db.database import Database
from services.cases.catalogue import registry_kinds, store
from services.cases.catalogue.cache import LiveCatalogue
from services.cases.catalogue.evidence_kinds import Kind, all_kinds


class KindLookup:
    def __init__(self, database: Database, catalogue: LiveCatalogue) -> None:
        self._database = database
        self._catalogue = catalogue
        self._revision: int | None = None
        self._results_of_items: set[str] = set()

    def find(self, document_kind: str) -> Kind | None:
        if document_kind in all_kinds():
            return all_kinds()[document_kind]
        if registry_kinds.is_single(document_kind) and not self._is_described_by_item(document_kind):
            return registry_kinds.make_general_kind(document_kind)
        # the item may have been published or changed since this process has started
        self._catalogue.refresh(self._database)
        return registry_kinds.kind_of(self._catalogue.current(self._database), document_kind)

    def _is_described_by_item(self, document_kind: str) -> bool:
        with self._database.transaction() as session:
            revision = store.get_revision(session)
            if revision != self._revision:
                self._results_of_items = store.list_results_outside_families(session)
                self._revision = revision
        return document_kind in self._results_of_items
