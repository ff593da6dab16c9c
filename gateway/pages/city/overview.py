"""`/operator/city`: the overview of the directory, the upload of the workbook, and the site settings."""

from __future__ import annotations

from fastapi import APIRouter
from starlette.responses import Response

from contracts.errors import NotPermitted
from gateway.web.page import ThisPage

router = APIRouter(prefix="/operator/city")


@router.get("")
async def show_city(page: ThisPage) -> Response:
    if "operator" not in page.signed_in.actor.roles:
        raise NotPermitted
    return page.render("city/overview.html")
