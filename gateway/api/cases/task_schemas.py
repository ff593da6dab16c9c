"""The schema of what a case needs from its applicant."""

from __future__ import annotations

from datetime import date
from typing import Final

from pydantic import BaseModel, Field

TASKS: Final = "what the applicant has to do, the most urgent first"


class Task(BaseModel):
    kind: str = Field(examples=["correct", "supply", "step", "question"], description="later releases may add kinds")
    due_on: date | None = Field(description="the last day, if the task has one")
