"""The page on which people paste or upload many rows of a repeating group. Its list then shows each cell's error."""

from __future__ import annotations

import hashlib
import json
from typing import Any, Final

from fastapi import APIRouter
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.files.multipart import FileForm
from gateway.files.sheets import MAX_BYTES, read_sheets
from gateway.pages.documents.attachments import require_same_opener
from gateway.pages.filing.autosave import revision_in, save_draft
from gateway.pages.filing.draft_context import IMPORTED, ORIGIN, DraftContext, open_draft, origin_query
from gateway.pages.forms.sheet_rows import SheetRefused, list_typed_columns, read_rows
from gateway.problems import describe_error
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import InvalidInput, NotFound
from onehall.contracts.questions import Form, Question, cell_key, decimals

router = APIRouter(prefix="/drafts")

_MAX_LINES: Final = 2_000
"""Far more than any group takes, because a template may have numbered lines that nobody has filled in."""


class _Refused(Exception):
    """Nothing was imported. The argument says what to do."""


@router.get("/{draft:code}/rows/{group:key}")
async def show_row_import(page: ThisPage, draft: str, group: str) -> Response:
    opened = await open_draft(page, draft)
    return _render(opened, _require_group(opened, group), FormData())


@router.post("/{draft:code}/rows/{group:key}")
async def import_rows(page: ThisPage, draft: str, group: str) -> Response:
    posted, content = await read_form_with_file(page, MAX_BYTES)
    opened = await open_draft(page, draft)
    question = _require_group(opened, group)
    try:
        rows = await _read_rows(page, question, content, str(posted.get("pasted", "")))
        saved = await save_draft(page, draft, opened.item["code"], _changes(opened, question, rows, posted), posted)
    except _Refused as refusal:
        return _render(opened, question, posted, str(refusal))
    except InvalidInput as error:
        return _render(opened, question, posted, describe_error(error.faults[0], page.translate))
    if saved["conflicts"]:
        return _render(await open_draft(page, draft), question, posted, page.translate("row-import.changed"))
    return RedirectResponse(opened.list_of(group).replace("#", f"?{IMPORTED}=1#"), 303)


def _require_group(opened: DraftContext, name: str) -> Question:
    for group in Form.of(opened.item).groups:
        if group.name == name:
            return group
    raise NotFound("questions", name)


async def read_form_with_file(page: Page, max_bytes: int) -> tuple[FormData, bytes]:
    _ = page.signed_in
    if not page.request.headers.get("content-type", "").startswith("multipart/"):
        return await page.form(), b""
    form = FileForm(page.request)
    content = bytearray()
    if await form.next_file():
        # browsers show the response only when they have sent everything
        async for piece in form.pieces():
            if len(content) <= max_bytes:
                content += piece
    await form.read_rest()
    require_same_opener(page, form)
    return form.fields, bytes(content)


async def _read_rows(page: Page, group: Question, content: bytes, pasted: str) -> list[dict[str, Any]]:
    if bool(content) == bool(pasted.strip()):
        raise _Refused(page.translate("row-import.one-way"))
    sheets = await read_sheets(content or pasted.encode(), _MAX_LINES, is_pasted=not content)
    if not sheets or any(len(sheet) == _MAX_LINES for sheet in sheets):
        raise _Refused(page.translate("row-import.unreadable", size=MAX_BYTES // 2**20, number=group.max_rows))
    try:
        rows = read_rows(group, sheets)
    except SheetRefused as error:
        if error.heading:
            raise _Refused(page.translate("row-import.unknown-heading", heading=error.heading[:60])) from error
        raise _Refused(page.translate("row-import.too-wide")) from error
    if not rows:
        raise _Refused(page.translate("row-import.no-rows"))
    return rows


def _changes(opened: DraftContext, group: Question, rows: list[dict[str, Any]], posted: FormData) -> dict[str, Any]:
    # idempotency: the ids follow from the page and its rows, so that pressing the button twice adds them once
    digest = hashlib.sha256(json.dumps([revision_in(posted), rows]).encode()).hexdigest()[:6]
    new = {f"{digest}{index}": row for index, row in enumerate(rows)}
    old = [row for row in opened.draft["form"].get(group.name, ()) if row["id"] not in new]
    typed = {column.name for column in list_typed_columns(group)}
    removed = [row["id"] for row in old if "_replace" in posted or typed.isdisjoint(row)]
    if (count := len(old) - len(removed) + len(new)) > group.max_rows:
        raise _Refused(opened.page.translate("row-import.too-many", count=count, number=group.max_rows))
    changes: dict[str, Any] = {f"{group.name}-{row_id}": None for row_id in removed}
    for row_id, row in new.items():
        changes |= {cell_key(group.name, row_id, name): value for name, value in row.items() if value is not None}
    return changes


def _render(opened: DraftContext, group: Question, posted: FormData, fault: str = "") -> Response:
    page = opened.page
    return page.render(
        "filing/row_import.html",
        422 if fault else 200,
        item=opened.item,
        draft=opened.draft,
        group=group,
        columns=[(column, decimals.units_of(column.schema)) for column in list_typed_columns(group)],
        url=f"{opened.address}/rows/{group.name}{origin_query(page.request.query_params.get(ORIGIN))}",
        back=opened.list_of(group.name),
        typed=posted,
        fault=fault,
    )
