"""Long work that somebody has begun on a page (`gateway.web.page_jobs`)."""

from __future__ import annotations

from typing import Final, Literal, TypedDict

KEPT_HOURS: Final = 4
"""How long the outcome is kept. It is a copy of personal data, which no later erasure or transfer of a case reaches."""
MAX_KEPT: Final = 10
"""How many ended jobs one person keeps, because a batch of case files may have a gigabyte."""

Status = Literal["running", "done", "interrupted"]
Stage = Literal["reading", "checking", "saving", "collecting"]


class JobReport(TypedDict):
    """`total` is 0 if a stage has nothing to count. Only gateways can decrypt `sealed`, which describes the job."""

    status: Status
    stage: Stage
    done: int
    total: int
    sealed: str


class BegunJob(TypedDict):
    id: str
    is_new: bool


class PageJob(JobReport):
    id: str
    place: str
    started_at: str
