"""The list of a department's distinct blanks, the most filed first."""

from __future__ import annotations

import time
from typing import Annotated, Final, get_args

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.paper_forms import FormState
from gateway.http.lazy_routes import Router
from gateway.pages.online_forms.reading import read_form
from gateway.rpc.methods import cases
from gateway.web.page import ThisPage

PATH: Final = "/department/online-forms"
_STATES: Final = get_args(FormState)
_SCRIPT_SECONDS: Final = 3
"""The script asks again until all files are read, and shows the progress in between."""
_BUTTON_SECONDS: Final = 25

router = Router(prefix=PATH)


@router.get("")
async def list_online_forms(
    page: ThisPage, q: str = "", state: str = "", number: Annotated[int, Query(alias="page", ge=1, lt=10**6)] = 1
) -> Response:
    q = q.replace("\x00", "").strip()[:100]
    state = state if state in _STATES else ""
    found = await page.call_as_oneself(cases.list_paper_forms, q, state, number)
    done = page.request.query_params.get("done")
    return page.render("online_forms/list.html", found=found, q=q, state=state, states=_STATES, done=done)


@router.post("")
async def read_online_forms(page: ThisPage) -> Response:
    await page.form()
    seconds = _SCRIPT_SECONDS if "x-requested-with" in page.request.headers else _BUTTON_SECONDS
    deadline = time.monotonic() + seconds
    q = page.request.query_params.get("q", "").replace("\x00", "").strip()[:100]
    unread = await page.call_as_oneself(cases.list_paper_forms, q, "unread")
    for form in unread["items"]:
        await read_form(page, form)
        if time.monotonic() > deadline:
            break
    return RedirectResponse(page.path_and_query, 303)
