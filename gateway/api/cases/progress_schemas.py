"""The schemas of a case's progress."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from pydantic import BaseModel, Field

from chassis.domain.responses import LanguageText
from gateway.api.cases.case_schemas import TASKS, Due, Task


class ProgressEntry(BaseModel):
    at: datetime
    event: str


class Progress(BaseModel):
    number: str
    item: str
    item_name: LanguageText
    department: str
    department_name: LanguageText = Field(description="the name of who is competent. Empty if only the code is known")
    status: str
    decision: str | None
    collection: str | None = Field(default=None, description="whether there is a paper to collect, as in a case")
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
    history: list[ProgressEntry]
