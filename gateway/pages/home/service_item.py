"""The page of a service item: what it is, and what people need for it."""

from __future__ import annotations

from typing import Any

from starlette.responses import Response

from chassis.domain.external_sites import ExternalSite
from chassis.domain.responses.records import RecordTile
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.forms.chosen_situation import ChosenSituation
from gateway.pages.home.guide_paragraphs import paragraphs
from gateway.pages.home.procedure_diagram import draw
from gateway.pages.home.service_guide import ServiceGuide
from gateway.web.outcome_words import find_item_wording
from gateway.web.page import Page, ThisPage
from gateway.web.qr_codes import inline_svg

router = Router(prefix="/items")


@router.get("/{code:code}")
async def show_item(page: ThisPage, code: str) -> Response:
    return await render_item(page, await page.items.get(code))


async def render_item(page: Page, item: dict[str, Any]) -> Response:
    if item.get("withdrawn"):
        return page.render("shared/errors/item_withdrawn.html", item=item, draft=None, is_error=False)
    page.reword(find_item_wording(item))
    site = ExternalSite.of(item)
    # the standard steps describe filing here, and not the department's own counter or site
    is_handled_elsewhere = site is not None or (item.get("generated") and not item["online"])
    procedure = None if is_handled_elsewhere else draw(item, page.translate)
    situation = ChosenSituation.of(item, page.request.query_params)
    url = f"{page.state.settings.base_url}/items/{item['code']}{situation.query}"
    return page.render(
        "home/item.html",
        item=item,
        service=await ServiceGuide.load(page.items, item, page.translate),
        record_tile=await _find_record_tile(page, item),
        situation=situation,
        procedure=procedure,
        paragraphs=paragraphs,
        qr=inline_svg(url) if page.channel is KIOSK_CHANNEL else "",
        site=site,
        site_link=site.build_link(page.state.settings.base_url) if site else "",
        site_qr=inline_svg(url) if site and not page.channel.is_own_device else "",
    )


async def _find_record_tile(page: Page, item: dict[str, Any]) -> RecordTile | None:
    """Return the record that this visitor can look up instead of applying."""
    record_type = item.get("result", {}).get("record_type")
    if not record_type or page.acting:
        return None
    for tile in await page.items.record_tiles(page.district.code):
        if tile["type"] == record_type and (tile["at_counter"] or page.channel is not VISIT_CHANNEL):
            return tile
    return None
