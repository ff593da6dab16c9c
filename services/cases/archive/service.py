"""The entrypoints for case files."""

from __future__ import annotations

from services.cases.archive import ended_cases, export
from services.cases.core.base import CasesBase, rpc_in_transaction


class ArchiveEntrypoints(CasesBase):
    export_case = rpc_in_transaction(export.export_case)
    list_ended_cases = rpc_in_transaction(ended_cases.list_ended_cases)
