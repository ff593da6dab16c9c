"""Taking a number and checking in at a kiosk, without a sign-in.

Anybody can open a kiosk's pages at home, so only a browser that a clerk has paired with the hall gives out numbers.
"""

from __future__ import annotations

from typing import Any, Final
from uuid import uuid4

from fastapi import APIRouter
from starlette.responses import RedirectResponse, Response

from chassis.util import clock
from gateway import city
from gateway.auth.sessions import KIOSK_HALL, KIOSK_PAIRING
from gateway.rpc_methods import cases
from gateway.usecases.halls import find_hall
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from onehall.contracts.actors import TICKETS_SCOPE, Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, ServiceError

router = APIRouter()

_SECONDS: Final = {"code": 10 * 60, "cookie": 365 * 24 * 3600}


@router.get("/hall/pairing")
async def show_pairing_code(page: ThisPage) -> Response:
    clerk = page.actor
    if not clerk.has_role("clerk") or clerk.hall is None:
        raise NotPermitted("pair_kiosk")
    code = _encrypt(page, "code", [clerk.hall, uuid4().hex[:12]])
    return page.render("halls/pairing.html", hall=find_hall(clerk.hall), code=code, qr=inline_svg(code))


@router.post("/kiosk/pairing")
async def pair(page: ThisPage) -> Response:
    pairing = _decrypt(page, "code", text_in(await page.form(), "code"))
    if pairing is None:
        return page.render("halls/kiosk_unpaired.html", 422, fault=page.translate("board.pair-wrong"))
    response = RedirectResponse("/kiosk/ticket", 303)
    page.cookies.set(response, KIOSK_PAIRING, _encrypt(page, "cookie", pairing), _SECONDS["cookie"])
    page.cookies.set(response, KIOSK_HALL, pairing[0], _SECONDS["cookie"])
    return response


@router.get("/kiosk/ticket")
async def show_lines(page: ThisPage) -> Response:
    kiosk = paired_kiosk(page)
    return await _lines(page, kiosk) if kiosk else page.render("halls/kiosk_unpaired.html", fault="")


@router.post("/kiosk/ticket")
async def take_number(page: ThisPage) -> Response:
    kiosk, posted = paired_kiosk(page), await page.form()
    if kiosk is None:
        return page.render("halls/kiosk_unpaired.html", 403, fault="")
    hall, rpc, line = str(kiosk.hall), page.rpc.by(kiosk), text_in(posted, "line")
    try:
        if "code" in posted:
            ticket = await rpc.call(cases.check_in, hall, text_in(posted, "code"))
        else:
            ticket = await rpc.call(cases.issue_ticket, hall, line, line + text_in(posted, "key"))
    except (ActionNotAllowed, NotFound, InvalidInput) as error:
        return await _lines(page, kiosk, _reason(page, error))
    qr = inline_svg(f"{page.request.app.state.settings.base_url}/tickets/{ticket['id']}")
    return page.render(
        "halls/kiosk_ticket.html", hall=find_hall(hall), ticket=ticket, issued=clock.now().isoformat(), qr=qr
    )


def _reason(page: Page, error: ServiceError) -> str:
    if isinstance(error, InvalidInput) and error.faults[0]["rule"] == "elsewhere":
        booked: Any = error.faults[0]["value"]
        at = page.translate.moment(booked["starts_at"], zone=page.request.app.state.zone)
        return page.translate("board.elsewhere", hall=page.translate.pick(find_hall(booked["hall"])["name"]), at=at)
    return page.translate("board.no-booking" if error.args[0] == "booking" else "board.no-numbers")


async def _lines(page: Page, kiosk: Actor, fault: str = "") -> Response:
    board = await page.rpc.call(cases.get_board, str(kiosk.hall))
    status = 409 if fault else 200
    return page.render("halls/kiosk_lines.html", status, lines=board["lines"], key=uuid4().hex, fault=fault)


def paired_kiosk(page: Page) -> Actor | None:
    pairing = _decrypt(page, "cookie", page.cookies.read(page.request, KIOSK_PAIRING))
    if pairing is None:
        return None
    hall, device = pairing
    known = city.current().hall(hall)
    if known is None or not known.get("lines") or known.get("machine_calls"):
        return None
    return Actor(f"kiosk-{device}", f"kiosk-{device}", channel="kiosk", scopes=(TICKETS_SCOPE,), hall=hall)


def _encrypt(page: Page, kind: str, pairing: list[str]) -> str:
    until = int(clock.now().timestamp()) + _SECONDS[kind]
    return str(page.request.app.state.pairing_cipher.close({kind: pairing, "until": until}))


def _decrypt(page: Page, kind: str, text: str | None) -> list[str] | None:
    content: dict[str, Any] | None = page.request.app.state.pairing_cipher.open(text)
    return content.get(kind) if content and content["until"] > clock.now().timestamp() else None
