"""What a department changes for many services at once: forms without a blank, and "none of these"."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated, Final, cast, get_args

from fastapi import Depends
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.service_additions import MAX_MATERIALS, Replacement
from gateway.http.lazy_routes import Router
from gateway.pages.additions.one_service import HERE
from gateway.pages.additions.refusals import describe_conflict, describe_refusals
from gateway.pages.department.document_links import Position
from gateway.pages.department.item_opening import Count, PageNumber
from gateway.rpc.methods import cases
from gateway.web.batch_progress import BatchProgress
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.search_params import SearchText
from onehall.contracts.errors import ActionNotAllowed

router = Router(prefix=HERE)

_TABS: Final = get_args(Replacement)


async def _read_position(tab: Replacement = "upload", q: SearchText = "", number: PageNumber = 1) -> Position:
    return Position(tab, q, number, HERE)


At = Annotated[Position, Depends(_read_position)]


@router.get("")
async def list_form_materials(page: ThisPage, at: At, saved: Count = 0) -> Response:
    return await _show(page, at, saved)


@router.post("")
async def change_services(page: ThisPage, at: At) -> Response:
    posted = await page.form()
    _ = page.signed_in
    if "tick_all" in posted:
        return await _show(page, at, is_ticked=True)
    ids = [str(material) for material in posted.getlist("material")]
    progress = BatchProgress(page, posted)
    try:
        if "situations" in posted:
            return await _add_situations(page, at, progress, text_in(posted, "after"))
        if ids:
            return await _replace_materials(page, at, progress, ids, cast(Replacement, text_in(posted, "state")))
        fault = page.translate("additions.tick-one")
    except ActionNotAllowed as error:
        fault = describe_conflict(error, page.translate)
    return await _show(page, at, progress.changed, [*progress.refusals, fault])


async def _add_situations(page: Page, at: Position, progress: BatchProgress, cursor: str) -> Response:
    while True:
        added = await page.call(cases.add_no_situation, cursor)
        refusals = describe_refusals(added["refusals"], page.translate)
        progress.record(done=added["count"] + len(added["refusals"]), changed=added["count"], refusals=refusals)
        cursor = added["next"]
        if not cursor:
            return await _finish(page, at, progress)
        if progress.is_report_due:
            return progress.render(at.url(), [("situations", "1"), ("after", cursor)], added["left"])


async def _replace_materials(
    page: Page, at: Position, progress: BatchProgress, ids: Sequence[str], state: Replacement
) -> Response:
    while True:
        batch = ids[:MAX_MATERIALS]
        saved = await page.call(cases.replace_form_materials, batch, cast(Replacement, at.tab), state)
        refusals = describe_refusals(saved["refusals"], page.translate)
        progress.record(done=len(batch), changed=saved["count"], refusals=refusals)
        ids = ids[MAX_MATERIALS:]
        if not ids:
            return await _finish(page, at, progress)
        if progress.is_report_due:
            ticked = [("material", material) for material in ids]
            return progress.render(at.url(), [("state", state), *ticked], len(ids))


async def _finish(page: Page, at: Position, progress: BatchProgress) -> Response:
    if progress.refusals:
        return await _show(page, at, progress.changed, progress.refusals)
    return RedirectResponse(at.url(saved=progress.changed), 303)


async def _show(
    page: Page, at: Position, saved: int = 0, faults: Sequence[str] = (), *, is_ticked: bool = False
) -> Response:
    found = await page.call(cases.list_form_materials, at.tab, at.q, at.number)
    return page.render(
        "additions/materials.html",
        422 if faults else 200,
        found=found,
        at=at,
        tabs=_TABS,
        saved=saved,
        errors=[("#materials", fault) for fault in faults],
        is_ticked=is_ticked,
    )
