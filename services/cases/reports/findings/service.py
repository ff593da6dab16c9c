"""The entrypoints of the monthly findings: their RPC method, and the timer that aggregates them."""

from __future__ import annotations

from chassis.runtime.timer import timer
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.reports.findings import aggregation, queries

_BATCHES_PER_RUN = 20


class FindingsEntrypoints(CasesBase):
    get_findings = rpc_in_transaction(queries.get_findings)

    @timer(interval=60)
    def count_findings(self) -> bool:
        """Count the cases of newly published events, and after an upgrade all older cases. One replica counts at a
        time. Return whether there may be more."""
        for _ in range(_BATCHES_PER_RUN):
            with self.transaction() as tx:
                if not aggregation.count_batch(tx):
                    return False
        return True
