"""The page that begins a new service: from nothing, from a template, as a copy, or as a bundle."""

from __future__ import annotations

from collections.abc import Mapping

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.item_editing import BUNDLE
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.search_params import SearchText
from onehall.contracts.errors import InvalidInput

router = Router(prefix="/department/items/new")


@router.get("")
async def show_new_item(page: ThisPage, copy: SearchText = "", template: SearchText = "") -> Response:
    return await _show(page, copy, {"template": template}, {})


@router.post("")
async def begin_item(page: ThisPage, copy: SearchText = "") -> Response:
    posted = await page.form()
    typed = {name: text_in(posted, name) for name in ("name", "region", "template", "audience")}
    try:
        code = await page.call(
            cases.begin_item_draft, typed["name"], typed["region"], typed["template"], copy, typed["audience"]
        )
    except InvalidInput as invalid:
        error = invalid.faults[0]
        is_full = error["rule"] == "maxDrafts"
        message = page.word("item-refused", error["rule"]) if is_full else describe_error(error, page.translate)
        if error["pointer"] == "/audience":
            message = page.translate("new-item.audience-missing")
        return await _show(page, copy, typed, {error["pointer"].lstrip("/"): message})
    return RedirectResponse(f"/department/items/{code}/{'parts' if typed['template'] == BUNDLE else 'service'}", 303)


async def _show(page: Page, copy: str, typed: Mapping[str, str], errors: Mapping[str, str]) -> Response:
    choices = await page.call(cases.get_new_item_choices, copy)
    return page.render(
        "item_editor/new_item.html", 422 if errors else 200, choices=choices, copy=copy, typed=typed, errors=errors
    )
