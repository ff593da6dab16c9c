"""The RPC methods for access disputes ("look reports"), citizens' reports about the access log, and for the pages that
show these reports together with the log."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from services.identity.core import metrics
from services.identity.core.audit_log import integrity_check
from services.identity.core.audit_log import queries as access_log
from services.identity.core.audit_log.hash_chain import PURPOSE as KEY_PURPOSE
from services.identity.core.base import IdentityBase, rpc_in_transaction
from services.identity.people.access_disputes import commands, queries, store

_OVERVIEW_SIZE = 5


class AccessDisputeEntrypoints(IdentityBase):
    @rpc
    def list_access_log(
        self,
        subject: str | None = None,
        number: str | None = None,
        cursor: str | None = None,
        limit: int | None = None,
    ) -> dict[str, Any]:
        with self._transaction() as tx:
            page = access_log.list_entries(tx, subject, number=number, cursor=cursor, limit=limit)
            is_own = subject in (None, tx.actor.subject)
            return queries.add_reports(tx, page) if is_own else page

    @rpc
    def get_audit_overview(self) -> dict[str, Any]:
        """Return what the auditors' first page shows: whether somebody has changed the access log, the newest changes
        to staff accounts, and the first open reports of citizens."""
        with self._transaction() as tx:
            changes = access_log.list_staff_changes(tx, None, _OVERVIEW_SIZE)
            reports = queries.list_reports(tx, "open", None, _OVERVIEW_SIZE)
            chain = integrity_check.get_chain(tx.session, tx.keys.cipher(KEY_PURPOSE))
            return {"chain": chain, "changes": changes, "reports": reports}

    # in these names, a "look" is a data access: an entry of the access log
    report_look = rpc_in_transaction(commands.report_look)
    list_look_reports = rpc_in_transaction(queries.list_reports)
    get_look_report = rpc_in_transaction(queries.get_report)
    answer_look_report = rpc_in_transaction(commands.answer_report)

    @timer(interval=60)
    def measure_look_reports(self) -> None:
        """Update the metrics of open and late reports about data accesses."""
        with self._transaction() as tx:
            waiting, late = store.count_open(tx.session, tx.now)
        metrics.look_reports_open.set(waiting)
        metrics.look_reports_late.set(late)
