"""The list of a department's services. It leads to the editor, and supervisors open and close services here."""

from __future__ import annotations

from typing import Annotated, Any, Final, Literal, get_args
from urllib.parse import quote, urlencode

from fastapi import HTTPException, Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.item_editing import Status
from chassis.domain.responses.item_opening import Doubt, State
from chassis.domain.responses.office_gaps import AWAITS_OFFICE
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.web.batch_progress import BatchProgress
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.search_params import SearchText
from onehall.contracts import automatic_approval
from onehall.contracts.errors import InvalidInput

HERE: Final = "/department/items"
router = Router(prefix=HERE)

TABS: Final[dict[str, tuple[State | Status, ...]]] = {
    "submitted": ("submitted",),
    "approved": ("approved",),
    "draft": ("draft",),
    "guide": ("guide",),
    "open": ("open", "long-form", "part"),
    "external": ("external",),
    "no-documents": ("no-documents",),
    "incomplete": ("missing-limit", "no-source"),
    "withdrawn": ("withdrawn",),
}

Count = Annotated[int, Query(ge=0, le=1_000_000)]
PageNumber = Annotated[int, Query(alias="page", ge=1, le=1_000_000)]


@router.get("")
async def list_department_items(
    page: ThisPage,
    q: SearchText = "",
    tab: SearchText = "",
    number: PageNumber = 1,
    done: Literal["open", "close", "discard", "answer", "stop", "resume"] | None = None,
    count: Count = 0,
) -> Response:
    return await _show(page, q, tab, number, done=done, count=count, fault="")


@router.post("")
async def open_or_close(page: ThisPage, q: SearchText = "", tab: SearchText = "", number: PageNumber = 1) -> Response:
    """The pressed button is named `open` or `close`. Its value is a code, or `*` for all that the search finds.
    `stop` and `resume` are about the automatic approval of one service."""
    posted = await page.form()
    _ = page.signed_in
    for switch in ("stop", "resume"):
        if switch in posted:
            await page.call(cases.set_automatic_stopped, text_in(posted, switch)[:64], switch == "stop")
            return RedirectResponse(_url(q=q, tab=tab, page=number, done=switch), 303)
    wish = "open" if "open" in posted else "close"
    if not (chosen := text_in(posted, wish)[:64]):
        raise HTTPException(400)
    code = None if chosen == "*" else chosen
    progress = BatchProgress(page, posted)
    while True:
        try:
            changed = await page.call(cases.set_items_online, wish == "open", code, q)
        except InvalidInput as invalid:
            key = "opening.office-incomplete" if invalid.faults[0]["rule"] == "office" else "opening.broken"
            fault = page.translate(key, code=invalid.faults[0]["value"][0])
            count = progress.changed
            return await _show(page, q, tab, number, 422, done=count and wish, count=count, fault=fault)
        progress.record(done=len(changed["codes"]), changed=len(changed["codes"]))
        if not changed["left"]:
            break
        if progress.is_report_due:
            return progress.render(_url(q=q, tab=tab, page=number), [(wish, chosen)], changed["left"])
    # under a tab, the row has left the list
    row = f"#item-{quote(code)}" if code and progress.changed and not tab else ""
    return RedirectResponse(_url(q=q, tab=tab, page=number, done=wish, count=progress.changed) + row, 303)


async def _show(page: Page, q: str, tab: str, number: int, status: int = 200, **outcome: Any) -> Response:
    own_selections = (*get_args(Doubt), automatic_approval.TAB, AWAITS_OFFICE)
    selection: tuple[str, ...] = (tab,) if tab in own_selections else TABS.get(tab, ())
    found = await page.call(cases.list_department_items, q, selection, number)
    tabs = {name: sum(found["counts"].get(state, 0) for state in states) for name, states in TABS.items()}
    tabs[AWAITS_OFFICE] = found.get("awaiting_office", 0)
    tabs["guide"] -= tabs[AWAITS_OFFICE]
    tab_of = {state: name for name, states in TABS.items() for state in states}
    total = sum(found["counts"].get(state, 0) for state in get_args(State))
    tab = tab if selection else ""
    registers = []
    if city.current().has_records and not (q or tab):
        registers = await page.call(cases.list_record_registers)
    return page.render(
        "department/item_opening.html",
        status,
        found=found,
        registers=registers,
        total=total,
        q=q,
        tab=tab,
        tabs=tabs,
        tab_of=tab_of,
        url=_url,
        **outcome,
    )


def _url(**query: str | int) -> str:
    return f"{HERE}?{urlencode({name: value for name, value in query.items() if value})}".rstrip("?")
