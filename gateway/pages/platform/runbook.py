"""The runbook, to which the Platform page links from each alert and finding."""

from __future__ import annotations

import asyncio

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.pages.platform.access import require_operator
from gateway.pages.platform.monitoring import runbook, runbook_html
from gateway.web.page import ThisPage

router = Router()


@router.get(runbook.PATH)
async def show_runbook(page: ThisPage) -> Response:
    require_operator(page)
    rendered = await asyncio.to_thread(runbook_html.render, page.translate.language)
    return page.render("platform/runbook.html", runbook=rendered)
