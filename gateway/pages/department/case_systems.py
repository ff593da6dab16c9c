"""A department's own case systems. Its supervisors choose here which system gets new cases, and its officers take cases
back from a system."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Query
from starlette.responses import RedirectResponse, Response

from contracts.errors import InvalidInput
from gateway.problems import sentence
from gateway.rpc_methods import cases
from gateway.web.confirm_page import Question, ask_first, is_sure
from gateway.web.page import Page, ThisPage, text_in

router = APIRouter(prefix="/work/systems")

HERE: Final = "/work/systems"
DONE: Final = ("chosen", "given", "back")


@router.get("")
async def show_systems(
    page: ThisPage,
    done: Annotated[str, Query(max_length=10)] = "",
    moved: Annotated[int, Query(ge=0, le=1000)] = 0,
    more: bool = False,
) -> Response:
    """Show the systems, and who gets the new cases of each service item.

    `done` says what the officer has just done, and `moved` how many cases have changed hands. If there are `more`, the
    others follow in the next seconds.
    """
    return _show(page, await page.call(cases.get_systems), done=done if done in DONE else "", moved=moved, more=more)


def _show(page: Page, found: dict[str, Any], status: int = 200, **told: Any) -> Response:
    names = {each["subject"]: each["name"] for each in found["systems"]}
    told = {"done": "", "fault": "", "ticked": (), "chosen": None} | told
    return page.render("department/case_systems.html", status, **found, names=names, **told)


@router.post("")
async def choose(page: ThisPage) -> Response:
    posted = await page.form()
    items = [str(each)[:64] for each in posted.getlist("item")]
    if not items:
        return _show(page, await page.call(cases.get_systems), 422, fault=page.say("systems.tick"))
    system = text_in(posted, "system")[:64] or None
    try:
        done = await page.call(cases.choose_system, items, system, "open" in posted)
    except InvalidInput as invalid:
        found = await page.call(cases.get_systems)
        return _show(page, found, 422, fault=sentence(invalid.faults[0], page.say), ticked=items, chosen=system)
    return _told(done, "given" if system and "open" in posted else "chosen")


@router.post("/taking-back")
async def take_back(page: ThisPage) -> Response:
    """Take all cases back from a system. First ask whether the officer is sure."""
    posted = await page.form()
    system = text_in(posted, "system")[:64]
    if not is_sure(posted):
        return ask_first(
            page,
            Question(
                title=page.say("systems.back-title", name=text_in(posted, "name")[:64] or system),
                ends=[page.say("systems.back-ends"), page.say("systems.back-new")],
                button=page.say("systems.back-all"),
                keep=page.say("sure.go-back"),
                page=HERE,
                address=f"{HERE}/taking-back",
                fields=[("system", system)],
            ),
        )
    return _told(await page.call(cases.take_back_cases, system), "back")


@router.get("/taking-back")
async def lead_back() -> Response:
    return RedirectResponse(HERE, 303)


def _told(moved: dict[str, Any], done: str) -> Response:
    more = "&more=1" if moved["more"] else ""
    return RedirectResponse(f"{HERE}?done={done}&moved={moved['moved']}{more}", 303)
