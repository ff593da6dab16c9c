"""Loads the report with two RPCs, and joins the cases and ratings of each department and region."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property
from typing import Final
from zoneinfo import ZoneInfo

from chassis.domain.rating_publication import find_completion
from chassis.domain.responses.case_report import CaseFigures, CaseReport, Comparison, DepartmentRow, ReportFinding
from chassis.domain.responses.rating_report import MonthRatings, RatingFigures, RatingReport
from chassis.domain.working_days import add_months, day_of
from chassis.util import clock
from gateway.i18n import Catalogue
from gateway.pages.report.figures import EXTERNAL, SHOWN, Figure, MonthFigures
from gateway.rpc.calls import Calls, InternalError
from gateway.rpc.methods import cases, rating
from onehall.contracts.errors import Fault, InvalidInput, ServiceUnavailable

_NO_FIGURES: Final = CaseFigures(
    filed=0,
    filed_online=0,
    online_share=None,
    decided=0,
    on_time=0,
    on_time_share=None,
    median_days=None,
    late=0,
    corrections=0,
    documents_needed=0,
    documents_spared=0,
    external=0,
)
_NO_CASES: Final = Comparison(current=_NO_FIGURES, previous=_NO_FIGURES, open=0, open_overdue=0)


@dataclass(frozen=True, slots=True)
class Row:
    """A department, a region or the total. `region` is set if the row has a report of its own."""

    name: str
    current: MonthFigures
    previous: MonthFigures
    open: int
    open_overdue: int
    region: str = ""


@dataclass(frozen=True)
class Report:
    """`ratings` is None if `rating` has not responded. `this_month` is the month of today."""

    cases: CaseReport
    ratings: RatingReport | None
    this_month: str
    translate: Catalogue

    @property
    def month(self) -> str:
        return self.cases["month"]

    @property
    def is_partial(self) -> bool:
        return self.month == self.this_month

    @property
    def is_recent(self) -> bool:
        """Whether today's open cases belong in the report. In that of an earlier month they would mislead."""
        year, month = map(int, self.month.split("-"))
        return self.this_month in (self.month, f"{year + month // 12}-{month % 12 + 1:02}")

    @property
    def region_name(self) -> str:
        region = self.cases["region"]
        if region is None:
            return self.translate("public-figures.any-region")
        return self.translate.pick(self.cases["region_name"]) or self.translate.word("region", region)

    @cached_property
    def total(self) -> Row:
        row = self._join(self.translate("figures.total"), self.cases["total"], lambda month: month["total"])
        return replace(row, current=replace(row.current, is_total=True), previous=replace(row.previous, is_total=True))

    @cached_property
    def columns(self) -> tuple[Figure, ...]:
        """Where no site reports cases, a zero would say that nobody has applied on one."""
        total = self.cases["total"]
        if total["current"]["external"] or total["previous"]["external"]:
            return (*SHOWN, EXTERNAL)
        return SHOWN

    @cached_property
    def history(self) -> dict[str, MonthFigures]:
        """The totals of the twelve months up to the report's, the oldest first."""
        months = {}
        for month, counts in sorted(self.cases["history"].items()):
            ratings = self.ratings["history"][month] if self.ratings else None
            months[month] = MonthFigures(
                counts, ratings, self._smallest_count, self._label_pending(month), is_total=True
            )
        return months

    @property
    def _smallest_count(self) -> int:
        return self.ratings["smallest_count"] if self.ratings else 0

    def name_month(self, month: str) -> str:
        name = self.translate.month(month)
        return self.translate("figures.so-far", month=name) if month == self.this_month else name

    def awaits_ratings(self, month: str) -> bool:
        return self.ratings is not None and datetime.fromisoformat(self.cases["as_of"]) < find_completion(month)

    def _label_pending(self, month: str) -> str | None:
        return self.translate("report.pending") if self.awaits_ratings(month) else None

    @cached_property
    def departments(self) -> list[Row]:
        rows = {}
        for row in self.cases["departments"]:
            rows[row["department"]] = self._join_department(row["department"], self._name_department(row), row)
        rated: set[str] = set()
        for month in self._months:
            rated.update(month["departments"])
        for code in sorted(rated - rows.keys()):
            rows[code] = self._join_department(code, self.translate.word("department", code), _NO_CASES)
        return list(rows.values())

    def name_responsible(self, finding: ReportFinding) -> str:
        for row in self.cases["departments"]:
            if row["department"] == finding["department"]:
                return self._name_department(row)
        name = self.translate.pick(finding["department_name"])
        return name or self.translate.word("department", finding["department"])

    def name_department(self, code: str) -> str:
        for row in self.cases["departments"]:
            if row["department"] == code:
                return self._name_department(row)
        return self.translate.word("department", code)

    def _name_department(self, row: DepartmentRow) -> str:
        name = self.translate.pick(row["name"]) or self.translate.word("department", row["department"])
        if not row["successor"]:
            return name
        successor = self.translate.word("department", row["successor"])
        return self.translate("report.closed", department=name, successor=successor)

    def list_regions(self) -> list[Row]:
        rows = {
            row["region"]: self._join_region(row["region"], self.translate.pick(row["name"]), row, row["is_own"])
            for row in self.cases["regions"]
        }
        for code in {code for month in self._months for code in month["regions"]} - rows.keys():
            is_own = code == self.cases["region"] or code[4:] == "00"
            rows[code] = self._join_region(code, "", _NO_CASES, is_own)
        return [rows[code] for code in sorted(rows)]

    @property
    def _months(self) -> list[MonthRatings]:
        return [self.ratings["current"], self.ratings["previous"]] if self.ratings else []

    def _join_department(self, code: str, name: str, counts: Comparison) -> Row:
        return self._join(name, counts, lambda month: month["departments"].get(code))

    def _join_region(self, code: str, name: str, counts: Comparison, is_own: bool) -> Row:
        name = name or self.translate.word("region", code)
        if is_own:
            name = self.translate("public-figures.own", region=name)
        return self._join(name, counts, lambda month: month["regions"].get(code), "" if is_own else code)

    def _join(
        self, name: str, counts: Comparison, find: Callable[[MonthRatings], RatingFigures | None], region: str = ""
    ) -> Row:
        current, previous = [find(month) for month in self._months] or (None, None)
        smallest = self._smallest_count
        return Row(
            name,
            MonthFigures(counts["current"], current, smallest, self._label_pending(self.month)),
            MonthFigures(counts["previous"], previous, smallest, self._label_pending(self.cases["previous_month"])),
            counts["open"],
            counts["open_overdue"],
            region,
        )


async def load_report(rpc: Calls, month: str, region: str | None, translate: Catalogue, zone: ZoneInfo) -> Report:
    """Without `month`, load the last whole one. Both services check the caller, so they are asked at the same time."""
    month = month or f"{add_months(day_of(clock.now()), -1):%Y-%m}"
    counted, ratings = await asyncio.gather(
        rpc.call(cases.get_case_report, month, region), _load_ratings(rpc, month, region)
    )
    this_month = f"{datetime.fromisoformat(counted['as_of']).astimezone(zone):%Y-%m}"
    if counted["month"] > this_month:
        raise InvalidInput([Fault(pointer="/month", rule="monthBegun", value=this_month)])
    return Report(counted, ratings, this_month, translate)


async def _load_ratings(rpc: Calls, month: str, region: str | None) -> RatingReport | None:
    try:
        return await rpc.call(rating.get_rating_report, month, region)
    except ServiceUnavailable, InternalError:
        return None
