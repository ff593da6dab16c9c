"""The public board of a hall, and the page of a ticket. Both poll themselves (`board.js`)."""

from __future__ import annotations

from fastapi import APIRouter
from starlette.responses import Response

from gateway.rpc_methods import cases
from gateway.usecases.halls import find_hall
from gateway.web.page import PollingPage

router = APIRouter()


@router.get("/halls/{hall}/board")
async def show_board(page: PollingPage, hall: str) -> Response:
    found = find_hall(hall)
    board = await page.request.app.state.boards.get(hall, lambda: page.rpc.call(cases.get_board, hall))
    return page.render("halls/board.html", hall=found, board=board)


@router.get("/tickets/{ticket}")
async def show_ticket(page: PollingPage, ticket: str) -> Response:
    status = await page.rpc.call(cases.get_ticket_status, ticket)
    return page.render("halls/ticket_status.html", hall=find_hall(status["hall"]), ticket=status)
