"""The schemas of a case's progress."""

from __future__ import annotations

from pydantic import Field

from chassis.domain.responses import progress
from gateway.api.cases.case_schemas import TASKS, Due, ResultPaper, Task
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes


@describes(progress.ProgressEntry)
class ProgressEntry(LazyModel): ...


@describes(progress.ProgressView)
class Progress(LazyModel):
    result_paper: ResultPaper | None = None
    due: Due
    tasks: list[Task] | None = Field(default=None, description=TASKS)
    lacks_documents: bool = False
