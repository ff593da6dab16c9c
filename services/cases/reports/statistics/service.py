"""The entrypoints of statistics."""

from __future__ import annotations

from chassis.runtime.timer import timer
from chassis.util.poll_intervals import scaled
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.reports.statistics import queries, store

_BATCHES_PER_RUN = 40


class StatisticsEntrypoints(CasesBase):
    get_case_statistics = rpc_in_transaction(queries.get_statistics)

    @timer(interval=scaled(5))
    def count_figures(self) -> None:
        """Count newly published events; after an upgrade, all events ever published. One replica counts at a time."""
        for _ in range(_BATCHES_PER_RUN):
            with self.transaction() as tx:
                counted = store.count_batch(tx.session)
            if counted < store.BATCH_SIZE:
                return

    @timer(interval=scaled(15))
    def count_open_cases(self) -> None:
        with self.transaction() as tx:
            store.count_open(tx.session, tx.now)
