"""Rectifications, which follow bad ratings: the worklist of a department, the page of each one, and the page on which
the citizen reads the reply and responds."""

from __future__ import annotations

from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import rating
from gateway.web.edit_conflicts import revision_read
from gateway.web.input_limits import MAX_TEXT
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, TextChanged

router = Router(prefix="/work/rectifications")
of_case = Router(prefix="/cases")
"""The routes of the pages for citizens. They open them from their case, or from a message about it."""

PAGE: Final = "/work/rectifications"
PAGE_SIZE: Final = 20
FILTERS: Final = ("all", "mine", "to-review")
DECISIONS: Final = ("uphold", "refuse", "return", "close")


@router.get("")
async def list_rectifications(
    page: ThisPage,
    show: Annotated[str, Query(max_length=20)] = FILTERS[0],
    cursor: Annotated[str | None, Query(max_length=200)] = None,
) -> Response:
    shown = show if show in FILTERS else FILTERS[0]
    found = await page.call(rating.list_rectifications, shown, cursor, PAGE_SIZE, page.signed_in.name)
    names = await page.items.names_in(found["items"])
    # only supervisors can review, so only they get this filter
    filters = FILTERS if page.actor.has_role("supervisor") else FILTERS[:-1]
    return page.render("feedback/rectifications.html", found=found, names=names, shown=shown, filters=filters)


@router.get("/{rectification:code}")
async def show_rectification(page: ThisPage, rectification: str) -> Response:
    return await _page(page, await page.call(rating.get_rectification, rectification))


@router.post("/{rectification:code}")
async def act_on_rectification(page: ThisPage, rectification: str) -> Response:
    posted = await page.form()
    chosen, note = text_in(posted, "action"), text_in(posted, "note")
    action, decision = ("review", chosen) if chosen in DECISIONS else (chosen, None)
    error, status = await _act(page, rectification, action, note, decision, revision_read(posted))
    if not error:
        # after a review, the rectification is no longer in the reviewer's hands, so go back to the list
        return RedirectResponse(f"{PAGE}?show=to-review" if decision else f"{PAGE}/{rectification}", 303)
    found = await page.call(rating.get_rectification, rectification)
    return await _page(page, found, status, error, note)


async def _page(page: Page, found: dict[str, Any], status: int = 200, error: str = "", note: str = "") -> Response:
    if _is_own(found):
        # officers can also be the author of a rating. The author of an anonymous one reads it with its code
        own = f"/cases/{found['case']}/rectification?{urlencode({'id': found['id']})}"
        return RedirectResponse(own if found["case"] else "/rate/answer", 303)
    return page.render(
        "feedback/rectification.html",
        status,
        {"Cache-Control": "no-store"},
        found=found,
        item_name=await _name_of(page, found["item"]),
        buttons=[action for action in found["actions"] if action != "review"] + found["decisions"],
        max_text=MAX_TEXT,
        fault=error,
        note=note,
    )


@of_case.get("/{number:code}/rectification")
async def show_own_rectification(
    page: ThisPage,
    number: str,
    id: Annotated[str, Query(max_length=64, description="one of several in the same case")] = "",  # noqa: A002
) -> Response:
    if id:
        found = await page.call(rating.get_rectification, id)
    else:
        found = await page.call(rating.get_rectification_of_case, number)
    return await _own_page(page, found)


@of_case.post("/{number:code}/rectification")
async def answer_again(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    action, note = text_in(posted, "action"), text_in(posted, "note")
    rectification = text_in(posted, "rectification")
    error, status = await _act(page, rectification, action, note)
    if not error:
        return RedirectResponse(f"/cases/{number}/rectification?{urlencode({'id': rectification})}", 303)
    found = await page.call(rating.get_rectification, rectification)
    return await _own_page(page, found, status, error, note)


async def _own_page(page: Page, found: dict[str, Any], status: int = 200, error: str = "", note: str = "") -> Response:
    if not _is_own(found):
        return RedirectResponse(f"{PAGE}/{found['id']}", 303)
    return page.render(
        "feedback/rectification_own.html",
        status,
        {"Cache-Control": "no-store"},
        found=found,
        item_name=await _name_of(page, found["item"]),
        max_text=MAX_TEXT,
        fault=error,
        note=note,
    )


def _is_own(found: dict[str, Any]) -> bool:
    """Return whether the visitor sees the rectification as the author of the rating, who has nothing to decide, and not
    as staff."""
    return "decisions" not in found


async def _act(
    page: Page, rectification: str, action: str, note: str, decision: str | None = None, revision: int | None = None
) -> tuple[str, int]:
    """Take an action on a rectification. If it is refused, return the reason in words, and the HTTP status for the
    page."""
    read = () if revision is None else (revision,)
    try:
        await page.call(rating.act_on_rectification, rectification, action, note or None, decision, *read)
    except TextChanged:
        return page.translate("meanwhile.written"), 412
    except InvalidInput as error:
        field_error = error.faults[0]
        is_missing = (field_error["pointer"], field_error["rule"]) == ("/note", "required")
        return page.translate("rectification.note-needed") if is_missing else describe_error(
            field_error, page.translate
        ), 422
    except ActionNotAllowed:
        return page.translate("rectification.too-late"), 409
    except NotPermitted:
        return page.translate("rectification.not-yours"), 403
    return "", 303


async def _name_of(page: Page, item: str | None) -> Any:
    if item is None:
        return ""
    try:
        return (await page.items.get(item))["name"]
    except NotFound:
        return item
