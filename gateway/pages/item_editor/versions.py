"""The page with an item's versions, on which editors go back to one, and supervisors withdraw or restore the item."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.item_editor.diff import list_changes
from gateway.pages.item_editor.review import Number
from gateway.rpc.methods import cases
from gateway.web.confirm_page import Confirmation, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, TextChanged

router = Router(prefix="/department/items/{code:code}")


@router.get("/versions")
async def show_item_versions(page: ThisPage, code: str, up_to: Number = 0) -> Response:
    return await _show(page, code, up_to=up_to)


@router.post("/versions")
async def go_back_to_item_version(page: ThisPage, code: str, version: Number = 0, revision: Number = 0) -> Response:
    await page.form()
    try:
        await page.call_as_oneself(cases.go_back_to_item_version, code, version, revision)
    except TextChanged:
        return await _show(page, code, 409, page.translate("review.changed"))
    except InvalidInput:
        return await _show(page, code, 422, page.translate("versions.cannot-go-back"))
    return RedirectResponse(f"/department/items/{code}/review", 303)


@router.post("/withdrawal")
async def withdraw_or_restore_item(page: ThisPage, code: str) -> Response:
    posted, home, t = await page.form(), f"/department/items/{code}", page.translate
    is_withdrawn = text_in(posted, "do") != "restore"
    if is_withdrawn and not is_confirmed(posted):
        found = await page.call_as_oneself(cases.get_item_versions, code, 1)
        ends = [t("versions.withdraw-ends")]
        if count := found.get("bookings"):
            ends.append(t("booking.withdrawal-cancels", count=count))
        question = Confirmation(
            title=t("versions.withdraw-sure"),
            about=t.pick(found["draft"]["source"].get("name")),
            ends=ends,
            button=t("versions.withdraw"),
            keep=t("versions.keep"),
            action_url=f"{home}/withdrawal",
            page=f"{home}/versions",
        )
        return render_confirmation(page, question)
    try:
        await page.call_as_oneself(cases.set_item_withdrawn, code, is_withdrawn)
    except InvalidInput as invalid:
        if invalid.faults[0]["rule"] == "office":
            return await _show(page, code, 422, t("opening.office-incomplete"))
        return await _show(page, code, 422, t("versions.is-part" if is_withdrawn else "versions.cannot-restore"))
    return RedirectResponse(f"{home}/versions", 303)


async def _show(page: Page, code: str, status: int = 200, fault: str = "", up_to: int = 0) -> Response:
    found = await page.call_as_oneself(cases.get_item_versions, code, up_to)
    versions = [
        (each, list_changes(each["before"], each["after"], found["names"], page.translate) if each["before"] else [])
        for each in found["versions"]
    ]
    return page.render("item_editor/versions.html", status, found=found, versions=versions, fault=fault)
