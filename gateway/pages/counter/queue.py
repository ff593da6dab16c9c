"""`/hall/queue`: a clerk chooses a counter, calls numbers and issues them."""

from __future__ import annotations

import logging
import uuid
from typing import Final
from urllib.parse import urlencode

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.util import clock
from gateway.auth.channels import VISIT_CHANNEL
from gateway.auth.sessions import TICKET, TICKET_NUMBER
from gateway.http.lazy_routes import Router
from gateway.pages.counter.visit import BOOKED, START, end_previous_visit, without_visit
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases
from gateway.usecases.halls import find_hall
from gateway.web.layout.navigation import find_queue_hall
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from gateway.web.redirects import local_path
from onehall.contracts import typed
from onehall.contracts.city import Hall
from onehall.contracts.errors import (
    ActionNotAllowed,
    InvalidInput,
    NotFound,
    NotPermitted,
    ServiceError,
    ServiceUnavailable,
)

log = logging.getLogger(__name__)
URL: Final = "/hall/queue"
router = Router(prefix=URL)

_NOBODY: Final = "-"
"""The cookie `TICKET` of a counter at which nobody is called."""
_ENDING: Final = ("next", "missed", "finish", "transfer", "paused", "closed")


def hall_of(page: Page) -> Hall | None:
    """Return the clerk's hall, if it has a queue."""
    return find_queue_hall(page.signed_in.actor)


async def begin_serving(page: Page, secret: str) -> str | None:
    """Tell the queue that a visit has begun. Return the URL of what this person has booked: a draft or a service."""
    hall = hall_of(page)
    if page.cookies.read(page.request, TICKET) is None and not (hall and hall.get("machine_calls")):
        return None
    try:
        citizen = await page.state.visits.visitor(secret)
        start = await page.rpc.by(citizen.actor).call(cases.begin_visit) if citizen else None
    except ServiceError, ServiceUnavailable, InternalError:
        log.warning("`cases` could not record that a ticket is being served; the visit opens anyway")
        return None
    if start and start["draft"]:
        return f"{START}drafts/{start['draft']}/form"
    if start and start["item"]:
        return f"{START}?{urlencode({BOOKED: start['item']})}"
    return None


@router.get("")
async def show_queue(page: ThisPage) -> Response:
    return await _show(page)


async def _show(page: Page, status: int = 200, fault: str = "", posted: FormData | None = None) -> Response:
    hall = hall_of(page)
    if hall is None:
        raise NotPermitted("queue")
    queue = await page.call(cases.get_queue)
    response = page.render(
        "counter/queue.html", status, hall=hall, queue=queue, fault=fault, sent=posted or FormData(), key=uuid.uuid4()
    )
    if queue["counter"]:
        page.cookies.set(response, TICKET, queue["ticket"]["id"] if queue["ticket"] else _NOBODY)
    else:
        page.cookies.delete(response, TICKET)
    if queue["ticket"]:
        page.cookies.set(response, TICKET_NUMBER, queue["ticket"]["number"])
    else:
        page.cookies.delete(response, TICKET_NUMBER)
    return response


@router.post("")
async def change_queue(page: ThisPage) -> Response:
    posted = await page.form()
    action, left = text_in(posted, "action"), local_path(text_in(posted, "unsent_at"))
    if page.is_unseen:
        return RedirectResponse(URL, 303)
    if left.startswith(f"{VISIT_CHANNEL.base}/"):
        return page.render("counter/queue_unsent.html", left=left, ticket=text_in(posted, "ticket"))
    try:
        if action == "issue":
            return await _issue(page, posted)
        await _act(page, action, posted)
    except ActionNotAllowed as error:
        return await _show(page, 409, error.args[1], posted)
    except InvalidInput:
        return await _show(page, 422, "counter" if action == "counter" else "unknown", posted)
    except NotFound:
        return await _show(page, 404, "unknown", posted)
    response = RedirectResponse(URL, 303)
    if action not in _ENDING:
        return response
    await end_previous_visit(page)
    return without_visit(response, page)


async def _act(page: Page, action: str, posted: FormData) -> None:
    ticket, number = text_in(posted, "ticket"), text_in(posted, "number")
    match action:
        case "counter":
            digits, lines = typed.compact(text_in(posted, "counter"))[:9], list(map(str, posted.getlist("lines")))
            await page.call(
                cases.choose_counter, int(digits) if digits.isdecimal() else 0, lines, "takes_over" in posted
            )
        case "next" | "missed":
            await page.call(cases.call_next, None if ticket in ("", _NOBODY) else ticket, action == "missed")
        case "open" | "paused" | "closed":
            await page.call(cases.set_counter_state, action)
        case "again":
            await page.call(cases.call_again, ticket)
        case "finish" | "transfer":
            await page.call(cases.finish_ticket, ticket, text_in(posted, "line") if action == "transfer" else None)
        case "priority" | "ordinary":
            await page.call(cases.set_ticket_priority, number, action == "priority")
        case "return":
            await page.call(cases.return_ticket, number)
        case _:
            raise NotFound("action", "")


async def _issue(page: Page, posted: FormData) -> Response:
    hall, line = page.signed_in.actor.hall or "", text_in(posted, "line")
    key = text_in(posted, "key")
    ticket = await page.call(
        cases.take_ticket, hall, line, key and key + line, "priority" in posted, "despite" in posted
    )
    url = f"{page.state.settings.base_url}/tickets/{ticket['id']}"
    return page.render(
        "counter/queue_ticket.html",
        hall=find_hall(hall),
        ticket=ticket,
        issued=clock.now().isoformat(),
        qr=inline_svg(url),
    )
