"""`/operator/city`: the overview of the directory, the upload of the workbook, and the site settings."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Final, cast

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain import site_colour
from chassis.formats.errors import FileRefused
from gateway import city
from gateway.branding.current import overrides
from gateway.files.multipart import FileForm
from gateway.files.virus_scanner import ScannerUnavailable
from gateway.http.lazy_routes import Router
from gateway.pages.city import picture_uploads, site_form
from gateway.pages.city.picture_uploads import LogoPreview
from gateway.rpc.methods import cases
from gateway.web import form_recovery
from gateway.web.edit_conflicts import CHECKSUMS_FIELD, MergeResult, checksums_of, merge, revision_in
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.page_jobs.description import FoundJob, list_jobs
from gateway.web.problems import describe_error
from onehall.contracts.city import KINDS, CitySource, Site
from onehall.contracts.errors import InvalidInput, TextChanged

HERE: Final = "/operator/city"
router = Router(prefix=HERE)


@dataclass(slots=True)
class Draft:
    """What an operator has sent. `pictures` are checked, and in base64. A browser cannot be told to choose a file
    again, so after a mistake the form carries them itself."""

    posted: FormData
    fields: MergeResult
    pictures: dict[str, str] = field(default_factory=dict)
    faults: dict[str, str] = field(default_factory=dict)
    nearest_colour: str = ""
    logo_preview: LogoPreview | None = None

    @property
    def is_preview(self) -> bool:
        return self.posted.get("do") == "preview"

    @property
    def removed(self) -> list[str]:
        return [name for name in picture_uploads.CLEANERS if f"remove-{name}" in self.posted]


@router.get("")
async def show_city(page: ThisPage) -> Response:
    source = await page.call_as_oneself(cases.get_city_source)
    return _render(page, source, jobs=await list_jobs(page, f"{HERE}/workbook"))


@router.post("")
async def save_site(page: ThisPage) -> Response:
    posted, files = await _read(page)
    source = await page.call_as_oneself(cases.get_city_source)
    typed = {name: text_in(posted, name) for name in site_form.fields_of({})}
    typed["colour"] = text_in(posted, "use-colour") or typed["colour"]
    draft = Draft(posted, MergeResult(typed))
    await _check_pictures(page, draft, files)
    if revision_in(posted) != source["revision"]:
        draft.fields = merge(typed, site_form.fields_of(source["site"]), posted)
    if draft.fields.theirs or draft.faults:
        return await _show_draft(page, source, draft, 412 if draft.fields.theirs else 422)
    if draft.is_preview:
        return await _show_draft(page, source, draft, 200)
    try:
        await _save(page, source, draft)
    except InvalidInput as invalid:
        draft.faults = site_form.messages_of(invalid.faults, draft.fields.typed, page.translate)
        draft.nearest_colour = next(
            (each["value"]["nearest"] for each in invalid.faults if each["rule"] == "contrast"), ""
        )
        return await _show_draft(page, source, draft, 422)
    except TextChanged:
        source = await page.call_as_oneself(cases.get_city_source)
        draft.fields = merge(typed, site_form.fields_of(source["site"]), posted)
        return await _show_draft(page, source, draft, 412)
    await city.refresh(page.rpc)
    return RedirectResponse(f"{HERE}?done=1", 303)


async def _read(page: Page) -> tuple[FormData, dict[str, bytes]]:
    """Return the form's text fields and its files. Of a file that is too large, only enough to see that is kept."""
    files: dict[str, bytes] = {}
    if not page.request.headers.get("content-type", "").startswith("multipart/"):
        return await page.form(), files
    form = FileForm(page.request)
    is_operator = page.visitor is not None and "operator" in page.visitor.actor.roles
    while await form.next_file():
        if is_operator and form.file_name and form.name in picture_uploads.CLEANERS:
            content = bytearray()
            async for piece in form.pieces():
                content += piece if len(content) <= picture_uploads.MAX_UPLOAD_BYTES else b""
            files[form.name] = bytes(content)
    page.request.state.has_files = bool(files)
    page.require_same_opener(form.fields)
    if page.visitor is not None:
        await form_recovery.discard(page.request, form.fields, page.visitor.actor)
    return form.fields, files


async def _check_pictures(page: Page, draft: Draft, files: dict[str, bytes]) -> None:
    scanner = page.state.scanner
    for name in picture_uploads.CLEANERS:
        content = files.get(name)
        if content is None and name not in draft.removed:
            # it has been in the browser, so it is checked again
            with suppress(ValueError):
                content = base64.b64decode(text_in(draft.posted, f"{name}-token")) or None
        if content is None:
            continue
        try:
            draft.pictures[name] = base64.b64encode(await picture_uploads.checked(name, content, scanner)).decode()
        except FileRefused as refused:
            draft.faults[name] = _why_refused(page, refused.reason)
        except ScannerUnavailable:
            draft.faults[name] = page.translate("city-site.no-scanner")


def _why_refused(page: Page, reason: str) -> str:
    if reason == "too-large":
        return page.translate("rule.file.size", value=picture_uploads.MAX_UPLOAD_BYTES // 2**20)
    if reason in ("empty", "broken", "image-size", "virus"):
        return describe_error({"pointer": "", "rule": "file", "value": reason}, page.translate)
    return page.translate("city-site.no-picture")


async def _save(page: Page, source: CitySource, draft: Draft) -> None:
    digests = {name: hashlib.sha256(base64.b64decode(each)).hexdigest() for name, each in draft.pictures.items()}
    kept = {
        name: each for name, each in source["site"].items() if name in picture_uploads.CLEANERS.keys() - draft.removed
    }
    site = cast(Site, {**site_form.site_of(draft.fields.typed), **kept, **digests})
    contents = {digests[name]: each for name, each in draft.pictures.items()}
    await page.call_as_oneself(cases.save_site, site, source["revision"], contents)


async def _show_draft(page: Page, source: CitySource, draft: Draft, status: int) -> Response:
    logo = draft.pictures.get("logo")
    if logo is None and draft.is_preview and "logo" in source["site"] and "logo" not in draft.removed:
        # the colour may be new
        logo = await page.rpc.call(cases.get_city_picture, source["site"]["logo"])
    if logo is not None:
        colour = site_colour.parse(draft.fields.typed["colour"]) or site_colour.DEFAULT
        draft.logo_preview = await picture_uploads.preview_logo(base64.b64decode(logo), colour)
    return _render(page, source, draft, status)


def _saved_logo(page: Page, draft: Draft) -> LogoPreview | None:
    branding = page.state.branding.get()
    if not branding.logo or "logo" in draft.removed:
        return None
    return LogoPreview(branding.logo, branding.compact_logo, branding.app_icon(192), branding.colour)


def _render(
    page: Page, source: CitySource, draft: Draft | None = None, status: int = 200, jobs: Sequence[FoundJob] = ()
) -> Response:
    now = site_form.fields_of(source["site"])
    draft = draft or Draft(FormData(), MergeResult(now))
    used = site_form.used_links(draft.fields.typed) + site_form.used_links(now)
    directory = cast(dict[str, list[Any]], source["directory"])
    return page.render(
        "city/overview.html",
        status,
        counts={kind: len(directory[kind]) for kind in KINDS},
        is_from_file=source["source"] == "file",
        saved=source["site"],
        draft=draft,
        jobs=jobs,
        logo_preview=draft.logo_preview or _saved_logo(page, draft),
        is_preview=draft.is_preview and status == 200,
        # the checklist asks for the footer and the privacy notice, so its link opens these sections
        is_from_checklist="checklist" in page.request.query_params,
        is_conflict=status == 412,
        label_of=partial(site_form.label_of, translate=page.translate),
        # after a merge, the fields have everything that was saved until now
        hidden={"revision": source["revision"], CHECKSUMS_FIELD: checksums_of(now)},
        link_rows=site_form.LINKS[: max(map(site_form.LINKS.index, used), default=-1) + 3],
        colours=site_form.SUGGESTED_COLOURS,
        overrides=overrides(page.state.settings),
        done="done" in page.request.query_params and status == 200,
    )
