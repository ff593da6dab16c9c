"""The public questions and answers: messages to departments that everybody may read. Nobody has to sign in."""

from __future__ import annotations

from typing import Annotated, Final
from urllib.parse import urlencode

from fastapi import APIRouter, Query
from starlette.responses import RedirectResponse, Response

from gateway.pages.feedback.message_form import KINDS, departments_of
from gateway.pages.home.index import Part
from gateway.rpc_methods import rating
from gateway.web.page import ThisPage
from gateway.web.search_params import Searched

router = APIRouter(prefix="/answers")

A_PAGE: Final = 20


@router.get("")
async def go_to_list() -> Response:
    return RedirectResponse("/answers/", 303)


@router.get("/")
async def list_answers(
    page: ThisPage,
    q: Searched = "",
    kind: Part = "",
    department: Part = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
) -> Response:
    said = {"q": q, "kind": kind if kind in KINDS else "", "department": department}
    looked = {name: value.replace("\x00", "").strip() for name, value in said.items()}
    found = await page.rpc.call(
        rating.list_published_messages, looked["q"], looked["kind"], looked["department"], cursor, A_PAGE
    )
    address = urlencode({name: value for name, value in looked.items() if value})
    departments = await departments_of(page)
    return page.render(
        "feedback/public_answers.html",
        found=found,
        looked=looked,
        address=address,
        kinds=KINDS,
        departments=departments,
    )


@router.get("/{message:code}")
async def show_answer(page: ThisPage, message: str) -> Response:
    return page.render(
        "feedback/public_answer.html", message=await page.rpc.call(rating.get_published_message, message)
    )
