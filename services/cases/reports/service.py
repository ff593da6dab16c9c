"""The entrypoints of all reports."""

from __future__ import annotations

from services.cases.core.base import rpc_in_transaction
from services.cases.reports import record_enquiries
from services.cases.reports.document_figures.service import DocumentFigureEntrypoints
from services.cases.reports.failed_searches.service import FailedSearchEntrypoints
from services.cases.reports.fairness.service import FairnessEntrypoints
from services.cases.reports.findings.service import FindingsEntrypoints
from services.cases.reports.leaders.service import LeaderEntrypoints
from services.cases.reports.statistics.service import StatisticsEntrypoints


class ReportEntrypoints(
    DocumentFigureEntrypoints,
    FailedSearchEntrypoints,
    FairnessEntrypoints,
    FindingsEntrypoints,
    LeaderEntrypoints,
    StatisticsEntrypoints,
):
    get_clerk_enquiries = rpc_in_transaction(record_enquiries.get_clerk_enquiries)
