"""How far a case is: for whoever has its code, and for the messages that `notify` writes about it."""

from datetime import date, datetime
from typing import Annotated, Literal, NotRequired, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import DueView, Outcome
from chassis.domain.responses.remedy import Remedy
from chassis.domain.responses.result_paper import ResultPaper
from chassis.domain.responses.tasks import Task


class ProgressEntry(TypedDict):
    at: Annotated[str, datetime]
    event: str


class ProgressView(TypedDict):
    """It contains no names, and no text that anybody wrote."""

    number: str
    item: str
    item_name: LanguageText
    department: str
    department_name: LanguageText
    """the name of who is competent. Empty if only the code is known"""
    status: str
    decision: str | None
    outcome: NotRequired[Annotated[str, Outcome]]
    """as in a case"""
    collection: NotRequired[str]
    """whether there is a paper to collect, as in a case"""
    result_paper: ResultPaper | None
    """where the paper of an approval is"""
    submitted_at: Annotated[str, datetime]
    updated_at: Annotated[str, datetime]
    due: DueView
    day_unit: NotRequired[Annotated[str, Literal["working", "calendar"]]]
    """what `due.days_left` counts. Until the acceptance, it always counts working days"""
    answer_by: Annotated[str, date] | None
    """the last day on which the applicant can answer"""
    awaited: Literal["applicant", "department", "nobody"]
    """who has to act next"""
    tasks: list[Task]
    missing: list[LanguageText]
    """documents and fields that the applicant must add"""
    lacks_documents: NotRequired[bool]
    """whether a submitted case lacks required documents"""
    history: list[ProgressEntry]


class ProgressCode(TypedDict):
    progress_code: str


class Standing(TypedDict):
    """What a message needs to know of any case."""

    status: str
    """A removed external case has `removed`, so that no message about its status is still true."""
    decision: str | None
    office: LanguageText
    """The name of the office that has the case, or of the site that has reported it."""
    is_external: NotRequired[bool]
    progress_code: NotRequired[str | None]
    """Only a closed case has it. It lets people rate without signing in."""


class CaseStanding(Standing):
    """What a message needs to know of a case that was filed here: what has to be done, and by when."""

    answer_by: str | None
    due_on: str | None
    """The day by which the applicant can expect an answer."""
    missing: list[LanguageText]
    delivery: list[str]
    collection: NotRequired[str]
    result_paper: ResultPaper | None
    valid_until: str | None
    department: str
    department_name: LanguageText
    assignee: str | None
    handled_by: str
    """Messages to staff are only sent while this department, or the `assignee`, still has the case."""
    appointment: dict[str, str] | None
    """The words that the office wrote for the applicant."""
    step: LanguageText
    """The step that the applicant has to confirm now."""
    later_step: LanguageText
    named: str | None
    """Masked, because somebody may read an email or a letter over the applicant's shoulder."""
    helpers: dict[str, str]
    phone: str | None
    has_postal_address: bool
    """The address itself is only for the officer who prints a letter."""
    halls: dict[str, LanguageText]
    remedy: NotRequired[Remedy]
    progress_link: NotRequired[str | None]
    """It only shows the progress, because emails are forwarded."""
    # an overdue case
    late_days: NotRequired[int]
    officer: NotRequired[str | None]
    """None if nobody has the case, and empty if the name is not known."""
