"""Requests and responses about external cases: cases that another site handles, and reports to the platform."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal, NotRequired, TypedDict

from chassis.domain.responses.encounters import CaseEncounters

type ReportOutcome = Literal["created", "updated", "unchanged"]


class ExternalStep(TypedDict):
    """A status that the case has reached."""

    status: str
    at: Annotated[str, datetime]
    decision: NotRequired[str | None]
    """`approved` or `refused`, if the status is `closed`"""


class ExternalReport(TypedDict):
    """The whole case, as its site reports it."""

    item: str
    sub: str
    version: int
    url: str
    steps: list[ExternalStep]
    notified: bool
    """the site has notified the person itself"""
    rated: bool
    """the site has asked the person for a rating itself"""


class ExternalReceipt(TypedDict):
    """What is stored after a report."""

    number: str
    """the number under which the person sees the case"""
    version: int
    status: str
    outcome: ReportOutcome
    """`unchanged` if this or a newer version was reported before"""


class ReportingSite(TypedDict):
    """The site that has reported a case, as its service named it then."""

    name: dict[str, str]
    host: str
    url: str
    client: str


class ExternalCaseRow(TypedDict):
    """A case that another site has reported. The platform has not checked it."""

    number: str
    item: str
    item_name: dict[str, str]
    site: ReportingSite
    status: str
    decision: str | None
    submitted_at: Annotated[str, datetime]
    updated_at: Annotated[str, datetime]
    """the time of the last step"""


class ExternalCaseView(ExternalCaseRow):
    """A case that another site has reported, with its steps."""

    department: str
    department_name: dict[str, str] | None
    reference: str | None
    """the site's own number for the case"""
    steps: list[ExternalStep]
    url: str | None
    """the case's page at the site: only for the applicant in person, and neither at a kiosk nor inside WeChat"""
    is_applicant: bool
    """whether the reader is the applicant, or acts for them"""
    can_remove: bool


class ExternalCaseFile(TypedDict):
    """What the page of an external case shows."""

    case: ExternalCaseView
    rateable: CaseEncounters | None
    """the response of `get_encounters`, if the reader may rate the case"""


class ExternalCaseList(TypedDict):
    """A page of `list_external_cases`. `next` is the cursor of the next page."""

    items: list[ExternalCaseRow]
    next: str | None


class FirstExternalCases(TypedDict):
    """The external cases that have changed last."""

    items: list[ExternalCaseRow]
    has_more: bool
