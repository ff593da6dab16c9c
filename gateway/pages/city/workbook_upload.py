"""`/operator/city/workbook`: downloads the city's workbook, shows what an uploaded one would change, and imports it.

The preview carries the workbook encrypted in its form, so the platform keeps no list of staff that nobody confirms,
except for some hours as the outcome of a page job. The confirmation reviews it again, and saves it only if the
differences are still those that were shown.
"""

from __future__ import annotations

import asyncio
import base64
import zlib
from dataclasses import dataclass
from functools import partial
from typing import Any, Final

from fastapi import Request
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.staff_import import StaffImportResult, StaffRow
from chassis.formats.xlsx.workbooks import MEDIA_TYPE
from chassis.util import clock
from gateway import city
from gateway.files.download_names import attachment
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.pages.city.workbook import importer, sandbox_tasks
from gateway.pages.city.workbook.import_plan import is_undecided
from gateway.pages.city.workbook.importer import Review
from gateway.pages.city.workbook.layout import MAX_BYTES
from gateway.pages.city.workbook.report import LIMITS, report_of
from gateway.pages.tables.upload import HELD, Upload, hold, read_upload
from gateway.rpc.methods import cases, identity
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.page_jobs.description import list_jobs
from gateway.web.page_jobs.runner import PageJob
from gateway.web.state import get_state
from onehall.contracts.city import ChangeResult, CitySource, DirectoryChange, InUse, empty_directory
from onehall.contracts.errors import NotPermitted, ServiceUnavailable, TextChanged

HERE: Final = "/operator/city/workbook"
PREVIEW_SECONDS: Final = 3_600
_MAX_FIELDS: Final = 10

router = Router(prefix=HERE)


@dataclass(frozen=True)
class _Services:
    """The calls also show how far the work is. A review begins with the source, and then reads the workbook."""

    page: Page
    job: PageJob

    async def get_city_source(self) -> CitySource:
        self.job.begin_stage("reading")
        return await self.page.call(cases.get_city_source)

    async def get_in_use(self) -> InUse:
        return await self.page.call(identity.get_in_use)

    async def change_directory(
        self, change: DirectoryChange, revision: int, in_use: InUse, dry_run: bool
    ) -> ChangeResult:
        return await self.page.call(cases.change_directory, change, revision, in_use, dry_run)

    async def import_staff(self, rows: list[StaffRow], dry_run: bool, disable_missing: bool) -> StaffImportResult:
        if dry_run:
            self.job.begin_stage("checking")
        result = await Owner(self.page, HERE).call(identity.import_staff, rows, dry_run, disable_missing)
        if not dry_run:
            self.job.note_remaining(result["remaining"])
        return result

    async def save(self, reviewed: Review) -> None:
        self.job.begin_stage("saving", len(reviewed.staff))
        await importer.save(reviewed, self)


@router.get("")
@router.get("/import")
async def show_upload(page: ThisPage) -> Response:
    _require_operator(page)
    return _render(page, jobs=await list_jobs(page, HERE))


@router.get("/template.xlsx", dependencies=[MayBeSaved])
async def download_template(page: ThisPage) -> Response:
    _require_operator(page)
    return _download(
        await sandbox_tasks.workbook_of(empty_directory()), page.translate("workbook.template-file"), "template"
    )


@router.get("/filled.xlsx", dependencies=[MayBeSaved])
async def download_filled(page: ThisPage) -> Response:
    _require_operator(page)
    staff = await Owner(page, HERE).call(identity.list_staff_for_sheet)
    source = await page.call(cases.get_city_source)
    name = page.translate("workbook.filled-file") + f"-{clock.now().astimezone(page.state.zone).date()}"
    return _download(await sandbox_tasks.workbook_of(source["directory"], staff), name, "city")


@router.post("")
async def preview(page: ThisPage) -> Response:
    _require_operator(page)
    upload = await read_upload(page, MAX_BYTES)
    _require_operator(page)
    if not upload.content:
        reason = "workbook.expired" if HELD in upload.posted else "workbook.choose-file"
        return _render(page, 422, fault=page.translate(reason))
    job = PageJob(page, "city-check", HERE)
    return await job.respond_to_upload(
        partial(_check, page, _Services(page, job), upload), upload.posted, [upload.content]
    )


async def _check(page: Page, services: _Services, upload: Upload) -> Response:
    disable_missing = "disable_missing" in upload.posted
    try:
        reviewed = await importer.review(upload.content, services, upload.choices, disable_missing=disable_missing)
    except ServiceUnavailable:
        return _render(page, 503, fault=page.translate("workbook.not-checked"))
    if is_undecided(reviewed.plan):
        held = await hold(page, upload.content)
        return _render(page, reviews=reviewed.plan["reviews"], held=held, disables_missing=disable_missing)
    return await _preview(page, upload.content, reviewed)


@router.post("/import")
async def confirm(page: ThisPage) -> Response:
    _require_operator(page)
    posted = await page.request.form(max_files=0, max_fields=_MAX_FIELDS, max_part_size=2 * MAX_BYTES)
    page.require_same_opener(posted)
    shown = await asyncio.to_thread(_open, page.request, text_in(posted, "sealed"))
    if shown is None or shown["by"] != page.signed_in.actor.subject:
        return _render(page, 422, fault=page.translate("workbook.expired"))
    job = PageJob(page, "city-import", HERE)
    return await job.respond_to_upload(partial(_try_import, page, _Services(page, job), shown), posted)


async def _try_import(page: Page, services: _Services, shown: dict[str, Any]) -> Response:
    try:
        return await _import(page, services, shown)
    except ServiceUnavailable:
        return _render(page, 503, fault=page.translate("workbook.interrupted"))


async def _import(page: Page, services: _Services, shown: dict[str, Any]) -> Response:
    content = shown["content"]
    choices = shown["choices"]
    reviewed = await importer.review(content, services, choices, disable_missing=shown["disable_missing"])
    if reviewed.digest != shown["digest"] or reviewed.plan["errors"]:
        return await _preview(page, content, reviewed, has_changed=True)
    try:
        await services.save(reviewed)
    except importer.Refused, TextChanged:
        reviewed = await importer.review(content, services, choices, disable_missing=shown["disable_missing"])
        return await _preview(page, content, reviewed, has_changed=True)
    await city.refresh(page.rpc)
    done = "invited" if any(each["invitation"] for each in reviewed.staff) else "saved"
    return RedirectResponse(f"{HERE}?done={done}", 303)


def _require_operator(page: Page) -> None:
    """The services check this, too. But nobody else may have the gateway read or write a workbook."""
    if "operator" not in page.signed_in.actor.roles:
        raise NotPermitted


def _download(content: bytes, name: str, plain: str) -> Response:
    disposition = attachment(f"{name}.xlsx", f"{plain}.xlsx")
    return Response(content, media_type=MEDIA_TYPE, headers={"Content-Disposition": disposition})


def _render(page: Page, status: int = 200, **values: Any) -> Response:
    done = page.request.query_params.get("done", "")
    defaults: dict[str, Any] = {
        "fault": "",
        "report": None,
        "sealed": "",
        "reviews": [],
        "held": "",
        "has_changed": False,
        "disables_missing": False,
    }
    is_from_file = city.current().city["source"] == "file"
    return page.render(
        "city/workbook.html",
        status,
        done=done,
        limits=page.translate("workbook.limits", **LIMITS),
        is_from_file=is_from_file,
        **defaults | values,
    )


async def _preview(page: Page, content: bytes, reviewed: Review, *, has_changed: bool = False) -> Response:
    report = await asyncio.to_thread(report_of, reviewed, page.translate)
    can_import = reviewed.has_changes and not report.errors
    sealed = await asyncio.to_thread(_seal, page, content, reviewed) if can_import else ""
    status = 422 if report.errors else 409 if has_changed and can_import else 200
    return _render(
        page,
        status,
        report=report,
        reviews=reviewed.plan["reviews"],
        sealed=sealed,
        has_changed=has_changed,
        disables_missing=reviewed.disables_missing,
    )


def _seal(page: Page, content: bytes, reviewed: Review) -> str:
    shown = {
        "content": base64.b64encode(zlib.compress(content, 1)).decode(),
        "digest": reviewed.digest,
        "choices": reviewed.choices,
        "disable_missing": reviewed.disables_missing,
        "by": page.signed_in.actor.subject,
        "until": clock.timestamp() + PREVIEW_SECONDS,
    }
    return page.state.ciphers.workbook.close(shown)


def _open(request: Request, sealed: str) -> dict[str, Any] | None:
    shown = get_state(request).ciphers.workbook.open(sealed)
    if shown is None or shown["until"] < clock.timestamp():
        return None
    return shown | {"content": zlib.decompress(base64.b64decode(shown["content"]))}
