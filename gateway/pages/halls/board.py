"""The public board of a hall, and the page of a ticket. Both poll themselves (`board.js`)."""

from __future__ import annotations

from contextlib import suppress

from starlette.responses import RedirectResponse, Response

from chassis.domain.working_days import LOCAL
from chassis.util import clock
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.usecases.halls import find_hall
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.page import PollingPage, ThisPage
from onehall.contracts.errors import ActionNotAllowed

router = Router()


@router.get("/halls/{hall}/board")
async def show_board(page: PollingPage, hall: str) -> Response:
    found = find_hall(hall)
    board = await page.state.boards.get(hall, lambda: page.rpc.call(cases.get_board, hall))
    return page.render("halls/board.html", hall=found, board=board, time=f"{clock.now().astimezone(LOCAL):%H:%M}")


@router.get("/tickets/{ticket}")
async def show_ticket(page: PollingPage, ticket: str) -> Response:
    status = await page.rpc.call(cases.get_ticket_status, ticket)
    return page.render("halls/ticket_status.html", hall=find_hall(status["hall"]), ticket=status)


@router.get("/tickets/{ticket}/give-up")
async def confirm_giving_up(page: ThisPage, ticket: str) -> Response:
    status = await page.rpc.call(cases.get_ticket_status, ticket)
    url = f"/tickets/{status['id']}"
    if status["state"] != "waiting":
        return RedirectResponse(url, 303)
    t = page.translate
    title = t("board.give-up-ask", number=status["number"])
    question = Confirmation(
        title, [t("board.give-up-ends")], t("board.give-up"), t("board.keep"), f"{url}/give-up", url
    )
    return render_confirmation(page, question)


@router.post("/tickets/{ticket}/give-up")
async def give_up_ticket(page: ThisPage, ticket: str) -> Response:
    await page.form()
    # the ticket's page says what has become of it meanwhile
    with suppress(ActionNotAllowed):
        await page.rpc.call(cases.give_up_ticket, ticket)
    return RedirectResponse(f"/tickets/{ticket}", 303)
