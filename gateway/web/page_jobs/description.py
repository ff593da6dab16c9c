"""What only gateways know about a job. It is encrypted, because titles, file names and queries may name people."""

from __future__ import annotations

from dataclasses import asdict, dataclass, field
from typing import Final, Literal, NamedTuple
from urllib.parse import urlsplit

from chassis.domain.responses import page_jobs
from gateway.rpc.methods import cases
from gateway.web.page import Page
from onehall.contracts.errors import NotFound

HERE: Final = "/work/jobs"
PART: Final = "000000000000-0000000000000000"
"""The name of the only object of a job's file."""

Kind = Literal["archive", "cases", "granted", "offers-export", "offers-upload", "city-check", "city-import", "blanks"]
State = Literal["running", "interrupted", "ready", "saved", "attention"]


@dataclass(slots=True)
class Description:
    """`again` is the URL that repeats a download. An upload has none. `sign_in` is set if the work has stopped because
    its owner must sign in there first. `is_saved` is set by `PageJob.mark_saved`. The other fields are those of the
    response."""

    kind: Kind
    detail: str
    again: str
    sign_in: str = ""
    is_saved: bool = False
    status: int = 0
    headers: dict[str, str] = field(default_factory=dict)
    length: int = 0

    @property
    def is_file(self) -> bool:
        return "content-disposition" in self.headers

    def seal(self, page: Page) -> str:
        return page.state.ciphers.job.close(asdict(self))


class FoundJob(NamedTuple):
    record: page_jobs.PageJob
    description: Description

    @property
    def url(self) -> str:
        return f"{HERE}/{self.record['id']}"

    @property
    def back(self) -> str:
        """The URL of the page where the job began. A download has that page's filters in its query."""
        if query := urlsplit(self.description.again).query:
            return f"{self.record['place']}?{query}"
        return self.record["place"]

    @property
    def state(self) -> State:
        """Work that has saved everything says so, or responds with a redirect. Any other page has errors, a question or
        an account of what was left out, so somebody must read it."""
        status = self.record["status"]
        if status != "done":
            return status
        if self.description.is_file:
            return "ready"
        if self.description.is_saved or "location" in self.description.headers:
            return "saved"
        return "attention"


async def get_job(page: Page, job: str) -> FoundJob:
    found = _open(page, await page.call_as_oneself(cases.get_page_job, job))
    if found is None:
        raise NotFound("job", job)
    return found


async def list_jobs(page: Page, place: str) -> list[FoundJob]:
    """Return the visitor's jobs for `shared/page_jobs.html`."""
    records = await page.call_as_oneself(cases.list_page_jobs, place)
    return [found for record in records if (found := _open(page, record))]


def _open(page: Page, record: page_jobs.PageJob) -> FoundJob | None:
    """Return None if the key of the gateways has been replaced since."""
    fields = page.state.ciphers.job.open(record["sealed"])
    if fields is None:
        return None
    return FoundJob(record, Description(**fields))
