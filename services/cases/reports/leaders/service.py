"""The entrypoint of the leaders' report."""

from __future__ import annotations

from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.reports.leaders import queries


class LeaderEntrypoints(CasesBase):
    get_case_report = rpc_in_transaction(queries.get_report)
