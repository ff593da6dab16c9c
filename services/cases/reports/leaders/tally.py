"""Computes one row of the report from the sums that belong to it. This module uses no database."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date
from typing import Final

from chassis.domain.responses.case_report import CaseFigures, Comparison
from onehall.contracts.events import CaseSubmitted
from services.cases.reports.document_figures.store import Outcome
from services.cases.reports.leaders.store import Sums
from services.cases.reports.statistics.calculations import Exceeded, count_within, counts_of, round_share, times_of
from services.cases.reports.statistics.store import OpenCount

_ONLINE: Final = ("web", "app")
_OVERDUE: Final = ("overdue", "escalated")


@dataclass
class Tally:
    """The sums of each month, and the open cases, of one department, one region or the total."""

    months: defaultdict[date, Sums] = field(default_factory=lambda: defaultdict(Sums))
    open: list[OpenCount] = field(default_factory=list)

    def compare(self, month: date, previous: date) -> Comparison:
        return Comparison(
            current=self.count(month),
            previous=self.count(previous),
            open=sum(row.cases for row in self.open),
            open_overdue=sum(row.cases for row in self.open if row.due in _OVERDUE),
        )

    def count(self, month: date) -> CaseFigures:
        sums = self.months[month]
        counts = counts_of(sums.events)
        times = times_of(sums.decisions)
        online = sum(row.count for row in sums.events if row.event == CaseSubmitted.type and row.channel in _ONLINE)
        return CaseFigures(
            filed=counts["filed"],
            filed_online=online,
            online_share=round_share(online, counts["filed"]) if counts["filed"] else None,
            decided=times["decided"],
            on_time=count_within(Exceeded.PROMISED, sums.decisions),
            on_time_share=times["within_promised"],
            median_days=times["median_days"],
            late=counts["late_cases"],
            corrections=counts["corrections"],
            documents_needed=sum(row.count for row in sums.documents),
            documents_spared=sum(row.count for row in sums.documents if row.outcome == Outcome.SPARED),
            external=sums.external,
        )
