"""`/work/jobs/<id>`: shows the progress of a job, and then its response."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.page_jobs import KEPT_HOURS, MAX_KEPT
from gateway.files.download import stream
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage
from gateway.web.page_jobs.description import HERE, PART, FoundJob, get_job
from onehall.contracts.errors import NotFound

router = Router(prefix=HERE)


@router.get("/{job:code}")
async def show_job(page: ThisPage, job: str) -> Response:
    found = await get_job(page, job)
    if found.state in ("saved", "attention"):
        return await _replay(page, found)
    headers = {"Cache-Control": "no-store"}
    if found.state == "running":
        headers["Refresh"] = "2"
    return page.render("shared/page_job.html", headers=headers, job=found, kept_hours=KEPT_HOURS, max_kept=MAX_KEPT)


@router.get("/{job:code}/file", dependencies=[MayBeSaved])
async def download_job_file(page: ThisPage, job: str) -> Response:
    found = await get_job(page, job)
    if found.state != "ready":
        raise NotFound("job", job)
    return await _replay(page, found)


@router.post("/{job:code}")
async def discard_job(page: ThisPage, job: str) -> Response:
    await page.form()
    found = await get_job(page, job)
    await page.call_as_oneself(cases.discard_page_job, job)
    return RedirectResponse(found.back, 303)


async def _replay(page: Page, found: FoundJob) -> Response:
    stored = found.description
    file = {"id": found.record["id"], "parts": [(PART, stored.length)]}
    headers = stored.headers | {"cache-control": "no-store", "content-length": str(stored.length)}
    return await stream(page.state.files.store, file, 0, stored.length, stored.status, headers)
