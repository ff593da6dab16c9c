"""A department's own case systems. Its supervisors choose here which system gets new cases, and its officers take cases
back from a system."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.web.confirm_page import Confirmation, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput

router = Router(prefix="/work/systems")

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


def _show(page: Page, found: dict[str, Any], status: int = 200, **context: Any) -> Response:
    names = {each["subject"]: each["name"] for each in found["systems"]}
    context = {"done": "", "fault": "", "ticked": (), "chosen": None} | context
    has_regions = len({item["region"] for item in found["items"]}) > 1
    return page.render("department/case_systems.html", status, **found, names=names, has_regions=has_regions, **context)


@router.post("")
async def choose(page: ThisPage) -> Response:
    posted = await page.form()
    items = [str(each)[:64] for each in posted.getlist("item")]
    if not items:
        return _show(page, await page.call(cases.get_systems), 422, fault=page.translate("systems.tick"))
    system = text_in(posted, "system")[:64] or None
    try:
        done = await page.call(cases.choose_system, items, system, "open" in posted)
    except InvalidInput as invalid:
        found = await page.call(cases.get_systems)
        return _show(
            page, found, 422, fault=describe_error(invalid.faults[0], page.translate), ticked=items, chosen=system
        )
    return _redirect_with_result(done, "given" if system and "open" in posted else "chosen")


@router.post("/taking-back")
async def take_back(page: ThisPage) -> Response:
    """Take all cases back from a system. First ask whether the officer is sure."""
    posted = await page.form()
    system = text_in(posted, "system")[:64]
    if not is_confirmed(posted):
        return render_confirmation(
            page,
            Confirmation(
                title=page.translate("systems.back-title", name=text_in(posted, "name")[:64] or system),
                ends=[page.translate("systems.back-ends"), page.translate("systems.back-new")],
                button=page.translate("systems.back-all"),
                keep=page.translate("sure.go-back"),
                page=HERE,
                action_url=f"{HERE}/taking-back",
                fields=[("system", system)],
            ),
        )
    return _redirect_with_result(await page.call(cases.take_back_cases, system), "back")


@router.get("/taking-back")
async def return_to_systems() -> Response:
    return RedirectResponse(HERE, 303)


def _redirect_with_result(moved: dict[str, Any], done: str) -> Response:
    more = "&more=1" if moved["more"] else ""
    return RedirectResponse(f"{HERE}?done={done}&moved={moved['moved']}{more}", 303)
