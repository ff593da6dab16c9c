"""The schemas of a department's statistics."""

from __future__ import annotations

from datetime import datetime

from pydantic import Field

from chassis.domain.responses import LanguageText
from gateway.api.lazy_model import LazyModel


class Counts(LazyModel):
    """The number of cases that were filed, approved and so on. A decision that was revoked by reopening the case is not
    counted. What was done counts for the department that was responsible then."""

    filed: int
    approved: int
    refused: int
    not_accepted: int
    withdrawn: int
    lapsed: int
    corrections: int = Field(description="how many corrections were requested")
    overdue: int = Field(description="how many limits have passed, both promised and statutory ones")
    # some fields are described as optional although they are always there, because generated clients have those types
    late_cases: int | None = Field(
        default=None, description="how many cases have passed a limit. Each counts once, in the month of its first"
    )
    reopened: int


class Times(Counts):
    """The time from the filing (or reopening) to the decision, in calendar days."""

    decided: int
    within_promised: float | None = Field(description="share of the decisions, 0 to 1")
    within_statutory: float | None
    median_days: int | None
    p90_days: int | None


class MonthCounts(Counts):
    month: str


class RegionCounts(Counts):
    region: str = Field(description="the region where the case is decided (GB/T 2260)")
    region_name: LanguageText


class SubregionCounts(Counts):
    """A district with its townships, or a township if the statistics are those of one district."""

    region: str
    region_name: LanguageText
    is_own: bool = Field(description="whether the row has only the services of the city or district itself")


class DepartmentTimes(Times):
    department: str
    department_name: LanguageText | None


class ChannelCounts(Counts):
    channel: str


class ItemTimes(Times):
    item: str
    item_name: LanguageText
    item_label: LanguageText | None = Field(
        default=None, description="the name, with the region if another row has the same name"
    )


class OpenCases(LazyModel):
    """The cases that the department handles now, including those that were passed to it or that it has inherited."""

    open: int
    status: dict[str, int]
    due: dict[str, int]


class EvidenceCounts(LazyModel):
    """The requests for evidence that a department got because it has the documents. If a document was requested several
    times, only the last request counts."""

    asked: int
    in_time: int = Field(description="requests that were answered within the limit")
    late: int = Field(description="requests that were not answered within the limit, even if an answer came later")
    unanswered: int = Field(description="late requests that still have no answer")
    waiting: int = Field(description="requests without an answer whose limit has not passed")
    median_seconds: int | None = Field(description="the time from the request to the answer, of answered requests")


# the statistics of one document type
class PaperCounts(EvidenceCounts):
    source: str
    # the code of a document type
    paper: str
    paper_name: LanguageText


class EvidenceFigures(EvidenceCounts):
    papers: list[PaperCounts]


class CaseStatistics(LazyModel):
    department: str | None
    region: str | None = None
    region_name: LanguageText | None = None
    since: str = Field(alias="from")
    until: str
    as_of: datetime
    is_counting: bool = Field(
        default=False, description="whether earlier events are still being counted, so that the counts are too low"
    )
    now: OpenCases
    total: Times
    months: list[MonthCounts]
    regions: list[RegionCounts]
    subregions: list[SubregionCounts] | None = None
    departments: list[DepartmentTimes] | None = None
    channels: list[ChannelCounts]
    items: list[ItemTimes]
    evidence: EvidenceFigures | None = None
