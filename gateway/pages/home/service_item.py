"""The page of a service item: what it is, and what people need for it."""

from __future__ import annotations

from fastapi import APIRouter
from starlette.responses import Response

from gateway.pages.home.procedure_diagram import draw, limit_in_words
from gateway.web.page import ThisPage

router = APIRouter(prefix="/items")


@router.get("/{code:code}")
async def show_item(page: ThisPage, code: str) -> Response:
    item = await page.items.get(code)
    if item.get("withdrawn"):
        return page.render("shared/item_withdrawn.html", item=item, draft=None, is_error=False)
    unit = item.get("day_unit", "working")
    promised, statutory = (
        limit_in_words(item[limit], unit, page.translate) if item.get(limit) is not None else ""
        for limit in ("promised_days", "statutory_days")
    )
    procedure = draw(item, page.translate)
    parts = [await page.items.get(part["item"]) for part in item.get("parts", ())]
    return page.render(
        "home/item.html", item=item, parts=parts, procedure=procedure, promised=promised, statutory=statutory
    )
