"""A case, the rows of its lists, and its history."""

from typing import Any, NotRequired, TypedDict

from onehall.contracts.identity_verification import FiledBy, Party
from onehall.contracts.responses.bookings import OwnBooking
from onehall.contracts.responses.tasks import CompanyTasks, Task


class DueView(TypedDict):
    """The deadline of a case. `answer_on` is the day by which the applicant can expect an answer."""

    state: str
    on: str | None
    statutory_on: str | None
    days_left: int | None
    is_tentative: bool
    answer_on: NotRequired[str | None]


class CaseView(TypedDict):
    """What every response about a case has. Filings and actions return this."""

    number: str
    item: str
    item_name: dict[str, str]
    item_version: int
    department: str
    region: str
    kind: str
    applicant: str
    status: str
    decision: str | None
    channel: str
    submitted_at: str
    updated_at: str
    sequence: int
    step: str | None
    handled_by: str
    answer_by: str | None
    delivered_by: str | None
    due: DueView
    joint: str | None
    filed_hall: str | None
    papers: str | None
    appointment_on: str | None
    tasks: list[Task]
    awaits_applicant: NotRequired[bool]
    question: NotRequired[str]
    step_ends_from: NotRequired[str]
    collection: NotRequired[str]
    is_automatic: NotRequired[bool]
    # whom the case is about
    named: NotRequired[str | None]
    # for staff and departments' systems
    assigned: NotRequired[str]
    photo: NotRequired[str | None]
    # for whoever has filed it
    progress_code: NotRequired[str]
    progress_link: NotRequired[str | None]
    unused_consents: NotRequired[list[dict[str, Any]]]


class CaseDetail(CaseView):
    """A case with its form: the response of `get_case`."""

    form: dict[str, Any]
    references: NotRequired[list[dict[str, str]]]
    repeats: NotRequired[list[dict[str, Any]]]
    filed_by: NotRequired[FiledBy]
    parties: NotRequired[list[Party]]
    doubts: NotRequired[list[dict[str, str]]]


class FindingDetails(TypedDict):
    """What a monthly finding says about one of its cases. `officer` is `me`, `colleague` or `nobody`."""

    step_name: dict[str, str] | None
    days: int
    day_unit: str
    officer: str
    officer_name: str | None


class CaseRow(CaseView):
    """A row of a list of cases. Each list adds some of these fields."""

    joint_case: NotRequired[dict[str, Any] | None]
    assigned_name: NotRequired[str | None]
    # the applicant's finished cases
    result: NotRequired[dict[str, Any] | None]
    # the cases of a monthly finding
    finding: NotRequired[FindingDetails]
    # a partner's list
    missing: NotRequired[list[dict[str, Any]]]
    # the worklists of the department's own cases
    applicant_label: NotRequired[str | None]
    # the worklist of open cases
    lacking: NotRequired[int]
    working_days_left: NotRequired[int | None]
    needs_call: NotRequired[bool]
    referral_reasons: NotRequired[list[str]]


class CaseList(TypedDict):
    """A page of `list_cases`. `next` is the cursor of the next page."""

    items: list[CaseRow]
    next: str | None


class FirstCases(TypedDict):
    """The first rows of a list that has no pagination."""

    items: list[CaseRow]
    has_more: bool


class CasesOfPerson(TypedDict):
    """The response of `list_cases_of`."""

    items: list[CaseRow]
    is_whole: bool


class Overview(TypedDict):
    """The response of `get_overview`."""

    waiting: list[dict[str, Any]]
    under_way: FirstCases
    offers: list[dict[str, Any]]
    has_offer_lists: NotRequired[bool]
    """Whether any department has a running list. It says nothing about the reader."""
    bookings: NotRequired[list[OwnBooking]]
    companies: NotRequired[CompanyTasks]


class CasesByState(TypedDict):
    """The response of `list_by_state`."""

    waiting: list[dict[str, Any]]
    under_way: FirstCases
    done: FirstCases
    companies: NotRequired[CompanyTasks]


class HistoryEntry(TypedDict):
    """An entry of a case's history. `actor` is a role, and the keys of `details` depend on the `event`."""

    sequence: int
    at: str
    event: str
    channel: str
    actor: str
    note: str | None
    details: NotRequired[dict[str, Any]]
    hall: NotRequired[str]
    actor_name: NotRequired[str]
    asked_by_name: NotRequired[str]
    program_name: NotRequired[str]
    agent: NotRequired[str]
    is_undone: NotRequired[bool]


class History(TypedDict):
    """The response of `get_history`."""

    items: list[HistoryEntry]
    next: None
