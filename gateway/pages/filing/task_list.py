"""The page of a draft: how long it is stored, how to continue on another device, and for a long form the list of steps.

A short form has no such page: people who come back are led to the place where they were.
"""

from __future__ import annotations

from typing import Any

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.drafts import DraftView
from gateway.http.lazy_routes import Router
from gateway.pages.filing.draft_context import DONE, OPTIONAL, DraftContext, Task, open_draft
from gateway.pages.filing.earlier_answers import word_earlier_answers
from gateway.pages.filing.quick_filing import is_confirmable
from gateway.web.page import Page, ThisPage
from onehall.contracts.questions import Form

router = Router(prefix="/drafts")

FLASH_CODES = ("saved", "outdated", "renewed")
USED = "used"
"""The status of a document from a register after its answers were copied to the form."""


@router.get("/{draft:code}")
async def show_tasks(page: ThisPage, draft: str) -> Response:
    opened = await open_draft(page, draft)
    if is_confirmable(opened) and not page.request.query_params:
        return RedirectResponse(f"{opened.address}/confirmation", 303)
    found, item = opened.draft, opened.item
    flash = next((word for word in FLASH_CODES if word in page.request.query_params), "")
    registers = opened.found.get("registers", ())
    has_notice = flash or found["newer"] or found["left_over"] or found.get("is_lost")
    if not (opened.has_list or has_notice or any(each["status"] != USED for each in registers)):
        return RedirectResponse(opened.next.address, 303)
    return page.render(
        "filing/task_list.html",
        item=item,
        draft=found,
        registers=registers,
        url=opened.address,
        tasks=[*opened.tasks, opened.check] if opened.has_list else [],
        done=sum(task.state in (DONE, OPTIONAL) for task in opened.tasks),
        next=_first_changed(opened) if flash == "renewed" else opened.next,
        flash=flash,
        left_over=list(word_earlier_answers(page, opened.found).values()),
        lost=_labels(item, found, found["newer"]["left_over"], page) if found["newer"] else [],
    )


def _first_changed(opened: DraftContext) -> Task:
    """An optional question without an answer would otherwise be skipped."""
    changed = {key.partition("-")[0] for key in opened.draft["left_over"]}
    for number, task in opened.groups.items():
        if task == opened.next or not changed.isdisjoint(opened.item["layout"][number - 1]["fields"]):
            return task
    return opened.next


def _labels(item: dict[str, Any], draft: DraftView, names: list[str], page: Page) -> list[str]:
    titles = {each.key: each.title for each in Form.of(item).walk(draft["form"])}
    return [page.translate.pick(titles.get(name)) or name for name in names]
