"""Common topics: shows officers the texts of ratings and messages in which many people say the same. Each writer sees
in their access log that their text was read."""

from __future__ import annotations

from typing import Annotated, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import rating
from gateway.web.page import ThisPage

router = Router(prefix="/work/said")

PAGE_SIZE: Final = 20


@router.get("")
async def list_topic_texts(
    page: ThisPage,
    group: Annotated[str, Query(max_length=100)] = "",
    month: Annotated[str, Query(max_length=10)] = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
) -> Response:
    found = await page.call_as_oneself(rating.list_said, group, month or None, cursor, PAGE_SIZE)
    reason, query = found.get("reason"), urlencode({"group": group, "month": found["month"]})
    return page.render(
        "feedback/common_topics.html",
        common_topics=found,
        about=group.partition(".")[0],
        topic=page.translate.word("reason", reason) if reason else page.translate.pick(found["word"]),
        item_names=await page.items.names_in(found["items"]),
        url=f"/work/said?{query}",
        workbook=f"/work/said.xlsx?{query}",
        section="/work/mend",
    )
