"""`/operator/imports`: an operator uploads a list of services, reads what it would change, and imports it."""

from __future__ import annotations

import asyncio
from typing import Annotated, Final, get_args

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.guide_import import Kind, ServiceDifference, UploadOptions
from chassis.formats.errors import FileRefused
from chassis.formats.spreadsheets.review import list_open_doubts
from chassis.formats.xlsx.workbooks import MEDIA_TYPE
from gateway.files.download_names import attachment
from gateway.files.multipart import FileForm
from gateway.files.upload_names import name_of
from gateway.http.lazy_routes import Router
from gateway.pages.item_editor import list_upload
from gateway.pages.item_editor.import_differences import describe_differences, write_workbook
from gateway.pages.tables.upload import read_choices
from gateway.rpc.methods import cases
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, NotPermitted

HERE: Final = "/operator/imports"
router = Router(prefix=HERE)

_PAGE_SIZE: Final = 200
_MAX_FILES: Final = 10
_SUPPLIED: Final = ("department", "region", "promised_days", "statutory_days", "day_unit")


@router.get("")
async def show_import_form(page: ThisPage) -> Response:
    _require_operator(page)
    return await _render_form(page, FormData())


@router.post("")
async def upload_list(page: ThisPage) -> Response:
    _require_operator(page)
    posted = FileForm(page.request)
    try:
        files = await _receive(posted)
        page.require_same_opener(posted.fields)
        if not files:
            return await _render_form(page, posted.fields, page.translate("document.nothing-chosen"))
        content = await list_upload.pack(files.values())
    except FileRefused as error:
        await posted.read_rest()
        reason = "guide-import.unreadable" if error.reason == "broken" else "guide-import.too-large"
        return await _render_form(page, posted.fields, page.translate(reason))
    options = UploadOptions(
        files=list(files),
        language=page.translate.language,
        always=_read_defaults(posted.fields),
        columns=text_in(posted.fields, "columns"),
        choices={},
    )
    try:
        upload = await page.call(cases.begin_guide_import, options, content, text_in(posted.fields, "list"))
    except InvalidInput as error:
        fault = error.faults[0]
        return await _render_form(
            page, posted.fields, describe_error(fault, page.translate), fault["pointer"].strip("/")
        )
    return RedirectResponse(f"{HERE}/{upload}", 303)


@router.get("/{upload:code}")
async def show_import(page: ThisPage, upload: str, offset: Annotated[int, Query(ge=0, le=1_000_000)] = 0) -> Response:
    return await _render_import(page, upload, offset)


@router.post("/{upload:code}")
async def continue_import(page: ThisPage, upload: str) -> Response:
    posted = await page.form()
    try:
        await page.call(cases.continue_guide_import, upload, text_in(posted, "_version"), "withdraws" in posted)
    except InvalidInput as error:
        return await _render_import(page, upload, 0, describe_error(error.faults[0], page.translate))
    return RedirectResponse(f"{HERE}/{upload}", 303)


@router.post("/{upload:code}/choices")
async def decide_import(page: ThisPage, upload: str) -> Response:
    try:
        await page.call(cases.decide_guide_import, upload, read_choices(await page.form()))
    except InvalidInput as error:
        return await _render_import(page, upload, 0, describe_error(error.faults[0], page.translate))
    return RedirectResponse(f"{HERE}/{upload}", 303)


@router.post("/{upload:code}/defaults")
async def supply_defaults(page: ThisPage, upload: str) -> Response:
    posted = await page.form()
    try:
        await page.call(cases.supply_guide_import, upload, _read_defaults(posted), text_in(posted, "columns"))
    except InvalidInput as error:
        return await _render_import(page, upload, 0, describe_error(error.faults[0], page.translate), posted)
    return RedirectResponse(f"{HERE}/{upload}", 303)


@router.get("/{upload:code}/changes.xlsx", dependencies=[MayBeSaved])
async def download_changes(page: ThisPage, upload: str) -> Response:
    differences: list[ServiceDifference] = []
    while more := (await page.call(cases.get_guide_import, upload, len(differences), _PAGE_SIZE))["differences"]:
        differences += more
    disposition = attachment(page.translate("guide-import.differences") + ".xlsx", "changes.xlsx")
    content = await write_workbook(differences, page.translate)
    return Response(content, media_type=MEDIA_TYPE, headers={"Content-Disposition": disposition})


def _require_operator(page: Page) -> None:
    """`cases` checks this, too. But nobody else may have the gateway read a workbook."""
    if "operator" not in page.signed_in.actor.roles:
        raise NotPermitted


def _read_defaults(posted: FormData) -> dict[str, str]:
    return {column: value for column in _SUPPLIED if (value := text_in(posted, column))}


async def _receive(posted: FileForm) -> dict[str, bytes]:
    files: dict[str, bytes] = {}
    while await posted.next_file():
        if len(files) == _MAX_FILES:
            raise FileRefused("too-large")
        if posted.file_name:
            name = name_of(posted.file_name, "list")
            while name in files:
                name += "+"
            files[name] = await posted.read_file(list_upload.MAX_BYTES - sum(map(len, files.values())))
    return files


async def _render_form(page: Page, typed: FormData, fault: str = "", field: str = "files") -> Response:
    return page.render(
        "item_editor/import_form.html",
        422 if fault else 200,
        supplied=_SUPPLIED,
        typed=typed,
        fault=fault,
        field=field,
        recent=await page.call(cases.list_guide_imports),
    )


async def _render_import(
    page: Page, upload: str, offset: int, fault: str = "", typed: FormData | None = None
) -> Response:
    found = await page.call(cases.get_guide_import, upload, offset, _PAGE_SIZE)
    # in a thread, because comparing a page of services takes a fifth of a second
    differences = await asyncio.to_thread(describe_differences, found["differences"], page.translate)
    is_running = found["status"] in ("checking", "saving")
    findings = found["report"].get("findings")
    reviews = findings["reviews"] if findings else []
    return page.render(
        "item_editor/import.html",
        409 if fault else 200,
        headers={"Refresh": "2"} if is_running else None,
        found=found,
        differences=differences,
        is_running=is_running,
        reviews=reviews,
        must_decide=found["status"] == "refused" and any(map(list_open_doubts, reviews)),
        kinds=get_args(Kind),
        url=f"{HERE}/{upload}",
        supplied=_SUPPLIED,
        typed=typed or found["always"] | {"columns": found["columns"]},
        next_offset=offset + _PAGE_SIZE,
        fault=fault,
    )
