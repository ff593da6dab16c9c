"""Computes one row of the report from the sums that belong to it. This module uses no database."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from typing import Final

from chassis.domain.responses.case_report import CaseFigures, Comparison
from onehall.contracts.events import CaseSubmitted
from services.cases.reports.document_figures.store import Outcome
from services.cases.reports.leaders.store import DecisionSum, DocumentSum, EventSum, Sum
from services.cases.reports.statistics.calculations import Exceeded, count_within, counts_of, round_share, times_of
from services.cases.reports.statistics.store import OpenCount

_ONLINE: Final = ("web", "app")
_OVERDUE: Final = ("overdue", "escalated")


@dataclass
class Tally:
    """The rows of `store.Sums`, and the open cases, of one department, one region or the total."""

    events: list[EventSum] = field(default_factory=list)
    decisions: list[DecisionSum] = field(default_factory=list)
    documents: list[DocumentSum] = field(default_factory=list)
    external: list[Sum] = field(default_factory=list)
    open: list[OpenCount] = field(default_factory=list)

    def compare(self, month: date, previous: date) -> Comparison:
        return Comparison(
            current=self.count(month),
            previous=self.count(previous),
            open=sum(row.cases for row in self.open),
            open_overdue=sum(row.cases for row in self.open if row.due in _OVERDUE),
        )

    def count(self, month: date) -> CaseFigures:
        events = [row for row in self.events if row.month == month]
        decisions = [row for row in self.decisions if row.month == month]
        documents = [row for row in self.documents if row.month == month]
        counts = counts_of(events)
        times = times_of(decisions)
        online = sum(row.count for row in events if row.event == CaseSubmitted.type and row.channel in _ONLINE)
        return CaseFigures(
            filed=counts["filed"],
            filed_online=online,
            online_share=round_share(online, counts["filed"]) if counts["filed"] else None,
            decided=times["decided"],
            on_time=count_within(Exceeded.PROMISED, decisions),
            on_time_share=times["within_promised"],
            median_days=times["median_days"],
            late=counts["late_cases"],
            corrections=counts["corrections"],
            documents_needed=sum(row.count for row in documents),
            documents_spared=sum(row.count for row in documents if row.outcome == Outcome.SPARED),
            external=sum(row.count for row in self.external if row.month == month),
        )
