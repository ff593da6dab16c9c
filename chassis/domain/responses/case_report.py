"""The cases in the leaders' report (`cases.get_case_report`).

Counts are exact: the rows of `departments` add up to `total`, and so do those of `regions`. Shares and medians do not
add up, and are None where there is nothing to divide by. What was done counts for the department that was responsible
then, and what is open for the one that has the work today.
"""

from __future__ import annotations

from typing import Final, Literal, NotRequired, TypedDict

from chassis.domain.responses.records import RecordComparison

HISTORY_MONTHS: Final = 12


class CaseFigures(TypedDict):
    """What happened in one month."""

    filed: int
    filed_online: int
    """Filed on the web or in the app, and not at a counter or a kiosk."""
    online_share: float | None
    """From 0 to 1, like all shares."""
    decided: int
    """Approved or refused. A decision that was revoked since does not count."""
    on_time: int
    """Decided within the promised time limit."""
    on_time_share: float | None
    median_days: int | None
    """Calendar days from the filing, or the last reopening, to the decision."""
    late: int
    """Cases that passed a time limit for the first time."""
    corrections: int
    """Requests for a correction."""
    documents_needed: int
    """The required documents of the decided cases."""
    documents_spared: int
    """Those of them that were fetched or waived, as on `/figures`."""
    external: int
    """Cases that other sites have reported, by their first step. They are in no other figure."""


class Comparison(TypedDict):
    current: CaseFigures
    previous: CaseFigures
    open: int
    """Cases that are open today, whichever month was asked for."""
    open_overdue: int
    """Those of them that are past their time limit."""


class DepartmentRow(Comparison):
    department: str
    name: dict[str, str] | None
    successor: str | None
    """Who has the work today, if the department is closed."""


class RegionRow(Comparison):
    region: str
    """The short code of a district with its townships, or of a township (`RegionCode.part_of`)."""
    name: dict[str, str] | None
    is_own: bool
    """The row has only the services of the city or district itself (本级)."""


class ReportFinding(TypedDict):
    """What went wrong in the same way with ten cases or more, as on `/work/mend`."""

    kind: Literal["slow", "document", "counter"]
    item: str
    item_name: dict[str, str] | None
    department: str
    """Who was responsible for these cases then."""
    department_name: dict[str, str] | None
    region: str | None
    """None if the cases are of several regions."""
    region_name: dict[str, str] | None
    count: int
    filed: int
    """All filings of the service in the month."""
    month_before: int | None
    """None if that month had no cases at all."""
    step_name: NotRequired[dict[str, str]]
    """Of a slow step, like the next five."""
    awaited: NotRequired[str]
    """`staff`, `applicant`, `department` or `register`."""
    whom: NotRequired[str | None]
    days: NotRequired[int]
    """The median."""
    allowed_days: NotRequired[int | None]
    day_unit: NotRequired[str]
    document_name: NotRequired[dict[str, str]]
    """Of a document that was asked for, like `why`."""
    why: NotRequired[str]
    """`missing`, `not-accepted` or `only-seen`."""


class ServiceShare(TypedDict):
    services: int
    """All services of the region, also those that are only a guide or lead to another site."""
    count: int
    unknown: int
    """Services whose guides do not say whether they belong to `count`."""
    share: float | None
    """`count` of `services`. None if no guide says."""


class ServiceShares(TypedDict):
    """The catalogue as it is today, whichever month was asked for."""

    wholly_online: ServiceShare
    immediate: ServiceShare
    """Services that promise zero days."""


class CaseReport(TypedDict):
    month: str
    """Like `2026-11`."""
    previous_month: str
    region: str | None
    """The short code of the city or district. None stands for the whole platform."""
    region_name: dict[str, str] | None
    as_of: str
    is_counting: bool
    """Earlier events are still being counted, as after an upgrade. Counts may be too low, or a predecessor's."""
    total: Comparison
    history: dict[str, CaseFigures]
    """The totals of the `HISTORY_MONTHS` months up to `month`, each as in its own report."""
    departments: list[DepartmentRow]
    """Those with any figure in either month, most filings first."""
    regions: list[RegionRow]
    """In the order of their codes."""
    findings: list[ReportFinding]
    """At most 20, most cases first."""
    services: ServiceShares
    records: NotRequired[RecordComparison]
    """Enquiries and proofs, which are no cases. It is missing if the region's registers had none in either month."""
