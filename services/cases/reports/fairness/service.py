"""The timer that aggregates the fairness statistics."""

from __future__ import annotations

from chassis.runtime.timer import timer
from services.cases.core.base import CasesBase
from services.cases.reports.fairness import store

_BATCHES_PER_RUN = 20


class FairnessEntrypoints(CasesBase):
    @timer(interval=60)
    def count_who_fares_worse(self) -> bool:
        """Count newly published decisions; after an upgrade, all decisions ever published. One replica counts at a
        time. Return whether there may be more."""
        for _ in range(_BATCHES_PER_RUN):
            with self.transaction() as tx:
                if not self.settings.fairness_figures:
                    store.forget(tx.session)
                    return False
                if not store.count_batch(tx):
                    return False
        return True
