"""The RPC methods, event handlers and timers of the audit log. Auditors read lists, other services report who viewed
data, and timers chain, verify and prune entries.

The events `data.viewed` have no order (`Event.is_alone`). With one sequence for each citizen, officers who read at the
same time would wait for one row.
"""

from __future__ import annotations

from chassis.db.database import Session
from chassis.domain.responses.audit import LogFilters, LogPage
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from chassis.util import clock
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput
from services.identity.core.audit_log import commands as access_log_commands
from services.identity.core.audit_log import hash_chain, integrity_check, search, sign_ins
from services.identity.core.audit_log import queries as access_log_queries
from services.identity.core.audit_log import retention as access_log_retention
from services.identity.core.base import IdentityBase, rpc_in_transaction


class AccessLogEntrypoints(IdentityBase):
    list_staff_changes = rpc_in_transaction(access_log_queries.list_staff_changes)
    list_counter_accounts = rpc_in_transaction(access_log_queries.list_counter_accounts)

    @rpc
    def list_log_entries(self, filters: LogFilters, cursor: str | None, limit: int | None) -> LogPage:
        try:
            with self._transaction() as tx:
                return search.list_page(tx, filters, cursor, limit)
        except InvalidInput as invalid:
            if invalid.faults[0]["pointer"] in ("/account", "/viewer"):
                with self._transaction() as tx:
                    search.record_failed_search(tx)
            raise

    @on_event("data.viewed")
    def on_data_viewed(self, session: Session, envelope: Envelope) -> None:
        access_log_commands.record_from_event(session, envelope)

    @timer(interval=60)
    def summarise_failed_sign_ins(self) -> None:
        with self.database.transaction() as session:
            sign_ins.summarise_failures(session, clock.now())

    @timer(interval=5)
    def seal_access_log(self) -> None:
        """Add new entries of the access log to the hash chain. The timer runs in every replica of the service, but only
        one does the work at a time."""
        hash_chain.chain_new_entries(self.database, self._keys().cipher(hash_chain.PURPOSE))

    @timer(interval=3600, ends_things=True)
    def prune_access_log(self) -> None:
        """Remove entries from the access log that are older than the setting allows. The timer runs in every replica of
        the service, but only one does the work at a time."""
        cipher, years = self._keys().cipher(hash_chain.PURPOSE), self.settings.access_log_years
        access_log_retention.prune(self.database, cipher, years, clock.now())

    @timer(interval=3600)
    def check_access_log(self) -> None:
        """Check the hashes of the access log. The timer runs every hour in every replica of the service, but only one
        replica makes the check, and only once a day."""
        integrity_check.check_daily(self.database, self._keys().cipher(hash_chain.PURPOSE), clock.now())
