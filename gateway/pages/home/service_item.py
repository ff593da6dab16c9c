"""The page of a service item: what it is, and what people need for it."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter
from starlette.responses import Response

from chassis.domain.working_days import WORKING
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.pages.forms.chosen_situation import ChosenSituation
from gateway.pages.home.guide_paragraphs import paragraphs
from gateway.pages.home.procedure_diagram import acceptance_days, draw, limit_in_words
from gateway.web.page import Page, ThisPage
from gateway.web.qr_codes import inline_svg

router = APIRouter(prefix="/items")


@router.get("/{code:code}")
async def show_item(page: ThisPage, code: str) -> Response:
    return await render_item(page, await page.items.get(code))


async def render_item(page: Page, item: dict[str, Any]) -> Response:
    if item.get("withdrawn"):
        return page.render("shared/errors/item_withdrawn.html", item=item, draft=None, is_error=False)
    unit = item.get("day_unit", WORKING)
    promised, statutory = (
        limit_in_words(item[limit], unit, page.translate) if item.get(limit) is not None else ""
        for limit in ("promised_days", "statutory_days")
    )
    # the standard steps of a generated item describe filing here, and not the department's own counter
    procedure = None if item.get("generated") and not item["online"] else draw(item, page.translate)
    situation = ChosenSituation.of(item, page.request.query_params)
    url = f"{page.request.app.state.settings.base_url}/items/{item['code']}{situation.query}"
    parts = [await page.items.get(part["item"]) for part in item.get("parts", ())]
    return page.render(
        "home/item.html",
        item=item,
        situation=situation,
        parts=parts,
        handling=_strictest_handling(item, parts),
        allows_agents=all(offered.get("agents", True) for offered in (item, *parts)),
        procedure=procedure,
        promised=promised,
        statutory=statutory,
        checking=limit_in_words(acceptance_days(item), WORKING, page.translate),
        guide=item.get("guide", {}),
        paragraphs=paragraphs,
        qr=inline_svg(url) if page.channel is KIOSK_CHANNEL else "",
    )


def _strictest_handling(item: dict[str, Any], parts: list[dict[str, Any]]) -> str | None:
    stated = {offered.get("handling") for offered in (item, *parts)}
    return next((handling for handling in ("counter", "visit") if handling in stated), item.get("handling"))
