"""The entrypoints of lists."""

from __future__ import annotations

from chassis.domain.responses.cases import FoundCases
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from services.cases.casework.progress.codes import ProgressKeys
from services.cases.core import beneficiary_name
from services.cases.core.base import rpc_in_transaction
from services.cases.core.texts.note_index import index_notes
from services.cases.lists import bulk_assignment, export, next_case, person_search, queries, worklist
from services.cases.lists.granted_cases import queries as granted_cases
from services.cases.lists.my_cases import link_owner
from services.cases.lists.my_cases.service import OverviewEntrypoints

_NOTES_BATCH_SIZE = 500


class ListEntrypoints(OverviewEntrypoints):
    get_named = rpc_in_transaction(beneficiary_name.list_named)
    get_called = rpc_in_transaction(beneficiary_name.list_called)
    get_mandate_targets = rpc_in_transaction(link_owner.get_mandate_targets)
    get_link_owner = rpc_in_transaction(link_owner.get_link_owner)
    list_cases = rpc_in_transaction(queries.list_cases)
    list_case_rows = rpc_in_transaction(export.list_rows)
    get_end_of_case_rows = rpc_in_transaction(export.get_end)
    get_case_row_count = rpc_in_transaction(export.count_rows)
    list_granted_services = rpc_in_transaction(granted_cases.list_granted_services)
    list_granted_cases = rpc_in_transaction(granted_cases.list_granted_cases)
    list_granted_rows = rpc_in_transaction(granted_cases.list_granted_rows)

    @rpc
    def list_cases_of(self, applicant: object, reference: str | None = None) -> FoundCases:
        keys = ProgressKeys(*self._cases_keys)
        with self.transaction() as tx:
            return person_search.list_cases_of(tx, applicant, reference, keys)

    @timer(interval=60)
    def read_notes(self) -> None:
        """Index the notes that have no indexed words.

        This runs in every replica; each one skips rows that another has locked.
        """
        with self.transaction() as tx:
            index_notes(tx.session, tx.ciphers, _NOTES_BATCH_SIZE)

    list_work = rpc_in_transaction(worklist.list_work)
    assign_cases = rpc_in_transaction(bulk_assignment.assign_cases)
    get_next_work = rpc_in_transaction(next_case.get_next_work)
    take_next_work = rpc_in_transaction(next_case.take_next_work)
