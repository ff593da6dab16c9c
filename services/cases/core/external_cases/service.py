"""The entrypoints of external cases."""

from __future__ import annotations

from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.core.external_cases import queries, removal, reporting


class ExternalCaseEntrypoints(CasesBase):
    report_external_case = rpc_in_transaction(reporting.report_case)
    delete_external_case = rpc_in_transaction(removal.remove_for_site)
    remove_external_case = rpc_in_transaction(removal.remove_for_applicant)
    get_external_case = rpc_in_transaction(queries.get_case)
    list_external_cases = rpc_in_transaction(queries.list_cases)
