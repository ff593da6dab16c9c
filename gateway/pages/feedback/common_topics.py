"""Common topics: shows officers the texts of ratings and messages in which many people say the same. Each writer sees
in their access log that their text was read."""

from __future__ import annotations

from typing import Annotated, Final
from urllib.parse import urlencode

from fastapi import APIRouter, Query
from starlette.responses import Response

from gateway.pages.department.home import item_names
from gateway.rpc_methods import rating
from gateway.web.page import ThisPage

router = APIRouter(prefix="/work/said")

A_PAGE: Final = 20


@router.get("")
async def list_said(
    page: ThisPage,
    group: Annotated[str, Query(max_length=100)] = "",
    month: Annotated[str, Query(max_length=10)] = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
) -> Response:
    said = await page.call_as_oneself(rating.list_said, group, month or None, cursor, A_PAGE)
    reason, asked = said.get("reason"), urlencode({"group": group, "month": said["month"]})
    return page.render(
        "feedback/common_topics.html",
        said=said,
        about=group.partition(".")[0],
        topic=page.say.word("reason", reason) if reason else page.say.pick(said["word"]),
        item_names=await item_names(page),
        address=f"/work/said?{asked}",
        workbook=f"/work/said.xlsx?{asked}",
        section="/work",
    )
