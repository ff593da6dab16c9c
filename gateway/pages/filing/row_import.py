"""The page on which people paste or upload many rows of a repeating group. Its list then shows each cell's error."""

from __future__ import annotations

import asyncio
import hashlib
import json
from dataclasses import dataclass, replace
from typing import Any, Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.formats.sandboxed_tables import MAX_BYTES, read_tables
from chassis.formats.spreadsheets.review import Choices, Review, is_settled, list_open_doubts
from gateway.http.lazy_routes import Router
from gateway.pages.filing.autosave import revision_in, save_draft
from gateway.pages.filing.draft_context import IMPORTED, ORIGIN, DraftContext, open_draft, origin_query
from gateway.pages.forms.sheet_rows import ReadRows, TooWide, list_typed_columns, read_rows
from gateway.pages.tables.upload import Upload, hold, read_upload
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, NotFound
from onehall.contracts.questions import Form, Question, cell_key, decimals

router = Router(prefix="/drafts")

_MAX_LINES: Final = 2_000
"""Far more than any group takes, because a template may have numbered lines that nobody has filled in."""
_PASTED: Final = "_is_pasted"
_REVIEWED: Final = "_is_reviewed"


@dataclass(frozen=True, slots=True)
class _Source:
    content: bytes
    is_pasted: bool
    choices: Choices
    is_reviewed: bool


class _Refused(Exception):
    """Nothing was imported. The argument says what to do."""


@router.get("/{draft:code}/rows/{group:key}")
async def show_row_import(page: ThisPage, draft: str, group: str) -> Response:
    opened = await open_draft(page, draft)
    return _render(opened, _require_group(opened, group), FormData())


@router.post("/{draft:code}/rows/{group:key}")
async def import_rows(page: ThisPage, draft: str, group: str) -> Response:
    upload = await read_upload(page, MAX_BYTES)
    posted = upload.posted
    opened = await open_draft(page, draft)
    question = _require_group(opened, group)
    try:
        source = _choose_source(page, upload)
        read = await _read_rows(page, question, source)
        if not (is_settled(read.review) and (read.is_ordinary or source.is_reviewed)):
            return await _show_review(opened, question, posted, source, read.review)
        changes = _changes(opened, question, read.rows, posted)
        saved = await save_draft(page, draft, opened.item["code"], changes, posted)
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


def _choose_source(page: Page, upload: Upload) -> _Source:
    """Newly pasted cells replace the table that the page holds."""
    pasted = text_in(upload.posted, "pasted")
    if upload.is_held and not pasted.strip():
        return _Source(upload.content, _PASTED in upload.posted, upload.choices, _REVIEWED in upload.posted)
    has_file = bool(upload.content) and not upload.is_held
    if has_file == bool(pasted.strip()):
        raise _Refused(page.translate("row-import.one-way"))
    return _Source(upload.content if has_file else pasted.encode(), not has_file, {}, is_reviewed=False)


async def _read_rows(page: Page, group: Question, source: _Source) -> ReadRows:
    tables = await read_tables(source.content, _MAX_LINES, MAX_BYTES, is_pasted=source.is_pasted)
    lines = [list(table.rows) for table in tables]
    if not tables or any(len(rows) == _MAX_LINES for rows in lines):
        raise _Refused(page.translate("row-import.unreadable", size=MAX_BYTES // 2**20, number=group.max_rows))
    tables = [replace(table, rows=iter(rows)) for table, rows in zip(tables, lines, strict=True)]
    try:
        read = await asyncio.to_thread(
            read_rows, group, tables, source.choices, page.translate, is_pasted=source.is_pasted
        )
    except TooWide as error:
        raise _Refused(page.translate("row-import.too-wide")) from error
    if not read.rows and is_settled(read.review):
        raise _Refused(page.translate("row-import.no-rows"))
    return read


async def _show_review(
    opened: DraftContext, group: Question, posted: FormData, source: _Source, review: Review
) -> Response:
    flags = [_PASTED] if source.is_pasted else []
    # the summary is whole only when the sheet and its columns are known
    if not any(doubt["kind"] in ("sheet", "column") for doubt in list_open_doubts(review)):
        flags.append(_REVIEWED)
    return _render(opened, group, posted, review=review, held=await hold(opened.page, source.content), flags=flags)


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


def _render(opened: DraftContext, group: Question, posted: FormData, fault: str = "", **review: Any) -> Response:
    page = opened.page
    return page.render(
        "filing/row_import.html",
        422 if fault or review else 200,
        item=opened.item,
        draft=opened.draft,
        group=group,
        columns=[(column, decimals.units_of(column.schema)) for column in list_typed_columns(group)],
        url=f"{opened.address}/rows/{group.name}{origin_query(page.request.query_params.get(ORIGIN))}",
        back=opened.list_of(group.name),
        typed=posted,
        fault=fault,
        **review,
    )
