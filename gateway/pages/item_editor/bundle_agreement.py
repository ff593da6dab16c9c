"""The page on which a department reads how its service would be filed in a bundle, and agrees or not."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.item_review import MAX_REASON
from gateway.http.lazy_routes import Router
from gateway.pages.item_editor.review import Number
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, TextChanged

router = Router(prefix="/department/items/{code:code}/agreement")


@router.get("")
async def show_bundle_agreement(page: ThisPage, code: str) -> Response:
    return await _show(page, code)


@router.post("")
async def answer_bundle(page: ThisPage, code: str, revision: Number = 0) -> Response:
    posted = await page.form()
    reason = text_in(posted, "reason")
    try:
        await page.call_as_oneself(cases.answer_bundle, code, revision, text_in(posted, "do") == "agree", reason)
    except TextChanged:
        return await _show(page, code, 409, ("#parts", page.translate("review.changed")), reason)
    except InvalidInput:
        return await _show(
            page, code, 422, ("#reason", page.translate("review.reason-needed", most=MAX_REASON)), reason
        )
    return RedirectResponse("/department/items?done=answer", 303)


async def _show(
    page: Page, code: str, status: int = 200, fault: tuple[str, str] | None = None, reason: str = ""
) -> Response:
    bundle = await page.call_as_oneself(cases.get_bundle_agreement, code)
    return page.render(
        "item_editor/agreement.html",
        status,
        bundle=bundle,
        code=code,
        fault=fault,
        reason=reason,
        max_reason=MAX_REASON,
    )
