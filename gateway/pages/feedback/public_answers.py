"""The public questions and answers: messages to departments that everybody may read. Nobody has to sign in."""

from __future__ import annotations

from typing import Annotated, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.feedback.message_form import KINDS, departments_of
from gateway.pages.home.index import Part
from gateway.rpc.methods import rating
from gateway.web.page import ThisPage
from gateway.web.search_params import SearchText

router = Router(prefix="/answers")

PAGE_SIZE: Final = 20


@router.get("")
async def go_to_list() -> Response:
    return RedirectResponse("/answers/", 303)


@router.get("/")
async def list_answers(
    page: ThisPage,
    q: SearchText = "",
    kind: Part = "",
    department: Part = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
) -> Response:
    params = {"q": q, "kind": kind if kind in KINDS else "", "department": department}
    filters = {name: value.replace("\x00", "").strip() for name, value in params.items()}
    found = await page.rpc.call(
        rating.list_published_messages, filters["q"], filters["kind"], filters["department"], cursor, PAGE_SIZE
    )
    query_string = urlencode({name: value for name, value in filters.items() if value})
    departments = await departments_of(page)
    return page.render(
        "feedback/public_answers.html",
        found=found,
        filters=filters,
        query_string=query_string,
        kinds=KINDS,
        departments=departments,
    )


@router.get("/{message:code}")
async def show_answer(page: ThisPage, message: str) -> Response:
    return page.render(
        "feedback/public_answer.html", message=await page.rpc.call(rating.get_published_message, message)
    )
