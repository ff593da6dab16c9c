"""The schemas of a case's progress."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from pydantic import Field

from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import Outcome
from gateway.api.cases.case_schemas import TASKS, Due, ResultPaper, Task
from gateway.api.lazy_model import LazyModel


class ProgressEntry(LazyModel):
    at: datetime
    event: str


class Progress(LazyModel):
    number: str
    item: str
    item_name: LanguageText
    department: str
    department_name: LanguageText = Field(description="the name of who is competent. Empty if only the code is known")
    status: str
    decision: str | None
    outcome: Outcome | None = Field(default=None, description="as in a case")
    collection: str | None = Field(default=None, description="whether there is a paper to collect, as in a case")
    result_paper: ResultPaper | None = Field(default=None, description="where the paper of an approval is")
    submitted_at: datetime
    updated_at: datetime
    due: Due
    day_unit: Literal["working", "calendar"] | None = Field(
        default=None, description="what `due.days_left` counts. Until the acceptance, it always counts working days"
    )
    answer_by: date | None = Field(description="the last day on which the applicant can answer")
    awaited: Literal["applicant", "department", "nobody"] = Field(description="who has to act next")
    tasks: list[Task] | None = Field(default=None, description=TASKS)
    missing: list[LanguageText] = Field(description="documents and fields that the applicant must add")
    lacks_documents: bool = Field(default=False, description="whether a submitted case lacks required documents")
    history: list[ProgressEntry]
