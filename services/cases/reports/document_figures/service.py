"""The entrypoints of the statistics of documents."""

from __future__ import annotations

from chassis.runtime.timer import timer
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.reports.document_figures import aggregation, queries

_BATCHES_PER_RUN = 20


class DocumentFigureEntrypoints(CasesBase):
    get_document_figures = rpc_in_transaction(queries.get_figures)

    @timer(interval=60)
    def count_documents(self) -> bool:
        """Return whether there may be more."""
        for _ in range(_BATCHES_PER_RUN):
            with self.transaction() as tx:
                if not aggregation.count_batch(tx):
                    return False
        return True
