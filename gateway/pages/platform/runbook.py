"""The runbook, to which the Platform page links from each alert and finding."""

from __future__ import annotations

import asyncio

from fastapi import APIRouter
from starlette.responses import Response

from gateway.monitoring import runbook, runbook_html
from gateway.web.page import ThisPage
from onehall.contracts.errors import NotPermitted

router = APIRouter()


@router.get(runbook.PATH)
async def show_runbook(page: ThisPage) -> Response:
    if "operator" not in page.signed_in.actor.roles:
        raise NotPermitted
    rendered = await asyncio.to_thread(runbook_html.render, page.translate.language)
    return page.render("platform/runbook.html", runbook=rendered)
