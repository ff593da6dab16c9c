"""The pages on which operators and supervisors say which document a material is, and whose."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Depends, HTTPException
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.document_links import (
    LINK_STATES,
    MAX_PART_NAME,
    MAX_PARTS,
    MAX_TYPE_NAME,
    LinkPart,
    LinkState,
)
from gateway.http.lazy_routes import Router
from gateway.pages.department.item_opening import Count, PageNumber
from gateway.rpc.methods import cases
from gateway.web.batch_progress import BatchProgress
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.search_params import SearchText
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, ServiceUnavailable
from onehall.contracts.questions.form import HOLDERS

HERE: Final = "/department/document-links"
router = Router(prefix=HERE)
_SITUATION: Final = "in-"
"""The prefix of a situation's checkbox value, because the code of a whole service is empty."""


@dataclass(frozen=True, slots=True)
class Position:
    """The part of the list to which people return after each decision."""

    tab: str
    q: str
    number: int
    base: str = HERE

    def url(self, path: str = "", **changes: str | int) -> str:
        query = {"tab": self.tab, "q": self.q, "page": self.number} | changes
        return f"{self.base}{path}?{urlencode({name: value for name, value in query.items() if value != ''})}"


async def _read_position(tab: LinkState = "sure", q: SearchText = "", number: PageNumber = 1) -> Position:
    return Position(tab, q, number)


At = Annotated[Position, Depends(_read_position)]


@router.get("")
async def list_document_links(page: ThisPage, at: At, saved: bool = False, count: Count | None = None) -> Response:
    return await _show_list(page, at, notice=describe_saved(page, count) if saved else "")


@router.post("")
async def confirm_document_links(page: ThisPage, at: At) -> Response:
    posted = await page.form()
    _ = page.signed_in
    try:
        if rows := posted.getlist("row"):
            await page.call(cases.confirm_document_links, [str(row) for row in rows])
        elif row := text_in(posted, "take_back"):
            await page.call(cases.take_back_document_link, row)
        elif "publish" not in posted:
            return await _show_list(page, at, 422, page.translate("links.choose-row"))
    except NotFound:
        return await _show_list(page, at, 409, page.translate("links.changed"))
    except ActionNotAllowed:
        return await _show_list(page, at, 409, page.translate("links.signer"))
    return await publish(page, at, posted, _show_list)


@router.get("/report")
async def show_document_report(page: ThisPage) -> Response:
    return page.render("department/document_report.html", found=await page.call(cases.get_document_report))


@router.get("/edit")
async def edit_document_link(page: ThisPage, at: At, row: SearchText = "") -> Response:
    return await _show_row(page, at, row, {}, {})


@router.post("/edit")
async def save_document_link(page: ThisPage, at: At, row: SearchText = "") -> Response:
    posted = await page.form()
    _ = page.signed_in
    types = [str(code) for code in posted.getlist("types") if code]
    new_type = text_in(posted, "new_type")
    item = text_in(posted, "item")
    holder = next((known for known in HOLDERS if known == text_in(posted, "holder")), None)
    own_in = [str(code).removeprefix(_SITUATION) for code in posted.getlist("own_in")]
    parts = _read_parts(posted)
    typed = {"types": types, "new_type": new_type, "holder": holder, "item": item, "parts": parts, "own_in": own_in}
    has_no_situation = "asks_situations" in posted and not own_in
    try:
        if "no_link" in posted:
            await page.call(cases.save_document_link, row, [], "other", "", item)
        elif "split" in posted:
            if has_no_situation:
                return await _show_row(page, at, row, typed, {"own_in": page.translate("links.choose-situation")})
            if not parts:
                return await _show_row(page, at, row, typed, {"parts": _describe_parts_rule(page)})
            await page.call(cases.save_document_link, row, [], "other", "", item, own_in, parts)
        elif not types and not new_type:
            return await _show_row(page, at, row, typed, {"types": page.translate("links.choose-type")})
        elif holder is None:
            return await _show_row(page, at, row, typed, {"holder": page.translate("links.choose-holder")})
        elif has_no_situation and holder == "applicant":
            return await _show_row(page, at, row, typed, {"own_in": page.translate("links.choose-situation")})
        else:
            await page.call(cases.save_document_link, row, types, holder, new_type, item, own_in)
    except InvalidInput as invalid:
        faults = {
            "/new_type": {"new_type": page.translate("links.bad-name", limit=MAX_TYPE_NAME)},
            "/parts": {"parts": _describe_parts_rule(page)},
        }
        if invalid.faults[0]["pointer"] not in faults:
            raise HTTPException(400) from invalid
        return await _show_row(page, at, row, typed, faults[invalid.faults[0]["pointer"]])
    except NotFound:
        return await _show_list(page, at, 409, page.translate("links.changed"))
    except ActionNotAllowed:
        return await _show_list(page, at, 409, page.translate("links.signer"))
    return await publish(page, at, posted, _show_list)


def _read_parts(posted: FormData) -> list[LinkPart]:
    parts = []
    for number in range(MAX_PARTS):
        name = text_in(posted, f"part-{number}-name")
        code = text_in(posted, f"part-{number}-type")
        holder = next((known for known in HOLDERS if known == text_in(posted, f"part-{number}-holder")), HOLDERS[-1])
        if name or code:
            parts.append(LinkPart(name=name, types=[code] if code else [], holder=holder))
    return parts


def _describe_parts_rule(page: Page) -> str:
    return page.translate("links.bad-parts", most=MAX_PARTS, limit=MAX_PART_NAME)


def describe_saved(page: Page, count: int | None) -> str:
    if count is None:
        return page.translate("links.interrupted")
    return page.translate("links.saved", count=count)


async def publish(
    page: Page, at: Position, posted: FormData, show_list: Callable[[Page, Position, int, str], Awaitable[Response]]
) -> Response:
    """Publish the outdated services. If that is interrupted, the list offers to go on with the rest."""
    progress = BatchProgress(page, posted)
    while True:
        try:
            batch = await page.call(cases.publish_document_links, progress.refusals)
        except ServiceUnavailable:
            # The decision is saved, so an error page that asks to repeat it would mislead. The count is unknown,
            # because the call may still save its batch.
            return RedirectResponse(at.url(saved=1), 303)
        published = batch["published"]
        progress.record(done=published + len(batch["refused"]), changed=published, refusals=list(batch["refused"]))
        if not batch["left"]:
            break
        if progress.is_report_due:
            return progress.render(at.url(), [("publish", "1")], batch["left"])
    if progress.refusals:
        return await show_list(page, at, 409, page.translate("links.refused", codes=", ".join(progress.refusals)))
    return RedirectResponse(at.url(saved=1, count=progress.changed), 303)


async def _show_list(page: Page, at: Position, status: int = 200, fault: str = "", notice: str = "") -> Response:
    found = await page.call(cases.list_document_links, at.tab, at.q, at.number)
    return page.render(
        "department/document_links.html", status, found=found, at=at, tabs=LINK_STATES, fault=fault, saved=notice
    )


async def _show_row(page: Page, at: Position, row: str, typed: dict[str, Any], faults: dict[str, str]) -> Response:
    try:
        found = await page.call(cases.get_document_link, row)
    except NotFound:
        return await _show_list(page, at, 409, page.translate("links.changed"))
    situations = found["row"]["situations"]
    own_in = typed.get("own_in", [situation["code"] for situation in situations if situation["is_own"]])
    shown: dict[str, Any] = {**found["row"], "item": ""}
    if not shown["types"] and not shown["new_type"]:
        shown["holder"] = None
    return page.render(
        "department/document_link.html",
        422 if faults else 200,
        row=shown | typed,
        at=at,
        faults=faults,
        situations=[
            (_SITUATION + entry["code"], entry["name"] or page.translate("links.own-always")) for entry in situations
        ],
        own_in=[_SITUATION + code for code in own_in],
        max_parts=MAX_PARTS,
        types=[(code, page.translate.pick(name)) for code, name in found["types"].items()],
        holders=[(holder, page.translate.word("document-holder", holder)) for holder in HOLDERS],
        services=[(service["code"], service["name"]) for service in found["row"]["services"]],
    )
