"""The cases in the leaders' report. It has sums only: no case, and nothing about a person."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Hashable, Mapping, Sequence
from datetime import date
from typing import Any, Final, cast

from chassis.domain.responses.case_report import HISTORY_MONTHS, CaseReport, DepartmentRow, RegionRow, ReportFinding
from chassis.messaging.event_history import after
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.region_code import PATTERN, RegionCode
from onehall.contracts.regions import code_prefix
from onehall.contracts.successors import ANY_REGION
from services.cases.catalogue.district_selection import short_names
from services.cases.core.transaction import Transaction
from services.cases.reports import record_enquiries
from services.cases.reports.document_figures import store as documents
from services.cases.reports.findings import store as finding_store
from services.cases.reports.findings import totals
from services.cases.reports.findings.queries import describe_finding
from services.cases.reports.leaders import store
from services.cases.reports.leaders.service_shares import count_services
from services.cases.reports.leaders.tally import Tally
from services.cases.reports.statistics import store as statistics
from services.cases.reports.statistics import subregions
from services.cases.reports.statistics.params import read_month
from services.cases.rules.validation import field_error, require_text

_ACTION: Final = "get_case_report"


def get_report(tx: Transaction, month: object, region: object = None) -> CaseReport:
    """Return a month beside the one before it, and the totals of the year that ends with it.

    `month` is one such as `2026-11`. Leaders get their region, or a part of it that they name. Operators get any
    region, and by default all. Raise `NotPermitted` for anybody else.
    """
    where = _choose_region(tx.actor, region)
    current = read_month(month, "/month")
    if current is None:
        raise InvalidInput([field_error("/month", "format", "month")])
    previous = after(current, -1)
    area = code_prefix(where) if where else None
    months = [after(current, -ago) for ago in reversed(range(HISTORY_MONTHS))]
    sums = store.load_sums(tx.session, months[0], previous, current, area or "")
    open_cases = statistics.load_open(
        tx.session, {"department": None, "item": None, "area": area}, tx.places.successors
    )
    regions = [scope.region for scope in sums if scope.region]
    regions += [row.region for row in open_cases if row.region]
    parts = subregions.divide(where, regions)
    total = Tally(open=open_cases)
    for scope, counted in sums.items():
        if scope.department is None and scope.region is None:
            total.months[scope.month] = counted
    by_department = _group(sums, open_cases, lambda row: row.department)
    by_region = _group(sums, open_cases, lambda row: parts.get(row.region))
    names = short_names((part.code for part in by_region), tx.places.name_of)
    departments = [
        DepartmentRow(
            department=code,
            name=tx.catalogue.department_name(code),
            successor=_find_successor(tx, code),
            **tally.compare(current, previous),
        )
        for code, tally in by_department.items()
    ]
    findings = totals.load_findings(tx.session, totals.Scope(None, area), current, max_outcomes=0, by_department=True)
    report = CaseReport(
        month=f"{current:%Y-%m}",
        previous_month=f"{previous:%Y-%m}",
        region=where,
        region_name=tx.places.name_of(where) if where else None,
        as_of=time_view(tx.now),
        is_counting=_is_counting(tx),
        total=total.compare(current, previous),
        history={f"{each:%Y-%m}": total.count(each) for each in months},
        departments=sorted(departments, key=lambda row: (-row["current"]["filed"], row["department"])),
        regions=[
            RegionRow(
                region=part.code,
                name=names[part.code],
                is_own=part.is_own,
                **by_region[part].compare(current, previous),
            )
            for part in sorted(by_region)
        ],
        findings=[_describe(tx, row, current) for row in findings],
        services=count_services(tx.catalogue, area or ""),
    )
    if records := record_enquiries.compare_months(tx.session, current, area or ""):
        report["records"] = records
    return report


def _is_counting(tx: Transaction) -> bool:
    return (
        statistics.is_counting(tx.session) or documents.is_counting(tx.session) or finding_store.is_counting(tx.session)
    )


def _choose_region(actor: Actor, requested: object) -> str | None:
    if not (actor.is_leader or actor.is_operator):
        raise NotPermitted(_ACTION)
    code = require_text(requested, "/region", 64) or None
    if code and not PATTERN.fullmatch(code):
        raise InvalidInput([field_error("/region", "pattern", PATTERN.pattern)])
    own = actor.leader_region if actor.is_leader else None
    region = code or own
    if own and region and not region.startswith(code_prefix(own)):
        raise NotPermitted(_ACTION)
    return RegionCode(region).short if region else None


def _group[Key: Hashable](
    sums: Mapping[store.Scope, store.Sums],
    open_cases: Sequence[statistics.OpenCount],
    find_key: Callable[[Any], Key | None],
) -> dict[Key, Tally]:
    """Rows without a key are left out."""
    tallies: dict[Key, Tally] = defaultdict(Tally)
    for scope, counted in sums.items():
        if (key := find_key(scope)) is not None:
            tallies[key].months[scope.month].add(counted)
    for row in open_cases:
        if (key := find_key(row)) is not None:
            tallies[key].open.append(row)
    return tallies


def _find_successor(tx: Transaction, department: str) -> str | None:
    current = tx.places.successors.current(department, ANY_REGION)
    return None if current == department else current


def _describe(tx: Transaction, row: Any, month: date) -> ReportFinding:
    described = describe_finding(tx, row, month)
    finding = {name: value for name, value in described.items() if name in ReportFinding.__annotations__} | {
        "department": row.responsible,
        "department_name": tx.catalogue.department_name(row.responsible),
        "region": row.only_region,
        "region_name": tx.places.name_of(row.only_region) if row.only_region else None,
    }
    return cast("ReportFinding", finding)
